/**
 * Decides whether an expectation that has held also holds for realistic programs, and otherwise makes its verdict `held only if`.
 *
 * The search of a Check uses plain stand-ins, which start at once and call nothing. A release without a readiness probe loses no request
 * with those. `programs/` then repeats the runs with other behaviours that the images may have, each of which is called a fact. It finds
 * that the release does lose requests if `web` takes five seconds to start. This file puts that condition into the verdict's `onlyIf`,
 * and adds a finding with the failed run and its fix.
 *
 * It runs after the whole search, and on the calling thread, because only then is it known which expectations have held.
 */

import { checkBrokenRule } from '../findings/checks/check-broken.ts'
import { checkConditionalRule, type ProgramHarm } from '../findings/checks/check-conditional.ts'
import { conditionClause, triedProgramsLine } from '../findings/checks/program-wording.ts'
import { describeStepCause } from '../findings/checks/step-cause.ts'
import { type UndecidedReason, undecidedClause } from '../findings/checks/undecided-wording.ts'
import type { LeftOutCause } from '../findings/checks/unmodelled.ts'
import { causeUnder, createFinding } from '../findings/rule.ts'
import type { CheckOutcome } from '../model/results/check-result.ts'
import { adviseOnRun } from './adviser.ts'
import type { CheckOptions } from './check-options.ts'
import { programsOf, type SearchedCheck } from './deployed-programs.ts'
import type { Expectation } from './file/check-file.ts'
import { hasFailedStep } from './other-expectations.ts'
import { type ReleasedVersions, releasedVersionsFrom } from './programs/calls/released-versions.ts'
import { type ProgramDependence, searchPrograms } from './programs/dependences.ts'
import type { ProgramFailure } from './programs/trials.ts'
import type { CheckRun } from './run/check-run.ts'
import { stepError } from './run/failure.ts'
import { emptySearchResult } from './search/result.ts'
import { checksForEachValue } from './search-each-value.ts'
import { withLuckyRequests } from './verdicts/lucky-requests.ts'
import { type JudgedSearch, judgeSearch } from './verdicts/verdicts.ts'
import { withWarnedVerdicts } from './warned-verdicts.ts'

/** Explains the run as any other counterexample, and tries its fixes with the same programs. */
function judgeFailedRun(
  searched: SearchedCheck,
  { facts, check, placed }: ProgramFailure,
  run: CheckRun,
): JudgedSearch {
  const { inputs, manifests, locate } = searched
  // If the failure needs a special placement of the Pods, no fix is tried. Its replay would install the manifests again, lose that
  // placement, and pass for that reason alone.
  const options = placed ? { ...searched.options, skipsFixTrials: true } : searched.options
  return judgeSearch({
    check,
    initial: run.initial,
    // The expectation has held, so each of its names has matched something.
    result: { ...emptySearchResult(check), unmatched: new Set(), failure: { seed: options.seed, run } },
    manifests,
    locate,
    isVerdictsOnly: false,
    recordsSeries: check.traffic !== undefined,
    advise: (cause, failure, counterexample, finalWorld) =>
      adviseOnRun(check, inputs, options, { cause, failure, counterexample, finalWorld, facts }).advice,
  })
}

/**
 * Says what goes wrong with those programs: the manifests never become ready, a step fails, or an expectation is
 * violated.
 */
function harmOf(searched: SearchedCheck, failure: ProgramFailure): ProgramHarm | undefined {
  const { run } = failure
  if (!run) return { type: 'never-ready' }
  const error = stepError(run)
  if (error) return { type: 'step-failed', message: describeStepCause(error.cause).message }
  if (searched.options.isVerdictsOnly) return undefined
  const cause = causeUnder(checkBrokenRule, judgeFailedRun(searched, failure, run).findings[0]!)
  return cause?.type === 'expectation-violated' ? cause : undefined
}

/** A slower program fails without its probe, for example, but that proves nothing if the simulation has left the probe out. */
function leftOutCauseOfFailure(searched: SearchedCheck, failure: ProgramFailure): LeftOutCause | undefined {
  if (!failure.run || searched.deployed.setup.leftOutFields.length === 0) return undefined
  const withoutTrials = { ...searched, options: { ...searched.options, skipsFixTrials: true } }
  return judgeFailedRun(withoutTrials, failure, failure.run).leftOutCause
}

function withConditions(outcome: CheckOutcome, searched: SearchedCheck, dependence: ProgramDependence): CheckOutcome {
  const { expectations, failure, conditions, harmlessFacts } = dependence
  const harm = harmOf(searched, failure)
  const findings = expectations.map(({ name, text, path }) =>
    createFinding(checkConditionalRule, searched.locate(path), {
      type: 'depends-on-program',
      expectationName: name,
      expectationText: text,
      conditions,
      harmlessFacts,
      harmfulFacts: failure.facts,
      values: failure.check.values,
      isCrowded: failure.placed !== undefined,
      harm,
    }),
  )
  const onlyIf = conditions.map(conditionClause)
  return {
    ...outcome,
    expectations: outcome.expectations.map((one, index) =>
      expectations.includes(searched.check.expect[index]!) ? { ...one, onlyIf } : one,
    ),
    findings: [...outcome.findings, ...findings],
  }
}

/**
 * Turns `held` into `broken`, for a failure that needs no fact about the programs. A slower run has led to a fault at a
 * moment that the search had not tried, and the plain stand-in fails there too.
 */
function withCounterexample(
  outcome: CheckOutcome,
  searched: SearchedCheck,
  dependence: ProgramDependence,
): CheckOutcome {
  const { failure } = dependence
  const found = judgeFailedRun(searched, failure, failure.run!)
  return {
    ...outcome,
    ...(!outcome.counterexample && found),
    expectations: outcome.expectations.map((one, index) =>
      dependence.expectations.includes(searched.check.expect[index]!) ? found.expectations[index]! : one,
    ),
    findings: [...outcome.findings, ...found.findings],
  }
}

/** Makes a verdict conditional because a run with other programs could neither break nor confirm it. */
function withUndecidedRun(
  outcome: CheckOutcome,
  searched: SearchedCheck,
  expectation: Expectation,
  reason: UndecidedReason,
): CheckOutcome {
  const index = searched.check.expect.indexOf(expectation)
  const result = outcome.expectations[index]!
  const finding = createFinding(checkConditionalRule, searched.locate(expectation.path), {
    type: 'undecided-for-programs',
    expectationName: expectation.name,
    expectationText: expectation.text,
    reason,
  })
  return {
    ...outcome,
    expectations: outcome.expectations.with(index, { ...result, onlyIf: [undecidedClause(reason)] }),
    findings: [...outcome.findings, finding],
  }
}

/**
 * Repeats the runs with other programs, for the expectations that have held. Each may stay as it is, become `held only if`, or become
 * `broken` if the failure turns out not to depend on the programs.
 */
function withConditionalVerdicts(
  outcome: CheckOutcome,
  searched: SearchedCheck,
  versions: ReleasedVersions,
): CheckOutcome {
  const held = searched.check.expect.filter((_expectation, index) => outcome.expectations[index]!.verdict === 'held')
  // Every further run would end at the same step.
  if (held.length === 0 || hasFailedStep(searched.check, outcome)) return outcome
  const programs = programsOf(searched, versions.latest(), versions.earlier())
  if (programs.unknownFacts.length === 0) return outcome
  let result: CheckOutcome = { ...outcome, triedPrograms: triedProgramsLine(programs.unknownFacts) }
  const checks = checksForEachValue(searched.check, searched.deployed)
  const { dependences, undecided } = searchPrograms(programs, checks, held)
  for (const dependence of dependences) {
    const leftOutCause = leftOutCauseOfFailure(searched, dependence.failure)
    if (leftOutCause) {
      for (const expectation of dependence.expectations)
        result = withUndecidedRun(result, searched, expectation, leftOutCause)
      continue
    }
    const withDependence = dependence.conditions.length > 0 ? withConditions : withCounterexample
    result = withDependence(result, searched, dependence)
  }
  for (const [expectation, reason] of undecided) result = withUndecidedRun(result, searched, expectation, reason)
  return result
}

/**
 * Calls `searchWithStandIns`, and records the versions that the steps of its first run release. It then makes a verdict conditional if it
 * depends on the programs, on luck (`withLuckyRequests`), or on a mistake that a lint has warned of (`withWarnedVerdicts`).
 */
export function searchWithAllPrograms(
  searched: SearchedCheck,
  searchWithStandIns: (options: CheckOptions) => CheckOutcome,
): CheckOutcome {
  const { options, deployed } = searched
  const versions = releasedVersionsFrom(deployed.world)
  const outcome = searchWithStandIns({
    ...options,
    onFirstRunState(world) {
      versions.observe(world)
      options.onFirstRunState?.(world)
    },
  })
  const withPrograms = withConditionalVerdicts(outcome, searched, versions)
  return withWarnedVerdicts(withLuckyRequests(withPrograms, searched.check, searched.locate), searched, versions)
}

/**
 * Turns the result of all runs of a Check (the search) into a verdict for each expectation, and into findings to
 * report. An expectation holds only if the runs have really tested it. It is `broken` if a run violated it, `not
 * reached` if no run tested it, and `undecided` if the runs stopped early, were incomplete or depend on something that
 * is not simulated.
 */

import type { World } from '../../../cluster/world.ts'
import { describeMismatch } from '../../../conditions/problems/name-mismatch.ts'
import { targetTypeOf } from '../../../search/faults/catalogue.ts'
import { hasDuration } from '../../../search/faults/kinds.ts'
import { groupBy } from '../../../std/group-by.ts'
import { unique } from '../../../std/lists.ts'
import { type CheckBrokenCause, checkBrokenRule, mistakeInCheckFix } from '../../findings/checks/check-broken.ts'
import {
  checkInconclusiveRule,
  type IncompleteRunsCause,
  inconclusiveReason,
  type UntestedCause,
} from '../../findings/checks/check-inconclusive.ts'
import { checkStepFailedRule } from '../../findings/checks/check-step-failed.ts'
import type { RunReproduction } from '../../findings/checks/check-wording.ts'
import { type InvalidCheckCause, invalidCheckRule } from '../../findings/checks/invalid-check.ts'
import { describeUnmodelled, type LeftOutCause } from '../../findings/checks/unmodelled.ts'
import type { ViolationAdvice } from '../../findings/checks/violation-advice.ts'
import { createFinding } from '../../findings/rule.ts'
import type { Finding } from '../../model/findings/finding.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type {
  CheckResult,
  Counterexample,
  ExpectationResult,
  FaultBounds,
  Verdict,
} from '../../model/results/check-result.ts'
import type { Expectation } from '../file/check-file.ts'
import type { LocateInCheck } from '../file/locate.ts'
import { tellStory } from '../playback/story/story.ts'
import type { CheckRun } from '../run/check-run.ts'
import { conclusiveViolation, stepError } from '../run/failure.ts'
import { replayRecordingOf } from '../run/run.ts'
import type { StepProblem } from '../run/step-problem.ts'
import { runPlanOf } from '../search/progress.ts'
import type { FailedRun } from '../search/result.ts'
import { allStepsOf, reproduce, stepsText, violationLengthOf } from './counterexample.ts'
import { evidenceFor, type FinishedSearch, unmatchedReferences } from './evidence/evidence.ts'
import { leftOutCauseOf } from './left-out-cause.ts'
import { locatedCause, locatedViolationsOf, violatingObjectOf } from './located-violations.ts'
import { timelineLines } from './timeline/timeline.ts'

/** `shared` is the recording of the failed run, which the browser can replay. */
export type Verdicts = Pick<
  CheckResult,
  'expectations' | 'findings' | 'faultBounds' | 'counterexample' | 'playbacks' | 'shared' | 'traffic' | 'series'
>

/** `leftOutCause` is set if a run has failed, and has decided nothing because the simulation lacks a field. */
export type JudgedSearch = Verdicts & { readonly leftOutCause?: LeftOutCause }

export interface VerdictContext extends FinishedSearch {
  readonly locate: LocateInCheck
  /** Those that are deployed, and then those of the steps. */
  readonly manifests: readonly Manifest[]
  /** A counterexample is followed to the end of its run, and gets time series. */
  readonly recordsSeries?: boolean
  /** Gets the verdicts of a violation before `advise` is called. */
  readonly beforeAdvice?: (verdicts: Verdicts) => void
  /** Tries the remedies that the cause of a violation points to. */
  readonly advise?: (
    cause: CheckBrokenCause,
    failure: FailedRun,
    counterexample: Counterexample,
    finalWorld: World,
  ) => ViolationAdvice
}

export function verdictOf(
  { name, text, because }: Pick<Expectation, 'name' | 'text' | 'because'>,
  verdict: Verdict,
  reason?: string,
): ExpectationResult {
  return { ...(name && { name }), says: text, ...(because && { because }), verdict, ...(reason && { reason }) }
}

/** Undefined if the run had no generated fault or start-up time, so that the Check itself repeats it. */
const generatedReproduction = ({ seed, run }: FailedRun): RunReproduction | undefined =>
  run.injected.length === 0 ? undefined : { seed, steps: stepsText(allStepsOf(run)) }

/** The waits that ended before another one failed. With `faults`, the runs that would test them were not all made. */
function passedWaitsOf({ check, result }: VerdictContext, run: CheckRun): readonly Expectation[] {
  if (check.faults || result.incomplete || stepError(run) || run.unknownEffects.first || run.sharedClaims) return []
  const waits: readonly Expectation[] = check.steps.flatMap((step) => ('wait' in step ? step.wait : []))
  const failed = run.violation ? waits.indexOf(run.violation.monitor.expectation) : -1
  return waits.slice(0, Math.max(failed, 0))
}

function verdictsAfterFailure(
  context: VerdictContext,
  { run }: FailedRun,
  whyUndecided: string,
): readonly ExpectationResult[] {
  const violation = conclusiveViolation(run)
  const { check } = context
  const passed = passedWaitsOf(context, run)
  return check.expect.map((expectation) => {
    if (expectation === violation?.monitor.expectation || check.alreadyBroken?.includes(expectation))
      return verdictOf(expectation, 'broken')
    return passed.includes(expectation)
      ? judgeUnviolated(context, expectation, undefined).verdict
      : verdictOf(expectation, 'undecided', whyUndecided)
  })
}

/** A violation after a failed step is usually its consequence, so it gets no finding of its own. */
function judgeFailedStep(context: VerdictContext, failure: FailedRun, error: StepProblem): Verdicts {
  const violation = conclusiveViolation(failure.run)
  const finding = createFinding(checkStepFailedRule, context.locate(error.path), {
    ...error.cause,
    violation: violation && {
      expectationText: violation.monitor.expectation.text,
      observed: violation.explanation.message,
    },
    reproduction: generatedReproduction(failure),
  })
  return {
    expectations: verdictsAfterFailure(context, failure, 'a step failed'),
    findings: [finding],
    shared: replayRecordingOf(failure.run),
  }
}

/** The violation may not occur with the whole manifests, so it breaks nothing, and gets neither a cause nor advice. */
function judgeLeftOutCause(
  context: VerdictContext,
  verdicts: readonly ExpectationResult[],
  expectation: Expectation,
  leftOutCause: LeftOutCause,
): JudgedSearch {
  const dependency = describeUnmodelled(leftOutCause)
  const untested: UntestedCause = { type: 'not-modelled', dependency, expectationName: expectation.name }
  const undecided = verdictOf(expectation, 'undecided', dependency.message)
  return {
    expectations: verdicts.map((one, index) => (context.check.expect[index] === expectation ? undecided : one)),
    findings: [createFinding(checkInconclusiveRule, context.locate(expectation.path), untested)],
    leftOutCause,
  }
}

/**
 * Turns a failed run into verdicts, a counterexample, and one finding with its story and cause. Advice is added unless the mistake seems to
 * be in the Check itself. With `isVerdictsOnly`, only the verdicts are returned.
 */
function judgeViolation(context: VerdictContext, failure: FailedRun): JudgedSearch {
  const expectations = verdictsAfterFailure(context, failure, 'the search stopped at another violation')
  // If a field was left out, even the verdict depends on the cause.
  if (context.isVerdictsOnly && !context.initial.leftOutFields?.length) return { expectations, findings: [] }
  // A command that did not finish, or whose selector matched nothing, may explain the violation.
  const ineffective = failure.run.problems.find(({ kind }) => kind === 'unfinished' || kind === 'no match')
  const reproduced = reproduce(failure, context.recordsSeries)
  const { counterexample, replayRecording, violation, traffic, series, spread, past } = reproduced
  const { seed, steps, duration, timeline, laterTimeline = [] } = counterexample
  const { expectation } = violation.monitor
  const { explanation } = violation
  const violations = locatedViolationsOf(violation, context.manifests)
  const story = tellStory(past, { violation, spread })
  const leftOutCause = leftOutCauseOf(context.initial, violation, story.runCause!)
  if (leftOutCause) return judgeLeftOutCause(context, expectations, expectation, leftOutCause)
  if (context.isVerdictsOnly) return { expectations, findings: [] }
  const cause: CheckBrokenCause = {
    type: 'expectation-violated',
    expectationName: expectation.name,
    expectationText: expectation.text,
    purpose: expectation.because,
    mismatch: unmatchedReferences(context, expectation)[0]?.mismatchIn(context.initial),
    ineffectiveStep: ineffective?.cause,
    violations,
    root: locatedCause(story.runCause!, violation.snapshot.world, context.manifests),
    moments: story.moments
      .filter(({ type }) => type !== 'start')
      .map(({ world, sentence }) => ({ at: world.now - past.initial.world.now, sentence: sentence.en })),
    evidence: [...timelineLines([...timeline, ...laterTimeline]), ...(explanation.details ?? [])],
    length: violationLengthOf(reproduced),
    unavailability: counterexample.unavailability,
    traffic,
    spread,
    isInInstallation: counterexample.isInInstallation,
    reproduction: { seed, steps, duration },
  }
  const plan = { ...runPlanOf(seed, failure.run), expectation: context.check.expect.indexOf(expectation) }
  const location = context.locate(expectation.path)
  const verdicts: Verdicts = {
    expectations: expectations.map((one, index) =>
      context.check.expect[index] === expectation && violations.length > 0
        ? { ...one, violations: violations.map(violatingObjectOf) }
        : one,
    ),
    findings: [createFinding(checkBrokenRule, location, cause)],
    counterexample: { ...counterexample, plan, origin: failure.origin },
    shared: replayRecording,
    ...(traffic && { traffic }),
    ...(series && { series }),
  }
  if (mistakeInCheckFix(cause)) return verdicts
  context.beforeAdvice?.(verdicts)
  const advice = context.advise?.(cause, failure, counterexample, past.latest())
  return { ...verdicts, findings: [createFinding(checkBrokenRule, location, { ...cause, advice })] }
}

/** The faults that the Check asks for and that no run injected. */
function missingFaults({ check: { faults }, result }: VerdictContext): IncompleteRunsCause | undefined {
  if (!faults) return undefined
  if (result.unfinished) return { type: 'unfinished-search', ...result.unfinished }
  const { runs, requiredRuns, injected } = result
  const untried = [...groupBy([...result.untried], ({ fault }) => fault)].map(([kind, ofKind]) => ({
    kind,
    targets: unique(ofKind.map(({ title }) => title)),
    wasInjected: injected.has(ofKind[0]!.fault),
  }))
  if (untried.length > 0)
    return runs < requiredRuns ? { type: 'too-few-runs', untried, requiredRuns } : { type: 'missed-targets', untried }
  // Not every cluster has a target for each of the default kinds.
  const kind = faults.areKindsListed ? faults.kinds.find((listed) => !injected.has(listed)) : undefined
  return kind && { type: 'fault-without-targets', kind, targetType: targetTypeOf(kind) }
}

interface IncompleteRuns {
  readonly path: readonly string[] | undefined
  readonly cause: IncompleteRunsCause
}

/** What the Check describes and the runs did not do. */
function incompleteRunsOf(context: VerdictContext): readonly IncompleteRuns[] {
  const { incomplete } = context.result
  const found: IncompleteRuns[] = []
  if (incomplete) {
    const { path, cause: step } = incomplete.problem
    found.push({ path, cause: { type: 'ineffective-step', step, reproduction: generatedReproduction(incomplete) } })
  }
  const faults = missingFaults(context)
  if (faults) found.push({ path: ['spec', 'faults'], cause: faults })
  return found
}

const MISSING_SITUATIONS: readonly UntestedCause['type'][] = [
  'never-true',
  'never-measured',
  'never-evaluated',
  'untested-steps',
]

interface JudgedExpectation {
  readonly verdict: ExpectationResult
  readonly finding?: Finding
}

function judgeUnviolated(
  context: VerdictContext,
  expectation: Expectation,
  incomplete: IncompleteRuns | undefined,
): JudgedExpectation {
  if (context.check.alreadyBroken?.includes(expectation)) return { verdict: verdictOf(expectation, 'broken') }
  // A name with `isRequired`, such as the subject of `can`, must exist. If it never does, the Check is invalid.
  const misspelt = unmatchedReferences(context, expectation).find(({ isRequired }) => isRequired)
  if (misspelt) {
    const mismatch = misspelt.mismatchIn(context.initial)
    const cause: InvalidCheckCause = { type: 'unknown-name', expectationName: expectation.name, mismatch }
    return {
      verdict: verdictOf(expectation, 'not reached', describeMismatch(mismatch).message),
      finding: createFinding(invalidCheckRule, context.locate(expectation.path), cause),
    }
  }
  const evidence = evidenceFor(context, expectation)
  // Incomplete runs already explain why a situation did not occur.
  if (incomplete && ('remarks' in evidence || MISSING_SITUATIONS.includes(evidence.gap.type)))
    return { verdict: verdictOf(expectation, 'undecided', inconclusiveReason(incomplete.cause).message) }
  if ('gap' in evidence) {
    const untested: UntestedCause = { ...evidence.gap, expectationName: expectation.name }
    const verdict = untested.type === 'not-modelled' ? 'undecided' : 'not reached'
    return {
      verdict: verdictOf(expectation, verdict, inconclusiveReason(untested).message),
      finding: createFinding(checkInconclusiveRule, context.locate(expectation.path), untested),
    }
  }
  const saw = context.result.seen.get(expectation) ?? []
  return {
    verdict: { ...verdictOf(expectation, 'held', evidence.remarks.join('; ')), ...(saw.length > 0 && { saw }) },
  }
}

function faultBoundsOf({ check: { faults }, result }: VerdictContext): FaultBounds | undefined {
  if (!faults || result.injected.size === 0) return undefined
  const kinds = faults.kinds.filter((kind) => result.injected.has(kind))
  return { kinds, max: faults.max, ...(kinds.some(hasDuration) && { maxDuration: faults.maxDuration }) }
}

function judgeWithoutFailure(context: VerdictContext): Verdicts {
  const incomplete = incompleteRunsOf(context)
  const judged = context.check.expect.map((expectation) => judgeUnviolated(context, expectation, incomplete[0]))
  const faultBounds = judged.some(({ verdict }) => verdict.verdict === 'held') && faultBoundsOf(context)
  const { traffic, series } = context.result
  return {
    expectations: judged.map(({ verdict }) => verdict),
    ...(faultBounds && { faultBounds }),
    ...(traffic && { traffic }),
    ...(series && { series }),
    findings: [
      ...incomplete.map(({ path, cause }) => createFinding(checkInconclusiveRule, context.locate(path), cause)),
      ...judged.flatMap(({ finding }) => finding ?? []),
    ],
  }
}

export function judgeSearch(context: VerdictContext): JudgedSearch {
  const { failure } = context.result
  if (!failure) return judgeWithoutFailure(context)
  const error = stepError(failure.run)
  return error ? judgeFailedStep(context, failure, error) : judgeViolation(context, failure)
}

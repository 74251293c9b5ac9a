/** Searches once for each zone, node or workload that the steps of a Check name with `forEach`. */

import { distinctBy } from '../../std/lists.ts'
import type { DeployedCluster } from '../deploy/cluster/deploy.ts'
import { checkInconclusiveRule, inconclusiveReason } from '../findings/checks/check-inconclusive.ts'
import { invalidCheckRule } from '../findings/checks/invalid-check.ts'
import type { StepMistake } from '../findings/checks/invalid-step.ts'
import { createFinding } from '../findings/rule.ts'
import { BATCH_IDS, type Executor, IN_ORDER, inOrderUntil } from '../model/executor.ts'
import type { CheckOutcome, ExpectationResult } from '../model/results/check-result.ts'
import type { CheckOptions } from './check-options.ts'
import type { CheckFile, Step } from './file/check-file.ts'
import type { LocateInCheck } from './file/locate.ts'
import { MAX_RUNS } from './file/max-runs.ts'
import { mergeValues, summarizeValue, type TriedValue } from './for-each/merge.ts'
import { checkWithValues, type StepValue, stepValuesOf } from './for-each/values.ts'
import { stopsAtFirstViolation } from './other-expectations.ts'
import { verdictOf } from './verdicts/verdicts.ts'

const MAX_COMBINATIONS = 1000

export interface ValueSearch {
  readonly check: CheckFile
  readonly deployed: DeployedCluster
  readonly options: CheckOptions
  readonly locate: LocateInCheck
  /** Runs a Check without `forEach`, from the deployments that all values share. */
  readonly run: (check: CheckFile, options: CheckOptions) => CheckOutcome
}

const outcomeWithoutRuns = ({ expect }: CheckFile, reason: string): CheckOutcome => ({
  runs: 0,
  expectations: expect.map((expectation) => verdictOf(expectation, 'undecided', reason)),
  findings: [],
  assumptions: [],
  linted: [],
})

function invalidForEach({ check, locate }: ValueSearch, { step, mistake }: InvalidForEach): CheckOutcome {
  const field = [...step.path!, 'forEach']
  const finding = createFinding(invalidCheckRule, locate(field), { type: 'misused-field', field, mistake })
  return { ...outcomeWithoutRuns(check, 'the Check is invalid'), findings: [finding] }
}

/** `--time` lifts the limit on runs, with which the first value would take the whole budget. */
function optionsForValue({ runs, scheduling = {}, ...common }: CheckOptions, executor: Executor): CheckOptions {
  const { isExhaustive, stopAfter, endsAtFirstFailure = false, endsAfterRequiredFaults = false } = scheduling
  const own = { executor, isExhaustive, endsAtFirstFailure, endsAfterRequiredFaults }
  if (runs === MAX_RUNS) return { ...common, scheduling: own }
  return { ...common, ...(runs !== undefined && { runs }), scheduling: { ...own, stopAfter } }
}

const combinationTitle = (values: readonly StepValue[]): string => values.map(({ title }) => title).join(' with ')

/** The executor spreads the values, and the runs of each value stay on one thread. */
function tryCombinations(
  { check, options, run }: ValueSearch,
  combinations: readonly (readonly StepValue[])[],
): readonly TriedValue[] {
  const { executor = IN_ORDER, id = BATCH_IDS.firstSearch, timeShares = 1 } = options.scheduling ?? {}
  const inTime = inOrderUntil(() => executor.isOutOfTime?.() === true)
  const checkAt = (index: number): CheckFile => checkWithValues(check, combinations[index]!)
  const outcomes = new Map<number, CheckOutcome>()
  const outcomeAt = (index: number, runs: Executor, given: CheckOptions): CheckOutcome => {
    if (!outcomes.has(index)) outcomes.set(index, run(checkAt(index), optionsForValue(given, runs)))
    return outcomes.get(index)!
  }
  // The report usually describes the first value. The others need no lints and no counterexample yet.
  const firstPass = (index: number): CheckOutcome =>
    index === 0
      ? outcomeAt(0, inTime, options)
      : run(checkAt(index), {
          ...optionsForValue(options, inTime),
          isVerdictsOnly: true,
          stopsAtFirstViolation: stopsAtFirstViolation(options),
        })
  const batch = {
    id,
    timeShares,
    count: combinations.length,
    allowsGaps: true,
    compute: (index: number) => summarizeValue(firstPass(index)),
    isLast: ({ verdicts }: Pick<TriedValue, 'verdicts'>) =>
      options.scheduling?.endsAtFirstFailure === true &&
      check.expect.some((one, index) => verdicts[index] === 'broken' && !check.alreadyBroken?.includes(one)),
  }
  // The first pass has reported the same runs, and the counterexample of the first value.
  const unwatched = (index: number): CheckOptions => ({
    ...options,
    onSearchEvent: undefined,
    beforeFixTrials: index === 0 ? undefined : options.beforeFixTrials,
  })
  return Array.from(executor.results(batch), ([index, summary]) => ({
    ...summary,
    title: combinationTitle(combinations[index]!),
    // A verdict must come out the same again, even if the time is up by now.
    outcome: () =>
      outcomeAt(index, summary.verdicts.every((one) => one === 'undecided') ? inTime : IN_ORDER, unwatched(index)),
  }))
}

const stepsWithForEach = ({ steps }: CheckFile): readonly Step[] =>
  distinctBy(
    steps.filter(({ forEach }) => forEach),
    ({ forEach }) => forEach!,
  )

interface InvalidForEach {
  readonly step: Step
  readonly mistake: StepMistake
}

function combinationsOf(
  check: CheckFile,
  deployed: DeployedCluster,
): readonly (readonly StepValue[])[] | InvalidForEach {
  let combinations: readonly (readonly StepValue[])[] = [[]]
  for (const step of stepsWithForEach(check)) {
    const subject = step.forEach!
    const values = stepValuesOf(subject, check, deployed)
    if (values.length === 0) return { step, mistake: { type: 'for-each-without-values', subject } }
    if (values.length * combinations.length > MAX_COMBINATIONS)
      return { step, mistake: { type: 'for-each-too-many', max: MAX_COMBINATIONS } }
    combinations = combinations.flatMap((others) => values.map((value) => [...others, value]))
  }
  return combinations
}

/** The Check once for each combination of values, or else as it is. */
export function checksForEachValue(check: CheckFile, deployed: DeployedCluster): readonly CheckFile[] {
  const combinations = combinationsOf(check, deployed)
  if ('mistake' in combinations) return []
  return combinations.map((values) => (values.length > 0 ? checkWithValues(check, values) : check))
}

export function searchEachValue(search: ValueSearch): CheckOutcome {
  const { check, deployed, locate } = search
  const combinations = combinationsOf(check, deployed)
  if ('mistake' in combinations) return invalidForEach(search, combinations)
  const tried = tryCombinations(search, combinations)
  if (tried.length === combinations.length) return mergeValues(check, tried, locate)
  const untried = combinations.map(combinationTitle).filter((title) => !tried.some((value) => value.title === title))
  const cause = { type: 'untried-values', untried } as const
  const { message: reason } = inconclusiveReason(cause)
  const outcome = tried.length > 0 ? mergeValues(check, tried, locate) : outcomeWithoutRuns(check, reason)
  return {
    ...outcome,
    expectations: outcome.expectations.map(
      (one): ExpectationResult => (one.verdict === 'held' ? { ...one, verdict: 'undecided', reason } : one),
    ),
    findings: [
      ...outcome.findings,
      createFinding(checkInconclusiveRule, locate(stepsWithForEach(check)[0]!.path), cause),
    ],
  }
}

/**
 * Finds the values of `spec.vary` at which a Check holds. The sampled values are one batch, which threads and shards divide. Where the
 * result changes between two of them, the thread that reads the results bisects, as it also shrinks a counterexample.
 *
 * The search runs the plain stand-ins. At the boundary, the Check is then run once more with every ordinary program.
 *
 * Replicas and fields change after Helm or kustomize has rendered the objects, so a step such as `kubectl apply` can replace the value
 * again. An undecided value counts as neither holding nor failing. `--each` and the trials of `--fix` ignore `vary`, and `--base` finds
 * the limit of the new revision only.
 */
import type { World } from '../../../cluster/world.ts'
import { counted } from '../../../std/plural.ts'
import { variedValueText } from '../../findings/checks/limit-text.ts'
import { BATCH_IDS, type Executor, IN_ORDER, inOrderUntil } from '../../model/executor.ts'
import {
  failsToHold,
  type Limit,
  type LimitTrial,
  type ProgramTrial,
  type Variation,
} from '../../model/results/limit.ts'
import type { LoadedInputs } from '../inputs/inputs.ts'
import { boundaryOf, failureToShow, marginalValuesOf } from './boundary.ts'
import { resolveTarget } from './resolve-target.ts'
import type { CheckSetup, WrittenSetup } from './target.ts'
import { hasStepWithoutChange, type JudgedTrial, judgeProgramTrial, judgeTrial, type TrialOutcome } from './trial.ts'
import { watchValue } from './value-watch.ts'
import { isEveryValue, sampledValues, valueBetween } from './values.ts'

export interface LimitScheduling {
  readonly executor?: Executor
  readonly id?: number
  /** How many searches, including this one, share the rest of the time budget. */
  readonly timeShares?: number
  /** Hides the secrets of `inputs` in a result, before it leaves its thread or shard. */
  readonly mask?: <Result>(result: Result, inputs: LoadedInputs) => Result
  readonly onValue?: (text: string) => void
}

/** Runs the Check with one value. Its runs go through `executor`. */
export type RunWithValue = (
  setup: CheckSetup,
  executor: Executor,
  options: { readonly onFirstRunState?: (world: World) => void; readonly keepsPlainStandIns?: true },
) => TrialOutcome

/** What the runs left untested is then only the consequence. */
const withBudgetAsReason = (trial: LimitTrial): LimitTrial =>
  trial.verdict === 'undecided'
    ? { ...trial, reason: `the time budget ended after ${counted(trial.runs, 'run')} (${trial.reason})` }
    : trial

const isSameResult = (one: LimitTrial, other: LimitTrial): boolean =>
  one.verdict === other.verdict || (failsToHold(one) && failsToHold(other))

/** The trials between two others, in ascending order, until each change of the result lies between neighbouring values. */
function bisect(
  range: Variation,
  low: LimitTrial,
  high: LimitTrial,
  trialAt: (value: number) => LimitTrial | undefined,
): readonly LimitTrial[] {
  const value = isSameResult(low, high) ? undefined : valueBetween(range, low.value, high.value)
  const middle = value === undefined ? undefined : trialAt(value)
  return middle ? [...bisect(range, low, middle, trialAt), middle, ...bisect(range, middle, high, trialAt)] : []
}

/** The results of the samples, with those of the bisections between them. `received` counts the samples. */
function bisectedTrials(
  range: Variation,
  sampled: Iterable<readonly [index: number, trial: LimitTrial]>,
  trialAt: (value: number) => LimitTrial | undefined,
): { readonly trials: readonly LimitTrial[]; readonly received: number } {
  const trials: LimitTrial[] = []
  let received = 0
  for (const [index, trial] of sampled) {
    // A shard has only some of the samples, and leaves the rest of the work to the merge.
    if (index !== received) continue
    if (received++ > 0) trials.push(...bisect(range, trials.at(-1)!, trial, trialAt))
    trials.push(trial)
  }
  return { trials, received }
}

const allowingStepWithoutChange = (setup: CheckSetup): CheckSetup => ({
  ...setup,
  check: { ...setup.check, allowsStepWithoutChange: true },
})

const WITH_STAND_INS = { keepsPlainStandIns: true } as const

/** The sampled values directly below and above a value. */
const neighboursOf = (samples: readonly number[], value: number): readonly number[] =>
  [samples.findLast((one) => one < value), samples.find((one) => one > value)].filter((one) => one !== undefined)

/** Undefined if the Check varies nothing, or something that `variationErrors` reports. */
export function findLimit(setup: WrittenSetup, run: RunWithValue, scheduling: LimitScheduling): Limit | undefined {
  const { vary } = setup.check
  const target = vary && resolveTarget(setup, vary)
  if (!target || 'mistake' in target) return undefined
  const { executor = IN_ORDER, id = BATCH_IDS.firstLimit, timeShares = 1, onValue } = scheduling
  const { mask = <Result>(result: Result): Result => result } = scheduling
  let wasCutShort = false
  const isOutOfTime = (): boolean => {
    wasCutShort ||= executor.isOutOfTime?.() === true
    return wasCutShort
  }
  // A Helm value may be a secret.
  const isSecret = mask(String(target.written), setup.inputs) !== String(target.written)
  const written = isSecret ? undefined : target.written
  const samples = sampledValues(vary, written)
  const judged = new Map<number, JudgedTrial>()
  const judgeAt = (value: number, ignoresTime = false): JudgedTrial => {
    if (!judged.has(value)) {
      onValue?.(variedValueText(vary, value))
      const varied = target.at(value)
      const watch = watchValue(target)
      let isCut = false
      const runsExecutor = ignoresTime
        ? IN_ORDER
        : inOrderUntil(isOutOfTime, () => {
            isCut = true
          })
      const holdsAt = (other: number): boolean =>
        run(target.at(other), runsExecutor, WITH_STAND_INS).expectations.every(({ verdict }) => verdict === 'held')
      let outcome = run(varied, runsExecutor, { ...WITH_STAND_INS, onFirstRunState: watch.observe })
      // A step that sets the rate to 100/s changes nothing if that is the present rate. If the Check holds at a neighbouring value,
      // the step works, and this value must not split the range.
      if (hasStepWithoutChange(outcome) && neighboursOf(samples, value).some(holdsAt))
        outcome = run(allowingStepWithoutChange(varied), runsExecutor, WITH_STAND_INS)
      const result = judgeTrial(value, mask(outcome, varied.inputs))
      judged.set(value, { ...result, trial: watch.qualify(isCut ? withBudgetAsReason(result.trial) : result.trial) })
    }
    return judged.get(value)!
  }
  const trialIfTimeLeft = (value: number): LimitTrial | undefined => (isOutOfTime() ? undefined : judgeAt(value).trial)
  const programTrialAt = (value: number): ProgramTrial | undefined => {
    if (executor.isOutOfTime?.()) return { value, verdict: 'undecided', reason: 'the time budget had ended' }
    // The Check has held at this value, so a step without a change has been excused already.
    const varied = allowingStepWithoutChange(target.at(value))
    return judgeProgramTrial(value, mask(run(varied, IN_ORDER, {}), varied.inputs))
  }

  const batch = { id, timeShares, count: samples.length, compute: (index: number) => judgeAt(samples[index]!).trial }
  const { trials, received } = bisectedTrials(vary, executor.results(batch), trialIfTimeLeft)
  const shown = failureToShow(trials, written ?? vary.from)
  // A failure that another thread has found is repeated here, however late it is.
  const failure = shown && judgeAt(shown.value, true).failure
  const isShard = received < samples.length && !executor.isOutOfTime?.()
  const programTrials = isShard ? [] : marginalValuesOf(trials).flatMap((value) => programTrialAt(value) ?? [])
  const values = trials.map(({ value }) => value)
  return {
    ...vary,
    ...(written !== undefined && { written }),
    trials,
    isEveryValueTried: isEveryValue(vary, values),
    ...((wasCutShort || received < samples.length) && { isOutOfTime: true }),
    boundary: boundaryOf(trials),
    ...(failure && { failure }),
    ...(programTrials.length > 0 && { programTrials }),
  }
}

/**
 * Turns failing candidates into bugs of the chart. Each distinct failure is reduced to the fewest changes that cause it, and the candidate
 * is then retried without them to reveal the failures that they hid. Here, a cause is such a smallest set of changes, and the id of a
 * failure is the same in every candidate that has it.
 */

import { withBudget } from '../../search/shrink.ts'
import type { CandidateFailure, Grade } from './evaluate/failure.ts'
import { failureIn, MAX_TRIALS_PER_SHRINK, minimalCause } from './minimise.ts'
import { simplest } from './shrink.ts'
import {
  type Change,
  type Changes,
  candidateOf,
  changeKey,
  changesKey,
  failureIdOf,
  includesAllChanges,
  isValueOverride,
  type TrialRunner,
} from './trials.ts'

/** A candidate, with the ids of its failures. */
export interface FailingCandidate {
  readonly changes: Changes
  readonly ids: readonly number[]
  readonly needsSimulation?: boolean
}

/** Validates a candidate, and simulates it if it is valid. */
export function failingCandidateOf({ trialOf }: TrialRunner, changes: Changes): FailingCandidate {
  const { failures } = trialOf(changes)
  return { changes, ids: failures.map(failureIdOf), needsSimulation: failures.some((one) => one.needsSimulation) }
}

export interface Bug {
  readonly changes: Changes
  readonly failure: CandidateFailure
  readonly grade: Grade
}

/** The fewest changes that show a failure. */
interface MinimisedFailure extends Bug {
  readonly id: number
  /** The ids of all failures that these changes show. */
  readonly allIds: readonly number[]
  /** What is reported, with simplified values. */
  readonly bug?: Bug | undefined
}

/** A failure that one generated value has caused may be the chart's fault with another. */
const MAX_CAUSES_PER_FAILURE = 3
const MAX_RETRIED_CANDIDATES = 100

interface Triage {
  readonly trials: TrialRunner
  readonly required: Changes
  /** It grows as candidates are retried. */
  readonly queue: FailingCandidate[]
  readonly causes: MinimisedFailure[]
  readonly isBudgetSpent: () => boolean
  readonly onProgress: (failureNumber: number) => void
}

/** The known causes that the candidate has, and then the changes that all candidates with this failure share. */
function likelyCausesOf({ queue, causes }: Triage, changes: Changes, id: number): readonly Changes[] {
  const others = queue.filter(({ ids }) => ids.includes(id)).map((failing) => new Set(failing.changes.map(changeKey)))
  const shared = changes.filter((change) => others.every((keys) => keys.has(changeKey(change))))
  const hasFailure = (cause: MinimisedFailure): boolean =>
    cause.allIds.includes(id) && includesAllChanges(changes, cause.changes)
  return [...causes.filter(hasFailure).map((cause) => cause.changes), shared]
}

/** Adds a cause of the failure `id`, if `changes` show it and the budget allows. */
function findCause(triage: Triage, { changes, needsSimulation }: FailingCandidate, id: number): void {
  const { trials, required, causes } = triage
  if (triage.isBudgetSpent()) return
  const scope = { skipsSimulation: !needsSimulation }
  const seen = failureIn(trials.trialOf(changes, scope), id)
  if (!seen) return
  triage.onProgress(causes.length + 1)
  const likelyCauses = likelyCausesOf(triage, changes, id)
  const kept = minimalCause(trials, { changes, failure: seen, likelyCauses, required })
  const trial = trials.trialOf(kept, scope)
  const failure = failureIn(trial, id)!
  const grade = trials.evaluator.gradeOf(candidateOf(kept), failure)
  const cause = { id, changes: kept, failure, grade, allIds: trial.failures.map(failureIdOf) }
  causes.push({ ...cause, bug: grade === 'expected' ? undefined : simplified(trials, cause) })
}

/** Simplifies the values of a cause, as far as that introduces no other failure. */
function simplified(trials: TrialRunner, cause: MinimisedFailure): Bug {
  const scope = { skipsSimulation: !cause.failure.needsSimulation }
  const idsOf = (changes: Changes): readonly number[] => trials.trialOf(changes, scope).failures.map(failureIdOf)
  const allowed = new Set(cause.allIds)
  const failsAlike = (changes: Changes): boolean =>
    idsOf(changes).includes(cause.id) && idsOf(changes).every((id) => allowed.has(id))
  const changes = simplest(cause.changes, withBudget(failsAlike, MAX_TRIALS_PER_SHRINK))
  if (changesKey(changes) === changesKey(cause.changes)) return cause
  const failure = failureIn(trials.trialOf(changes, scope), cause.id)!
  const grade = trials.evaluator.gradeOf(candidateOf(changes), failure)
  return grade === cause.grade ? { changes, failure, grade } : cause
}

/**
 * Removes one change from each cause of an error, because an error hides others: the API server does not validate an object that it
 * cannot decode, and a rejected workload has no Pods.
 */
function withoutErrorCauses(changes: Changes, causes: readonly MinimisedFailure[], required: Changes): Changes {
  const culprits = causes
    .filter((cause) => cause.failure.finding.severity === 'error' && includesAllChanges(changes, cause.changes))
    .flatMap((cause) => cause.changes.findLast((change) => !includesAllChanges(required, [change])) ?? [])
  return changes.filter((change) => !includesAllChanges(culprits, [change]))
}

const isGenerated = (change: Change): boolean => isValueOverride(change) && change.origin === 'generated'

/** Light candidates are examined first. A generated value counts twice, because it is more often to blame than the chart. */
const weightOf = ({ changes }: FailingCandidate): number => changes.length + changes.filter(isGenerated).length

export interface Triaged {
  readonly bugs: readonly Bug[]
  /**
   * The number of failures that were not minimised, because the budget ran out. It is unknown whether they are bugs of
   * the chart.
   */
  readonly unexamined: number
  /** The number of failing candidates that were not searched for further causes or hidden failures. */
  readonly unfinished: number
}

/** Whether the failure `id` of a candidate may have a cause that is not known yet, and that is worth looking for. */
function needsMinimising(changes: Changes, id: number, causes: readonly MinimisedFailure[]): boolean {
  const knownCauses = causes.filter((cause) => cause.id === id)
  const isExplained = knownCauses.some((cause) => cause.grade === 'bug' || includesAllChanges(changes, cause.changes))
  return !isExplained && knownCauses.length < MAX_CAUSES_PER_FAILURE
}

const lacksCause = ({ causes }: Triage, id: number): boolean => !causes.some((cause) => cause.id === id)

/** The likeliest errors are the failures that remain without any generated value. Each is tried in its lightest candidate. */
function examineOwnSettings(triage: Triage): void {
  const tried = new Set<number>()
  for (const failing of triage.queue) {
    const changes = failing.changes.filter(
      (change) => !isGenerated(change) || includesAllChanges(triage.required, [change]),
    )
    if (changes.length === 0) continue
    for (const id of failing.ids.filter((one) => !tried.has(one))) {
      tried.add(id)
      findCause(triage, { ...failing, changes }, id)
    }
  }
}

/** Every failure gets one cause before any gets a second. */
function examineEachFailure(triage: Triage): void {
  for (const failing of triage.queue)
    for (const id of failing.ids) if (lacksCause(triage, id)) findCause(triage, failing, id)
}

/** Looks for further causes, and for the failures that errors hid. Returns how many candidates the budget left out. */
function examineFurther(triage: Triage): number {
  const { trials, required, queue, causes } = triage
  const retried = new Set<string>()
  let leftOut = 0
  for (const failing of queue) {
    const { changes, ids } = failing
    for (const id of ids) if (needsMinimising(changes, id, causes)) findCause(triage, failing, id)
    const ownCauses = causes.filter(({ id }) => ids.includes(id))
    const rest = withoutErrorCauses(changes, ownCauses, required)
    const hasSeveralOptionalChanges = rest.length > required.length + 1
    const needsRetry = rest.length < changes.length && hasSeveralOptionalChanges && !retried.has(changesKey(rest))
    if (needsRetry && !triage.isBudgetSpent() && retried.size < MAX_RETRIED_CANDIDATES) {
      retried.add(changesKey(rest))
      queue.push(failingCandidateOf(trials, rest))
    } else if (needsRetry || (triage.isBudgetSpent() && ids.some((id) => needsMinimising(changes, id, causes))))
      leftOut++
  }
  return leftOut
}

/**
 * @param required Every candidate starts with these changes.
 * @param maxEffort The budget for all trials. One trial of a candidate with few changes costs about 1.
 * @param onProgress Gets the number of the failure that is being minimised.
 */
export function bugsAmong(
  trials: TrialRunner,
  occurrences: readonly FailingCandidate[],
  required: Changes,
  maxEffort: number,
  onProgress: (failureNumber: number) => void,
): Triaged {
  const queue = occurrences.toSorted((a, b) => weightOf(a) - weightOf(b))
  const causes: MinimisedFailure[] = []
  const isBudgetSpent = (): boolean => trials.effort() >= maxEffort
  const triage: Triage = { trials, required, queue, causes, isBudgetSpent, onProgress }
  examineOwnSettings(triage)
  examineEachFailure(triage)
  const unfinished = examineFurther(triage)
  const withoutCause = queue.flatMap(({ ids }) => ids).filter((id) => lacksCause(triage, id))
  return {
    bugs: causes.flatMap(({ bug }) => bug ?? []),
    unexamined: isBudgetSpent() ? new Set(withoutCause).size : 0,
    unfinished,
  }
}

/**
 * Gives a broken Check its advice. The cause of the violation points to edits and remedies, and the counterexample is
 * replayed with them. Only a set with which the replay passes becomes the fix, and only if it does more than hide the
 * cause behind more Pods.
 *
 * A file that a step applies gets the same change for the replay. If a step gets the object from a chart or a
 * kustomization, the change is only suggested, as is all advice about the program, its clients or the nodes.
 *
 * A Check gets this advice even without `--find-fixes`. Only the failed run is repeated, so the user should run the
 * whole Check again after the edit.
 */

import { distinctBy, unique } from '../../../std/lists.ts'
import type { ChanceDependentVerdict } from '../../findings/checks/chance-wording.ts'
import type { AdvisedChange, ViolationAdvice } from '../../findings/checks/violation-advice.ts'
import { withChanges } from '../../fixes/patch/with-changes.ts'
import {
  type CandidateSet,
  candidateSetsOf,
  caveatOf,
  isWorthReplay,
  keyOfSet,
  targetsOfLead,
} from '../../fixes/remedies/candidates.ts'
import { targetsIn } from '../../fixes/remedies/catalogue.ts'
import { declinedFor } from '../../fixes/remedies/declined.ts'
import { deploymentHarmOf } from '../../fixes/remedies/deployment-harm.ts'
import { wasDownAtViolation } from '../../fixes/remedies/down-at-violation.ts'
import { addsPods, hidesCause } from '../../fixes/remedies/hidden-cause.ts'
import type { Lead } from '../../fixes/remedies/lead.ts'
import { type Target, type TypedRemedy, titleOfTarget } from '../../fixes/remedies/remedy.ts'
import { changedManifestOf, type ObjectChange } from '../../model/applications/remedy.ts'
import type { Counterexample } from '../../model/results/check-result.ts'
import type { RemedyName } from '../../model/results/fix-result.ts'
import type { ProgramCondition } from '../../model/runs/ordinary-program.ts'
import type { RunCause } from '../../model/runs/run-cause.ts'
import { type LeadRequest, leadsOf } from './leads.ts'

/** `unknown`: the replay could not be made, or says nothing about the expectation. `untested`: the changes disable a step. */
export type ReplayOutcome =
  | {
      readonly type: 'passed'
      readonly stepFiles: readonly string[]
      readonly leavesOthers: boolean
      readonly chance?: ChanceDependentVerdict
      /** Repeats the replay with other programs, and says what the pass depends on. */
      readonly programCondition?: () => ProgramCondition | undefined
    }
  | { readonly type: 'failed' | 'unknown' | 'untested' }

type PassedReplay = Extract<ReplayOutcome, { readonly type: 'passed' }>

export interface AdviceRequest extends LeadRequest {
  readonly counterexample: Pick<Counterexample, 'pods'> | undefined
  /** What keeps the Pods of a workload from starting after the run. */
  readonly lastingFaultOf: (workload: string) => RunCause | undefined
  readonly replay: (changes: readonly ObjectChange[]) => ReplayOutcome
}

export interface Advised {
  readonly advice: ViolationAdvice
  /** Those of `advice.passed`, or else of `advice.untried`. */
  readonly remedies: CandidateSet
  /** Those of `advice.failed`. */
  readonly failedRemedies?: CandidateSet
  /** The remedies of the catalogue to which the cause points. */
  readonly suggested: readonly RemedyName[]
}

/** The most sets that are tried besides the edits of the cause, and the most replays in all, with those that drop what a passing set does not need. */
const MAX_SETS = 4
const MAX_REPLAYS = 8

/** The cure of these causes only puts their edits into words. That of any other may offer more, such as a second field to examine. */
const CURE_REPEATS_EDITS: readonly RunCause['type'][] = [
  'autoscaler-counts-start-up',
  'autoscaler-flaps',
  'autoscaler-range',
  'backoff-limit-too-low',
  'budget-keeps-unhealthy-pod',
  'claim-not-retained',
  'host-network',
  'job-blocks-schedule',
  'lax-budget',
  'never-restarted',
  'ordered-start',
  'overlapping-jobs',
  'replaced-while-terminating',
  'rollout-overlap',
  'spread-counts-old-pods',
  'unready-addresses-published',
]

const changesOf = (set: CandidateSet): readonly ObjectChange[] => set.flatMap(({ changes }) => changes)

interface Replays {
  readonly outcomeOf: (set: CandidateSet) => ReplayOutcome
  readonly isExhausted: () => boolean
}

function replaysOf({ replay }: AdviceRequest): Replays {
  const outcomes = new Map<string, ReplayOutcome>()
  return {
    outcomeOf(set) {
      const outcome = outcomes.get(keyOfSet(set)) ?? replay(changesOf(set))
      outcomes.set(keyOfSet(set), outcome)
      return outcome
    },
    isExhausted: () => outcomes.size >= MAX_REPLAYS,
  }
}

/** Tries to do without each change in turn. The one that the cause points to most is first in the set, so it is dropped last. */
function withoutUnneeded(passing: CandidateSet, targets: readonly Target[], replays: Replays): CandidateSet {
  let set = passing
  for (const candidate of [...passing.slice(1), ...passing.slice(0, 1)]) {
    if (replays.isExhausted()) break
    const smaller = set.filter((other) => other !== candidate)
    if (isWorthReplay(smaller, targets) && replays.outcomeOf(smaller).type === 'passed') set = smaller
  }
  return set
}

/** Why the catalogue withholds what the lead calls for. */
function declinedOf(lead: Lead, targets: readonly Target[]): readonly string[] {
  const wanted: readonly string[] = [...(lead.remedies ?? []), ...(lead.adjustments ?? []).map(({ type }) => type)]
  if (!lead.workloads || !wanted.some((name) => name === 'replicas' || name === 'pre-stop-sleep')) return []
  return targetsOfLead(lead, targets)
    .flatMap(declinedFor)
    .filter(({ remedy }) => !remedy || wanted.includes(remedy))
    .map(({ message }) => message)
}

function advisedChangeOf(remedy: TypedRemedy): AdvisedChange {
  const {
    workload,
    summary,
    changes: [first],
  } = remedy
  // The summary of an edit names its objects and fields.
  if (remedy.remedy === 'edit') return { summary, caveat: remedy.caveat }
  const advised = { workload, summary, caveat: caveatOf(remedy) }
  if (first?.type !== 'set' || typeof first.value !== 'number' || summary.includes(first.path.at(-1)!)) return advised
  const inContainer = first.path.slice(first.path.findLastIndex((key) => /^\d+$/.test(key)) + 1)
  return { ...advised, field: `${inContainer.join('.')}: ${first.value}` }
}

/** Undefined if `--fix` would leave the edit to the user. */
function filesToEdit(
  remedies: CandidateSet,
  targets: readonly Target[],
  { manifests, settings }: AdviceRequest,
): readonly string[] | undefined {
  if (remedies.some(({ needsDecision }) => needsDecision)) return undefined
  const changes = changesOf(remedies)
  const isHarmful = targetsIn(withChanges(manifests, changes), settings).some((after) => {
    const before = targets.find((one) => titleOfTarget(one) === titleOfTarget(after))
    return before && deploymentHarmOf({ before, after })
  })
  return isHarmful ? undefined : unique(changes.map((change) => changedManifestOf(change).place.file))
}

interface Search {
  readonly targets: readonly Target[]
  readonly leads: readonly Lead[]
  readonly sets: readonly CandidateSet[]
  readonly replays: Replays
}

/** If the main cause is that the Pods cannot serve their load, more of them remove it. */
const lacksCapacity = ([main]: readonly Lead[]): boolean => (main?.adjustments ?? []).some((one) => 'pods' in one)

function causeHiddenBy(
  passed: CandidateSet,
  request: AdviceRequest,
  { leads, sets, replays }: Search,
): RunCause | undefined {
  const { root, spread } = request.cause
  const scaling = passed.filter(({ remedy, changes }) => remedy !== 'edit' && changes.some(addsPods))
  if (scaling.length === 0 || (spread && lacksCapacity(leads))) return undefined
  // If the run fails even with the blamed field corrected, it does lack Pods.
  const hasOwnCureFailed = !changesOf(sets[0]!).some(addsPods) && replays.outcomeOf(sets[0]!).type === 'failed'
  if (!lacksCapacity(leads) && !hasOwnCureFailed && hidesCause(changesOf(passed), root)) return root
  return scaling.map(({ workload }) => request.lastingFaultOf(workload)).find(Boolean)
}

type Choice = Omit<Advised, 'suggested'>

/** More Pods have only hidden the cause, so the other changes are tried without them. */
function adviceWithoutMorePods(request: AdviceRequest, search: Search, hidden: RunCause): Choice {
  const others = search.sets
    .map((set) => set.filter(({ changes }) => !changes.some(addsPods)))
    .filter((set) => isWorthReplay(set, search.targets))
  const { advice, ...choice } = adviceFrom(request, { ...search, sets: others })
  const hiddenCause = hidden === request.cause.root ? '' : hidden.sentence.en
  return { ...choice, advice: { ...advice, hiddenCause, suggestion: hidden.cure?.en } }
}

function adviceFrom(request: AdviceRequest, search: Search): Choice {
  const { targets, leads, sets, replays } = search
  const passing = sets.find((set) => replays.outcomeOf(set).type === 'passed')
  if (passing) {
    const remedies = withoutUnneeded(passing, targets, replays)
    const hidden = causeHiddenBy(remedies, request, search)
    if (hidden) return adviceWithoutMorePods(request, search, hidden)
    const { type: _, programCondition, ...trial } = replays.outcomeOf(remedies) as PassedReplay
    const onlyIf = programCondition?.()
    const files = filesToEdit(remedies, targets, request)
    return { remedies, advice: { ...trial, ...(onlyIf && { onlyIf }), passed: remedies.map(advisedChangeOf), files } }
  }
  // If the replay of an edit by itself violates nothing, a larger set has failed because of its other changes.
  const isUnrefuted = (one: TypedRemedy): boolean =>
    one.remedy === 'edit' && replays.outcomeOf([one]).type === 'unknown'
  const failed = sets
    .filter((set) => replays.outcomeOf(set).type === 'failed')
    .flat()
    .filter((one) => !isUnrefuted(one))
  const isUntried = (set: CandidateSet): boolean =>
    replays.outcomeOf(set).type === 'unknown' && failed.every(({ slot }) => slot !== set[0]!.slot)
  const remedies = sets.find(isUntried) ?? []
  const [main = {}] = leads
  const declined = unique(declinedOf(main, targets))
  const { type, cure } = request.cause.root
  // The cure would only repeat an edit or a remedy that is shown, has failed or is withheld.
  const hasCureFailed = failed.some(({ remedy }) =>
    remedy === 'edit' ? CURE_REPEATS_EDITS.includes(type) : remedy === main.remedies?.[0],
  )
  const isCovered = remedies.length + declined.length > 0 || hasCureFailed
  // Only the manifests of the steps show whether a scale-down was meant.
  const suggestion = (type === 'scaled-down' && main.suggestion) || cure?.en
  // The strongest form of each remedy comes last.
  const failedRemedies = distinctBy(failed.toReversed(), ({ slot }) => slot).toReversed()
  const advice = {
    untried: remedies.map(advisedChangeOf),
    failed: failedRemedies.map(advisedChangeOf),
    declined,
    suggestion: isCovered && !main.suggestion ? undefined : suggestion,
  }
  return { remedies, failedRemedies, advice }
}

export function advise(request: AdviceRequest): Advised {
  const { cause, counterexample, manifests, settings } = request
  const targets = targetsIn(manifests, settings).map((target) => ({
    ...target,
    mustStayUp: wasDownAtViolation(target, { counterexample }) || cause.root.type === 'wrong-field',
  }))
  const leads = leadsOf(request, targets)
  const sets = candidateSetsOf(leads, targets).slice(0, MAX_SETS + leads.filter(({ edit }) => edit).length)
  // A condition may offer a cheaper alternative to the field that it reads first.
  const suggested = ['wrong-field', 'replica-count'].includes(cause.root.type)
    ? []
    : (leads.find(({ remedies }) => remedies)?.remedies ?? [])
  return { ...adviceFrom(request, { targets, leads, sets, replays: replaysOf(request) }), suggested }
}

/**
 * Gives a broken Check its advice. The cause of the violation points to remedies of the catalogue, and the counterexample is replayed
 * with them. Only a set with which the replay passes becomes the fix, and only if it does more than hide the cause behind more Pods.
 *
 * A file that a step applies gets the same change for the replay. If a step gets the object from a chart, a kustomization or a
 * here-document, the change is only suggested, as is all advice about the program, its clients or the nodes.
 */
import { distinctBy, unique } from '../../../std/lists.ts'
import type { CheckBrokenCause } from '../../findings/checks/check-broken.ts'
import type { AdvisedChange, ViolationAdvice } from '../../findings/checks/violation-advice.ts'
import {
  type CandidateSet,
  candidateSetsOf,
  isWorthReplay,
  keyOfSet,
  targetsOfLead,
} from '../../fixes/remedies/candidates.ts'
import { targetsIn } from '../../fixes/remedies/catalogue.ts'
import { declinedFor } from '../../fixes/remedies/declined.ts'
import { wasDownAtViolation } from '../../fixes/remedies/down-at-violation.ts'
import { addsPods, blamedSettingOf, hidesCause } from '../../fixes/remedies/hidden-cause.ts'
import type { Candidate, Lead } from '../../fixes/remedies/lead.ts'
import type { RemedySettings, Target } from '../../fixes/remedies/remedy.ts'
import { leadsOf } from '../../fixes/remedies/violation-leads.ts'
import type { Counterexample } from '../../model/check-result.ts'
import { indexManifests } from '../../model/inventory.ts'
import type { Manifest } from '../../model/manifest.ts'
import type { RecordedRun } from '../../model/recorded-run.ts'
import type { ObjectChange } from '../../model/remedy.ts'
import type { RunCause } from '../../model/run-cause.ts'

type Reason = Pick<RunCause, 'sentence' | 'cure'>

/** `unknown`: the replay could not be made, or says nothing about the expectation. `untested`: the changes disable a step. */
export type ReplayOutcome =
  | { readonly type: 'passed'; readonly stepFiles: readonly string[] }
  | { readonly type: 'failed' | 'unknown' | 'untested' }

export interface AdviceRequest {
  readonly cause: Pick<CheckBrokenCause, 'remedy' | 'spread'>
  readonly counterexample: Pick<Counterexample, 'pods'> | undefined
  /** The story of the run. It costs a replay, so it is asked for only if a fix would add Pods. */
  readonly story: () => Pick<RecordedRun, 'moments' | 'cause' | 'cure'>
  /** What keeps the Pods of a workload from starting after the run. It needs the same replay. */
  readonly lastingFaultOf: (workload: string) => Reason | undefined
  /** In place of those to which the cause points. */
  readonly leads?: readonly Lead[]
  readonly manifests: readonly Manifest[]
  readonly settings: RemedySettings
  readonly replay: (changes: readonly ObjectChange[]) => ReplayOutcome
  /** Gets the changes of the fix, if there is one. */
  readonly onFix?: (changes: readonly ObjectChange[]) => void
}

/** The most sets that are tried, and the most replays in all, with those that drop what a passing set does not need. */
const MAX_SETS = 4
const MAX_REPLAYS = 8

interface Replays {
  readonly outcomeOf: (set: CandidateSet) => ReplayOutcome
  readonly isExhausted: () => boolean
}

function replaysOf({ replay }: AdviceRequest): Replays {
  const outcomes = new Map<string, ReplayOutcome>()
  return {
    outcomeOf(set) {
      const outcome = outcomes.get(keyOfSet(set)) ?? replay(set.flatMap(({ changes }) => changes))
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

function advisedChangeOf({ workload, summary, caveat, changes: [first] }: Candidate): AdvisedChange {
  const advised = { workload, summary, caveat }
  if (first?.type !== 'set' || typeof first.value !== 'number' || summary.includes(first.path.at(-1)!)) return advised
  const inContainer = first.path.slice(first.path.findLastIndex((key) => /^\d+$/.test(key)) + 1)
  return { ...advised, field: `${inContainer.join('.')}: ${first.value}` }
}

interface Search {
  readonly targets: readonly Target[]
  readonly leads: readonly Lead[]
  readonly sets: readonly CandidateSet[]
  readonly replays: Replays
}

/** If the main cause is that the Pods cannot serve their load, more of them remove it. */
const lacksCapacity = ([main]: readonly Lead[]): boolean => (main?.adjustments ?? []).some((one) => 'pods' in one)

function causeHiddenBy(passed: CandidateSet, request: AdviceRequest, leads: readonly Lead[]): Reason | undefined {
  const scaling = passed.filter(({ changes }) => changes.some(addsPods))
  if (scaling.length === 0 || lacksCapacity(leads)) return undefined
  const { cause, cure, moments } = request.story()
  const changes = passed.flatMap((candidate) => candidate.changes)
  if (cause && hidesCause(changes, blamedSettingOf({ moments }))) return { sentence: cause, cure: cure?.sentence }
  return scaling
    .flatMap(({ workload }) => workload ?? [])
    .map(request.lastingFaultOf)
    .find(Boolean)
}

/** More Pods have only hidden the cause, so the other changes are tried without them. */
function adviceWithoutMorePods(
  request: AdviceRequest,
  search: Search,
  { sentence: cause, cure }: Reason,
): ViolationAdvice {
  const others = search.sets
    .map((set) => set.filter(({ changes }) => !changes.some(addsPods)))
    .filter((set) => isWorthReplay(set, search.targets))
  const advice = adviceFrom(request, { ...search, sets: others })
  if (advice.passed) return advice
  return { ...advice, hiddenCause: cause.en, suggestion: cure?.en ?? advice.suggestion }
}

function adviceFrom(request: AdviceRequest, search: Search): ViolationAdvice {
  const { targets, leads, sets, replays } = search
  const passing = sets.find((set) => replays.outcomeOf(set).type === 'passed')
  if (passing) {
    const passed = withoutUnneeded(passing, targets, replays)
    const hidden = causeHiddenBy(passed, request, leads)
    if (hidden) return adviceWithoutMorePods(request, search, hidden)
    const outcome = replays.outcomeOf(passed)
    request.onFix?.(passed.flatMap(({ changes }) => changes))
    return { passed: passed.map(advisedChangeOf), stepFiles: outcome.type === 'passed' ? outcome.stepFiles : [] }
  }
  const failed = sets.filter((set) => replays.outcomeOf(set).type === 'failed').flat()
  const isUntried = (set: CandidateSet): boolean =>
    replays.outcomeOf(set).type === 'unknown' && failed.every(({ slot }) => slot !== set[0]!.slot)
  return {
    untried: (sets.find(isUntried) ?? []).map(advisedChangeOf),
    // The strongest form of each remedy comes last.
    failed: distinctBy(failed.toReversed(), ({ slot }) => slot)
      .toReversed()
      .map(advisedChangeOf),
    declined: unique(leads.slice(0, 1).flatMap((lead) => declinedOf(lead, targets))),
    // The later causes are often consequences of the first, and only a trial could justify advice about them.
    suggestion: leads[0]?.suggestion,
  }
}

export function advise(request: AdviceRequest): ViolationAdvice {
  const { cause, counterexample, manifests, settings } = request
  const targets = targetsIn(manifests, settings).map((target) => ({
    ...target,
    mustStayUp: wasDownAtViolation(target, { counterexample }),
  }))
  const leads = request.leads ?? leadsOf(cause, targets, indexManifests(manifests))
  const sets = candidateSetsOf(leads, targets).slice(0, MAX_SETS)
  return adviceFrom(request, { targets, leads, sets, replays: replaysOf(request) })
}

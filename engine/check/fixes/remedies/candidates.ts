/** Lists the sets of changes that the leads of a broken Check call for, with the likeliest first. */
import { groupBy } from '../../../std/group-by.ts'
import { distinctBy } from '../../../std/lists.ts'
import type { RemedyName } from '../../model/results/fix-result.ts'
import { adjustedRemedies } from './adjustments.ts'
import { remediesFor } from './catalogue.ts'
import type { Lead } from './lead.ts'
import { minReplicasOf } from './related-objects.ts'
import { type Target, type TypedRemedy, titleOfTarget } from './remedy.ts'
import { HANDOVER_COMPANIONS, remedyNamesOf } from './treatments.ts'

/** Those with the same slot are listed from the mildest to the strongest. */
export type CandidateSet = readonly TypedRemedy[]

const SECOND_REPLICA_CAVEAT =
  'Confirm that two copies of the program can run: it must have no sessions in memory, no data inside its container, and no scheduled jobs.'

export const caveatOf = ({ caveat, toConfirm }: TypedRemedy): string | undefined =>
  toConfirm ? SECOND_REPLICA_CAVEAT : caveat

export const targetsOfLead = ({ workloads }: Lead, targets: readonly Target[]): readonly Target[] =>
  targets.filter((target) => workloads?.includes(titleOfTarget(target)) ?? true)

function fromCatalogue(target: Target, names: readonly RemedyName[]): CandidateSet {
  const ranked = remediesFor(target).filter(({ rank }) => rank !== undefined)
  return names.flatMap((name) => ranked.filter(({ remedy }) => remedy === name))
}

/** An adjustment replaces the remedy of the same name, because it knows the size that is needed. */
function candidatesFor(target: Target, { adjustments = [], remedies = [] }: Lead): CandidateSet {
  const adjusted = adjustments.flatMap((adjustment) => adjustedRemedies(target, adjustment))
  const others = remedies.filter((name) => adjustments.every(({ type }) => type !== name))
  return [...adjusted, ...fromCatalogue(target, others)]
}

const mildest = (candidates: CandidateSet): CandidateSet => distinctBy(candidates, ({ slot }) => slot)

const strongest = (candidates: CandidateSet): CandidateSet => mildest(candidates.toReversed()).toReversed()

/** One set for each remedy of each workload. It covers all containers. */
const singleRemedies = (candidates: CandidateSet): readonly CandidateSet[] => [
  ...groupBy(candidates, ({ workload, remedy }) => `${workload} ${remedy}`).values(),
]

/** With one replica, these change nothing but the name and the node of its Pod, so a replay could only pass by luck. */
function needsMoreReplicas(set: CandidateSet, targets: readonly Target[]): boolean {
  const hasOneReplica = (title: string): boolean =>
    targets.some((target) => titleOfTarget(target) === title && minReplicasOf(target) === 1) &&
    !set.some(({ workload, remedy }) => workload === title && remedy === 'replicas')
  return set.every(({ workload, remedy }) => ['spreading', 'budget'].includes(remedy) && hasOneReplica(workload))
}

export const keyOfSet = (set: CandidateSet): string =>
  set
    .map(({ slot, summary }) => `${slot} ${summary}`)
    .toSorted()
    .join('\n')

/** Whether a replay of the set can show anything. It cannot if the set is empty. */
export const isWorthReplay = (set: CandidateSet, targets: readonly Target[]): boolean =>
  !needsMoreReplicas(set, targets)

/** First the main remedy of each lead, then all of them together, and then the stronger ones and the alternatives. */
export function candidateSetsOf(leads: readonly Lead[], targets: readonly Target[]): readonly CandidateSet[] {
  const byLead = leads.map((lead) => [
    ...(lead.edit ? [lead.edit] : []),
    ...targetsOfLead(lead, targets).flatMap((target) => candidatesFor(target, lead)),
  ])
  const all = byLead.flat()
  const companions = leads
    .filter(({ remedies = [] }) => remedies.some((name) => name !== 'autoscaled-replicas'))
    .flatMap((lead) => targetsOfLead(lead, targets))
    .filter((target) => all.some(({ workload }) => workload === titleOfTarget(target)))
    .flatMap((target) => mildest(fromCatalogue(target, remedyNamesOf(HANDOVER_COMPANIONS))))
  const sets = [
    ...byLead.flatMap((candidates) => singleRemedies(mildest(candidates)).slice(0, 1)),
    mildest([...all, ...companions]),
    ...singleRemedies(strongest(all)).slice(0, 1),
    mildest([...strongest(all), ...companions]),
    ...singleRemedies(mildest(all)),
    ...singleRemedies(strongest(all)),
  ]
  return distinctBy(sets, keyOfSet).filter((set) => isWorthReplay(set, targets))
}

/** Turns the remedies for a cause into the fixes of a suspect, and merges the remedies of several fixes. */

import { POLICY_CURES } from '../../../../diagnosis/causes/outages/catalogue.ts'
import type { Demand, WantedRemedy } from '../../../../diagnosis/causes/outages/treatment.ts'
import { groupBy } from '../../../../std/group-by.ts'
import { distinctBy, isSameList, unique } from '../../../../std/lists.ts'
import { joinWords } from '../../../../std/sentences.ts'
import { adjustedRemedies } from '../../../fixes/remedies/adjustments.ts'
import { hasWorkingBudget } from '../../../fixes/remedies/budget.ts'
import { caveatOf } from '../../../fixes/remedies/candidates.ts'
import { remediesFor } from '../../../fixes/remedies/catalogue.ts'
import { servesRequests } from '../../../fixes/remedies/related-objects.ts'
import type { Target, TypedRemedy } from '../../../fixes/remedies/remedy.ts'
import { stateOf } from '../../../fixes/remedies/single-instance.ts'
import {
  HANDOVER_COMPANIONS,
  isWanted,
  REPLICA_COMPANIONS,
  type Symptom,
  treatmentOf,
} from '../../../fixes/remedies/treatments.ts'
import { changedManifestOf, type ObjectChange, setField } from '../../../model/applications/remedy.ts'
import { type FieldPath, titleOf } from '../../../model/objects/identity.ts'
import type { Manifest } from '../../../model/objects/manifest.ts'
import type { Workload } from '../../../model/objects/workload.ts'
import type { CandidateFix, Subject } from '../experiment.ts'

type Remedies = readonly TypedRemedy[]

export const remedyTargetOf = ({ index, remedySettings }: Subject, workload: Workload): Target => ({
  workload,
  index,
  settings: remedySettings,
})

/** A fix that is not from the catalogue is one remedy, whose slot is the fields that it sets. */
export function remediesOfFix({ remedies, ...edit }: CandidateFix): Remedies {
  if (remedies || edit.changes.length === 0) return remedies ?? []
  const workload = titleOf(changedManifestOf(edit.changes[0]!))
  const fields = edit.changes.map((change) => (change.type === 'set' ? change.path.join('.') : change.object.kind))
  return [{ ...edit, remedy: 'edit', workload, parameters: {}, slot: `${workload} edit ${fields}`, strength: 0 }]
}

/** The sleeps of several containers each need a grace period, and the longest serves them all. */
const isLongerGracePeriod = (one: ObjectChange, other: ObjectChange): boolean =>
  one.type === 'set' &&
  other.type === 'set' &&
  one.path.at(-1) === 'terminationGracePeriodSeconds' &&
  one.target === other.target &&
  isSameList(one.path, other.path) &&
  Number(one.value) > Number(other.value)

/** One fix, with the strongest remedy of each slot. */
export function fixOf(all: Remedies): CandidateFix {
  const remedies = [...groupBy(all, ({ slot }) => slot).values()].map((rivals) =>
    rivals.reduce((kept, other) => (other.strength > kept.strength ? other : kept)),
  )
  const changes = remedies.flatMap((remedy) => remedy.changes)
  const caveats = unique(remedies.flatMap((remedy) => caveatOf(remedy) ?? []))
  const summaries = remedies.map(({ summary }) => summary)
  return {
    summary: joinWords(summaries, 'and'),
    remedies,
    changes: changes.filter((change) => !changes.some((other) => isLongerGracePeriod(other, change))),
    ...(caveats.length > 0 && { caveat: caveats.join(' ') }),
    ...(remedies.some(({ needsDecision }) => needsDecision) && { needsDecision: true }),
  }
}

const TCP_PROBE_CAVEAT = 'Give it an HTTP path if there is one, or it will not notice a hang.'

/**
 * A remedy that trades one risk for another is left to the owner. Examples are a `tcpSocket` liveness probe, and a
 * preference in place of required spreading. `risks --fix` writes neither.
 */
function withDrawback(target: Target, remedy: TypedRemedy): TypedRemedy {
  const { handler, order } = remedy.parameters
  const { name, replicas } = target.workload
  if (handler === 'tcp' && !stateOf(target)) return { ...remedy, caveat: TCP_PROBE_CAVEAT, needsDecision: true }
  if (remedy.remedy === 'shallow-liveness-probe') return { ...remedy, needsDecision: true }
  if (order !== 'make-room-first') return remedy
  // The risk may be about another object, such as a quota.
  const named = { ...remedy, summary: `set maxUnavailable: 1 in the strategy of ${name}` }
  return replicas > 1 ? named : { ...named, caveat: `${name} is then down during each rollout.`, needsDecision: true }
}

function offeredOf(target: Target, wanted: readonly WantedRemedy[]): Remedies {
  const catalogue = remediesFor(target)
  const offered = unique(wanted.flatMap((one) => catalogue.filter((remedy) => isWanted(remedy, one))))
  return offered.map((remedy) => withDrawback(target, remedy))
}

/** Adds the mildest companion for each slot that is still free. */
const withCompanions = (set: Remedies, companions: Remedies): Remedies =>
  distinctBy([...set, ...companions], ({ slot }) => slot)

/** One set for each strength of each remedy. It covers all containers. */
function alternativesIn(remedies: Remedies): readonly Remedies[] {
  return [...groupBy(remedies, ({ remedy }) => remedy).values()].flatMap((ofName) => {
    const slots = [...groupBy(ofName, ({ slot }) => slot).values()]
    const length = Math.max(...slots.map((slot) => slot.length))
    return Array.from({ length }, (_, level) => slots.map((slot) => slot[level] ?? slot.at(-1)!))
  })
}

/** More replicas come with all that they need in order to take over from each other. */
function completed(target: Target, set: Remedies, handover: Remedies): Remedies {
  const count = set.find(({ remedy }) => remedy === 'replicas')?.parameters.count
  if (count === undefined) return set
  const lacking = REPLICA_COMPANIONS.filter(({ remedy }) => remedy !== 'budget' || !hasWorkingBudget(target, count))
  return withCompanions(set, [...offeredOf(target, lacking), ...handover.filter(({ needsDecision }) => !needsDecision)])
}

/** These change how one Pod takes over from another, so they may need the companions for that. */
const HANDOVER_REMEDIES: readonly TypedRemedy['remedy'][] = [
  'replicas',
  'strategy',
  'pre-stop-sleep',
  'readiness-probe',
]

/** In the order of their trials: the likeliest remedy, the same with its companions, and then the stronger ones and the alternatives. */
export function fixesFor(target: Target, symptom: Symptom, demand?: Demand): readonly CandidateFix[] {
  const { adjustments, remedies } = treatmentOf(symptom, demand)
  const adjusted = adjustments
    .flatMap((adjustment) => adjustedRemedies(target, adjustment))
    .map((remedy) => withDrawback(target, remedy))
  // An adjustment replaces the remedy of the same name, because it knows the size that is needed.
  const others = remedies.filter(({ remedy }) => adjustments.every(({ type }) => type !== remedy))
  const handover = servesRequests(target) ? offeredOf(target, HANDOVER_COMPANIONS) : []
  const [first, ...rest] = alternativesIn([...adjusted, ...offeredOf(target, others)]).map((set) =>
    completed(target, set, handover),
  )
  if (!first) return []
  const companions = HANDOVER_REMEDIES.includes(first[0]!.remedy) ? handover : []
  const writable = companions.filter(({ needsDecision }) => !needsDecision)
  const growing = [first, withCompanions(first, writable), withCompanions(first, companions)]
  return [...distinctBy(growing, ({ length }) => String(length)), ...rest].map(fixOf)
}

export function policyFixes(
  cause: 'restart-needs-registry' | 'local-traffic-policy',
  manifest: Manifest,
  ...fields: readonly FieldPath[]
): readonly CandidateFix[] {
  const { value, caveat } = POLICY_CURES[cause]!
  const changes = fields.map((field) => setField(manifest, field, value))
  return fields[0] ? [{ summary: `set ${fields[0].at(-1)}: ${value}`, changes, caveat, needsDecision: true }] : []
}

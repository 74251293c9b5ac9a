/** The learner's invariants in the progress file. */
import { type Transfer, transferOf } from '../../platform/transfer.ts'
import { type InvariantSet, MAX_INVARIANTS } from './model.ts'
import { invariantStore } from './stored-set.ts'

/** This browser's invariants and faults stay. An added invariant is watched from the start, because its timestamp comes from another cluster. */
function mergeSets(local: InvariantSet | undefined, imported: InvariantSet): InvariantSet {
  const own = local?.invariants ?? []
  const added = imported.invariants
    .filter(({ text }) => !own.some((invariant) => invariant.text === text))
    .map(({ since: _, ...invariant }) => invariant)
  return { ...(local ?? imported), invariants: [...own, ...added].slice(0, MAX_INVARIANTS) }
}

export const TRANSFERS: readonly Transfer[] = [
  transferOf(invariantStore, {
    field: 'invariants',
    // The invariants of embeds belong to the embedding sites.
    includes: (id) => !id.startsWith('embed.'),
    merge: mergeSets,
  }),
]

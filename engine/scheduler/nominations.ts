/**
 * Nominated Pods: preemptors that wait for their victims to terminate. Pods of equal or lower priority are filtered as
 * if the nominated Pods were already on the node.
 *
 * Upstream: pkg/scheduler/backend/queue/nominator.go, framework/runtime/framework.go
 * (RunFilterPluginsWithNominatedPods)
 */
import type { Key } from '../api/object.ts'
import { type Sorted, sortedEntries } from '../std/sorted.ts'
import { footprintOf } from './cache/footprint.ts'
import { type Place, placeAt } from './cache/places.ts'
import { place, type Snapshot } from './cache/snapshot.ts'
import type { Tallies } from './cache/tally.ts'
import type { Incoming } from './incoming.ts'
import { firstRefusal, type Judge, prepareFilters, type Verdict } from './judging.ts'
import type { Pod } from './objects.ts'
import type { Cluster } from './plugin.ts'
import type { Profile } from './profile.ts'

export interface Nomination {
  readonly node: string
  readonly priority: number
}

/** By Pod key. */
export type Nominations = Sorted<Nomination>

const NOBODY: ReadonlyMap<string, readonly Key[]> = new Map()

/** The other nominated Pods of equal or higher priority, by node. */
export function nominees(nominations: Nominations, incoming: Incoming): ReadonlyMap<string, readonly Key[]> {
  if (nominations.size === 0) return NOBODY
  const byNode = new Map<string, Key[]>()
  for (const [key, { node, priority }] of sortedEntries(nominations))
    if (priority >= incoming.priority && key !== incoming.key) byNode.set(node, [...(byNode.get(node) ?? []), key])
  return byNode
}

/** Returns the cluster with a different snapshot. */
export type Supposing = (cluster: Cluster, snapshot: Snapshot) => Cluster

export const supposing =
  (tallies: (snapshot: Snapshot) => Tallies): Supposing =>
  (cluster, snapshot) => ({ ...cluster, snapshot, tallies: tallies(snapshot) })

/** Runs PreFilter and Filter for one node of a simulated cluster. */
export function verdictSupposing(
  profile: Profile,
  incoming: Incoming,
  cluster: Cluster,
  slot: number,
): Verdict | undefined {
  const filters = prepareFilters(profile, incoming, cluster)
  if ('refusal' in filters) return filters
  return firstRefusal(filters, incoming, placeAt(cluster.snapshot, slot)!)
}

function withNominees(snapshot: Snapshot, keys: readonly Key[], node: string, cluster: Cluster): Snapshot {
  for (const key of keys) {
    const pod = cluster.view.get<Pod>('pods', key)
    if (pod) snapshot = place(snapshot, key, node, footprintOf(pod))
  }
  return snapshot
}

/** The node must pass both with and without its nominated Pods, because they may never be bound. */
export function verdictWithNominees(
  profile: Profile,
  incoming: Incoming,
  cluster: Cluster,
  at: Place,
  keys: readonly Key[],
  suppose: Supposing,
): Verdict | undefined {
  const crowded = suppose(cluster, withNominees(cluster.snapshot, keys, at.facts.name, cluster))
  const withThem = verdictSupposing(profile, incoming, crowded, at.slot)
  // Always run this pass: the cached Pod counts follow the last snapshot used, and the other nodes need the real one.
  const withoutThem = verdictSupposing(profile, incoming, cluster, at.slot)
  return withThem ?? withoutThem
}

/** Wraps the evaluator's filter to account for nominated Pods. */
export function regarding(
  nominations: Nominations,
  judge: Judge,
  profile: Profile,
  incoming: Incoming,
  cluster: Cluster,
  { suppose }: { readonly suppose: Supposing },
): Judge['verdict'] {
  const byNode = nominees(nominations, incoming)
  if (byNode.size === 0) return judge.verdict
  return (slot) => {
    const at = cluster.places[slot]!
    const keys = byNode.get(at.facts.name)
    return keys ? verdictWithNominees(profile, incoming, cluster, at, keys, suppose) : judge.verdict(slot)
  }
}

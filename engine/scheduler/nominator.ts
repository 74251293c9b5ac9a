/**
 * Nominated Pods: preemptors that wait for their victims to terminate. Pods of equal or lower priority are filtered as if the nominated
 * Pods were already on the node.
 *
 * Upstream: pkg/scheduler/backend/queue/nominator.go, framework/runtime/framework.go
 * (RunFilterPluginsWithNominatedPods)
 */
import type { Key } from '../api/object.ts'
import type { Pod } from '../api/types.generated.ts'
import { type Sorted, sortedEntries } from '../std/sorted.ts'
import { cachedPodOf } from './cache/cached-pod.ts'
import { type NodeState, nodeStateAt } from './cache/node-list.ts'
import type { PodCounter } from './cache/pod-counts.ts'
import { addPod, type Snapshot } from './cache/snapshot.ts'
import { type NodeEvaluator, type PluginStatus, runFilterPlugins, runPreFilterPlugins } from './framework.ts'
import type { Cluster } from './plugin.ts'
import type { PodInfo } from './pod-info.ts'
import type { Profile } from './profile.ts'

export interface Nomination {
  readonly node: string
  readonly priority: number
}

/** By Pod key. */
export type Nominations = Sorted<Nomination>

/** The other nominated Pods of equal or higher priority, by node. */
export function nominatedPodsByNode(nominations: Nominations, podInfo: PodInfo): ReadonlyMap<string, readonly Key[]> {
  const byNode = new Map<string, Key[]>()
  for (const [key, { node, priority }] of sortedEntries(nominations))
    if (priority >= podInfo.priority && key !== podInfo.key) byNode.set(node, [...(byNode.get(node) ?? []), key])
  return byNode
}

/** Returns the cluster with a different snapshot. */
export type Simulator = (cluster: Cluster, snapshot: Snapshot) => Cluster

export const simulator =
  (tallies: (snapshot: Snapshot) => PodCounter): Simulator =>
  (cluster, snapshot) => ({ ...cluster, snapshot, podCounter: tallies(snapshot) })

/** Runs PreFilter and Filter for one node of a simulated cluster. */
export function filterSimulatedNode(
  profile: Profile,
  podInfo: PodInfo,
  cluster: Cluster,
  slot: number,
): PluginStatus | undefined {
  const filters = runPreFilterPlugins(profile, podInfo, cluster)
  if ('failure' in filters) return filters
  return runFilterPlugins(filters, podInfo, nodeStateAt(cluster.snapshot, slot)!)
}

function withNominees(snapshot: Snapshot, keys: readonly Key[], node: string, cluster: Cluster): Snapshot {
  for (const key of keys) {
    const pod = cluster.view.get<Pod>('pods', key)
    if (pod) snapshot = addPod(snapshot, key, node, cachedPodOf(pod))
  }
  return snapshot
}

/** The node must pass both with and without its nominated Pods, because they may never be bound. */
export function runFilterPluginsWithNominatedPods(
  profile: Profile,
  podInfo: PodInfo,
  cluster: Cluster,
  at: NodeState,
  keys: readonly Key[],
  simulate: Simulator,
): PluginStatus | undefined {
  const simulated = simulate(cluster, withNominees(cluster.snapshot, keys, at.nodeInfo.name, cluster))
  const withThem = filterSimulatedNode(profile, podInfo, simulated, at.slot)
  // Always run this pass: the cached Pod counts follow the last snapshot used, and the other nodes need the real one.
  const withoutThem = filterSimulatedNode(profile, podInfo, cluster, at.slot)
  return withThem ?? withoutThem
}

/** Wraps the evaluator's filter to account for nominated Pods. */
export function withNominatedPods(
  nominations: Nominations,
  evaluator: NodeEvaluator,
  profile: Profile,
  podInfo: PodInfo,
  cluster: Cluster,
  { simulate }: { readonly simulate: Simulator },
): NodeEvaluator['filterNode'] {
  const byNode = nominatedPodsByNode(nominations, podInfo)
  if (byNode.size === 0) return evaluator.filterNode
  return (slot) => {
    const at = cluster.nodes[slot]!
    const keys = byNode.get(at.nodeInfo.name)
    return keys
      ? runFilterPluginsWithNominatedPods(profile, podInfo, cluster, at, keys, simulate)
      : evaluator.filterNode(slot)
  }
}

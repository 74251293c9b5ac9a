/**
 * A node evaluator that caches plugin results. A result is reused for Pods with the same signature until the node or its Pods change. The
 * cache is not simulation state: clearing it changes no result, and a property test compares it with the reference implementation. A Pod's
 * signature is a string made of its requests, node constraints and images.
 */

import { memoize } from '../std/cache.ts'
import type { NodeInfo } from './cache/node-info.ts'
import type { ChangeLog, NodeState } from './cache/node-list.ts'
import { pick, UNKNOWN } from './fast-path.ts'
import {
  type ActiveScorer,
  type Filter,
  type NodeEvaluator,
  type PluginStatus,
  runFilterPlugins,
  runPreFilterPlugins,
  runPreScorePlugins,
  totalsFor,
  uncachedEvaluator,
} from './framework.ts'
import type { AnyPlugin, Cluster } from './plugin.ts'
import type { PodInfo } from './pod-info.ts'
import type { Profile, WeightedPlugin } from './profile.ts'

/** The cached results for one Pod signature, indexed by slot. */
interface ResultCache {
  /** The slot capacity. */
  readonly size: number
  /** The change log. `read` is the offset consumed so far. */
  changes: ChangeLog
  read: number
  /** The per-node filters with their PreFilter state, or the status if PreFilter rejected the Pod. */
  readonly filters: readonly Filter[] | PluginStatus
  /** The filters that must rerun when only the node's Pods changed. */
  readonly podDependentFilters: readonly Filter[]
  /** The Node record of each node that passed. Node-scoped results are valid while it is unchanged. */
  readonly feasible: (NodeInfo | undefined)[]
  /** Scorers without NormalizeScore. */
  readonly simple: readonly ActiveScorer[]
  /** Scorers with NormalizeScore. */
  readonly normalized: readonly NormalizedScorer[]
  /** The statuses of rejected nodes. */
  readonly statuses: Map<number, PluginStatus>
  /** The weighted sum of the simple scorers, or REJECTED or UNKNOWN. */
  readonly simpleScores: Int32Array
  /** Incremented whenever a raw score appears that no other node has. */
  distinctScoreVersion: number
}

interface NormalizedScorer extends ActiveScorer {
  readonly points: Int32Array
  /** The number of nodes with each raw score. A scorer with one distinct score cannot affect the result. */
  readonly nodesWith: Map<number, number>
}

const REJECTED = -1

const MAX_SIGNATURES = 200
const GROWTH_FACTOR = 1.25

const isClusterScoped = ({ dependsOn }: AnyPlugin): boolean => dependsOn === 'cluster'

/** A profile's plugins, partitioned into per-node and cluster-scoped. */
interface PartitionedPlugins {
  readonly perNode: Pick<Profile, 'filters' | 'scorers'>
  readonly clusterScoped: Pick<Profile, 'filters' | 'scorers'>
  readonly resultCaches: Map<string, ResultCache>
}

function partitionPlugins({ filters, scorers }: Profile): PartitionedPlugins {
  const part = (has: (plugin: AnyPlugin) => boolean) => ({
    filters: filters.filter(has),
    scorers: scorers.filter(({ plugin }: WeightedPlugin) => has(plugin)),
  })
  return {
    perNode: part((plugin) => !isClusterScoped(plugin)),
    clusterScoped: part(isClusterScoped),
    resultCaches: new Map(),
  }
}

const partitionOf = memoize(partitionPlugins)

function newResultCache({ perNode }: PartitionedPlugins, podInfo: PodInfo, cluster: Cluster): ResultCache {
  const { changes, snapshot } = cluster
  const size = Math.ceil(snapshot.nextSlot * GROWTH_FACTOR)
  const active = runPreScorePlugins(perNode.scorers, podInfo, cluster)
  const relative = active.filter(({ plugin }) => plugin.normalizeScore)
  const filters = runPreFilterPlugins(perNode, podInfo, cluster)
  return {
    size,
    changes,
    read: changes.length,
    filters,
    podDependentFilters: 'failure' in filters ? [] : filters.filter(({ plugin }) => plugin.dependsOn === 'nodeAndPods'),
    feasible: [],
    simple: active.filter(({ plugin }) => !plugin.normalizeScore),
    normalized: relative.map((scorer) => ({
      ...scorer,
      points: new Int32Array(size).fill(UNKNOWN),
      nodesWith: new Map(),
    })),
    statuses: new Map(),
    simpleScores: new Int32Array(size).fill(UNKNOWN),
    distinctScoreVersion: 0,
  }
}

/** Invalidates the slots that changed since the last read. */
function invalidateChanged(cache: ResultCache, changes: ChangeLog): void {
  const { simpleScores, size } = cache
  if (cache.changes !== changes || changes.length - cache.read > size) simpleScores.fill(UNKNOWN)
  else for (let i = cache.read; i < changes.length; i++) simpleScores[changes[i]!] = UNKNOWN
  cache.changes = changes
  cache.read = changes.length
}

function cacheFor(plugins: PartitionedPlugins, podInfo: PodInfo, cluster: Cluster): ResultCache {
  const { resultCaches } = plugins
  const cached = resultCaches.get(podInfo.signature)
  if (cached && cached.size >= cluster.snapshot.nextSlot) {
    invalidateChanged(cached, cluster.changes)
    return cached
  }
  if (resultCaches.size >= MAX_SIGNATURES) resultCaches.delete(resultCaches.keys().next().value!)
  const fresh = newResultCache(plugins, podInfo, cluster)
  resultCaches.set(podInfo.signature, fresh)
  return fresh
}

/** Runs the per-node plugins and caches their results. */
function evaluateNode(cache: ResultCache, podInfo: PodInfo, nodeState: NodeState): PluginStatus | undefined {
  const { slot, nodeInfo } = nodeState
  const { feasible, normalized, simple } = cache
  const isSuitable = feasible[slot] === nodeInfo
  const status = runFilterPlugins(
    isSuitable ? cache.podDependentFilters : (cache.filters as readonly Filter[]),
    podInfo,
    nodeState,
  )
  if (status) cache.statuses.set(slot, status)
  cache.simpleScores[slot] = status ? REJECTED : sumSimpleScores(simple, podInfo, nodeState)
  if (isSuitable && !status) return undefined
  feasible[slot] = status ? undefined : nodeInfo
  for (const scorer of normalized)
    recordScore(cache, scorer, slot, status ? UNKNOWN : scorer.plugin.score!(podInfo, nodeState, scorer.preScoreState))
  return status
}

function sumSimpleScores(simple: readonly ActiveScorer[], podInfo: PodInfo, nodeState: NodeState): number {
  let sum = 0
  for (const { plugin, weight, preScoreState } of simple)
    sum += weight * plugin.score!(podInfo, nodeState, preScoreState)
  return sum
}

function recordScore(cache: ResultCache, { points, nodesWith }: NormalizedScorer, slot: number, now: number): void {
  const before = points[slot]!
  if (before === now) return
  points[slot] = now
  if (now !== UNKNOWN) {
    const equals = nodesWith.get(now) ?? 0
    if (equals === 0) cache.distinctScoreVersion++
    nodesWith.set(now, equals + 1)
  }
  const remaining = (nodesWith.get(before) ?? 0) - 1
  if (remaining > 0) nodesWith.set(before, remaining)
  else nodesWith.delete(before)
}

const isDecisive = ({ nodesWith }: NormalizedScorer): boolean => nodesWith.size > 1

const NO_SCORES: readonly number[] = [0]

/** Maps each raw score that occurs to its normalized, weighted value. */
function normalizedScores(
  { plugin, weight, preScoreState, nodesWith }: NormalizedScorer,
  cluster: Cluster,
): readonly number[] {
  const weightedScores: number[] = []
  const occurring = [...nodesWith.keys()]
  const points = Float64Array.from(occurring)
  plugin.normalizeScore!(points, points.length, preScoreState, cluster)
  for (const [i, score] of occurring.entries()) weightedScores[score] = weight * points[i]!
  return weightedScores
}

/**
 * The fast path supports per-node scores, at most one count-based scorer, and at most one normalized scorer, which must
 * be absolute.
 */
function fastPathFor(
  cache: ResultCache,
  podInfo: PodInfo,
  [scorer, ...others]: readonly ActiveScorer[],
  cluster: Cluster,
): NodeEvaluator['pick'] {
  const { simpleScores, normalized, distinctScoreVersion } = cache
  const byCount = scorer?.plugin.byCount?.(scorer.preScoreState)
  const [one, ...more] = normalized.filter(isDecisive)
  if (others.length + more.length > 0 || (scorer && !byCount) || (one && !one.plugin.isAbsolute)) return undefined
  const weightedScores = one ? normalizedScores(one, cluster) : NO_SCORES
  const field = { points: simpleScores, rawScores: one?.points, weightedScores, byCount, weight: scorer?.weight ?? 0 }
  return (now, start, enough) => {
    invalidateChanged(cache, now.changes)
    const picked = pick(field, (slot) => evaluateNode(cache, podInfo, now.nodes[slot]!), now, start, enough)
    return cache.distinctScoreVersion === distinctScoreVersion ? picked : undefined
  }
}

/** Falls back to the uncached evaluator if a cluster-scoped filter applies. */
export function cachedEvaluator(profile: Profile, podInfo: PodInfo, cluster: Cluster): NodeEvaluator | PluginStatus {
  const plugins = partitionOf(profile)
  const { clusterScoped } = plugins
  const filters = runPreFilterPlugins(clusterScoped, podInfo, cluster)
  const cache = cacheFor(plugins, podInfo, cluster)
  if ('failure' in cache.filters || 'failure' in filters || filters.length > 0)
    return uncachedEvaluator(profile, podInfo, cluster)
  const { simpleScores, statuses } = cache
  const filterNode = (slot: number): PluginStatus | undefined => {
    const cached = simpleScores[slot]!
    if (cached >= 0) return undefined
    return cached === REJECTED ? statuses.get(slot) : evaluateNode(cache, podInfo, cluster.nodes[slot]!)
  }
  return {
    pick: fastPathFor(cache, podInfo, runPreScorePlugins(clusterScoped.scorers, podInfo, cluster), cluster),
    filterNode,
    totals: totalsFor(profile, podInfo, cluster),
  }
}

/**
 * A node evaluator that caches plugin results. A result is reused for Pods with the same signature until the node or
 * its Pods change. The cache is not simulation state: clearing it changes no result, and a property test compares it
 * with the reference implementation.
 */

import type { NodeFacts } from './cache/node-facts.ts'
import type { Changes, Place } from './cache/places.ts'
import type { Incoming } from './incoming.ts'
import {
  type Filter,
  firstRefusal,
  type Judge,
  type Opinion,
  opinions,
  plainJudge,
  prepareFilters,
  totalsFor,
  type Verdict,
} from './judging.ts'
import { pick, UNKNOWN } from './picking.ts'
import type { AnyPlugin, Cluster } from './plugin.ts'
import type { Profile, Weighted } from './profile.ts'

/** The cached results for one Pod signature, indexed by slot. */
interface Memory {
  /** The slot capacity. */
  readonly size: number
  /** The change log. `read` is the offset consumed so far. */
  changes: Changes
  read: number
  /** The per-node filters with their PreFilter state, or the status if PreFilter rejected the Pod. */
  readonly filters: readonly Filter[] | Verdict
  /** The filters that must rerun when only the node's Pods changed. */
  readonly ofPods: readonly Filter[]
  /** The Node record of each node that passed. Node-scoped results are valid while it is unchanged. */
  readonly suitable: (NodeFacts | undefined)[]
  /** Scorers without NormalizeScore. */
  readonly simple: readonly Opinion[]
  /** Scorers with NormalizeScore. */
  readonly relative: readonly Relative[]
  /** The statuses of rejected nodes. */
  readonly verdicts: Map<number, Verdict>
  /** The weighted sum of the simple scorers, or REJECTED or UNKNOWN. */
  readonly fixed: Int32Array
  /** Incremented whenever a raw score appears that no other node has. */
  novelties: number
}

interface Relative extends Opinion {
  readonly points: Int32Array
  /** The number of nodes with each raw score. A scorer with one distinct score cannot affect the result. */
  readonly nodesWith: Map<number, number>
}

const REFUSED = -1

const MOST_SIGNATURES = 200
const ROOM_TO_GROW = 1.25

const looksAtCluster = ({ looksAt }: AnyPlugin): boolean => looksAt === 'cluster'

/** A profile's plugins, partitioned into per-node and cluster-scoped. */
interface Divided {
  readonly ofPlace: Pick<Profile, 'filters' | 'scorers'>
  readonly ofCluster: Pick<Profile, 'filters' | 'scorers'>
  readonly memories: Map<string, Memory>
}

const divided = new WeakMap<Profile, Divided>()

function divide({ filters, scorers }: Profile): Divided {
  const part = (has: (plugin: AnyPlugin) => boolean) => ({
    filters: filters.filter(has),
    scorers: scorers.filter(({ plugin }: Weighted) => has(plugin)),
  })
  return { ofPlace: part((plugin) => !looksAtCluster(plugin)), ofCluster: part(looksAtCluster), memories: new Map() }
}

function dividedOf(profile: Profile): Divided {
  const known = divided.get(profile)
  if (known) return known
  const fresh = divide(profile)
  divided.set(profile, fresh)
  return fresh
}

function newMemory({ ofPlace }: Divided, incoming: Incoming, cluster: Cluster): Memory {
  const { changes, snapshot } = cluster
  const size = Math.ceil(snapshot.nextSlot * ROOM_TO_GROW)
  const held = opinions(ofPlace.scorers, incoming, cluster)
  const relative = held.filter(({ plugin }) => plugin.spread)
  const filters = prepareFilters(ofPlace, incoming, cluster)
  return {
    size,
    changes,
    read: changes.length,
    filters,
    ofPods: 'refusal' in filters ? [] : filters.filter(({ plugin }) => plugin.looksAt === 'place'),
    suitable: [],
    simple: held.filter(({ plugin }) => !plugin.spread),
    relative: relative.map((opinion) => ({
      ...opinion,
      points: new Int32Array(size).fill(UNKNOWN),
      nodesWith: new Map(),
    })),
    verdicts: new Map(),
    fixed: new Int32Array(size).fill(UNKNOWN),
    novelties: 0,
  }
}

/** Invalidates the slots that changed since the last read. */
function catchUp(memory: Memory, changes: Changes): void {
  const { fixed, size } = memory
  if (memory.changes !== changes || changes.length - memory.read > size) fixed.fill(UNKNOWN)
  else for (let i = memory.read; i < changes.length; i++) fixed[changes[i]!] = UNKNOWN
  memory.changes = changes
  memory.read = changes.length
}

function recall(plugins: Divided, incoming: Incoming, cluster: Cluster): Memory {
  const { memories } = plugins
  const known = memories.get(incoming.signature)
  if (known && known.size >= cluster.snapshot.nextSlot) {
    catchUp(known, cluster.changes)
    return known
  }
  if (memories.size >= MOST_SIGNATURES) memories.delete(memories.keys().next().value!)
  const fresh = newMemory(plugins, incoming, cluster)
  memories.set(incoming.signature, fresh)
  return fresh
}

/** Runs the per-node plugins and caches their results. */
function look(memory: Memory, incoming: Incoming, place: Place): Verdict | undefined {
  const { slot, facts } = place
  const { suitable, relative, simple } = memory
  const isSuitable = suitable[slot] === facts
  const verdict = firstRefusal(isSuitable ? memory.ofPods : (memory.filters as readonly Filter[]), incoming, place)
  if (verdict) memory.verdicts.set(slot, verdict)
  memory.fixed[slot] = verdict ? REFUSED : pointsOf(simple, incoming, place)
  if (isSuitable && !verdict) return undefined
  suitable[slot] = verdict ? undefined : facts
  for (const opinion of relative)
    keep(memory, opinion, slot, verdict ? UNKNOWN : opinion.plugin.score!(incoming, place, opinion.rated))
  return verdict
}

function pointsOf(simple: readonly Opinion[], incoming: Incoming, place: Place): number {
  let sum = 0
  for (const { plugin, weight, rated } of simple) sum += weight * plugin.score!(incoming, place, rated)
  return sum
}

function keep(memory: Memory, { points, nodesWith }: Relative, slot: number, now: number): void {
  const before = points[slot]!
  if (before === now) return
  points[slot] = now
  if (now !== UNKNOWN) {
    const equals = nodesWith.get(now) ?? 0
    if (equals === 0) memory.novelties++
    nodesWith.set(now, equals + 1)
  }
  const left = (nodesWith.get(before) ?? 0) - 1
  if (left > 0) nodesWith.set(before, left)
  else nodesWith.delete(before)
}

const isDecisive = ({ nodesWith }: Relative): boolean => nodesWith.size > 1

const NOTHING_SAID: readonly number[] = [0]

/** Maps each raw score that occurs to its normalized, weighted value. */
function worthOf({ plugin, weight, rated, nodesWith }: Relative, cluster: Cluster): readonly number[] {
  const worth: number[] = []
  const occurring = [...nodesWith.keys()]
  const points = Float64Array.from(occurring)
  plugin.spread!(points, points.length, rated, cluster)
  for (const [i, score] of occurring.entries()) worth[score] = weight * points[i]!
  return worth
}

/**
 * The fast path supports per-node scores, at most one count-based scorer, and at most one normalized scorer, which must
 * be absolute.
 */
function pickingFor(
  memory: Memory,
  incoming: Incoming,
  [opinion, ...others]: readonly Opinion[],
  cluster: Cluster,
): Judge['pick'] {
  const { fixed, relative, novelties } = memory
  const byCount = opinion?.plugin.byCount?.(opinion.rated)
  const [one, ...more] = relative.filter(isDecisive)
  if (others.length + more.length > 0 || (opinion && !byCount) || (one && !one.plugin.isAbsolute)) return undefined
  const worth = one ? worthOf(one, cluster) : NOTHING_SAID
  const field = { points: fixed, said: one?.points, worth, byCount, weight: opinion?.weight ?? 0 }
  return (now, start, enough) => {
    catchUp(memory, now.changes)
    const picked = pick(field, (slot) => look(memory, incoming, now.places[slot]!), now, start, enough)
    return memory.novelties === novelties ? picked : undefined
  }
}

/** Falls back to the uncached evaluator if a cluster-scoped filter applies. */
export function rememberingJudge(profile: Profile, incoming: Incoming, cluster: Cluster): Judge | Verdict {
  const { ofCluster } = dividedOf(profile)
  const filters = prepareFilters(ofCluster, incoming, cluster)
  const memory = recall(dividedOf(profile), incoming, cluster)
  if ('refusal' in memory.filters || 'refusal' in filters || filters.length > 0)
    return plainJudge(profile, incoming, cluster)
  const { fixed, verdicts } = memory
  const verdict = (slot: number): Verdict | undefined => {
    const known = fixed[slot]!
    if (known >= 0) return undefined
    return known === REFUSED ? verdicts.get(slot) : look(memory, incoming, cluster.places[slot]!)
  }
  return {
    pick: pickingFor(memory, incoming, opinions(ofCluster.scorers, incoming, cluster), cluster),
    verdict,
    totals: totalsFor(profile, incoming, cluster),
  }
}

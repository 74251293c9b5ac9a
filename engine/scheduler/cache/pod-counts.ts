/**
 * Counts matching Pods per node and per topology domain. The reference implementation scans all Pods; the cached one updates its counts
 * incrementally. A property test compares the two.
 */
import { cacheSlot } from '../../std/cache.ts'
import { emptySorted, type Sorted, visitSorted } from '../../std/sorted.ts'
import type { CachedPod, GroupKey, PodAttributes } from './cached-pod.ts'
import { domainsOf, NO_DOMAIN } from './domains.ts'
import type { NodeInfo } from './node-info.ts'
import { type Snapshot, type Usage, visitMoves } from './snapshot.ts'

/** A Pod predicate. `text` is its cache key: equal keys must match the same Pods. */
export interface PodMatcher {
  readonly text: string
  readonly matches: (attributes: PodAttributes, key: GroupKey) => boolean
  /** A label that every matching Pod has, as `name=value`. Only Pods with this label are tested. */
  readonly label?: string
}

/** A node predicate. `text` is its cache key: equal keys must match the same nodes. */
export interface NodeMatcher {
  readonly text: string
  readonly has: (nodeInfo: NodeInfo) => boolean
}

export const EVERY_NODE: NodeMatcher = { text: '', has: () => true }

export interface Totals {
  /** Pods on the selected nodes, by domain index. NOT_CHOSEN for a domain without a selected node. */
  readonly byDomain: Int32Array
  /** The number of domains with a selected node. */
  readonly domains: number
  readonly sum: number
}

export const NOT_CHOSEN = -1

type Counts = Int32Array

export interface PodCounts {
  /** Pods on each node, by slot. */
  readonly bySlot: Counts
  readonly totals: (label: string, nodeMatcher: NodeMatcher) => Totals
}

/** Valid until counters are requested for another snapshot. */
export type PodCounter = (matcher: PodMatcher) => PodCounts

type NodeInfos = Sorted<NodeInfo, number>

interface MutableTotals {
  readonly byDomain: Int32Array
  /** The domain index of each selected node, by slot. */
  readonly domainOf: Int32Array
  readonly domains: number
  sum: number
}

function chosenDomains(nodeInfos: NodeInfos, label: string, nodeMatcher: NodeMatcher): Int32Array {
  const { bySlot } = domainsOf(nodeInfos, label)
  if (nodeMatcher === EVERY_NODE) return bySlot
  const chosen = new Int32Array(bySlot.length).fill(NO_DOMAIN)
  visitSorted(nodeInfos, (node, slot) => {
    if (nodeMatcher.has(node)) chosen[slot] = bySlot[slot]!
    return true
  })
  return chosen
}

function add(totals: MutableTotals, slot: number, count: number): void {
  const domain = totals.domainOf[slot] ?? NO_DOMAIN
  if (domain === NO_DOMAIN) return
  totals.byDomain[domain]! += count
  totals.sum += count
}

function countDomains(nodeInfos: NodeInfos, label: string, nodeMatcher: NodeMatcher, bySlot: Counts): MutableTotals {
  const domainOf = chosenDomains(nodeInfos, label, nodeMatcher)
  const byDomain = new Int32Array(domainsOf(nodeInfos, label).count).fill(NOT_CHOSEN)
  for (const domain of domainOf) if (domain !== NO_DOMAIN) byDomain[domain] = 0
  const domains = byDomain.filter((count) => count !== NOT_CHOSEN).length
  const totals: MutableTotals = { byDomain, domainOf, domains, sum: 0 }
  for (let slot = 0; slot < domainOf.length; slot++) add(totals, slot, bySlot[slot] ?? 0)
  return totals
}

function countPods({ usage, nextSlot }: Snapshot, { matches }: PodMatcher): Counts {
  const bySlot = new Int32Array(nextSlot)
  visitSorted(usage, ({ cachedPods }, slot) => {
    bySlot[slot] = cachedPods.filter(({ attributes, groupKey }) => matches(attributes, groupKey)).length
    return true
  })
  return bySlot
}

export const uncachedPodCounter =
  (snapshot: Snapshot): PodCounter =>
  (matcher) => {
    const bySlot = countPods(snapshot, matcher)
    return { bySlot, totals: (label, nodeMatcher) => countDomains(snapshot.nodeInfos, label, nodeMatcher, bySlot) }
  }

interface CachedTotals extends MutableTotals {
  readonly nodeInfos: NodeInfos
}

/** A counter that is updated incrementally. */
interface CachedCounter {
  readonly matcher: PodMatcher
  bySlot: Int32Array
  readonly totals: Map<string, CachedTotals>
  /** The index generation in which it was last used. */
  lastUsed: number
}

/** Pods with identical attributes, and the counters that match them. */
interface PodGroup {
  readonly key: GroupKey
  readonly attributes: PodAttributes
  /** The node slot of each Pod. */
  readonly slots: number[]
  readonly counters: Set<CachedCounter>
}

/** The Pod groups that have a label, and the counters that require it. */
interface LabelBucket {
  readonly groups: Set<PodGroup>
  readonly counters: Set<CachedCounter>
}

/**
 * All Pods of one snapshot. The index is not saved state. It is moved to the snapshot of each query by applying the
 * difference, which is small for successive snapshots.
 */
interface PodIndex {
  usage: Sorted<Usage, number>
  /** Incremented whenever `usage` changes. */
  generation: number
  readonly groups: Map<GroupKey, PodGroup>
  readonly counters: Map<string, CachedCounter>
  readonly buckets: Map<string, LabelBucket>
}

const latestIndex = cacheSlot<PodIndex>()

const emptyIndex = (): PodIndex => ({
  usage: emptySorted(),
  generation: 0,
  groups: new Map(),
  counters: new Map(),
  buckets: new Map(),
})

/** The bucket of all groups, and of the counters that require no label. */
const ANY_LABEL = ''

function bucketOf(index: PodIndex, label: string): LabelBucket {
  const existing = index.buckets.get(label)
  if (existing) return existing
  const fresh: LabelBucket = { groups: new Set(), counters: new Set() }
  index.buckets.set(label, fresh)
  return fresh
}

function forgetIfEmpty(index: PodIndex, label: string): void {
  const { groups, counters } = bucketOf(index, label)
  if (groups.size + counters.size === 0) index.buckets.delete(label)
}

const bucketKeysOf = ({ labels }: PodAttributes): readonly string[] => [
  ANY_LABEL,
  ...Object.keys(labels).map((name) => `${name}=${labels[name]}`),
]

function groupOf(index: PodIndex, { groupKey: key, attributes }: CachedPod): PodGroup {
  const existing = index.groups.get(key)
  if (existing) return existing
  const fresh: PodGroup = { key, attributes, slots: [], counters: new Set() }
  for (const label of bucketKeysOf(attributes)) {
    const { groups, counters } = bucketOf(index, label)
    groups.add(fresh)
    for (const counter of counters) if (counter.matcher.matches(attributes, key)) fresh.counters.add(counter)
  }
  index.groups.set(key, fresh)
  return fresh
}

function removeGroup(index: PodIndex, group: PodGroup): void {
  index.groups.delete(group.key)
  for (const label of bucketKeysOf(group.attributes)) {
    bucketOf(index, label).groups.delete(group)
    forgetIfEmpty(index, label)
  }
}

/** Leaves spare capacity for new nodes. */
function grown(counts: Int32Array, size: number): Int32Array {
  const more = new Int32Array(Math.ceil(size * 1.25))
  more.set(counts)
  return more
}

/** Totals cached for other node sets are updated too, so they are still correct if that node set returns. */
function count(counter: CachedCounter, slot: number, pods: number): void {
  if (slot >= counter.bySlot.length) counter.bySlot = grown(counter.bySlot, slot + 1)
  counter.bySlot[slot]! += pods
  for (const totals of counter.totals.values()) add(totals, slot, pods)
}

function move(index: PodIndex, cachedPod: CachedPod, slot: number, sign: 1 | -1): void {
  const group = groupOf(index, cachedPod)
  const { slots, counters } = group
  for (const counter of counters) count(counter, slot, sign)
  if (sign > 0) slots.push(slot)
  else slots.splice(slots.lastIndexOf(slot), 1)
  if (slots.length === 0) removeGroup(index, group)
}

const MAX_TOTALS = 16

function cachedTotals(
  { totals, bySlot }: CachedCounter,
  nodeInfos: NodeInfos,
  label: string,
  nodeMatcher: NodeMatcher,
): Totals {
  const text = `${label};${nodeMatcher.text}`
  const cached = totals.get(text)
  if (cached?.nodeInfos === nodeInfos) return cached
  const hasSameDomains = nodeMatcher === EVERY_NODE && cached?.domainOf === domainsOf(nodeInfos, label).bySlot
  if (cached && hasSameDomains) return cached
  if (totals.size >= MAX_TOTALS) totals.clear()
  const fresh = { nodeInfos, ...countDomains(nodeInfos, label, nodeMatcher, bySlot) }
  totals.set(text, fresh)
  return fresh
}

const MAX_COUNTERS = 300

const NO_COUNTS: Counts = new Int32Array(0)

/**
 * Evicts the oldest counter and returns its buffer for reuse, unless it is still in use. Allocating many typed arrays
 * triggers full garbage collections.
 */
function evictOldest(index: PodIndex): Counts {
  const [text, oldest] = index.counters.entries().next().value!
  const { label = ANY_LABEL } = oldest.matcher
  const { groups, counters } = bucketOf(index, label)
  for (const group of groups) group.counters.delete(oldest)
  counters.delete(oldest)
  index.counters.delete(text)
  forgetIfEmpty(index, label)
  return oldest.lastUsed < index.generation ? oldest.bySlot.fill(0) : NO_COUNTS
}

function createCounter(index: PodIndex, matcher: PodMatcher): CachedCounter {
  const bySlot = index.counters.size < MAX_COUNTERS ? NO_COUNTS : evictOldest(index)
  const fresh: CachedCounter = { matcher, bySlot, totals: new Map(), lastUsed: index.generation }
  const bucket = bucketOf(index, matcher.label ?? ANY_LABEL)
  for (const { key, attributes, slots, counters } of bucket.groups) {
    if (!matcher.matches(attributes, key)) continue
    counters.add(fresh)
    for (const slot of slots) count(fresh, slot, 1)
  }
  bucket.counters.add(fresh)
  index.counters.set(matcher.text, fresh)
  return fresh
}

function indexAt(usage: Snapshot['usage']): PodIndex {
  const index = latestIndex.get() ?? latestIndex.set(emptyIndex())
  if (index.usage === usage) return index
  visitMoves(index.usage, usage, (cachedPod, slot, sign) => move(index, cachedPod, slot, sign))
  index.usage = usage
  index.generation++
  return index
}

export const cachedPodCounter =
  ({ usage, nodeInfos, nextSlot }: Snapshot): PodCounter =>
  (matcher) => {
    const index = indexAt(usage)
    const counter = index.counters.get(matcher.text) ?? createCounter(index, matcher)
    counter.lastUsed = index.generation
    if (counter.bySlot.length < nextSlot) counter.bySlot = grown(counter.bySlot, nextSlot)
    return {
      bySlot: counter.bySlot,
      totals: (label, nodeMatcher) => cachedTotals(counter, nodeInfos, label, nodeMatcher),
    }
  }

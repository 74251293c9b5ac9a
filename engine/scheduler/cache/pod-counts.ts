/**
 * Counts matching Pods per node and per topology domain. The reference implementation scans all Pods; the cached one
 * updates its counts incrementally. A property test compares the two.
 */
import { emptySorted, type Sorted, visitSorted } from '../../std/sorted.ts'
import type { CachedPod, GroupKey, PodAttributes } from './cached-pod.ts'
import { domainsOf, NO_DOMAIN } from './domains.ts'
import type { NodeInfo } from './node-info.ts'
import { type Snapshot, type Usage, visitMoves } from './snapshot.ts'

/** A Pod predicate. `text` is its cache key: equal keys must match the same Pods. */
export interface PodMatcher {
  readonly text: string
  readonly fits: (looks: PodAttributes, key: GroupKey) => boolean
  /** A label that every matching Pod has, as `name=value`. Only Pods with this label are tested. */
  readonly label?: string
}

/** A node predicate. `text` is its cache key: equal keys must match the same nodes. */
export interface NodeMatcher {
  readonly text: string
  readonly has: (facts: NodeInfo) => boolean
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

function chosenDomains(facts: NodeInfos, label: string, nodeMatcher: NodeMatcher): Int32Array {
  const { bySlot } = domainsOf(facts, label)
  if (nodeMatcher === EVERY_NODE) return bySlot
  const chosen = new Int32Array(bySlot.length).fill(NO_DOMAIN)
  visitSorted(facts, (node, slot) => {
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

function countDomains(facts: NodeInfos, label: string, nodeMatcher: NodeMatcher, bySlot: Counts): MutableTotals {
  const domainOf = chosenDomains(facts, label, nodeMatcher)
  const byDomain = new Int32Array(domainsOf(facts, label).count).fill(NOT_CHOSEN)
  for (const domain of domainOf) if (domain !== NO_DOMAIN) byDomain[domain] = 0
  const domains = byDomain.filter((count) => count !== NOT_CHOSEN).length
  const totals: MutableTotals = { byDomain, domainOf, domains, sum: 0 }
  for (let slot = 0; slot < domainOf.length; slot++) add(totals, slot, bySlot[slot] ?? 0)
  return totals
}

function countPods({ usage, nextSlot }: Snapshot, { fits }: PodMatcher): Counts {
  const bySlot = new Int32Array(nextSlot)
  visitSorted(usage, ({ footprints }, slot) => {
    bySlot[slot] = footprints.filter(({ looks, crowd }) => fits(looks, crowd)).length
    return true
  })
  return bySlot
}

export const uncachedPodCounter =
  (snapshot: Snapshot): PodCounter =>
  (matcher) => {
    const bySlot = countPods(snapshot, matcher)
    return { bySlot, totals: (label, nodeMatcher) => countDomains(snapshot.facts, label, nodeMatcher, bySlot) }
  }

interface CachedTotals extends MutableTotals {
  readonly facts: NodeInfos
}

/** A counter that is updated incrementally. */
interface CachedCounter {
  readonly description: PodMatcher
  bySlot: Int32Array
  readonly totals: Map<string, CachedTotals>
  /** The index generation in which it was last used. */
  askedIn: number
}

/** Pods with identical attributes, and the counters that match them. */
interface PodGroup {
  readonly key: GroupKey
  readonly looks: PodAttributes
  /** The node slot of each Pod. */
  readonly slots: number[]
  readonly tallies: Set<CachedCounter>
}

/** All Pods of the most recent snapshot. Successive snapshots differ in few Pods. */
const podIndex = { round: 0, usage: emptySorted<Usage, number>(), crowds: new Map<GroupKey, PodGroup>() }

const counters = new Map<string, CachedCounter>()

/** The Pod groups that have a label, and the counters that require it. */
interface LabelBucket {
  readonly crowds: Set<PodGroup>
  readonly tallies: Set<CachedCounter>
}

const buckets = new Map<string, LabelBucket>()

/** The bucket of all groups, and of the counters that require no label. */
const ANY_LABEL = ''

function bucketOf(label: string): LabelBucket {
  const existing = buckets.get(label)
  if (existing) return existing
  const fresh: LabelBucket = { crowds: new Set(), tallies: new Set() }
  buckets.set(label, fresh)
  return fresh
}

function forgetIfEmpty(label: string): void {
  const { crowds, tallies } = bucketOf(label)
  if (crowds.size + tallies.size === 0) buckets.delete(label)
}

const bucketKeysOf = ({ labels }: PodAttributes): readonly string[] => [
  ANY_LABEL,
  ...Object.keys(labels).map((name) => `${name}=${labels[name]}`),
]

function groupOf({ crowd: key, looks }: CachedPod): PodGroup {
  const existing = podIndex.crowds.get(key)
  if (existing) return existing
  const fresh: PodGroup = { key, looks, slots: [], tallies: new Set() }
  for (const label of bucketKeysOf(looks)) {
    const { crowds, tallies } = bucketOf(label)
    crowds.add(fresh)
    for (const counter of tallies) if (counter.description.fits(looks, key)) fresh.tallies.add(counter)
  }
  podIndex.crowds.set(key, fresh)
  return fresh
}

function removeGroup(group: PodGroup): void {
  podIndex.crowds.delete(group.key)
  for (const label of bucketKeysOf(group.looks)) {
    bucketOf(label).crowds.delete(group)
    forgetIfEmpty(label)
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

function move(footprint: CachedPod, slot: number, sign: 1 | -1): void {
  const crowd = groupOf(footprint)
  const { slots, tallies } = crowd
  for (const counter of tallies) count(counter, slot, sign)
  if (sign > 0) slots.push(slot)
  else slots.splice(slots.lastIndexOf(slot), 1)
  if (slots.length === 0) removeGroup(crowd)
}

const MAX_TOTALS = 16

function cachedTotals(
  { totals, bySlot }: CachedCounter,
  facts: NodeInfos,
  label: string,
  nodeMatcher: NodeMatcher,
): Totals {
  const text = `${label};${nodeMatcher.text}`
  const cached = totals.get(text)
  if (cached?.facts === facts) return cached
  const hasSameDomains = nodeMatcher === EVERY_NODE && cached?.domainOf === domainsOf(facts, label).bySlot
  if (cached && hasSameDomains) return cached
  if (totals.size >= MAX_TOTALS) totals.clear()
  const fresh = { facts, ...countDomains(facts, label, nodeMatcher, bySlot) }
  totals.set(text, fresh)
  return fresh
}

const MAX_COUNTERS = 300

const NO_COUNTS: Counts = new Int32Array(0)

/**
 * Evicts the oldest counter and returns its buffer for reuse, unless it is still in use. Allocating many typed arrays
 * triggers full garbage collections.
 */
function evictOldest(): Counts {
  const [text, oldest] = counters.entries().next().value!
  const { label = ANY_LABEL } = oldest.description
  const { crowds, tallies } = bucketOf(label)
  for (const crowd of crowds) crowd.tallies.delete(oldest)
  tallies.delete(oldest)
  counters.delete(text)
  forgetIfEmpty(label)
  return oldest.askedIn < podIndex.round ? oldest.bySlot.fill(0) : NO_COUNTS
}

function createCounter(matcher: PodMatcher): CachedCounter {
  const bySlot = counters.size < MAX_COUNTERS ? NO_COUNTS : evictOldest()
  const fresh: CachedCounter = { description: matcher, bySlot, totals: new Map(), askedIn: podIndex.round }
  const bucket = bucketOf(matcher.label ?? ANY_LABEL)
  for (const { key, looks, slots, tallies } of bucket.crowds) {
    if (!matcher.fits(looks, key)) continue
    tallies.add(fresh)
    for (const slot of slots) count(fresh, slot, 1)
  }
  bucket.tallies.add(fresh)
  counters.set(matcher.text, fresh)
  return fresh
}

function updateIndex(usage: Snapshot['usage']): void {
  visitMoves(podIndex.usage, usage, move)
  podIndex.usage = usage
  podIndex.round++
}

export const cachedPodCounter =
  ({ usage, facts, nextSlot }: Snapshot): PodCounter =>
  (matcher) => {
    if (podIndex.usage !== usage) updateIndex(usage)
    const counter = counters.get(matcher.text) ?? createCounter(matcher)
    counter.askedIn = podIndex.round
    if (counter.bySlot.length < nextSlot) counter.bySlot = grown(counter.bySlot, nextSlot)
    return { bySlot: counter.bySlot, totals: (label, nodeMatcher) => cachedTotals(counter, facts, label, nodeMatcher) }
  }

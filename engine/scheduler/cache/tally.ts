/**
 * Counts matching Pods per node and per topology domain. The reference implementation scans all Pods; the cached one
 * updates its counts incrementally. A property test compares the two.
 */
import { emptySorted, type Sorted, visitSorted } from '../../std/sorted.ts'
import { domainsOf, NO_DOMAIN } from './domains.ts'
import type { CrowdKey, Footprint, Looks } from './footprint.ts'
import type { NodeFacts } from './node-facts.ts'
import { type Snapshot, type Usage, visitMoves } from './snapshot.ts'

/** A Pod predicate. `text` is its cache key: equal keys must match the same Pods. */
export interface Description {
  readonly text: string
  readonly fits: (looks: Looks, key: CrowdKey) => boolean
  /** A label that every matching Pod has, as `name=value`. Only Pods with this label are tested. */
  readonly label?: string
}

/** A node predicate. `text` is its cache key: equal keys must match the same nodes. */
export interface Choice {
  readonly text: string
  readonly has: (facts: NodeFacts) => boolean
}

export const EVERY_NODE: Choice = { text: '', has: () => true }

export interface Totals {
  /** Pods on the selected nodes, by domain index. NOT_CHOSEN for a domain without a selected node. */
  readonly byDomain: Int32Array
  /** The number of domains with a selected node. */
  readonly domains: number
  readonly sum: number
}

export const NOT_CHOSEN = -1

type Counts = Int32Array

export interface Tally {
  /** Pods on each node, by slot. */
  readonly bySlot: Counts
  readonly totals: (label: string, choice: Choice) => Totals
}

/** Valid until counters are requested for another snapshot. */
export type Tallies = (description: Description) => Tally

type Facts = Sorted<NodeFacts, number>

interface GrowingTotals {
  readonly byDomain: Int32Array
  /** The domain index of each selected node, by slot. */
  readonly domainOf: Int32Array
  readonly domains: number
  sum: number
}

function chosenDomains(facts: Facts, label: string, choice: Choice): Int32Array {
  const { bySlot } = domainsOf(facts, label)
  if (choice === EVERY_NODE) return bySlot
  const chosen = new Int32Array(bySlot.length).fill(NO_DOMAIN)
  visitSorted(facts, (node, slot) => {
    if (choice.has(node)) chosen[slot] = bySlot[slot]!
    return true
  })
  return chosen
}

function add(totals: GrowingTotals, slot: number, count: number): void {
  const domain = totals.domainOf[slot] ?? NO_DOMAIN
  if (domain === NO_DOMAIN) return
  totals.byDomain[domain]! += count
  totals.sum += count
}

function countDomains(facts: Facts, label: string, choice: Choice, bySlot: Counts): GrowingTotals {
  const domainOf = chosenDomains(facts, label, choice)
  const byDomain = new Int32Array(domainsOf(facts, label).count).fill(NOT_CHOSEN)
  for (const domain of domainOf) if (domain !== NO_DOMAIN) byDomain[domain] = 0
  const domains = byDomain.filter((count) => count !== NOT_CHOSEN).length
  const totals: GrowingTotals = { byDomain, domainOf, domains, sum: 0 }
  for (let slot = 0; slot < domainOf.length; slot++) add(totals, slot, bySlot[slot] ?? 0)
  return totals
}

function countPods({ usage, nextSlot }: Snapshot, { fits }: Description): Counts {
  const bySlot = new Int32Array(nextSlot)
  visitSorted(usage, ({ footprints }, slot) => {
    bySlot[slot] = footprints.filter(({ looks, crowd }) => fits(looks, crowd)).length
    return true
  })
  return bySlot
}

export const plainTallies =
  (snapshot: Snapshot): Tallies =>
  (description) => {
    const bySlot = countPods(snapshot, description)
    return { bySlot, totals: (label, choice) => countDomains(snapshot.facts, label, choice, bySlot) }
  }

interface KnownTotals extends GrowingTotals {
  readonly facts: Facts
}

/** A counter that is updated incrementally. */
interface Known {
  readonly description: Description
  bySlot: Int32Array
  readonly totals: Map<string, KnownTotals>
  /** The index generation in which it was last used. */
  askedIn: number
}

/** Pods with identical attributes, and the counters that match them. */
interface Crowd {
  readonly key: CrowdKey
  readonly looks: Looks
  /** The node slot of each Pod. */
  readonly slots: number[]
  readonly tallies: Set<Known>
}

/** All Pods of the most recent snapshot. Successive snapshots differ in few Pods. */
const census = { round: 0, usage: emptySorted<Usage, number>(), crowds: new Map<CrowdKey, Crowd>() }

const known = new Map<string, Known>()

/** The Pod groups that have a label, and the counters that require it. */
interface Circle {
  readonly crowds: Set<Crowd>
  readonly tallies: Set<Known>
}

const circles = new Map<string, Circle>()

/** The bucket of all groups, and of the counters that require no label. */
const EVERYBODY = ''

function circleOf(label: string): Circle {
  const met = circles.get(label)
  if (met) return met
  const fresh: Circle = { crowds: new Set(), tallies: new Set() }
  circles.set(label, fresh)
  return fresh
}

function forgetIfEmpty(label: string): void {
  const { crowds, tallies } = circleOf(label)
  if (crowds.size + tallies.size === 0) circles.delete(label)
}

const circlesOf = ({ labels }: Looks): readonly string[] => [
  EVERYBODY,
  ...Object.keys(labels).map((name) => `${name}=${labels[name]}`),
]

function crowdOf({ crowd: key, looks }: Footprint): Crowd {
  const met = census.crowds.get(key)
  if (met) return met
  const fresh: Crowd = { key, looks, slots: [], tallies: new Set() }
  for (const label of circlesOf(looks)) {
    const { crowds, tallies } = circleOf(label)
    crowds.add(fresh)
    for (const tally of tallies) if (tally.description.fits(looks, key)) fresh.tallies.add(tally)
  }
  census.crowds.set(key, fresh)
  return fresh
}

function forgetCrowd(gone: Crowd): void {
  census.crowds.delete(gone.key)
  for (const label of circlesOf(gone.looks)) {
    circleOf(label).crowds.delete(gone)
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
function count(tally: Known, slot: number, pods: number): void {
  if (slot >= tally.bySlot.length) tally.bySlot = grown(tally.bySlot, slot + 1)
  tally.bySlot[slot]! += pods
  for (const totals of tally.totals.values()) add(totals, slot, pods)
}

function move(footprint: Footprint, slot: number, sign: 1 | -1): void {
  const crowd = crowdOf(footprint)
  const { slots, tallies } = crowd
  for (const tally of tallies) count(tally, slot, sign)
  if (sign > 0) slots.push(slot)
  else slots.splice(slots.lastIndexOf(slot), 1)
  if (slots.length === 0) forgetCrowd(crowd)
}

const MOST_TOTALS = 16

function knownTotals({ totals, bySlot }: Known, facts: Facts, label: string, choice: Choice): Totals {
  const text = `${label};${choice.text}`
  const remembered = totals.get(text)
  if (remembered?.facts === facts) return remembered
  const isDividedAlike = choice === EVERY_NODE && remembered?.domainOf === domainsOf(facts, label).bySlot
  if (remembered && isDividedAlike) return remembered
  if (totals.size >= MOST_TOTALS) totals.clear()
  const fresh = { facts, ...countDomains(facts, label, choice, bySlot) }
  totals.set(text, fresh)
  return fresh
}

const MOST_REMEMBERED = 300

const NO_COUNTS: Counts = new Int32Array(0)

/**
 * Evicts the oldest counter and returns its buffer for reuse, unless it is still in use. Allocating many typed arrays
 * triggers full garbage collections.
 */
function forgetOldest(): Counts {
  const [text, oldest] = known.entries().next().value!
  const { label = EVERYBODY } = oldest.description
  const { crowds, tallies } = circleOf(label)
  for (const crowd of crowds) crowd.tallies.delete(oldest)
  tallies.delete(oldest)
  known.delete(text)
  forgetIfEmpty(label)
  return oldest.askedIn < census.round ? oldest.bySlot.fill(0) : NO_COUNTS
}

function begin(description: Description): Known {
  const bySlot = known.size < MOST_REMEMBERED ? NO_COUNTS : forgetOldest()
  const fresh: Known = { description, bySlot, totals: new Map(), askedIn: census.round }
  const circle = circleOf(description.label ?? EVERYBODY)
  for (const { key, looks, slots, tallies } of circle.crowds) {
    if (!description.fits(looks, key)) continue
    tallies.add(fresh)
    for (const slot of slots) count(fresh, slot, 1)
  }
  circle.tallies.add(fresh)
  known.set(description.text, fresh)
  return fresh
}

function countAgain(usage: Snapshot['usage']): void {
  visitMoves(census.usage, usage, move)
  census.usage = usage
  census.round++
}

export const rememberingTallies =
  ({ usage, facts, nextSlot }: Snapshot): Tallies =>
  (description) => {
    if (census.usage !== usage) countAgain(usage)
    const tally = known.get(description.text) ?? begin(description)
    tally.askedIn = census.round
    if (tally.bySlot.length < nextSlot) tally.bySlot = grown(tally.bySlot, nextSlot)
    return { bySlot: tally.bySlot, totals: (label, choice) => knownTotals(tally, facts, label, choice) }
  }

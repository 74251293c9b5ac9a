/**
 * The same judgements as the plain judge's, without asking again what is known. Pods come in crowds of equals: what
 * plugins said of a place holds for the next Pod with the same signature, as long as neither the node nor what is on it
 * changed. What is remembered is nobody's state: forgetting it changes no result, and a property test compares the two
 * judges.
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

/** What was found out about places for one signature; everything is by slot. */
interface Memory {
  /** So many slots there is room for. */
  readonly size: number
  /** How far the changes of places have been read. */
  changes: Changes
  read: number
  /** The filters that look at one place, prepared; a Verdict if one refused the Pod beforehand. */
  readonly filters: readonly Filter[] | Verdict
  /** Those of them that are asked again when only the Pods there are others. */
  readonly ofPods: readonly Filter[]
  /** The nodes that nobody refused: for them holds what was said of the node itself. */
  readonly suitable: (NodeFacts | undefined)[]
  /** The scorers whose points count as they are. */
  readonly simple: readonly Opinion[]
  /** Those whose points depend on what other nodes got. */
  readonly relative: readonly Relative[]
  /** Of the nodes that were refused. */
  readonly verdicts: Map<number, Verdict>
  /** The points of all simple scorers, weighted and added; REFUSED, or UNKNOWN. */
  readonly fixed: Int32Array
  /** How often a score occurred that no node had. */
  novelties: number
}

interface Relative extends Opinion {
  readonly points: Int32Array
  /** How many nodes got how many points. Where all got the same, they do not decide anything. */
  readonly nodesWith: Map<number, number>
}

const REFUSED = -1

const MOST_SIGNATURES = 200
const ROOM_TO_GROW = 1.25

const looksAtCluster = ({ looksAt }: AnyPlugin): boolean => looksAt === 'cluster'

/** The plugins of a profile, divided by what they look at. */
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

// ---- what is known of nodes ----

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

/** What was found out about places that have changed since is forgotten. */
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

/** Asks the plugins that look at one place about it, and remembers what they say. */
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

// ---- picking ----

const isDecisive = ({ nodesWith }: Relative): boolean => nodesWith.size > 1

const NOTHING_SAID: readonly number[] = [0]

/** What each score that occurs is worth, by score. */
function worthOf({ plugin, weight, rated, nodesWith }: Relative, cluster: Cluster): readonly number[] {
  const worth: number[] = []
  const occurring = [...nodesWith.keys()]
  const points = Float64Array.from(occurring)
  plugin.spread!(points, points.length, rated, cluster)
  for (const [i, score] of occurring.entries()) worth[score] = weight * points[i]!
  return worth
}

/** The quick way is open if beside the nodes themselves no more decides than one count, and one plugin that is absolute. */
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

/** Where it matters to the Pod who is on other nodes, the plain judge is asked. */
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

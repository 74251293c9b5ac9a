/**
 * Filtering, scoring and queueing hints for the InterPodAffinity plugin.
 *
 * Upstream: pkg/scheduler/framework/plugins/interpodaffinity
 */
import { sortedEntries } from '../../std/sorted.ts'
import { means, namespaceLabels, preferredTerms, requiredTerms, type Seen } from '../affinity-terms.ts'
import { domainsOf, NO_DOMAIN } from '../cache/domains.ts'
import type { CrowdKey, Looks } from '../cache/footprint.ts'
import type { NodeFacts } from '../cache/node-facts.ts'
import { type Description, EVERY_NODE, type Totals } from '../cache/tally.ts'
import type { Event, NodeEvent, PodEvent } from '../event.ts'
import type { Pod, PodAffinityTerm } from '../objects.ts'
import { type Cluster, HIGHEST_SCORE, type Scores, type Surroundings } from '../plugin.ts'
import { type Refusal, refused, unresolvable } from '../refusal.ts'
import type { InterPodAffinityArgs } from './inter-pod-affinity.ts'

const TOO_FAR = unresolvable("node(s) didn't match pod affinity rules")
const TOO_NEAR = refused("node(s) didn't match pod anti-affinity rules")
const UNWELCOME = refused("node(s) didn't satisfy existing pods anti-affinity rules")

/** The number of Pods that match a term, per topology domain. */
interface Nearby {
  readonly totals: Totals
  readonly domainOf: Int32Array
  readonly weight: number
}

const isThere = ({ totals, domainOf }: Nearby, slot: number): boolean => {
  const domain = domainOf[slot]!
  return domain !== NO_DOMAIN && totals.byDomain[domain]! > 0
}

function nearby({ tallies, snapshot }: Cluster, counted: Description, label: string, weight: number): Nearby {
  const totals = tallies(counted).totals(label, EVERY_NODE)
  return { totals, domainOf: domainsOf(snapshot.facts, label).bySlot, weight }
}

/** Matches the Pods that satisfy all of the new Pod's terms. */
function meantBy(terms: readonly PodAffinityTerm[], home: string, { view }: Surroundings): Description {
  const labelled = terms.some(({ namespaceSelector }) => namespaceSelector !== undefined)
  const namespaces = labelled
    ? JSON.stringify(view.list('namespaces').map(({ metadata }) => [metadata.name, metadata.labels]))
    : ''
  return {
    text: `terms;${home};${JSON.stringify(terms)};${namespaces}`,
    fits: (looks) => terms.every((term) => means(term, home, looks, namespaceLabels(view, looks.namespace))),
  }
}

const crowdAlone = (key: CrowdKey): Description => ({ text: `crowd;${key}`, fits: (_, other) => other === key })

const homeOf = ({ metadata }: Pod): string => metadata.namespace ?? ''

const seenOf = ({ metadata }: Pod): Seen => ({ namespace: metadata.namespace ?? '', labels: metadata.labels ?? {} })

const NO_WORDS: readonly Nearby[] = []

/** For each term of an existing Pod that matches the new Pod, counts those existing Pods per domain. */
function wordsOfOthers(
  cluster: Cluster,
  pod: Pod,
  termsOf: (crowd: Looks) => readonly (readonly [term: PodAffinityTerm, weight: number])[],
): readonly Nearby[] {
  const { choosy } = cluster.snapshot
  if (choosy.size === 0) return NO_WORDS
  const words: Nearby[] = []
  const seen = seenOf(pod)
  const labels = namespaceLabels(cluster.view, seen.namespace)
  for (const [key, { looks }] of sortedEntries(choosy))
    for (const [term, weight] of termsOf(looks))
      if (means(term, looks.namespace, seen, labels))
        words.push(nearby(cluster, crowdAlone(key), term.topologyKey, weight))
  return words
}

export interface Musts {
  readonly near: readonly Nearby[]
  /** No Pod matches the terms, but the new Pod matches them itself, so it may be the first of its group. */
  readonly isFirst: boolean
  readonly away: readonly Nearby[]
  readonly others: readonly Nearby[]
}

const forbids = (crowd: Looks) => requiredTerms(crowd.podAntiAffinity).map((term) => [term, 1] as const)

function meansItself(terms: readonly PodAffinityTerm[], pod: Pod, { view }: Surroundings): boolean {
  const seen = seenOf(pod)
  return terms.every((term) => means(term, homeOf(pod), seen, namespaceLabels(view, seen.namespace)))
}

function nearTerms(cluster: Cluster, pod: Pod): Pick<Musts, 'near' | 'isFirst'> {
  const terms = requiredTerms(pod.spec.affinity?.podAffinity)
  if (terms.length === 0) return { near: [], isFirst: false }
  const counted = meantBy(terms, homeOf(pod), cluster)
  const near = terms.map((term) => nearby(cluster, counted, term.topologyKey, 1))
  return { near, isFirst: near.every(({ totals }) => totals.sum === 0) && meansItself(terms, pod, cluster) }
}

export function mustsOf(cluster: Cluster, pod: Pod): Musts | undefined {
  const others = wordsOfOthers(cluster, pod, forbids).filter(({ totals }) => totals.sum > 0)
  const away = requiredTerms(pod.spec.affinity?.podAntiAffinity).map((term) =>
    nearby(cluster, meantBy([term], homeOf(pod), cluster), term.topologyKey, 1),
  )
  const { near, isFirst } = nearTerms(cluster, pod)
  return others.length + away.length + near.length > 0 ? { near, isFirst, away, others } : undefined
}

const isNear = ({ near, isFirst }: Musts, slot: number): boolean =>
  near.every(({ domainOf }) => domainOf[slot] !== NO_DOMAIN) && (isFirst || near.every((pods) => isThere(pods, slot)))

export function refusalAt(slot: number, musts: Musts): Refusal | undefined {
  if (!isNear(musts, slot)) return TOO_FAR
  if (musts.away.some((pods) => isThere(pods, slot))) return TOO_NEAR
  return musts.others.some((pods) => isThere(pods, slot)) ? UNWELCOME : undefined
}

export interface Rated {
  readonly wishes: readonly Nearby[]
}

function ownWishes(cluster: Cluster, pod: Pod): readonly Nearby[] {
  const { podAffinity, podAntiAffinity } = pod.spec.affinity ?? {}
  const wish =
    (sign: 1 | -1) =>
    ({ weight, podAffinityTerm }: { readonly weight: number; readonly podAffinityTerm: PodAffinityTerm }) =>
      nearby(cluster, meantBy([podAffinityTerm], homeOf(pod), cluster), podAffinityTerm.topologyKey, sign * weight)
  return [...preferredTerms(podAffinity).map(wish(1)), ...preferredTerms(podAntiAffinity).map(wish(-1))]
}

const hasWishes = ({ spec }: Pod): boolean =>
  preferredTerms(spec.affinity?.podAffinity).length + preferredTerms(spec.affinity?.podAntiAffinity).length > 0

/** The required affinity terms of existing Pods also score, with `hardPodAffinityWeight`. */
const wishesOfCrowd =
  (hardWeight: number) =>
  ({ podAffinity, podAntiAffinity }: Looks): readonly (readonly [PodAffinityTerm, number])[] => [
    ...(hardWeight > 0 ? requiredTerms(podAffinity).map((term) => [term, hardWeight] as const) : []),
    ...preferredTerms(podAffinity).map(({ podAffinityTerm, weight }) => [podAffinityTerm, weight] as const),
    ...preferredTerms(podAntiAffinity).map(({ podAffinityTerm, weight }) => [podAffinityTerm, -weight] as const),
  ]

/** Returns undefined if no term matches any Pod. */
export function ratedBy(args: InterPodAffinityArgs, pod: Pod, cluster: Cluster): Rated | undefined {
  if (args.ignorePreferredTermsOfExistingPods && !hasWishes(pod)) return undefined
  const wishesOfOthers = wishesOfCrowd(args.hardPodAffinityWeight ?? 1)
  const all = [...ownWishes(cluster, pod), ...wordsOfOthers(cluster, pod, wishesOfOthers)]
  const wishes = all.filter(({ totals }) => totals.sum > 0)
  return wishes.length > 0 ? { wishes } : undefined
}

export function scoreAll(scores: Scores, feasible: readonly number[], { wishes }: Rated): void {
  scores.fill(0, 0, feasible.length)
  for (const { totals, domainOf, weight } of wishes)
    for (let i = 0; i < feasible.length; i++) {
      const domain = domainOf[feasible[i]!]!
      if (domain !== NO_DOMAIN) scores[i]! += weight * totals.byDomain[domain]!
    }
  stretchBetween(scores, feasible.length)
}

function stretchBetween(scores: Scores, count: number): void {
  let least = Number.POSITIVE_INFINITY
  let most = Number.NEGATIVE_INFINITY
  for (let i = 0; i < count; i++) {
    least = Math.min(least, scores[i]!)
    most = Math.max(most, scores[i]!)
  }
  for (let i = 0; i < count; i++)
    scores[i] = most > least ? Math.trunc(HIGHEST_SCORE * ((scores[i]! - least) / (most - least))) : 0
}

/** Ignores namespace labels, as upstream's queueing hints do. */
const meansAll = (terms: readonly PodAffinityTerm[], home: string, pod: Pod): boolean =>
  terms.length > 0 && terms.every((term) => means(term, home, seenOf(pod), {}))

/** Whether the other Pod's required anti-affinity matches this Pod. */
const keptAway = (other: Pod, pod: Pod): boolean =>
  requiredTerms(other.spec.affinity?.podAntiAffinity).some((term) => means(term, homeOf(other), seenOf(pod), {}))

/** A change to the Pod's own labels may stop other Pods' anti-affinity from matching it. */
const isItself = ({ of, after }: PodEvent, pod: Pod): boolean =>
  of === 'UnschedulablePod' && after?.metadata.uid === pod.metadata.uid

function podHelps(event: PodEvent, pod: Pod): boolean {
  const { change, before, after } = event
  const near = requiredTerms(pod.spec.affinity?.podAffinity)
  const away = requiredTerms(pod.spec.affinity?.podAntiAffinity)
  const [comes, leaves] = [near, away].map(
    (terms) => (other: Pod | undefined) => other !== undefined && meansAll(terms, homeOf(pod), other),
  ) as [(other: Pod | undefined) => boolean, (other: Pod | undefined) => boolean]
  if (change === 'Add') return comes(after)
  if (change === 'Delete') return leaves(before) || (before !== undefined && keptAway(before, pod))
  if (change !== 'UpdatePodLabel') return false
  if (isItself(event, pod)) return true
  return (!comes(before) && comes(after)) || (leaves(before) && !leaves(after))
}

function labelHelps(label: string, before: NodeFacts | undefined, after: NodeFacts, isAway: boolean): boolean {
  const [was, is] = [before?.labels[label], after.labels[label]]
  if (before === undefined) return isAway || is !== undefined
  if (isAway && was !== undefined && is === undefined) return true
  return is !== undefined && was !== is && (!isAway || was !== undefined)
}

function nodeHelps({ change, before, after }: NodeEvent, pod: Pod): boolean {
  if ((change !== 'Add' && change !== 'UpdateNodeLabel') || !after) return false
  const { podAffinity, podAntiAffinity } = pod.spec.affinity ?? {}
  return (
    requiredTerms(podAffinity).some(({ topologyKey }) => labelHelps(topologyKey, before, after, false)) ||
    requiredTerms(podAntiAffinity).some(({ topologyKey }) => labelHelps(topologyKey, before, after, true))
  )
}

export const wakes = (event: Event, pod: Pod): boolean =>
  event.of === 'Node' ? nodeHelps(event, pod) : podHelps(event, pod)

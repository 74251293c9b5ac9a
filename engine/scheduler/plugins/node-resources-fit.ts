/**
 * The NodeResourcesFit plugin rejects nodes without enough allocatable resources for the Pod's requests, and scores the
 * rest with the configured strategy (LeastAllocated by default).
 *
 * Upstream: pkg/scheduler/framework/plugins/noderesources/fit.go
 */

import { remembered } from '../../std/remembered.ts'
import { type Amounts, amountOf } from '../amounts.ts'
import { loadOf } from '../cache/load.ts'
import type { NodeFacts } from '../cache/node-facts.ts'
import type { Place } from '../cache/places.ts'
import type { ScoringStrategy } from '../configured/scoring-strategies.ts'
import { scorerOf } from '../configured/scoring-strategies.ts'
import type { Event, NodeEvent, PodEvent } from '../event.ts'
import type { Pod } from '../objects.ts'
import type { Plugin } from '../plugin.ts'
import type { Refusal } from '../refusal.ts'
import { isLeftToOthers } from '../scored-amounts.ts'
import { weightedMean } from '../scoring-strategy.ts'

export interface NodeResourcesFitArgs {
  readonly ignoredResources?: readonly string[]
  readonly ignoredResourceGroups?: readonly string[]
  readonly scoringStrategy?: ScoringStrategy
}

/** The Pod's non-zero requests. */
export type Wishes = readonly { readonly resource: string; readonly amount: number }[]

const OWN_AMOUNTS = ['cpu', 'memory', 'ephemeral-storage']

export const wishesOf = (requests: Amounts): Wishes =>
  [...OWN_AMOUNTS, ...Object.keys(requests.others)]
    .map((resource) => ({ resource, amount: amountOf(requests, resource) }))
    .filter(({ amount }) => amount > 0)

/** Lists the insufficient resources. The status is unresolvable if the Pod would not fit even on the empty node. */
function shortages({ facts, usage }: Place, wishes: Wishes): Refusal | undefined {
  let reasons: string[] | undefined
  let unresolvable = false
  if (usage.pods.length + 1 > facts.allowedPods) reasons = ['Too many pods']
  for (const { resource, amount } of wishes) {
    const capacity = amountOf(facts.allocatable, resource)
    if (amount <= capacity - amountOf(usage.requests, resource)) continue
    ;(reasons ??= []).push(`Insufficient ${resource}`)
    unresolvable ||= amount > capacity
  }
  return reasons && { reasons, unresolvable }
}

const fitsEmpty = ({ allocatable, allowedPods }: NodeFacts, wishes: Wishes): boolean =>
  allowedPods >= 1 && wishes.every(({ resource, amount }) => amount <= amountOf(allocatable, resource))

const hasMore = (before: NodeFacts, after: NodeFacts, wishes: Wishes): boolean =>
  after.allowedPods > before.allowedPods ||
  wishes.some(({ resource }) => amountOf(after.allocatable, resource) > amountOf(before.allocatable, resource))

function nodeHelps({ change, before, after }: NodeEvent, wishes: Wishes): boolean {
  if (change !== 'Add' && change !== 'UpdateNodeAllocatable') return false
  if (!after || !fitsEmpty(after, wishes)) return false
  return before === undefined || hasMore(before, after, wishes)
}

const asksLess = (before: Pod, after: Pod, wishes: Wishes): boolean => {
  const [old, now] = [loadOf(before).requests, loadOf(after).requests]
  return wishes.some(({ resource }) => amountOf(now, resource) < amountOf(old, resource))
}

const isSame = (a: Pod, b: Pod): boolean => a.metadata.uid === b.metadata.uid

/**
 * Resources are freed when an assigned Pod is deleted or scaled down. The pending Pod may also fit after its own
 * requests shrink.
 */
function podHelps({ of, change, before, after }: PodEvent, pod: Pod, wishes: Wishes): boolean {
  if (change === 'Delete') return of === 'AssignedPod'
  if (change !== 'UpdatePodScaleDown' || !before || !after) return false
  if (of === 'AssignedPod') return asksLess(before, after, wishes)
  return isSame(after, pod) && asksLess(before, after, wishesOf(loadOf(before).requests))
}

const makesRoom = (event: Event, pod: Pod, wishes: Wishes): boolean =>
  event.of === 'Node' ? nodeHelps(event, wishes) : podHelps(event, pod, wishes)

export function nodeResourcesFit(args: NodeResourcesFitArgs): Plugin<Wishes> {
  const score = args.scoringStrategy ? scorerOf(args.scoringStrategy) : weightedMean()
  const wishes = remembered(
    (requests: Amounts): Wishes => wishesOf(requests).filter(({ resource }) => !isLeftToOthers(args, resource)),
  )
  const wanted = (pod: Pod): Wishes => wishes(loadOf(pod).requests)
  return {
    name: 'NodeResourcesFit',
    looksAt: 'place',
    prepare: ({ load }) => wishes(load.requests),
    filter: (_, place, wishes) => shortages(place, wishes),
    score: ({ scored }, place) => score(scored, place),
    wakes: (event, pod) => makesRoom(event, pod, wanted(pod)),
  }
}

/**
 * A node must have left what the Pod asks for. Of the nodes that have, the emptier ones get more points by default, so
 * that load spreads; other strategies fill nodes up, or follow a curve.
 *
 * Upstream: pkg/scheduler/framework/plugins/noderesources/fit.go
 */
import { remembered } from '../../std/remembered.ts'
import { type Amounts, amountOf } from '../amounts.ts'
import { loadOf } from '../cache/load.ts'
import type { Place } from '../cache/places.ts'
import type { ScoringStrategy } from '../configured/scoring-strategies.ts'
import { configured, seldom } from '../late.ts'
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

/** What the Pod asks for, by resource. */
export type Wishes = readonly { readonly resource: string; readonly amount: number }[]

const OWN_AMOUNTS = ['cpu', 'memory', 'ephemeral-storage']

export const wishesOf = (requests: Amounts): Wishes =>
  [...OWN_AMOUNTS, ...Object.keys(requests.others)]
    .map((resource) => ({ resource, amount: amountOf(requests, resource) }))
    .filter(({ amount }) => amount > 0)

/** What the node is short of; unresolvable if even the empty node would be. */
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

export function nodeResourcesFit(args: NodeResourcesFitArgs): Plugin<Wishes> {
  const score = args.scoringStrategy ? configured().scorerOf(args.scoringStrategy) : weightedMean()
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
    wakes: (event, pod) => seldom().makesRoom(event, pod, wanted(pod)),
  }
}

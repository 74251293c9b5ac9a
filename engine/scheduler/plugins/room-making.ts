/**
 * After which events a Pod may find room that it did not find before.
 *
 * Upstream: pkg/scheduler/framework/plugins/noderesources/fit.go (EventsToRegister and its hints)
 */
import { amountOf } from '../amounts.ts'
import { loadOf } from '../cache/load.ts'
import type { NodeFacts } from '../cache/node-facts.ts'
import type { Event, NodeEvent, PodEvent } from '../event.ts'
import type { Pod } from '../objects.ts'
import { type Wishes, wishesOf } from './node-resources-fit.ts'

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

/** A Pod that goes or asks for less makes room, and so does the Pod itself if it asks for less. */
function podHelps({ of, change, before, after }: PodEvent, pod: Pod, wishes: Wishes): boolean {
  if (change === 'Delete') return of === 'AssignedPod'
  if (change !== 'UpdatePodScaleDown' || !before || !after) return false
  if (of === 'AssignedPod') return asksLess(before, after, wishes)
  return isSame(after, pod) && asksLess(before, after, wishesOf(loadOf(before).requests))
}

export const makesRoom = (event: Event, pod: Pod, wishes: Wishes): boolean =>
  event.of === 'Node' ? nodeHelps(event, wishes) : podHelps(event, pod, wishes)

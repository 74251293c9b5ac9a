/**
 * Decides whether an error of a real cluster is still expected to go away by itself.
 *
 * A busy node may report `pull QPS exceeded` for a new Pod, and pull the image at the next attempt. That is no problem after 20 seconds, but
 * it is one after ten minutes. So an error counts as "passing" if it is of a transient kind and began less than three minutes ago. Kubernetes
 * does not record when an error began, so this file also estimates that.
 */

import type { KubeObject } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import { isObserved, type World } from '../../cluster/world.ts'
import { conditionOf } from '../../kinds/core/pod/pod-state.ts'
import { jsonTextAt } from '../../std/json-value.ts'
import { isTransientError } from '../reports/transient-errors.ts'
import { eventsOfObject, secondsSince } from './recorded-events.ts'

/** The kubelet's back-off allows five attempts at a pull in this time. */
const TRANSIENT_SECONDS = 180

/** @param since When the error may have begun. Without it, nothing shows that the error is new. */
export const isPassingError = (world: World, message: string, since: string | null | undefined): boolean =>
  isObserved(world) && Boolean(since) && isTransientError(message) && secondsSince(world, since) < TRANSIENT_SECONDS

export const isPassingCondition = (world: World, condition: unknown): boolean =>
  isPassingError(world, jsonTextAt(condition, 'message'), jsonTextAt(condition, 'lastTransitionTime'))

/**
 * When the kubelet began the start that it is working on: the Pod got its node, finished its init containers, or stopped being ready, as after
 * a restart of the node. A failed attempt changes none of these times, so a Pod that keeps failing does not look new.
 */
export function beginningOfStart(world: World, pod: Pod): string | null | undefined {
  const times = ['PodScheduled', 'Initialized', 'Ready'].flatMap(
    (type) => conditionOf(pod, type)?.lastTransitionTime ?? [],
  )
  const [latest] = times.toSorted((one, other) => secondsSince(world, one) - secondsSince(world, other))
  return latest ?? pod.metadata.creationTimestamp
}

/**
 * When the API server began to refuse the objects that a controller creates. That is the time of the first refusal since the controller
 * last created an object, or else that of its latest refusal. Several Events must be compared, because each attempt may have one of its
 * own: the message has the generated name of the Pod.
 */
export function beginningOfRefusals(world: World, creator: KubeObject): string | undefined {
  const events = eventsOfObject(world, creator)
  const refusals = events.filter(({ reason }) => reason === 'FailedCreate')
  const lastSuccess = events.findLastIndex(({ reason }) => reason === 'SuccessfulCreate')
  const current = events.slice(lastSuccess + 1).filter((event) => refusals.includes(event))
  const times = (current.length > 0 ? current : refusals.slice(-1)).flatMap(
    ({ firstTimestamp }) => firstTimestamp ?? [],
  )
  return times.toSorted((one, other) => secondsSince(world, other) - secondsSince(world, one))[0]
}

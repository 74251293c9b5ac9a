/**
 * Looks past the first request that a rollout loses, because that may be the start of a lasting outage.
 *
 * Suppose that a release changes the port of its container, but not the `targetPort` of its Service. The first request fails when an old
 * Pod stops, which points to a missing preStop hook. The wrong port shows only once the old Pods are gone. So this file lets the rollout
 * finish on a copy of the cluster, and diagnoses that.
 */

import type { KubeObject } from '../../../../api/object.ts'
import { replay } from '../../../../cluster/history.ts'
import type { World } from '../../../../cluster/world.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { type Millis, minutes, seconds } from '../../../../std/time.ts'
import { type DetectedCause, detailOf, precededBy } from '../words/detected-cause.ts'
import { diagnosedCause } from '../words/diagnosed.ts'
import type { Breach, Past } from '../words/model.ts'
import { servingPods } from '../words/pods.ts'
import { diagnosedTrafficCause } from './traffic.ts'

const INTERVAL: Millis = seconds(10)
const MAX_ROLLOUT_TIME: Millis = minutes(5)

/**
 * Simulates on from the violation, without further steps, until no old Pod serves or `MAX_ROLLOUT_TIME` has passed. The end of the run
 * would not do instead: each command stops at another time, and later steps may break something else.
 */
function worldAfterRollout({ start, world }: Past, workload: KubeObject): World {
  const servingIn = (state: World) => servingPods(state, [workload]).map(({ metadata }) => metadata.uid)
  const oldPods = servingIn(start)
  let later = world
  do later = replay(later, [], later.now + INTERVAL)
  while (later.now < world.now + MAX_ROLLOUT_TIME && servingIn(later).some((uid) => oldPods.includes(uid)))
  return later
}

/**
 * Replaces `first`, the cause of the first failed request, if a Service does not fit the new Pods once the rollout is over. The result
 * keeps the `outage` of `first`, because a fix may need the remedies of both.
 */
export function withRolloutOutcome(past: Past, { type, objects }: Breach, first: DetectedCause): DetectedCause {
  const services = objects.filter(({ kind }) => kind === 'Service')
  const stop = past.writes.findLast(({ detail }) => detail.type === 'pod-terminated')
  const isStoppedByRollout = stop?.detail.type === 'pod-terminated' && stop.detail.reason === 'Rollout'
  if (type !== 'requests' || !isStoppedByRollout || first.object?.kind === 'Service') return first
  // A measurement of traffic names no Service.
  const causeIn = (world: World): DetectedCause | undefined =>
    services.length > 0 ? diagnosedCause(world, services) : diagnosedTrafficCause({ ...past, world })
  const lasting = causeIn(worldAfterRollout(past, topWorkloadOf(stop.before, stop.object)))
  if (lasting?.object?.kind !== 'Service' || causeIn(past.start)?.type === lasting.type) return first
  return {
    ...precededBy(lasting, detailOf({ type: 'outlasts-rollout' })),
    ...(first.outage && { outage: first.outage }),
  }
}

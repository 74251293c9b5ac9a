/**
 * Tries an operation, such as a rollout, on several objects in a copy of the simulated cluster, and finds the objects on which it gets
 * stuck.
 */

import type { KubeObject } from '../../../api/object.ts'
import { allContainers } from '../../../api/pod-template.ts'
import type { Pod, ResourceQuota } from '../../../api/types.generated.ts'
import { answerHttp } from '../../../cluster/api-endpoint.ts'
import { run } from '../../../cluster/run.ts'
import type { World } from '../../../cluster/world.ts'
import { warningEventsByUid } from '../../../diagnosis/readiness/pod-problems.ts'
import { getOwn } from '../../../std/own.ts'
import { milliValueOfQuantity, quantityOf } from '../../../std/quantity.ts'
import { type Millis, seconds } from '../../../std/time.ts'
import { ADMINISTRATOR } from '../../model/applications/api-access.ts'
import { storedObjects } from './input/lint-input.ts'

export function sendRequest(world: World, method: 'POST' | 'PATCH', path: string, body: unknown): World {
  const headers = { 'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json' }
  const request = { method, path, headers, body: JSON.stringify(body) }
  return answerHttp(world, { type: 'http/arrived', request, user: ADMINISTRATOR })[0]
}

export interface Operation<Target extends KubeObject, Blocker> {
  readonly start: (world: World, target: Target) => World
  readonly timeLimit: Millis
  readonly isDone: (world: World, target: Target) => boolean
  /** What keeps the operation from progressing at this moment. */
  readonly blockerOf: (world: World, target: Target) => Blocker | undefined
}

const BLOCKER_POLL_INTERVAL = seconds(5)

/** An operation is stuck once all that remain have been blocked for this long. It exceeds the default grace period. */
const STUCK_AFTER = seconds(45)

interface PendingTarget<Target, Blocker> {
  readonly target: Target
  readonly blocker?: Blocker | undefined
  readonly blockedFor: Millis
}

/** The blocker of each target that got stuck, by UID. A target that only needs more time is not reported. */
export function findStuck<Target extends KubeObject, Blocker>(
  initial: World,
  targets: readonly Target[],
  { start, isDone, blockerOf, timeLimit }: Operation<Target, Blocker>,
): ReadonlyMap<string, Blocker> {
  let world = targets.reduce((next, target) => start(next, target), initial)
  let pending = targets.map((target): PendingTarget<Target, Blocker> => ({ target, blockedFor: 0 }))
  let elapsed = 0
  while (elapsed < timeLimit && pending.some(({ blockedFor }) => blockedFor < STUCK_AFTER)) {
    elapsed += BLOCKER_POLL_INTERVAL
    world = run(world, initial.now + elapsed)
    pending = pending
      .filter(({ target }) => !isDone(world, target))
      .map(({ target, blockedFor }) => {
        const blocker = blockerOf(world, target)
        return { target, blocker, blockedFor: blocker ? blockedFor + BLOCKER_POLL_INTERVAL : 0 }
      })
  }
  const stuck = pending.filter(({ blockedFor }) => blockedFor >= STUCK_AFTER)
  return new Map(stuck.map(({ target, blocker }) => [target.metadata.uid, blocker!]))
}

/** The message of a Warning Event about the object that has one of these reasons. */
export const warningAbout = (world: World, { metadata }: KubeObject, reasons: readonly string[]): string | undefined =>
  warningEventsByUid(world)
    .get(metadata.uid)
    ?.findLast(({ reason = '' }) => reasons.includes(reason))?.message

const milli = (quantity: string | number | undefined): number =>
  milliValueOfQuantity(quantityOf(String(quantity ?? '0')))

/** An upper bound for what a Pod adds to a quota's resource. It is infinite if the quota requires a value that is not set. */
function quotaUsage(pod: Pod, resource: string): number {
  if (resource === 'pods' || resource === 'count/pods') return milli(1)
  const [, list = 'requests', name = ''] = /^(?:(requests|limits)\.)?(.*)$/.exec(resource)!
  const amounts = allContainers(pod).map(({ resources }) => getOwn(resources?.[list as 'requests' | 'limits'], name))
  if ((name === 'cpu' || name === 'memory') && amounts.includes(undefined)) return Number.POSITIVE_INFINITY
  return amounts.reduce((sum: number, amount) => sum + milli(amount), 0)
}

/** Whether a ResourceQuota might reject one more Pod like this one. */
export const mayExceedQuota = (world: World, pod: Pod): boolean =>
  storedObjects<ResourceQuota>(world, 'resourcequotas', pod.metadata.namespace).some(({ spec, status }) =>
    Object.entries(spec?.hard ?? {}).some(([resource, hard]) => {
      const usage = quotaUsage(pod, resource)
      return usage > 0 && milli(getOwn(status?.used, resource)) + usage > milli(hard)
    }),
  )

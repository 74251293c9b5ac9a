/**
 * Reserve and PreBind for volumes and devices: binds or provisions volumes, writes device allocations, and delays the
 * Pod's binding until they are ready. Pending writes are assumed to have succeeded.
 *
 * Upstream: pkg/scheduler/schedule_one.go (bindingCycle), pkg/scheduler/framework/plugins/volumebinding/binder.go
 * (BindPodVolumes)
 */
import { type Draft, type Key, type KubeObject, keyOf, type ResourceName } from '../api/object.ts'
import type { PersistentVolumeClaim, ResourceClaim } from '../api/types.generated.ts'
import type { View } from '../client/controller.ts'
import { annotated, claimedBy } from '../kinds/core/persistentvolume/match.ts'
import { isProtected, protectedClaim } from '../kinds/resource/protection.ts'
import { deleteSorted, getSorted, type Sorted, setSorted, sortedValues } from '../std/sorted.ts'
import { type Millis, minutes, seconds } from '../std/time.ts'
import type { Situation, Unfit } from './attempt.ts'
import { factsOfNode } from './cache/snapshot.ts'
import { bindingFailed } from './failure.ts'
import type { Incoming } from './incoming.ts'
import type { Pod } from './objects.ts'
import { bind, nominate, type Orders, patchStatus, reservationTag } from './orders.ts'
import { claimsOf } from './plugins/claims.ts'
import { isReady, whyNeverReady } from './plugins/device-readiness.ts'
import {
  claimsWritten,
  DEVICE_CLAIMS,
  deviceClaimsOf,
  isReservedFor,
  uselessClaim,
  withoutDevices,
} from './plugins/devices.ts'
import { claimsDevices, NOTHING_TO_DEALLOCATE } from './plugins/dynamic-resources.ts'
import { type OwnClaim, ownClaim, servedFor, storedClaim } from './plugins/served-resources.ts'
import { type Arrangement, arrangementFor, isBound, SELECTED_NODE } from './plugins/volume-binding.ts'
import type { Scheduler } from './slice.ts'

/** An assumed object: the pending update, or the stored result once `isStored` is set. */
interface Written {
  readonly resource: ResourceName
  readonly subresource?: 'status'
  readonly object: KubeObject
  readonly isStored?: true
  /** The scheduler creates this object, so it may not be in the informer cache yet. */
  readonly isOwn?: true
}

/** The PreBind state of an assumed Pod. */
export interface Reservation {
  readonly node: string
  readonly since: Millis
  readonly written: readonly Written[]
  /** Maps containers to the requests of the extended resource claim. */
  readonly mappings?: OwnClaim['mappings']
  /** The binding was sent. The assumed objects are kept until the informer has caught up. */
  readonly isBinding?: true
  /** The time of the next poll. Earlier timers are ignored. */
  readonly next: Millis
}

const LOOKING: Millis = seconds(1)
const LOOKING_FOR_DEVICES: Millis = seconds(5)
const LONGEST: Millis = minutes(10)

/** Stores the reservation and schedules the next poll. */
const looking = (
  slice: Scheduler,
  pod: Key,
  reservation: Omit<Reservation, 'next'>,
  delay: Millis,
  now: Millis,
): readonly [Scheduler, Orders[number]] => [
  { ...slice, reservations: setSorted(slice.reservations, pod, { ...reservation, next: now + delay }) },
  { do: 'after', delay, fact: { type: 'reservation/checked', pod } },
]

const writtenFor = ({ bound, made }: Arrangement, node: string): readonly Written[] => [
  ...bound.map(([claim, volume]) => ({ resource: 'persistentvolumes', object: claimedBy(volume, claim) })),
  ...made.map((claim) => ({ resource: 'persistentvolumeclaims', object: annotated(claim, [SELECTED_NODE], node) })),
]

/** The API server generates the name. */
function unnamed({ status: _, ...object }: ResourceClaim): Draft {
  const { name: __, uid: ___, ...metadata } = object.metadata
  return { ...object, metadata }
}

const isNew = ({ isOwn, object }: Written): boolean => isOwn === true && !object.metadata.uid

const write =
  (key: Key) =>
  (one: Written): Orders[number] => {
    const { resource, subresource, object } = one
    const { namespace, name } = object.metadata
    if (isNew(one)) {
      const body = unnamed(object as ResourceClaim)
      return { do: 'ask', tag: reservationTag(key), ask: { verb: 'create', resource, namespace: namespace!, body } }
    }
    const where = namespace === undefined ? { name } : { namespace, name }
    return {
      do: 'ask',
      tag: reservationTag(key),
      ask: { verb: 'update', resource, ...(subresource && { subresource }), ...where, body: object },
    }
  }

const hasVolumes = (pod: Pod, view: View): boolean => claimsOf(pod, view).every(({ claim }) => claim && isBound(claim))

const hasDevices = (pod: Pod, view: View): boolean =>
  deviceClaimsOf(pod, view).every((claim) => claim?.status?.allocation && isReservedFor(claim, pod))

/** The Pod's ResourceClaims, including its extended resource claim. */
const allClaimsOf = (pod: Pod, view: View): readonly ResourceClaim[] =>
  [...deviceClaimsOf(pod, view), storedClaim(pod, view)].flatMap((claim) => claim ?? [])

const areReady = (pod: Pod, view: View): boolean => allClaimsOf(pod, view).every(isReady)

/** Whether the Pod's volumes are bound and its devices are reserved and ready. */
const hasEverything = (pod: Pod, view: View): boolean =>
  hasVolumes(pod, view) && hasDevices(pod, view) && areReady(pod, view)

/** A claim needs its finalizer before the allocation is written. */
function writtenTo(claim: ResourceClaim): Written {
  if (!claim.metadata.uid) return { resource: DEVICE_CLAIMS, object: claim, isOwn: true }
  return isProtected(claim)
    ? { resource: DEVICE_CLAIMS, subresource: 'status', object: claim }
    : { resource: DEVICE_CLAIMS, object: protectedClaim(claim) }
}

/** Starts the writes that must precede binding. Returns undefined if there are none. */
export function reserve(
  slice: Scheduler,
  { pod, key }: Incoming,
  node: string,
  view: View,
): readonly [Scheduler, Orders] | undefined {
  const served = servedFor(pod, view)
  if (served.size === 0 && hasEverything(pod, view)) return undefined
  const facts = factsOfNode(slice.snapshot, node)!
  const devices = claimsWritten(pod, facts, view).map(writtenTo)
  const written = [...writtenFor(arrangementFor(pod, facts, view), node), ...devices]
  if (written.length === 0 && hasEverything(pod, view)) return [slice, [nominate(pod, node), bind(pod, key, node)]]
  const { mappings } = ownClaim(pod, served, facts) ?? {}
  const reservation = { node, since: view.now, written, ...(mappings && { mappings }) }
  const [reserved, look] = looking(slice, key, reservation, LOOKING, view.now)
  return [reserved, [nominate(pod, node), ...written.map(write(key)), look]]
}

const forget = (slice: Scheduler, key: Key): Scheduler => ({
  ...slice,
  reservations: deleteSorted(slice.reservations, key),
})

const lostNode = ({ metadata, spec }: PersistentVolumeClaim): boolean =>
  !spec?.volumeName && metadata.annotations?.[SELECTED_NODE] === undefined

/** Returns the error if volume binding failed or timed out. */
function whyNeverBound({ since, written }: Reservation, pod: Pod, view: View): string | undefined {
  const asked = new Set(written.map(({ object }) => object.metadata.uid))
  const claims = claimsOf(pod, view).flatMap(({ claim }) => claim ?? [])
  const failed = claims.find((claim) => asked.has(claim.metadata.uid) && lostNode(claim))
  if (failed) return `provisioning failed for PVC ${JSON.stringify(keyOf(failed))}`
  return view.now - since > LONGEST ? 'context deadline exceeded' : undefined
}

function whyInVain(reservation: Reservation, pod: Pod, view: View): string | undefined {
  for (const claim of allClaimsOf(pod, view)) {
    const why = whyNeverReady(claim, view.now)
    if (why) return whileWaiting('DynamicResources', why)
  }
  const why = hasVolumes(pod, view) ? undefined : whyNeverBound(reservation, pod, view)
  return why && whileWaiting('VolumeBinding', `binding volumes: ${why}`)
}

const whileWaiting = (plugin: string, why: string): string => `running PreBind plugin "${plugin}": ${why}`

/** Records the extended resource claim in the Pod's status, then binds the Pod. */
function binding(pod: Pod, key: Key, { node, mappings }: Reservation, view: View): Orders {
  const own = mappings && storedClaim(pod, view)
  const extendedResourceClaimStatus = { requestMappings: mappings, resourceClaimName: own?.metadata.name }
  return [...(own ? [patchStatus(pod, { extendedResourceClaimStatus })] : []), bind(pod, key, node)]
}

/** Whether the extended resource claim, if any, is allocated. */
const hasOwnClaim = ({ mappings }: Reservation, pod: Pod, view: View): boolean =>
  !mappings || storedClaim(pod, view)?.status?.allocation !== undefined

/** Polls a reservation, and binds the Pod if it is ready. */
export function reservationChecked(slice: Scheduler, key: Key, view: View): readonly [Scheduler, Orders] {
  const reservation = getSorted(slice.reservations, key)
  const pod = view.get<Pod>('pods', key)
  if (!reservation || view.now < reservation.next) return [slice, []]
  if (!pod || pod.spec.nodeName || reservation.isBinding) return [forget(slice, key), []]
  if (hasEverything(pod, view) && hasOwnClaim(reservation, pod, view))
    return [forget(slice, key), binding(pod, key, reservation, view)]
  const why = whyInVain(reservation, pod, view)
  if (why) return giveUp(slice, key, why, view)
  const isForDevices = hasVolumes(pod, view) && hasDevices(pod, view)
  const [waiting, look] = looking(slice, key, reservation, isForDevices ? LOOKING_FOR_DEVICES : LOOKING, view.now)
  return [waiting, [look]]
}

const recordPending = (about: Pod, node: string): Orders[number] => ({
  do: 'record',
  about,
  type: 'Normal',
  reason: 'BindingConditionsPending',
  action: 'Scheduling',
  message: `waiting for binding conditions for device on node ${node}`,
})

/** Advances a pending write after a response: returns the next write, or marks it as stored. */
function goOn(one: Written, answer: KubeObject): Written {
  const isAbout = isNew(one)
    ? answer.metadata.generateName === one.object.metadata.generateName
    : one.object.metadata.uid === answer.metadata.uid
  if (!isAbout) return one
  if (one.resource !== DEVICE_CLAIMS || one.subresource) return { ...one, object: answer, isStored: true }
  const { status } = one.object as ResourceClaim
  return { ...writtenTo({ ...answer, status } as ResourceClaim), ...(one.isOwn && { isOwn: true }) }
}

/** Devices without binding conditions are ready once the allocation is stored. Volumes are polled. */
export function reservationAnswered(
  slice: Scheduler,
  key: Key,
  answer: KubeObject | undefined,
  view: View,
): readonly [Scheduler, Orders] {
  const before = getSorted(slice.reservations, key)
  const pod = view.get<Pod>('pods', key)
  if (!before?.written.some(({ resource }) => resource === DEVICE_CLAIMS) || !pod || !answer) return [slice, []]
  const written = before.written.map((one) => goOn(one, answer))
  const next = written.filter((one, index) => one !== before.written[index] && !one.isStored)
  const reservation = { ...before, written }
  const known = { ...slice, reservations: setSorted(slice.reservations, key, reservation) }
  if (next.length > 0 || !written.every(({ isStored }) => isStored) || !hasVolumes(pod, view))
    return [known, next.map(write(key))]
  return bindOrWait(known, key, pod, reservation, view)
}

function bindOrWait(
  slice: Scheduler,
  key: Key,
  pod: Pod,
  reservation: Reservation,
  view: View,
): readonly [Scheduler, Orders] {
  const known = withReserved(view, slice.reservations)
  if (areReady(pod, known)) {
    const ready = { ...reservation, isBinding: true as const }
    const bound = { ...slice, reservations: setSorted(slice.reservations, key, ready) }
    return [bound, binding(pod, key, reservation, known)]
  }
  const [waiting, look] = looking(slice, key, reservation, LOOKING_FOR_DEVICES, view.now)
  return [waiting, [recordPending(pod, reservation.node), look]]
}

/** Unreserve: releases the reservation and requeues the Pod. */
const giveUp = (slice: Scheduler, key: Key, why: string, view: View): readonly [Scheduler, Orders] =>
  bindingFailed(forget(slice, key), key, why, view)

export const reservationFailed = (
  slice: Scheduler,
  key: Key,
  says: string,
  view: View,
): readonly [Scheduler, Orders] =>
  getSorted(slice.reservations, key) ? giveUp(slice, key, whileWaiting('VolumeBinding', says), view) : [slice, []]

const claimAt = ({ metadata: { namespace = '', name } }: KubeObject) => ({ resource: DEVICE_CLAIMS, namespace, name })

/** Removes the finalizer from an unused extended resource claim and deletes it. */
function withoutClaim(claim: ResourceClaim): Orders {
  const body = { ...claim, metadata: { ...claim.metadata, finalizers: [] } }
  return [
    { do: 'ask', ask: { verb: 'update', ...claimAt(claim), body } },
    { do: 'ask', ask: { verb: 'delete', ...claimAt(claim) } },
  ]
}

/** PostFilter of DynamicResources: deletes or deallocates a claim that blocks the Pod. */
export function giveBack(
  situation: Pick<Situation, 'snapshot' | 'view'>,
  pod: Pod,
  unfit: Unfit,
): { readonly says: string; readonly orders: Orders } {
  const { view } = situation
  const own = storedClaim(pod, view)
  if (own) return { says: 'deletion of ResourceClaim completed', orders: withoutClaim(own) }
  if (!claimsDevices(pod) && servedFor(pod, view).size === 0) return { says: NOTHING_TO_DEALLOCATE, orders: [] }
  const useless = uselessClaim(situation, pod, unfit)
  if (!useless) return { says: 'still not schedulable', orders: [] }
  const ask = { verb: 'update', ...claimAt(useless), subresource: 'status' } as const
  const orders: Orders = [{ do: 'ask', ask: { ...ask, body: withoutDevices(useless) } }]
  return { says: 'deallocation of ResourceClaim completed', orders }
}

/** Overlays the assumed objects on the informer cache (upstream's AssumeCache). */
export function withReserved(view: View, reservations: Sorted<Reservation>): View {
  const all = sortedValues(reservations).flatMap(({ written }) => written)
  const renewed = <T extends KubeObject>(resource: ResourceName, stored: T): T => {
    const isThis = ({ object }: Written) =>
      object.metadata.uid === stored.metadata.uid &&
      Number(object.metadata.resourceVersion) >= Number(stored.metadata.resourceVersion)
    return (all.find((one) => one.resource === resource && isThis(one))?.object as T | undefined) ?? stored
  }
  return {
    ...view,
    get: <T extends KubeObject>(resource: ResourceName, key: Key) => {
      const stored = view.get<T>(resource, key)
      return stored && renewed(resource, stored)
    },
    list: <T extends KubeObject>(resource: ResourceName, namespace?: string) => {
      const stored = view.list<T>(resource, namespace)
      const own = all.filter((one) => one.resource === resource)
      if (own.length === 0) return stored
      const isUnheardOf = ({ isOwn, object }: Written) =>
        isOwn === true && !stored.some(({ metadata }) => metadata.uid === object.metadata.uid)
      const made = own.filter(isUnheardOf).map(({ object }) => object as T)
      const near = made.filter(({ metadata }) => namespace === undefined || metadata.namespace === namespace)
      return [...stored.map((object) => renewed(resource, object)), ...near]
    },
  }
}

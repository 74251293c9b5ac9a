/**
 * Records the outages of addresses during a simulated upgrade. An address is a Service port or a route of an Ingress or HTTPRoute. Only
 * those that answered before the upgrade are tracked.
 */

import type { Ingress } from '../../../api/types.generated.ts'
import { storeOf, type World } from '../../../cluster/world.ts'
import { type Outage, observeOutage } from '../../../search/monitor.ts'
import { groupBy } from '../../../std/group-by.ts'
import { accepts, type Backend } from '../../scenarios/routes.ts'
import { TICK } from '../../scenarios/tracks.ts'
import { allPods, ownerTitle } from '../../scenarios/workload.ts'
import { type Address, addressesIn, backendsAt, type Fault, faultAt, serviceOf } from './endpoints.ts'

export interface Interruption extends Outage {
  /** `absent`: no object provides the address. */
  readonly fault: Fault | 'absent'
  /** As it was when the interruption began. */
  readonly address: Address
}

export interface AddressTrack {
  /** As it was before the change. */
  readonly address: Address
  /** The workloads that answered then. */
  readonly workloads: readonly string[]
  readonly listening: ReadonlyMap<string, Backend>
  readonly interruptions: Interruption[]
}

export interface AddressWatch {
  readonly tracks: readonly AddressTrack[]
  /** The Ingresses of other applications. */
  readonly foreign: readonly Ingress[]
  observedRevision: number
}

/** Watches the addresses that answer now and that `isWatched` chooses. */
export function watchAddresses(
  world: World,
  foreign: readonly Ingress[],
  isWatched: (address: Address) => boolean,
): AddressWatch {
  const owners = new Map(allPods(world).map((pod) => [pod.metadata.uid, ownerTitle(world, pod)]))
  const addresses = new Map(
    addressesIn(world, foreign)
      .filter(isWatched)
      .map((one) => [one.id, one]),
  )
  const tracks = [...addresses.values()].flatMap((address): readonly AddressTrack[] => {
    const { target } = address
    const backends = faultAt(world, target, new Map()) ? [] : backendsAt(world, serviceOf(world, target)!, target)
    const workloads = [...new Set(backends.flatMap(({ uid }) => owners.get(uid) || []))]
    const listening = new Map(backends.filter((one) => accepts(world, one)).map((one) => [one.uid, one]))
    return backends.length > 0 ? [{ address, workloads, listening, interruptions: [] }] : []
  })
  return { tracks, foreign, observedRevision: storeOf(world).revision }
}

function record(world: World, track: AddressTrack, providers: readonly Address[]): void {
  const faults = providers.map(({ target }) => faultAt(world, target, track.listening))
  observeOutage(track.interruptions, world.now, faults.includes(undefined), (): Interruption => {
    return { from: world.now, fault: faults[0] ?? 'absent', address: providers[0] ?? track.address }
  })
}

export function observeAddresses(watch: AddressWatch, world: World): void {
  const { revision } = storeOf(world)
  if (watch.tracks.length === 0 || revision === watch.observedRevision) return
  watch.observedRevision = revision
  const providers = groupBy(addressesIn(world, watch.foreign), ({ id }) => id)
  for (const track of watch.tracks) record(world, track, providers.get(track.address.id) ?? [])
}

/** The EndpointSlice controller needs this long to follow a change of a Service. */
const NOISE = 2 * TICK

/** So short that it may only be the delay of the EndpointSlice controller. */
export const isBrief = ({ from, until }: Interruption): boolean => until !== undefined && until - from <= NOISE

/** An address that the new revision no longer has was removed on purpose. */
export function outagesAt(
  { address, interruptions }: AddressTrack,
  watch: AddressWatch,
  end: World,
): readonly Interruption[] {
  const isRemoved = (): boolean => !addressesIn(end, watch.foreign).some(({ id }) => id === address.id)
  return interruptions.filter(({ from, until }) => (until === undefined ? !isRemoved() : until > from))
}

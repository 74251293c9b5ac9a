/**
 * Records the outages of addresses during a simulated upgrade. An address is a Service port or a route of an Ingress or HTTPRoute. Only
 * those that answered before the upgrade are tracked.
 */

import type { Ingress } from '../../../api/types.generated.ts'
import { ownerTitle } from '../../../cluster/pod-workloads.ts'
import type { PodBackend } from '../../../cluster/traffic/observer/backends.ts'
import { acceptsConnections } from '../../../cluster/traffic/observer/failures.ts'
import { allPods, storeOf, type World } from '../../../cluster/world.ts'
import { type ConnectionFailureReason, storedServiceOf } from '../../../diagnosis/lookup/service-ports.ts'
import { type Outage, observeOutage } from '../../../search/monitor.ts'
import { groupBy } from '../../../std/group-by.ts'
import { TICK } from '../../model/runs/simulated-time.ts'
import { backendsAt, type ClientAddress, clientAddressesIn, connectionFailureAt } from './endpoints.ts'

export interface Interruption extends Outage {
  /** `absent`: no object provides the address. */
  readonly failureReason: ConnectionFailureReason | 'absent'
  /** As it was when the interruption began. */
  readonly address: ClientAddress
}

export interface AddressAvailability {
  /** As it was before the change. */
  readonly address: ClientAddress
  /** The workloads that answered then. */
  readonly workloads: readonly string[]
  /** The backends that accepted connections then, by the uid of their Pod. */
  readonly listening: ReadonlyMap<string, PodBackend>
  readonly interruptions: Interruption[]
}

export interface AddressWatch {
  readonly tracks: readonly AddressAvailability[]
  /** The Ingresses of other applications. */
  readonly otherIngresses: readonly Ingress[]
  /** The revision of the API server's store at the last observation. */
  observedRevision: number
}

/** Watches the addresses that answer now and that `isWatched` chooses. */
export function watchAddresses(
  world: World,
  otherIngresses: readonly Ingress[],
  isWatched: (address: ClientAddress) => boolean,
): AddressWatch {
  const owners = new Map(allPods(world).map((pod) => [pod.metadata.uid, ownerTitle(world, pod)]))
  const addresses = new Map(
    clientAddressesIn(world, otherIngresses)
      .filter(isWatched)
      .map((address) => [address.id, address]),
  )
  const noEarlierBackends = new Map<string, PodBackend>()
  const tracks = [...addresses.values()].flatMap((address): readonly AddressAvailability[] => {
    const { target } = address
    const backends = connectionFailureAt(world, target, noEarlierBackends)
      ? []
      : backendsAt(world, storedServiceOf(world, target)!, target)
    const workloads = [...new Set(backends.flatMap(({ uid }) => owners.get(uid) || []))]
    const listening = new Map(
      backends.filter((backend) => acceptsConnections(world, backend)).map((backend) => [backend.uid, backend]),
    )
    return backends.length > 0 ? [{ address, workloads, listening, interruptions: [] }] : []
  })
  return { tracks, otherIngresses, observedRevision: storeOf(world).revision }
}

function recordAvailability(world: World, track: AddressAvailability, providers: readonly ClientAddress[]): void {
  const failures = providers.map(({ target }) => connectionFailureAt(world, target, track.listening))
  const isAnswered = failures.includes(undefined)
  observeOutage(track.interruptions, world.now, isAnswered, (): Interruption => {
    return { from: world.now, failureReason: failures[0] ?? 'absent', address: providers[0] ?? track.address }
  })
}

export function observeAddresses(watch: AddressWatch, world: World): void {
  const { revision } = storeOf(world)
  if (watch.tracks.length === 0 || revision === watch.observedRevision) return
  watch.observedRevision = revision
  const providers = groupBy(clientAddressesIn(world, watch.otherIngresses), ({ id }) => id)
  for (const track of watch.tracks) recordAvailability(world, track, providers.get(track.address.id) ?? [])
}

/** The EndpointSlice controller needs this long to follow a change of a Service. */
const ENDPOINT_UPDATE_DELAY = 2 * TICK

/** So short that it may only be the delay of the EndpointSlice controller. */
export const isBrief = ({ from, until }: Interruption): boolean =>
  until !== undefined && until - from <= ENDPOINT_UPDATE_DELAY

/** The interruptions that count as outages. An address that the new revision no longer has was removed on purpose. */
export function outagesAt(
  { address, interruptions }: AddressAvailability,
  watch: AddressWatch,
  end: World,
): readonly Interruption[] {
  const isRemoved = (): boolean => !clientAddressesIn(end, watch.otherIngresses).some(({ id }) => id === address.id)
  return interruptions.filter(({ from, until }) => (until === undefined ? !isRemoved() : until > from))
}

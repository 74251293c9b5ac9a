/**
 * Builds the EndpointSlices that mirror a custom Endpoints object: one per subset and address family.
 *
 * Upstream: pkg/controller/endpointslicemirroring/reconciler.go
 */
import { equalJson } from '../../api/equal.ts'
import { controllerReference, isDeleting } from '../../api/object.ts'
import { familyOf } from '../../api/validate/families.ts'
import type { Command, View } from '../../client/controller.ts'
import { asking, create, record, remove } from '../ask.ts'
import type { Endpoints } from '../endpoint/controller.ts'
import { repack } from '../endpoint/repack.ts'
import type { EndpointAddress, Subset } from '../endpoint/subsets.ts'
import {
  ENDPOINT_SLICES,
  type Endpoint,
  type EndpointSlice,
  MANAGED_BY,
  SERVICE_NAME,
  TRIGGER_TIME,
} from '../endpointslice/endpointslice.ts'
import { type Drafted, portsId } from '../endpointslice/slices.ts'

export const MIRROR = 'endpointslicemirroring-controller.k8s.io'

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration'

/** Endpoints that serve as leader election locks are not mirrored. */
const ELECTION = 'control-plane.alpha.kubernetes.io/leader'

/** The maximum number of addresses mirrored per subset. */
const MOST_ADDRESSES = 1000

const endpointFrom =
  (ready: boolean) =>
  ({ ip, hostname, nodeName, targetRef }: EndpointAddress): Endpoint => ({
    addresses: [ip],
    conditions: { ready },
    ...(hostname && { hostname }),
    ...(targetRef && { targetRef }),
    ...(nodeName && { nodeName }),
  })

function metadataFor(endpoints: Endpoints): Drafted['metadata'] {
  const { name, namespace = '', labels, annotations = {} } = endpoints.metadata
  const { [TRIGGER_TIME]: _, [LAST_APPLIED]: __, ...copied } = annotations
  return {
    generateName: `${name}-`,
    namespace,
    labels: { ...labels, [SERVICE_NAME]: name, [MANAGED_BY]: MIRROR },
    ...(Object.keys(copied).length > 0 && { annotations: copied }),
    ownerReferences: [controllerReference({ ...endpoints, apiVersion: 'v1', kind: 'Endpoints' })],
  }
}

/** Upstream pops endpoints from a set, in random order. */
const shuffled = (view: View, endpoints: readonly Endpoint[]): readonly Endpoint[] =>
  endpoints
    .map((one) => [view.draw('endpoint', one.targetRef?.uid ?? one.addresses[0]!), one] as const)
    .sort(([a], [b]) => a - b)
    .map(([, one]) => one)

const endpointsIn = ({ addresses = [], notReadyAddresses = [] }: Subset): readonly Endpoint[] => [
  ...addresses.map(endpointFrom(true)),
  ...notReadyAddresses.map(endpointFrom(false)),
]

function slicesOf(view: View, endpoints: Endpoints, subset: Subset): Drafted[] {
  const all = endpointsIn(subset).slice(0, MOST_ADDRESSES)
  return (['IPv4', 'IPv6'] as const).flatMap((family) => {
    const ofFamily = all.filter(({ addresses: [address] }) => familyOf(address!) === family)
    if (ofFamily.length === 0) return []
    return {
      apiVersion: 'discovery.k8s.io/v1',
      kind: 'EndpointSlice',
      metadata: metadataFor(endpoints),
      addressType: family,
      endpoints: shuffled(view, ofFamily),
      ports: (subset.ports ?? []).map(({ name = '', ...port }) => ({ name, ...port })),
    }
  })
}

function tooMany(endpoints: Endpoints, subsets: readonly Subset[]): readonly Command[] {
  const skipped = subsets.reduce((sum, subset) => sum + Math.max(0, endpointsIn(subset).length - MOST_ADDRESSES), 0)
  if (skipped === 0) return []
  const message = `A max of ${MOST_ADDRESSES} addresses can be mirrored to EndpointSlices per Endpoints subset. ${skipped} addresses were skipped`
  return [record(endpoints, 'Warning', 'TooManyAddressesToMirror', message)]
}

const idOf = ({ addresses, hostname = '', targetRef }: Endpoint): string =>
  `${addresses[0]} ${hostname} ${targetRef?.namespace ?? ''}/${targetRef?.name ?? ''}`

/** Compares a slice with the desired one, ignoring endpoint order. */
function isRight(slice: EndpointSlice, wanted: Drafted): boolean {
  const { labels, annotations = {} } = wanted.metadata
  const { labels: ownLabels, annotations: ownAnnotations = {} } = slice.metadata
  const found = slice.endpoints ?? []
  const byId = new Map(wanted.endpoints!.map((one) => [idOf(one), one]))
  return (
    equalJson(ownLabels, labels) &&
    equalJson(ownAnnotations, annotations) &&
    found.length === byId.size &&
    found.every((one) => equalJson(one, byId.get(idOf(one))))
  )
}

const isAlike = (a: Drafted, b: Drafted): boolean =>
  a.addressType === b.addressType && portsId(a.ports) === portsId(b.ports)

/** Replaces a slice. One that is reused for different ports keeps the `generateName` of a new slice, as upstream. */
function overwrite(slice: EndpointSlice, wanted: Drafted): Command {
  const { name, namespace = '' } = slice.metadata
  const { generateName, ...metadata } = wanted.metadata
  const named = { ...metadata, ...(!isAlike(slice, wanted) && { generateName }), name }
  const body = { ...wanted, metadata: named }
  return asking({ verb: 'update', resource: ENDPOINT_SLICES, namespace, name, body })
}

type Slices = readonly EndpointSlice[]

/**
 * Pairs each desired slice with an existing one: preferably with the same ports, otherwise one that would be deleted.
 */
function place(wanted: readonly Drafted[], slices: Slices): readonly [ReadonlyMap<Drafted, EndpointSlice>, Slices] {
  const left = [...slices]
  const places = new Map<Drafted, EndpointSlice>()
  const take = (fits: (slice: EndpointSlice, one: Drafted) => boolean): void => {
    for (const one of wanted) {
      const found = places.has(one) ? -1 : left.findIndex((slice) => fits(slice, one))
      if (found >= 0) places.set(one, left.splice(found, 1)[0]!)
    }
  }
  take(isAlike)
  take(({ addressType }, one) => addressType === one.addressType)
  return [places, left]
}

function write(view: View, endpoints: Endpoints, slices: Slices): readonly Command[] {
  const subsets = repack(endpoints.subsets ?? [])
  const wanted = subsets.flatMap((subset) => slicesOf(view, endpoints, subset))
  const [places, left] = place(wanted, slices)
  const missing = isDeleting(endpoints) ? [] : wanted.filter((one) => !places.has(one))
  const wrong = [...places].filter(([one, slice]) => !isRight(slice, one))
  return [
    ...tooMany(endpoints, subsets),
    ...missing.map((one) => create(ENDPOINT_SLICES, one.metadata.namespace, { ...one }, { batch: 0 })),
    ...wrong.map(([one, slice]) => overwrite(slice, one)),
    ...left.map((slice) => remove(ENDPOINT_SLICES, slice)),
  ]
}

export const mirror = (view: View, endpoints: Endpoints | undefined, slices: Slices): readonly Command[] =>
  endpoints && endpoints.metadata.annotations?.[ELECTION] === undefined
    ? write(view, endpoints, slices)
    : slices.map((slice) => remove(ENDPOINT_SLICES, slice))

/**
 * Builds the EndpointSlices that mirror a custom Endpoints object: one per subset and address family.
 *
 * Upstream: pkg/controller/endpointslicemirroring/reconciler.go
 */

import { controllerReference, isDeleting } from '../../api/object.ts'
import { familyOf } from '../../api/validate/ip-families.ts'
import {
  LAST_APPLIED_ANNOTATION,
  LEADER_ELECTION_ANNOTATION,
  SERVICE_NAME_LABEL,
  SLICE_MANAGED_BY_LABEL,
} from '../../api/well-known-names.ts'
import type { Command, View } from '../../client/controller.ts'
import { jsonEquals } from '../../std/json-value.ts'
import type { Endpoints } from '../endpoint/controller.ts'
import { repackSubsets } from '../endpoint/repack.ts'
import type { EndpointAddress, Subset } from '../endpoint/subsets.ts'
import { ENDPOINT_SLICES, type Endpoint, type EndpointSlice, TRIGGER_TIME } from '../endpointslice/endpointslice.ts'
import { portsId, type SliceDraft } from '../endpointslice/reconciler.ts'
import { create, record, remove, requestCommand } from '../requests.ts'

export const MIRRORING_CONTROLLER = 'endpointslicemirroring-controller.k8s.io'

/** The maximum number of addresses mirrored per subset. */
const MAX_ENDPOINTS_PER_SUBSET = 1000

const endpointFrom =
  (ready: boolean) =>
  ({ ip, hostname, nodeName, targetRef }: EndpointAddress): Endpoint => ({
    addresses: [ip],
    conditions: { ready },
    ...(hostname && { hostname }),
    ...(targetRef && { targetRef }),
    ...(nodeName && { nodeName }),
  })

function metadataFor(endpoints: Endpoints): SliceDraft['metadata'] {
  const { name, namespace = '', labels, annotations = {} } = endpoints.metadata
  const { [TRIGGER_TIME]: _, [LAST_APPLIED_ANNOTATION]: __, ...copied } = annotations
  return {
    generateName: `${name}-`,
    namespace,
    labels: { ...labels, [SERVICE_NAME_LABEL]: name, [SLICE_MANAGED_BY_LABEL]: MIRRORING_CONTROLLER },
    ...(Object.keys(copied).length > 0 && { annotations: copied }),
    ownerReferences: [controllerReference({ ...endpoints, apiVersion: 'v1', kind: 'Endpoints' })],
  }
}

/** Upstream pops endpoints from a set, in random order. */
const shuffled = (view: View, endpoints: readonly Endpoint[]): readonly Endpoint[] =>
  endpoints
    .map((item) => [view.draw('endpoint', item.targetRef?.uid ?? item.addresses[0]!), item] as const)
    .sort(([a], [b]) => a - b)
    .map(([, item]) => item)

const endpointsIn = ({ addresses = [], notReadyAddresses = [] }: Subset): readonly Endpoint[] => [
  ...addresses.map(endpointFrom(true)),
  ...notReadyAddresses.map(endpointFrom(false)),
]

function slicesOf(view: View, endpoints: Endpoints, subset: Subset): SliceDraft[] {
  const all = endpointsIn(subset).slice(0, MAX_ENDPOINTS_PER_SUBSET)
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

function recordSkippedAddresses(endpoints: Endpoints, subsets: readonly Subset[]): readonly Command[] {
  const skipped = subsets.reduce(
    (sum, subset) => sum + Math.max(0, endpointsIn(subset).length - MAX_ENDPOINTS_PER_SUBSET),
    0,
  )
  if (skipped === 0) return []
  const message = `A max of ${MAX_ENDPOINTS_PER_SUBSET} addresses can be mirrored to EndpointSlices per Endpoints subset. ${skipped} addresses were skipped`
  return [record(endpoints, 'Warning', 'TooManyAddressesToMirror', message)]
}

const idOf = ({ addresses, hostname = '', targetRef }: Endpoint): string =>
  `${addresses[0]} ${hostname} ${targetRef?.namespace ?? ''}/${targetRef?.name ?? ''}`

/** Compares a slice with the desired one, ignoring endpoint order. */
function isUpToDate(slice: EndpointSlice, desired: SliceDraft): boolean {
  const { labels, annotations = {} } = desired.metadata
  const { labels: ownLabels, annotations: ownAnnotations = {} } = slice.metadata
  const found = slice.endpoints ?? []
  const byId = new Map(desired.endpoints!.map((item) => [idOf(item), item]))
  return (
    jsonEquals(ownLabels, labels) &&
    jsonEquals(ownAnnotations, annotations) &&
    found.length === byId.size &&
    found.every((item) => jsonEquals(item, byId.get(idOf(item))))
  )
}

const hasSamePortsAndType = (a: SliceDraft, b: SliceDraft): boolean =>
  a.addressType === b.addressType && portsId(a.ports) === portsId(b.ports)

/** Replaces a slice. One that is reused for different ports keeps the `generateName` of a new slice, as upstream. */
function overwrite(slice: EndpointSlice, desired: SliceDraft): Command {
  const { name, namespace = '' } = slice.metadata
  const { generateName, ...metadata } = desired.metadata
  const named = { ...metadata, ...(!hasSamePortsAndType(slice, desired) && { generateName }), name }
  const body = { ...desired, metadata: named }
  return requestCommand({ verb: 'update', resource: ENDPOINT_SLICES, namespace, name, body })
}

type Slices = readonly EndpointSlice[]

/**
 * Pairs each desired slice with an existing one: preferably with the same ports, otherwise one that would be deleted.
 */
function matchSlices(
  desired: readonly SliceDraft[],
  slices: Slices,
): readonly [ReadonlyMap<SliceDraft, EndpointSlice>, Slices] {
  const unmatched = [...slices]
  const matches = new Map<SliceDraft, EndpointSlice>()
  const take = (fits: (slice: EndpointSlice, item: SliceDraft) => boolean): void => {
    for (const item of desired) {
      const found = matches.has(item) ? -1 : unmatched.findIndex((slice) => fits(slice, item))
      if (found >= 0) matches.set(item, unmatched.splice(found, 1)[0]!)
    }
  }
  take(hasSamePortsAndType)
  take(({ addressType }, item) => addressType === item.addressType)
  return [matches, unmatched]
}

function reconcileSlices(view: View, endpoints: Endpoints, slices: Slices): readonly Command[] {
  const subsets = repackSubsets(endpoints.subsets ?? [])
  const desired = subsets.flatMap((subset) => slicesOf(view, endpoints, subset))
  const [matches, unmatched] = matchSlices(desired, slices)
  const missing = isDeleting(endpoints) ? [] : desired.filter((item) => !matches.has(item))
  const outdated = [...matches].filter(([item, slice]) => !isUpToDate(slice, item))
  return [
    ...recordSkippedAddresses(endpoints, subsets),
    ...missing.map((item) => create(ENDPOINT_SLICES, item.metadata.namespace, { ...item }, { batch: 0 })),
    ...outdated.map(([item, slice]) => overwrite(slice, item)),
    ...unmatched.map((slice) => remove(ENDPOINT_SLICES, slice)),
  ]
}

export const mirror = (view: View, endpoints: Endpoints | undefined, slices: Slices): readonly Command[] =>
  endpoints && endpoints.metadata.annotations?.[LEADER_ELECTION_ANNOTATION] === undefined
    ? reconcileSlices(view, endpoints, slices)
    : slices.map((slice) => remove(ENDPOINT_SLICES, slice))

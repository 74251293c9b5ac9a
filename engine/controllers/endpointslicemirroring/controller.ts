/**
 * Mirrors the manually managed Endpoints of a Service without a selector to EndpointSlices, which are what proxies read.
 * reconciler.ts computes the slices.
 *
 * Upstream: pkg/controller/endpointslicemirroring
 */

import { type Key, type KubeObject, keyFor } from '../../api/object.ts'
import { SERVICE_NAME_LABEL, SKIP_MIRROR_LABEL, SLICE_MANAGED_BY_LABEL } from '../../api/well-known-names.ts'
import type { Change, Command, Controller, View } from '../../client/controller.ts'
import type { Endpoints } from '../endpoint/controller.ts'
import { ENDPOINT_SLICES, type EndpointSlice, type Service } from '../endpointslice/endpointslice.ts'
import { MIRRORING_CONTROLLER, mirror } from './reconciler.ts'

const NO_KEYS: readonly Key[] = []

const selectorOf = (service: KubeObject | undefined) => (service as Service | undefined)?.spec.selector

/** The Endpoints to mirror. Undefined if the Service has a selector or mirroring is skipped. */
function endpointsToMirror(view: View, key: Key): Endpoints | undefined {
  const service = view.get('services', key)
  const endpoints = service && !selectorOf(service) ? view.get<Endpoints>('endpoints', key) : undefined
  return endpoints?.metadata.labels?.[SKIP_MIRROR_LABEL] === 'true' ? undefined : endpoints
}

const isMirror = (slice: KubeObject): boolean =>
  slice.metadata.labels?.[SLICE_MANAGED_BY_LABEL] === MIRRORING_CONTROLLER

function reconcile(view: View, key: Key): readonly Command[] {
  const endpoints = endpointsToMirror(view, key)
  const mirrors = view.byIndex<EndpointSlice>(ENDPOINT_SLICES, 'service', key).filter(isMirror)
  return endpoints || mirrors.length > 0 ? mirror(view, endpoints, mirrors) : []
}

/** Ignores the Endpoints of Services with a selector, which change often. */
const keysOfEndpoints = ({ key }: Change, view: View): readonly Key[] =>
  selectorOf(view.get('services', key)) ? NO_KEYS : [key]

/** Ignores a Service that has a selector both before and after the change. */
const keysOfService = ({ key, before, after }: Change): readonly Key[] =>
  selectorOf(before ?? after) && selectorOf(after ?? before) ? NO_KEYS : [key]

const keysOfSlice = ({ before, after }: Change): readonly Key[] =>
  [after ?? before!]
    .filter(isMirror)
    .map(({ metadata }) => keyFor(metadata.namespace, metadata.labels![SERVICE_NAME_LABEL]!))

export const endpointSliceMirroringController: Controller = {
  name: 'endpointslicemirroring-controller',
  eventSource: 'endpoint-slice-mirroring-controller',
  workers: 5,
  watches: { endpoints: keysOfEndpoints, services: keysOfService, [ENDPOINT_SLICES]: keysOfSlice },
  reconcile,
}

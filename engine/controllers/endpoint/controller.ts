/**
 * The Endpoints controller maintains the legacy Endpoints object of each Service, alongside its EndpointSlices.
 *
 * Upstream: pkg/controller/endpoint/endpoints_controller.go
 * Left out: proportional truncation. Addresses over capacity are dropped in order.
 */
import { equalJson } from '../../api/equal.ts'
import { isDeleting, type Key, type KubeObject } from '../../api/object.ts'
import { EXISTENCE } from '../../client/aspects.ts'
import type { Command, Controller, View } from '../../client/controller.ts'
import { remembered } from '../../std/remembered.ts'
import { create, note, remove, updateComplete } from '../ask.ts'
import { canWait, ENDPOINT, keysOfPod } from '../endpointslice/controller.ts'
import { HEADLESS, isHeadless, type Service } from '../endpointslice/endpointslice.ts'
import { podsOf } from '../endpointslice/selection.ts'
import { type SeenTimes, type Trigger, telling, triggerOf } from '../endpointslice/trigger-time.ts'
import { type Addressed, addressedBy, type Subset, subsetsIn, truncated } from './subsets.ts'

export interface Endpoints extends KubeObject {
  readonly subsets?: readonly Subset[]
}

export const WRITTEN_BY = 'endpoints.kubernetes.io/managed-by'
const OVER_CAPACITY = 'endpoints.kubernetes.io/over-capacity'

/** The Service's labels, with the managed-by and headless labels set by the controller. */
const labelsFor = remembered((service: Service): Readonly<Record<string, string>> => {
  const { [HEADLESS]: _, ...labels } = service.metadata.labels ?? {}
  return { ...labels, [WRITTEN_BY]: 'endpoint-controller', ...(isHeadless(service) && { [HEADLESS]: '' }) }
})

function annotationsFor(old: Endpoints | undefined, time: string | undefined, isTruncated: boolean) {
  const annotations = telling(old?.metadata.annotations, time)
  if (isTruncated) return { ...annotations, [OVER_CAPACITY]: 'truncated' }
  if (annotations?.[OVER_CAPACITY] === undefined) return annotations
  const { [OVER_CAPACITY]: _, ...others } = annotations
  return Object.keys(others).length > 0 ? others : undefined
}

type Metadata = Partial<KubeObject['metadata']>

/** Keeps the existing metadata except for labels and annotations. */
function metadataFor(service: Service, old: Endpoints | undefined, annotations: Metadata['annotations']): Metadata {
  const { name, namespace = '' } = service.metadata
  const before: Metadata = old?.metadata ?? { name, namespace }
  if (annotations) return { ...before, labels: labelsFor(service), annotations }
  const { annotations: _, ...others } = before
  return { ...others, labels: labelsFor(service) }
}

/** `all` holds the subsets before truncation. */
function write(
  service: Service,
  old: Endpoints | undefined,
  all: readonly Subset[],
  subsets: readonly Subset[],
  time: string | undefined,
): Command {
  const metadata = metadataFor(service, old, annotationsFor(old, time, subsets !== all))
  const endpoints = { apiVersion: 'v1', kind: 'Endpoints', metadata }
  const body = subsets.length > 0 ? { ...endpoints, subsets } : endpoints
  const { name, namespace } = service.metadata
  const place = `${namespace}/${name}`
  const about = (old ?? body) as KubeObject
  if (old) {
    const message = `Failed to update endpoint ${place}: %s`
    return updateComplete('endpoints', body as KubeObject, {
      onRefusal: note(about, 'Warning', 'FailedToUpdateEndpoint', message),
    })
  }
  const message = `Failed to create endpoint for service ${place}: %s`
  return create('endpoints', namespace, body, { onRefusal: note(about, 'Warning', 'FailedToCreateEndpoint', message) })
}

const NONE: readonly Subset[] = []

const isRight = (old: Endpoints, service: Service, subsets: readonly Subset[]): boolean =>
  equalJson(old.subsets ?? NONE, subsets) && equalJson(old.metadata.labels, labelsFor(service))

function forget(view: View, key: Key, memory: unknown): readonly Command[] {
  const left = view.get<Endpoints>('endpoints', key)
  const gone = left?.metadata.labels?.[WRITTEN_BY] ? [remove('endpoints', left)] : []
  return memory === undefined ? gone : [{ do: 'remember', value: undefined }, ...gone]
}

function look(view: View, service: Service, addressed: Addressed, seen: SeenTimes | undefined): Trigger {
  const isKnown = seen !== undefined && addressed.times === seen.pods
  const trigger = isKnown
    ? triggerOf(service, seen, addressed.changes, [])
    : triggerOf(service, seen, undefined, podsOf(view, service))
  addressed.times = trigger.seen.pods
  addressed.changes = []
  return trigger
}

function reconcile(view: View, key: Key, memory: unknown): readonly Command[] {
  const service = view.get<Service>('services', key)
  if (!service) return forget(view, key, memory)
  if (!service.spec.selector || service.spec.type === 'ExternalName' || isDeleting(service)) return []
  const addressed = addressedBy(view, service)
  const trigger = look(view, service, addressed, memory as SeenTimes | undefined)
  const all = subsetsIn(addressed)
  const subsets = truncated(all)
  const old = view.get<Endpoints>('endpoints', key)
  const remembering: Command = { do: 'remember', value: trigger.seen }
  if (old && isRight(old, service, subsets)) return [remembering]
  return [remembering, write(service, old, all, subsets, trigger.time)]
}

export const endpointsController: Controller = {
  name: 'endpoint-controller',
  workers: 5,
  gathers: 'pods',
  canWait,
  goesBy: { pods: ENDPOINT, endpoints: EXISTENCE },
  watches: {
    services: ({ key }) => [key],
    pods: keysOfPod,
    endpoints: ({ key, after }) => (after ? [] : [key]),
  },
  reconcile,
}

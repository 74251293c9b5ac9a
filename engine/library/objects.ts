/** `get`, `list`, `events` and `delete`. Reading does not change the cluster. */
import type { ServedKind } from '../api/schema.ts'
import { joinGroupVersion } from '../api/schema-table.ts'
import type { World } from '../cluster/world.ts'
import { BOOLEAN, either, integer, oneOf, requireOptions, STRING, STRING_MAP } from './arguments.ts'
import { request, succeeded } from './request.ts'
import type { KubernetesObject, ObjectOf } from './resource-types.ts'
import { collectionPath, objectPath, resolveResource, resolveTarget } from './resources.ts'
import type { DeleteOptions, ListOptions } from './types.ts'

export function getObject(
  world: World,
  resource: string,
  key: string,
  namespace?: string,
): KubernetesObject | undefined {
  const response = request<KubernetesObject>(
    world,
    'GET',
    objectPath(resolveTarget('get', world, resource, key, namespace)),
  )
  return response.failure?.reason === 'NotFound' ? undefined : succeeded('get', response).body
}

const LIST_OPTIONS = { namespace: STRING, labelSelector: either(STRING, STRING_MAP), fieldSelector: STRING }

const selectorText = (selector: NonNullable<ListOptions['labelSelector']>): string =>
  typeof selector === 'string'
    ? selector
    : Object.entries(selector)
        .map((label) => label.join('='))
        .join(',')

export function listPath(kind: ServedKind, scope: string | ListOptions): string {
  const options = typeof scope === 'string' ? { namespace: scope } : scope
  requireOptions<ListOptions>('list', options, LIST_OPTIONS)
  const { namespace, labelSelector = '', fieldSelector = '' }: ListOptions = options
  const query = `labelSelector=${encodeURIComponent(selectorText(labelSelector))}&fieldSelector=${encodeURIComponent(fieldSelector)}`
  return `${collectionPath(kind, namespace)}?${query}`
}

export function listObjects(world: World, resource: string, scope: string | ListOptions = {}): KubernetesObject[] {
  const kind = resolveResource('list', world, resource)
  const response = request<{ items: KubernetesObject[] | null }>(world, 'GET', listPath(kind, scope))
  // The items of a built-in list have no apiVersion and kind. kubectl adds them too.
  const typeMeta = { apiVersion: joinGroupVersion(kind.group, kind.version), kind: kind.kind }
  return (succeeded('list', response).body.items ?? []).map((item) => ({ ...typeMeta, ...item }))
}

type Event = ObjectOf<'events'>

/** Whole seconds, because only some of these fields have fractions. */
const timeOf = ({ series, lastTimestamp, eventTime, metadata }: Event): string =>
  (series?.lastObservedTime ?? lastTimestamp ?? eventTime ?? metadata.creationTimestamp).slice(0, 19)

function eventFilter(world: World, resource?: string, key?: string): (event: Event) => boolean {
  if (resource === undefined) return () => true
  const { kind } = resolveResource('events', world, resource)
  const target = key === undefined ? undefined : resolveTarget('events', world, resource, key)
  return ({ involvedObject: about }) =>
    about.kind === kind &&
    (!target || (about.name === target.name && (about.namespace || undefined) === target.namespace))
}

export const listEvents = (world: World, resource?: string, key?: string): Event[] =>
  (listObjects(world, 'events') as Event[])
    .filter(eventFilter(world, resource, key))
    .sort((a, b) =>
      timeOf(a) === timeOf(b)
        ? Number(a.metadata.resourceVersion) - Number(b.metadata.resourceVersion)
        : timeOf(a) < timeOf(b)
          ? -1
          : 1,
    )

export const DELETE_OPTIONS = {
  gracePeriodSeconds: integer(0),
  propagationPolicy: oneOf('Background', 'Foreground', 'Orphan'),
  ignoreNotFound: BOOLEAN,
}

export function deleteObject(world: World, resource: string, key: string, options: DeleteOptions = {}): World {
  const target = resolveTarget('delete', world, resource, key)
  requireOptions('delete', options, DELETE_OPTIONS)
  const { gracePeriodSeconds, propagationPolicy = 'Background', ignoreNotFound } = options
  const response = request(world, 'DELETE', objectPath(target), { gracePeriodSeconds, propagationPolicy })
  return ignoreNotFound && response.failure?.reason === 'NotFound' ? world : succeeded('delete', response).world
}

/**
 * Transforms watch events into the negotiated format.
 *
 * Upstream: apiserver/pkg/endpoints/handlers/watch.go
 */
import { emptyValueOf } from '../../api/empty-value.ts'
import type { Draft, KubeObject } from '../../api/object.ts'
import type { TypeName } from '../../api/schema.ts'
import { isStatus } from '../../api/status.ts'
import type { IncludeObject } from '../../api/table.ts'
import type { Store } from '../../etcd/store.ts'
import type { Millis } from '../../std/time.ts'
import { apiVersionOf, servedIn } from '../resources.ts'
import { nextEvents, resourceOfWatch, type Watch, type WatchEvent } from '../watch.ts'
import type { Form } from './accept.ts'
import type { HttpResponse } from './message.ts'
import { type Canvas, represent } from './represent.ts'

export interface ShownEvent {
  readonly type: string
  readonly object: unknown
}

/** `watch` is the state before these events. Only the first Table carries column definitions. */
export function representEvents(
  events: readonly WatchEvent[],
  watch: Watch,
  form: Form,
  now: Millis,
  include: IncludeObject = 'Metadata',
): readonly ShownEvent[] {
  return events.map((event, index) => {
    const shown = representEvent(event, watch, form, now, include)
    const isKnown = index > 0 || watch.hasTold
    if (form.transform !== 'Table' || !isKnown || isStatus(event.object)) return shown
    return { ...shown, object: { ...(shown.object as Draft), columnDefinitions: null } }
  })
}

/** Replaces the null lists of a zero value with empty ones. */
const blankOf = (value: unknown): unknown => {
  if (value === null) return []
  if (typeof value !== 'object') return value
  return Object.fromEntries(Object.entries(value as Draft).map(([name, inner]) => [name, blankOf(inner)]))
}

type Row = { readonly cells: readonly unknown[]; readonly object: unknown }

/** A bookmark has only a resourceVersion but still gets a row, which always includes its metadata. */
function bookmarkTable(object: KubeObject, type: TypeName, form: Form, canvas: Canvas): Draft {
  const { metadata } = object
  const blank = {
    ...(blankOf(emptyValueOf(type)) as Draft),
    ...object,
    metadata: { ...metadata, name: '' },
  } as KubeObject
  const table = represent(blank, form, canvas) as Draft & { readonly rows: readonly Row[] }
  const told = { kind: 'PartialObjectMetadata', apiVersion: table.apiVersion, metadata }
  const rows = table.rows.map(({ cells }) => ({ cells, object: canvas.include === 'Object' ? object : told }))
  return { ...table, rows }
}

/** The pending events of a watch, for clients that poll. */
export function newsOf(
  { watch, form, include }: NonNullable<HttpResponse['watch']>,
  store: Store,
  now: Millis,
): readonly ShownEvent[] {
  const [, events] = nextEvents(watch, store, now)
  return representEvents(events, watch, form, now, include)
}

function representEvent(
  { type, object }: WatchEvent,
  watch: Watch,
  form: Form,
  now: Millis,
  include: IncludeObject,
): ShownEvent {
  const resource = resourceOfWatch(watch)
  if (isStatus(object)) return { type, object }
  const served = servedIn(resource, watch.version)!
  const versioned = object.apiVersion ? object : { ...object, apiVersion: apiVersionOf(served) }
  const canvas = { resource, now, include }
  return type === 'BOOKMARK' && form.transform === 'Table'
    ? { type, object: bookmarkTable(versioned, served.type, form, canvas) }
    : { type, object: represent(versioned, form, canvas) }
}

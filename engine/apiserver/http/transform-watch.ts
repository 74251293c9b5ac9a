/**
 * Transforms watch events into the negotiated format.
 *
 * Upstream: apiserver/pkg/endpoints/handlers/watch.go
 */

import type { Draft, KubeObject } from '../../api/object.ts'
import type { TypeName } from '../../api/schema.ts'
import { isStatus } from '../../api/status.ts'
import type { DescribeColumn, IncludeObject } from '../../api/table.ts'
import { zeroValueOf } from '../../api/zero-value.ts'
import type { Store } from '../../etcd/store.ts'
import type { Millis } from '../../std/time.ts'
import { nextConvertedEvents } from '../admission/policies/conversion-webhook.ts'
import { apiVersionOf, servedIn } from '../resources.ts'
import type { ServerContext } from '../server.ts'
import { resourceOfWatch, type Watch, type WatchEvent } from '../watch.ts'
import type { ResponseFormat } from './content-negotiation.ts'
import type { HttpResponse } from './message.ts'
import { type TableContext, transformResponse } from './transform-response.ts'

export interface TransformedEvent {
  readonly type: string
  readonly object: unknown
}

/** `watch` is the state before these events. Only the first Table carries column definitions. */
export function transformWatchEvents(
  events: readonly WatchEvent[],
  watch: Watch,
  format: ResponseFormat,
  now: Millis,
  include: IncludeObject = 'Metadata',
  describeColumn?: DescribeColumn,
): readonly TransformedEvent[] {
  return events.map((event, index) => {
    const transformed = transformWatchEvent(event, watch, format, { now, include, describeColumn })
    const hasSentColumns = index > 0 || watch.hasSentEvents
    if (format.transform !== 'Table' || !hasSentColumns || isStatus(event.object)) return transformed
    return { ...transformed, object: { ...(transformed.object as Draft), columnDefinitions: null } }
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
function bookmarkTable(object: KubeObject, type: TypeName, format: ResponseFormat, tableContext: TableContext): Draft {
  const { metadata } = object
  const blank = {
    ...(blankOf(zeroValueOf(type)) as Draft),
    ...object,
    metadata: { ...metadata, name: '' },
  } as KubeObject
  const table = transformResponse(blank, format, tableContext) as Draft & { readonly rows: readonly Row[] }
  const partialMetadata = { kind: 'PartialObjectMetadata', apiVersion: table.apiVersion, metadata }
  const rows = table.rows.map(({ cells }) => ({
    cells,
    object: tableContext.include === 'Object' ? object : partialMetadata,
  }))
  return { ...table, rows }
}

/** The pending events of a watch, for clients that poll. */
export function pollWatch(
  { watch, form: format, include }: NonNullable<HttpResponse['watch']>,
  store: Store,
  env: ServerContext,
): readonly TransformedEvent[] {
  const [, events] = nextConvertedEvents(watch, store, env)
  return transformWatchEvents(events, watch, format, env.now, include)
}

function transformWatchEvent(
  { type, object }: WatchEvent,
  watch: Watch,
  format: ResponseFormat,
  options: Omit<TableContext, 'resource'>,
): TransformedEvent {
  const resource = resourceOfWatch(watch)
  if (isStatus(object)) return { type, object }
  const served = servedIn(resource, watch.version)!
  const versioned = object.apiVersion ? object : { ...object, apiVersion: apiVersionOf(served) }
  const tableContext = { ...options, resource }
  return type === 'BOOKMARK' && format.transform === 'Table'
    ? { type, object: bookmarkTable(versioned, served.type, format, tableContext) }
    : { type, object: transformResponse(versioned, format, tableContext) }
}

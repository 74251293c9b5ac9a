/**
 * The event recorder. It creates an Event on the first occurrence and increments it on repeats. The scheduler uses events.k8s.io `series`;
 * other components use `count`.
 *
 * Upstream: staging/src/k8s.io/client-go/tools/record/{event,events_cache}.go, tools/events/event_recorder.go
 * Left out: the recorder's cache. Earlier Events are read from the API server, so an Event is incremented as long as it
 * exists and has not been edited.
 */

import type { KubeObject } from '../api/object.ts'
import { eventRecordsFor } from '../etcd/event-store.ts'
import type { Store } from '../etcd/store.ts'
import type { CompactEvent, EventSource, EventTemplate } from '../kinds/core/event/compact.ts'
import { compactEventAt, offsetsOfSource, type PackedEvents } from '../kinds/core/event/packed-events.ts'
import { boundedCache, optimizationsEnabled } from '../std/cache.ts'
import type { Millis } from '../std/time.ts'
import type { EventSpec } from './controller.ts'
import {
  aggregateEvent,
  type EventHistory,
  type EventMessage,
  findDuplicateOffset,
  isFirstOfReason,
  isSimilar,
  isSpam,
} from './event-correlator.ts'

export interface RecordContext {
  readonly now: Millis
  readonly seed: number
}

/** A pending write to the event store. */
export interface EventWrite {
  readonly involvedObject: KubeObject
  readonly event: CompactEvent
  /** The earlier Event that this one repeats. */
  readonly before: CompactEvent | undefined
}

const templateCache = boundedCache<string, EventTemplate>()

const matchesTemplate = (
  template: EventTemplate,
  { involvedObject, type, reason, action = '', fieldPath = '' }: EventSpec,
  seed: number,
): boolean =>
  template.reason === reason &&
  template.fieldPath === fieldPath &&
  template.seed === seed &&
  template.type === type &&
  template.action === action &&
  template.kind === involvedObject.kind &&
  template.apiVersion === involvedObject.apiVersion &&
  template.isNamespaced === (involvedObject.metadata.namespace !== undefined)

/** Interns Event templates, so that all Pods share one object per message. */
function internTemplate(event: EventSpec, seed: number): EventTemplate {
  const { involvedObject, type, reason, message, action = '', fieldPath = '' } = event
  const cached = templateCache.get(message)
  if (cached && matchesTemplate(cached, event, seed)) return cached
  const { apiVersion, kind } = involvedObject
  const isNamespaced = involvedObject.metadata.namespace !== undefined
  const template = { type, reason, message, action, apiVersion, kind, isNamespaced, fieldPath, seed }
  templateCache.set(message, template)
  return template
}

/** A repeated Event carries the latest message. */
const incrementEvent = (compact: CompactEvent, { template, argument }: EventMessage, now: Millis): CompactEvent => ({
  ...compact,
  template,
  argument,
  count: compact.count + 1,
  lastTime: now,
})

/** A series keeps its first message and continues while the object's resourceVersion is unchanged. */
function buildSeriesWrite({ records, offsets }: EventHistory, firstWrite: EventWrite, now: Millis): EventWrite {
  const { template, resourceVersion } = firstWrite.event
  const before = offsets
    .map((offset) => compactEventAt(records, offset))
    .find((earlier) => earlier.resourceVersion === resourceVersion && isSimilar(earlier.template, template))
  return before
    ? { involvedObject: firstWrite.involvedObject, event: incrementEvent(before, before, now), before }
    : firstWrite
}

/** Correlates an Event with earlier ones. Returns undefined if the spam filter drops it. */
function correlateEvent(
  records: PackedEvents,
  firstWrite: EventWrite,
  { type }: EventSpec,
  { now }: RecordContext,
): EventWrite | undefined {
  const { involvedObject, event: compact } = firstWrite
  const { source } = compact
  const history = { records, offsets: offsetsOfSource(source, records) }
  if (source.series) return buildSeriesWrite(history, firstWrite, now)
  if (isSpam(history, type, now)) return undefined
  const aggregated = aggregateEvent(compact, history, now)
  const offset = findDuplicateOffset(aggregated, history)
  if (offset === undefined)
    return { involvedObject, event: { ...compact, template: aggregated.template }, before: undefined }
  const before = compactEventAt(records, offset)
  return { involvedObject, event: incrementEvent(before, aggregated, now), before }
}

/** Builds the write for a new or repeated Event. Returns undefined if the spam filter drops it. */
export function buildEventWrite(
  { events, revision }: Store,
  event: EventSpec,
  source: EventSource,
  ctx: RecordContext,
): EventWrite | undefined {
  const { involvedObject, argument = null } = event
  const { now, seed } = ctx
  const records = eventRecordsFor(events, involvedObject)
  const resourceVersion = Number(involvedObject.metadata.resourceVersion ?? 0)
  const nextRevision = revision + 1
  const template = internTemplate(event, seed)
  const compact = {
    source,
    template,
    argument,
    resourceVersion,
    firstTime: now,
    revision: nextRevision,
    count: 1,
    lastTime: now,
    createRevision: nextRevision,
  }
  const firstWrite: EventWrite = { involvedObject, event: compact, before: undefined }
  return optimizationsEnabled() && isFirstOfReason(records, event.reason)
    ? firstWrite
    : correlateEvent(records, firstWrite, event, ctx)
}

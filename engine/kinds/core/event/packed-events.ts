/**
 * Packs all Events about one object into a flat array, in creation order, to save memory. A compact Event is the stored
 * form of an Event: its source (the reporting component), a template with the fields that many Events share, and the
 * argument of the template's message. A revision is the store's write counter, from which resourceVersions come.
 *
 * Upstream: no counterpart
 */
import type { Millis } from '../../../std/time.ts'
import type { CompactEvent, EventSource, EventTemplate } from './compact.ts'

/**
 * The namespace and the object's name, then six slots per Event: source, template, argument, resourceVersion, time and
 * revision. For a repeated Event, the time slot holds the whole compact Event.
 */
export type PackedEvents = readonly (EventSource | EventTemplate | string | number | CompactEvent | null)[]

export const SLOTS_PER_EVENT = 6
export const HEADER_SLOTS = 2

export const templateAt = (packed: PackedEvents, offset: number): EventTemplate => packed[offset + 1] as EventTemplate
export const timeAt = (packed: PackedEvents, offset: number): Millis | CompactEvent =>
  packed[offset + 4] as Millis | CompactEvent

/** The offsets of a source's Events. For a source that uses series, all Events count. */
export function offsetsOfSource({ component, host, series }: EventSource, packed: PackedEvents): readonly number[] {
  const offsets: number[] = []
  for (let offset = HEADER_SLOTS; offset < packed.length; offset += SLOTS_PER_EVENT) {
    const source = packed[offset] as EventSource
    if (series || (source.component === component && source.host === host)) offsets.push(offset)
  }
  return offsets
}

export function compactEventAt(packed: PackedEvents, offset: number): CompactEvent {
  const firstTime = timeAt(packed, offset)
  if (typeof firstTime !== 'number') return firstTime
  const [source, template, argument, resourceVersion, , revision] = packed.slice(offset) as [
    EventSource,
    EventTemplate,
    string | null,
    number,
    Millis,
    number,
  ]
  return {
    source,
    template,
    argument,
    resourceVersion,
    firstTime,
    revision,
    count: 1,
    lastTime: firstTime,
    createRevision: revision,
  }
}

/** The offset of the Event written at this revision; the array's length if there is none. */
export function offsetOfRevision(packed: PackedEvents, revision: number): number {
  let offset = HEADER_SLOTS
  while (offset < packed.length && packed[offset + 5] !== revision) offset += SLOTS_PER_EVENT
  return offset
}

/** Replaces the Event written at revision `before`, or appends a new one. */
export function withPackedEvent(packed: PackedEvents, event: CompactEvent, before = event.revision): PackedEvents {
  const { source, template, argument, resourceVersion, firstTime, revision, count } = event
  const time = count === 1 ? firstTime : event
  return packed.toSpliced(
    offsetOfRevision(packed, before),
    SLOTS_PER_EVENT,
    source,
    template,
    argument,
    resourceVersion,
    time,
    revision,
  )
}

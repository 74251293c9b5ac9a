/**
 * The Event correlator combines similar messages into one Event after the ninth, and drops spam: after 25 Events of one
 * type about an object, a component may record one more every five minutes. An object's Events are packed into one flat
 * array (`records`), with a fixed number of slots for each. A template holds the fields that many Events share, such as
 * the reason and message.
 *
 * Upstream: staging/src/k8s.io/client-go/tools/record/events_cache.go
 * Left out: the recorder's cache. Earlier Events are read from the API server, so expired and dropped Events are not
 * counted.
 */
import type { EventTemplate } from '../kinds/core/event/compact.ts'
import {
  HEADER_SLOTS,
  type PackedEvents,
  SLOTS_PER_EVENT,
  templateAt,
  timeAt,
} from '../kinds/core/event/packed-events.ts'
import { type Millis, minutes } from '../std/time.ts'

/** One component's Events about an object, as offsets into the object's compact Event list. */
export interface EventHistory {
  readonly records: PackedEvents
  readonly offsets: readonly number[]
}

/** An Event template and its `%s` argument. */
export interface EventMessage {
  readonly template: EventTemplate
  readonly argument: string | null
}

const COMBINED = '(combined from similar events): '

/** The number of similar messages recorded before aggregation starts. */
const MAX_SIMILAR_EVENTS = 9
const SIMILAR_WITHIN: Millis = minutes(10)

/** The spam filter's token bucket, per object. */
const BURST = 25
const REFILL: Millis = minutes(5)

const isCombined = ({ message }: EventTemplate): boolean => message.startsWith(COMBINED)

const combined = (template: EventTemplate): EventTemplate => ({ ...template, message: COMBINED + template.message })

export const isSimilar = (existing: EventTemplate, template: EventTemplate): boolean =>
  existing.type === template.type && existing.reason === template.reason

/** Fast path: the reason is new and the object has few Events, so no filtering, aggregation or counting applies. */
export function isFirstOfReason(records: PackedEvents, reason: string): boolean {
  for (let offset = HEADER_SLOTS; offset < records.length; offset += SLOTS_PER_EVENT)
    if (templateAt(records, offset).reason === reason || typeof timeAt(records, offset) !== 'number') return false
  return records.length < HEADER_SLOTS + BURST * SLOTS_PER_EVENT
}

const hasSameMessage = (records: PackedEvents, offset: number, { template, argument }: EventMessage): boolean =>
  isSimilar(templateAt(records, offset), template) &&
  templateAt(records, offset).message === template.message &&
  records[offset + 2] === argument

/** Returns the message to record: the original or the combined one. */
export function aggregateEvent(
  eventMessage: EventMessage,
  { records, offsets }: EventHistory,
  now: Millis,
): EventMessage {
  const { template, argument } = eventMessage
  let similarCount = 0
  for (const offset of offsets) {
    const existing = templateAt(records, offset)
    if (!isSimilar(existing, template) || isCombined(existing)) continue
    if (hasSameMessage(records, offset, eventMessage)) return eventMessage
    const time = timeAt(records, offset)
    if (now - (typeof time === 'number' ? time : time.lastTime) <= SIMILAR_WITHIN) similarCount++
  }
  return similarCount < MAX_SIMILAR_EVENTS ? eventMessage : { template: combined(template), argument }
}

/** The offset of an existing Event whose count should be incremented. */
export const findDuplicateOffset = (aggregated: EventMessage, { records, offsets }: EventHistory): number | undefined =>
  offsets.find((offset) => {
    const existing = templateAt(records, offset)
    const isCounted =
      isSimilar(existing, aggregated.template) && isCombined(existing) && isCombined(aggregated.template)
    return (
      existing.fieldPath === aggregated.template.fieldPath && (isCounted || hasSameMessage(records, offset, aggregated))
    )
  })

export function isSpam({ records, offsets }: EventHistory, type: string, now: Millis): boolean {
  let tokensSpent = 0
  let earliest = now
  for (const offset of offsets) {
    if (templateAt(records, offset).type !== type) continue
    const time = timeAt(records, offset)
    tokensSpent += typeof time === 'number' ? 1 : time.count
    earliest = Math.min(earliest, typeof time === 'number' ? time : time.firstTime)
  }
  return tokensSpent - Math.floor((now - earliest) / REFILL) >= BURST
}

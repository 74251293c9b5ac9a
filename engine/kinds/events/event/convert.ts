/**
 * Converts Events between core/v1, which is stored, and events.k8s.io/v1.
 *
 * Upstream: pkg/apis/events/v1/conversion.go
 */
import type { Event, EventsV1Event } from '../../../api/types.generated.ts'

/** Maps events.k8s.io field names to core ones. */
const NAMES: Readonly<Record<string, string>> = {
  note: 'message',
  regarding: 'involvedObject',
  reportingController: 'reportingComponent',
  deprecatedSource: 'source',
  deprecatedFirstTimestamp: 'firstTimestamp',
  deprecatedLastTimestamp: 'lastTimestamp',
  deprecatedCount: 'count',
}

const OLD_NAMES: Readonly<Record<string, string>> = Object.fromEntries(
  Object.entries(NAMES).map(([name, old]) => [old, name]),
)

const renamed = (object: object, names: Readonly<Record<string, string>>): object =>
  Object.fromEntries(Object.entries(object).map(([name, value]) => [names[name] ?? name, value]))

export const toCoreEvent = (event: EventsV1Event): Event =>
  ({ involvedObject: {}, ...renamed(event, NAMES), apiVersion: 'v1' }) as Event

/** events.k8s.io omits empty reporter fields. */
const withoutNobody = ({ reportingComponent, reportingInstance, ...event }: Event): object => ({
  ...(reportingComponent && { reportingComponent }),
  ...(reportingInstance && { reportingInstance }),
  ...event,
})

export const toEventsV1 = (event: Event): EventsV1Event =>
  ({ ...renamed(withoutNobody(event), OLD_NAMES), apiVersion: 'events.k8s.io/v1' }) as EventsV1Event

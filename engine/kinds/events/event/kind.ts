/**
 * The Event kind in events.k8s.io, which requires an action, a reporting controller and an `eventTime`.
 *
 * Upstream: pkg/apis/events/v1, pkg/apis/core/validation/events.go
 */
import { defineKind } from '../../../api/kind.ts'
import type { Event, EventsV1Event } from '../../../api/types.generated.ts'
import { eventColumns, eventRow } from '../../core/event/table.ts'
import { toCoreEvent, toEventsV1 } from './convert.ts'
import { validateEventsV1, validateEventsV1Update, validateLegacy } from './validate.ts'

export const eventsV1Kind = defineKind<EventsV1Event, Event>({
  resource: 'events.events.k8s.io',
  toStored: toCoreEvent,
  fromStored: toEventsV1,
  validateFirst: (event, _context, subresource) => (subresource === undefined ? validateLegacy(event) : []),
  validate: validateEventsV1,
  validateUpdate: validateEventsV1Update,
  createsOnUpdate: true,
  fields: {
    'regarding.kind': ({ regarding }) => regarding?.kind ?? '',
    'regarding.namespace': ({ regarding }) => regarding?.namespace ?? '',
    'regarding.name': ({ regarding }) => regarding?.name ?? '',
    'regarding.uid': ({ regarding }) => regarding?.uid ?? '',
    'regarding.apiVersion': ({ regarding }) => regarding?.apiVersion ?? '',
    'regarding.resourceVersion': ({ regarding }) => regarding?.resourceVersion ?? '',
    'regarding.fieldPath': ({ regarding }) => regarding?.fieldPath ?? '',
    reason: ({ reason }) => reason ?? '',
    reportingController: ({ reportingController }) => reportingController ?? '',
    source: ({ deprecatedSource, reportingController }) => deprecatedSource?.component || reportingController || '',
    type: ({ type }) => type ?? '',
  },
  columns: eventColumns,
  row: (event, nowUnix) => eventRow(toCoreEvent(event), nowUnix),
})

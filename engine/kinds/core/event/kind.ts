/**
 * The Event kind: a report by a component about an object, with a count. The core and `events.k8s.io` groups serve the
 * same Events with different field names.
 *
 * Upstream: pkg/registry/core/event, pkg/apis/core/validation/events.go
 */

import { defineKind } from '../../../api/kind.ts'
import { pathSegment } from '../../../api/path-segment.ts'
import type { Event } from '../../../api/types.generated.ts'
import { eventColumns, eventRow } from './table.ts'
import { validateEvent, validateEventUpdate } from './validate.ts'

export const eventKind = defineKind<Event>({
  resource: 'events',
  createsOnUpdate: true,
  nameFormat: pathSegment,
  metadataLast: true,
  validate: validateEvent,
  validateUpdate: validateEventUpdate,
  fields: {
    'involvedObject.kind': ({ involvedObject }) => involvedObject.kind ?? '',
    'involvedObject.namespace': ({ involvedObject }) => involvedObject.namespace ?? '',
    'involvedObject.name': ({ involvedObject }) => involvedObject.name ?? '',
    'involvedObject.uid': ({ involvedObject }) => involvedObject.uid ?? '',
    'involvedObject.apiVersion': ({ involvedObject }) => involvedObject.apiVersion ?? '',
    'involvedObject.resourceVersion': ({ involvedObject }) => involvedObject.resourceVersion ?? '',
    'involvedObject.fieldPath': ({ involvedObject }) => involvedObject.fieldPath ?? '',
    reason: ({ reason }) => reason ?? '',
    reportingComponent: ({ reportingComponent }) => reportingComponent ?? '',
    source: ({ source, reportingComponent }) => source?.component || reportingComponent || '',
    type: ({ type }) => type ?? '',
  },
  columns: eventColumns,
  row: eventRow,
})

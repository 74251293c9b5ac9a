/**
 * Builds the full Event API object from a compact Event. The store keeps only the compact form: the reporting
 * component, a template with the fields that many Events share, a message argument, a count and times.
 *
 * Upstream: staging/src/k8s.io/client-go/tools/record/event.go, tools/events/event_recorder.go
 */
import { managedAfterUpdate } from '../../../api/apply/managed-fields.ts'
import { ownedShape } from '../../../api/apply/shape.ts'
import { type Draft, type Key, type KubeObject, nameOf } from '../../../api/object.ts'
import { zeroValueOf } from '../../../api/zero-value.ts'
import { drawForSeed, randomUid } from '../../../std/draw.ts'
import { microTimestamp, nanosecondName, timestamp } from '../../../std/time.ts'
import type { CompactEvent } from './compact.ts'

/** The object that an Event is about. */
export interface InvolvedObject {
  readonly uid: string
  /** The Event's namespace; `default` for cluster-scoped objects. */
  readonly namespace: string
  readonly name: string
}

export const involvedObjectOf = ({
  metadata: { uid = '', namespace = 'default', name },
}: KubeObject): InvolvedObject => ({
  uid,
  namespace,
  name,
})

export const eventKeyOf = ({ firstTime, createRevision }: CompactEvent, { namespace, name }: InvolvedObject): Key =>
  `${namespace}/${name}.${nanosecondName(firstTime, (createRevision - 1) % 1_000_000)}`

/** Fills in a message template: `%k` is the object's key and `%s` the argument. */
export const formatEventMessage = (
  message: string,
  argument: string | null | undefined,
  { namespace, name }: InvolvedObject,
): string =>
  argument == null ? message : message.replace('%k', () => `${namespace}/${name}`).replace('%s', () => argument)

const reference = ({ template, resourceVersion }: CompactEvent, { uid, namespace, name }: InvolvedObject): Draft => ({
  kind: template.kind,
  ...(template.isNamespaced && { namespace }),
  name,
  ...(uid !== '' && { uid }),
  apiVersion: template.apiVersion,
  ...(resourceVersion > 0 && { resourceVersion: String(resourceVersion) }),
  ...(template.fieldPath !== '' && { fieldPath: template.fieldPath }),
})

const seriesFields = ({ source, template, firstTime, count, lastTime }: CompactEvent): Draft => ({
  source: {},
  firstTimestamp: null,
  lastTimestamp: null,
  eventTime: microTimestamp(firstTime),
  action: template.action || 'Scheduling',
  reportingComponent: source.component,
  reportingInstance: `${source.component}-control-plane`,
  ...(count > 1 && { series: { count, lastObservedTime: microTimestamp(lastTime) } }),
})

const legacyFields = ({ source: { component, host }, firstTime, count, lastTime }: CompactEvent): Draft => ({
  source: { component, ...(host !== undefined && { host }) },
  firstTimestamp: timestamp(firstTime),
  lastTimestamp: timestamp(lastTime),
  count,
  eventTime: null,
  reportingComponent: component,
  reportingInstance: host ?? '',
})

const EVENT = 'core.v1.Event'

function managedFieldsOf(fields: Draft, { source, lastTime }: CompactEvent) {
  const manager = { manager: source.program ?? source.component, operation: 'Update', apiVersion: 'v1' } as const
  const versions = { old: zeroValueOf(EVENT), updated: fields, shape: ownedShape(EVENT) }
  return managedAfterUpdate(undefined, versions, manager, timestamp(lastTime), undefined)
}

export function expandEvent(compact: CompactEvent, involved: InvolvedObject): KubeObject {
  const { template, firstTime, revision } = compact
  const key = eventKeyOf(compact, involved)
  const fields: Draft = {
    involvedObject: reference(compact, involved),
    reason: template.reason,
    message: formatEventMessage(compact.template.message, compact.argument, involved),
    type: template.type,
    ...(compact.source.series ? seriesFields(compact) : legacyFields(compact)),
  }
  const metadata = {
    name: nameOf(key),
    namespace: involved.namespace,
    managedFields: managedFieldsOf(fields, compact),
    uid: randomUid(drawForSeed(template.seed), 'events', key, 0, 0),
    resourceVersion: String(revision),
    creationTimestamp: timestamp(firstTime),
  }
  return { apiVersion: 'v1', kind: 'Event', metadata, ...fields }
}

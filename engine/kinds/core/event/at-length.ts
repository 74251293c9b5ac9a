/**
 * Expands a compact Event (see compact.ts) into the full API object.
 *
 * Upstream: staging/src/k8s.io/client-go/tools/record/event.go, tools/events/event_recorder.go
 */
import { managedAfterUpdate } from '../../../api/apply/managed-fields.ts'
import { ownedShape } from '../../../api/apply/shape.ts'
import { emptyValueOf } from '../../../api/empty-value.ts'
import { type Draft, type Key, type KubeObject, nameOf } from '../../../api/object.ts'
import { drawing, randomUid } from '../../../std/draw.ts'
import { microTimestamp, nanosecondName, timestamp } from '../../../std/time.ts'
import type { BriefEvent } from './brief.ts'

/** The involved object. */
export interface Subject {
  readonly uid: string
  /** The Event's namespace; `default` for cluster-scoped objects. */
  readonly namespace: string
  readonly name: string
}

export const subjectOf = ({ metadata: { uid = '', namespace = 'default', name } }: KubeObject): Subject => ({
  uid,
  namespace,
  name,
})

export const keyOfBrief = ({ at, made }: BriefEvent, { namespace, name }: Subject): Key =>
  `${namespace}/${name}.${nanosecondName(at, (made - 1) % 1_000_000)}`

/** Fills in a message template: `%k` is the object's key and `%s` the argument. */
export const spelledOut = (
  message: string,
  filling: string | null | undefined,
  { namespace, name }: Subject,
): string =>
  filling == null ? message : message.replace('%k', () => `${namespace}/${name}`).replace('%s', () => filling)

const reference = ({ words, version }: BriefEvent, { uid, namespace, name }: Subject): Draft => ({
  kind: words.kind,
  ...(words.isNamespaced && { namespace }),
  name,
  ...(uid !== '' && { uid }),
  apiVersion: words.apiVersion,
  ...(version > 0 && { resourceVersion: String(version) }),
  ...(words.fieldPath !== '' && { fieldPath: words.fieldPath }),
})

const ofNewForm = ({ source, words, at, count, last }: BriefEvent): Draft => ({
  source: {},
  firstTimestamp: null,
  lastTimestamp: null,
  eventTime: microTimestamp(at),
  action: words.action || 'Scheduling',
  reportingComponent: source.component,
  reportingInstance: `${source.component}-control-plane`,
  ...(count > 1 && { series: { count, lastObservedTime: microTimestamp(last) } }),
})

const ofOldForm = ({ source: { component, host }, at, count, last }: BriefEvent): Draft => ({
  source: { component, ...(host !== undefined && { host }) },
  firstTimestamp: timestamp(at),
  lastTimestamp: timestamp(last),
  count,
  eventTime: null,
  reportingComponent: component,
  reportingInstance: host ?? '',
})

const EVENT = 'core.v1.Event'

function ownersOf(said: Draft, { source, last }: BriefEvent) {
  const who = { manager: source.program ?? source.component, operation: 'Update', apiVersion: 'v1' } as const
  const versions = { old: emptyValueOf(EVENT), now: said, shape: ownedShape(EVENT) }
  return managedAfterUpdate(undefined, versions, who, timestamp(last), undefined)
}

export function eventAtLength(brief: BriefEvent, subject: Subject): KubeObject {
  const { words, at, revision } = brief
  const key = keyOfBrief(brief, subject)
  const said: Draft = {
    involvedObject: reference(brief, subject),
    reason: words.reason,
    message: spelledOut(brief.words.message, brief.filling, subject),
    type: words.type,
    ...(brief.source.series ? ofNewForm(brief) : ofOldForm(brief)),
  }
  const metadata = {
    name: nameOf(key),
    namespace: subject.namespace,
    managedFields: ownersOf(said, brief),
    uid: randomUid(drawing(words.seed), 'events', key, 0, 0),
    resourceVersion: String(revision),
    creationTimestamp: timestamp(at),
  }
  return { apiVersion: 'v1', kind: 'Event', metadata, ...said }
}

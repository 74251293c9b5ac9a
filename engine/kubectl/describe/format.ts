/**
 * Formatters shared by the describers: labels, annotations, tolerations, times, conditions and Events. They return
 * tab-separated text that is aligned at the end; a form feed flushes the alignment.
 *
 * Upstream: staging/src/k8s.io/kubectl/pkg/describe/describe.go
 */

import { type LabelSelector, selectorOf, selectorText } from '../../api/selector.ts'
import { LAST_APPLIED_ANNOTATION } from '../../api/well-known-names.ts'
import { byteLength } from '../../std/byte-length.ts'
import { humanDuration } from '../../std/human-duration.ts'
import { isMap, type JsonObject, jsonAtPath, sortedKeysOf } from '../../std/json-value.ts'
import { MONTHS } from '../../std/months.ts'
import { getOwn } from '../../std/own.ts'
import { alignText, DESCRIPTION_STYLE } from '../../std/tabwriter.ts'
import { type Millis, parseUnix } from '../../std/time.ts'
import { listAt, textAt } from '../object-fields.ts'

/** Starts a new block of aligned columns, like tabwriter's Flush. */
export const FLUSH = '\f'

export const alignColumns = (text: string): string =>
  text
    .split(FLUSH)
    .map((part) => alignText(part, DESCRIPTION_STYLE))
    .join('')

const SPACES = ['', '  ', '    ', '      ', '        ']

/** A line at a level of indentation. */
export const line = (level: number, text: string): string => `${SPACES[level]}${text}\n`

export const field = (title: string, value: unknown): string => `${title}:\t${String(value)}\n`

export const orNone = (text: string): string => text || '<none>'

export const printBool = (value: unknown): string => (value === true ? 'True' : 'False')

const DAYS = ['Thu', 'Fri', 'Sat', 'Sun', 'Mon', 'Tue', 'Wed']
/** `Mon, 05 Jan 2026 09:00:00 +0000` */
export function formatRfc1123(timestamp: string): string {
  const unix = parseUnix(timestamp)
  if (unix === undefined) return 'Mon, 01 Jan 0001 00:00:00 +0000'
  const [year, month, day] = timestamp.slice(0, 10).split('-')
  const weekday = DAYS[((Math.floor(unix / 86_400_000) % 7) + 7) % 7]
  return `${weekday}, ${day} ${MONTHS[Number(month) - 1]} ${year} ${timestamp.slice(11, 19)} +0000`
}

export function sinceText(timestamp: string, nowUnix: Millis): string {
  const unix = parseUnix(timestamp)
  return unix === undefined ? '<unknown>' : humanDuration(nowUnix - unix)
}

/** `Labels:  a=b`, one label per line. */
export function labelLines(title: string, labels: unknown): string {
  const map = isMap(labels) ? labels : {}
  const keys = sortedKeysOf(map)
  if (keys.length === 0) return `${title}:\t<none>\n`
  return `${title}:${keys.map((key) => `\t${key}=${String(getOwn(map, key))}\n`).join('')}`
}

const MAX_ANNOTATION_LENGTH = 140

const truncate = (text: string, length: number): string =>
  byteLength(text) > length ? `${text.slice(0, length)}...` : text

function annotationLines(key: string, raw: string): string {
  const value = raw.endsWith('\n') ? raw.slice(0, -1) : raw
  if (byteLength(value) + byteLength(key) + 2 <= MAX_ANNOTATION_LENGTH && !value.includes('\n'))
    return `${key}: ${value}\n`
  return `${key}:\n${value
    .split('\n')
    .map((part) => `\t  ${truncate(part, MAX_ANNOTATION_LENGTH - 2)}\n`)
    .join('')}`
}

export function annotationsText(title: string, annotations: unknown): string {
  const map = isMap(annotations) ? annotations : {}
  const keys = sortedKeysOf(map).filter((key) => key !== LAST_APPLIED_ANNOTATION)
  if (keys.length === 0) return `${title}:\t<none>\n`
  return `${title}:${keys.map((key) => `\t${annotationLines(key, String(map[key]))}`).join('')}`
}

/** The name, namespace, labels and annotations that most descriptions start with. */
export const headText = (object: JsonObject, ...between: readonly string[]): string =>
  [
    field('Name', textAt(object, 'metadata', 'name')),
    ...(textAt(object, 'metadata', 'namespace') ? [field('Namespace', textAt(object, 'metadata', 'namespace'))] : []),
    ...between,
    labelLines('Labels', jsonAtPath(object, 'metadata', 'labels')),
    annotationsText('Annotations', jsonAtPath(object, 'metadata', 'annotations')),
  ].join('')

/** Like `headText` without the namespace, which upstream omits even for some namespaced kinds. */
export const headTextWithoutNamespace = (object: JsonObject): string =>
  [
    field('Name', textAt(object, 'metadata', 'name')),
    labelLines('Labels', jsonAtPath(object, 'metadata', 'labels')),
    annotationsText('Annotations', jsonAtPath(object, 'metadata', 'annotations')),
  ].join('')

export const finalizersText = (object: JsonObject): string =>
  field('Finalizers', `[${listAt(object, 'metadata', 'finalizers').join(' ')}]`)

/** The phase, or Terminating if the object has a deletionTimestamp. */
export function phaseText(object: JsonObject, nowUnix: Millis): string {
  const deleted = textAt(object, 'metadata', 'deletionTimestamp')
  return deleted ? `Terminating (lasts ${sinceText(deleted, nowUnix)})` : textAt(object, 'status', 'phase')
}

/** `Term 0:  zone in [a, b]`, one requirement per line. */
export const termText = (level: number, index: number, conditions: readonly string[]): string =>
  (conditions.length ? conditions : ['<none>'])
    .map((condition, at) => line(level, `${at ? '' : `Term ${index}:`}\t${condition}`))
    .join('')

export const orUnset = (text: string): string => text || '<unset>'

function tolerationText(toleration: JsonObject): string {
  const [key, value, effect] = ['key', 'value', 'effect'].map((name) => textAt(toleration, name))
  const exists = toleration.operator === 'Exists' && !value ? (key || effect ? ' op=Exists' : 'op=Exists') : ''
  const seconds = toleration.tolerationSeconds === undefined ? '' : ` for ${textAt(toleration, 'tolerationSeconds')}s`
  return `${key}${value ? `=${value}` : ''}${effect ? `:${effect}` : ''}${exists}${seconds}`
}

const byKey = (a: JsonObject, b: JsonObject): number =>
  textAt(a, 'key') < textAt(b, 'key') ? -1 : textAt(a, 'key') > textAt(b, 'key') ? 1 : 0

export function tolerationLines(title: string, tolerations: readonly JsonObject[]): string {
  if (tolerations.length === 0) return `${title}:\t<none>\n`
  return `${title}:${[...tolerations]
    .sort(byKey)
    .map((toleration) => `\t${tolerationText(toleration)}\n`)
    .join('')}`
}

export const controllerText = (object: JsonObject): string => {
  const owner = listAt(object, 'metadata', 'ownerReferences').find((entry) => entry.controller === true)
  return owner ? `${textAt(owner, 'kind')}/${textAt(owner, 'name')}` : ''
}

export const controlledBy = (object: JsonObject): string => {
  const owner = controllerText(object)
  return owner ? field('Controlled By', owner) : ''
}

/** A LabelSelector as `app=web,tier in (a,b)`. */
export function labelSelectorText(selector: unknown): string {
  const parsed = isMap(selector) ? selectorOf(selector as LabelSelector) : undefined
  return orNone(parsed === undefined ? '' : selectorText(parsed))
}

const eventTime = (event: JsonObject): string =>
  textAt(event, 'lastTimestamp') || textAt(event, 'eventTime') || textAt(event, 'firstTimestamp')

const compareEvents = (a: JsonObject, b: JsonObject): number =>
  eventTime(a).slice(0, 19) < eventTime(b).slice(0, 19)
    ? -1
    : eventTime(a).slice(0, 19) > eventTime(b).slice(0, 19)
      ? 1
      : 0

export function intervalText(event: JsonObject, nowUnix: Millis): string {
  const first = sinceText(textAt(event, 'eventTime') || textAt(event, 'firstTimestamp'), nowUnix)
  const series = event.series
  if (isMap(series))
    return `${sinceText(textAt(series, 'lastObservedTime'), nowUnix)} (x${textAt(series, 'count')} over ${first})`
  const count = Number(event.count ?? 0)
  return count > 1 ? `${sinceText(textAt(event, 'lastTimestamp'), nowUnix)} (x${count} over ${first})` : first
}

function eventLine(event: JsonObject, nowUnix: Millis): string {
  const source = textAt(event, 'source', 'component') || textAt(event, 'reportingComponent')
  const path = textAt(event, 'involvedObject', 'fieldPath')
  const message = textAt(event, 'message').trim()
  return line(
    1,
    [
      textAt(event, 'type'),
      textAt(event, 'reason'),
      intervalText(event, nowUnix),
      source,
      path ? `${path}: ${message}` : message,
    ].join('\t'),
  )
}

export function eventLines(events: readonly JsonObject[] | undefined, nowUnix: Millis): string {
  if (events === undefined) return ''
  if (events.length === 0) return 'Events:\t<none>\n'
  const rows = [...events].sort(compareEvents).map((event) => eventLine(event, nowUnix))
  return `${FLUSH}Events:\n  Type\tReason\tAge\tFrom\tMessage\n  ----\t------\t----\t----\t-------\n${rows.join('')}`
}

/** Conditions of a workload: type, status, reason. */
export function workloadConditionLines(conditions: readonly JsonObject[]): string {
  if (conditions.length === 0) return ''
  const rows = conditions.map((condition) =>
    line(1, `${textAt(condition, 'type')} \t${textAt(condition, 'status')}\t${textAt(condition, 'reason')}`),
  )
  return `Conditions:\n  Type\tStatus\tReason\n  ----\t------\t------\n${rows.join('')}`
}

/** Conditions with their last transition time. Empty if there are none. */
export function timedConditionLines(object: JsonObject): string {
  const rows = listAt(object, 'status', 'conditions').map((entry) =>
    line(
      1,
      [
        textAt(entry, 'type'),
        textAt(entry, 'status'),
        formatRfc1123(textAt(entry, 'lastTransitionTime')),
        textAt(entry, 'reason'),
        textAt(entry, 'message'),
      ].join('\t'),
    ),
  )
  if (rows.length === 0) return ''
  return `Conditions:\n  Type\tStatus\tLastTransitionTime\tReason\tMessage\n  ----\t------\t------------------\t------\t-------\n${rows.join('')}`
}

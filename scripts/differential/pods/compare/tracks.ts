/**
 * Turns a run into tracks: the values that one subject had, each with the time at which it began. The containers of a
 * Pod change independently of each other, so each has its own tracks for its status, its log and each of its Events.
 */

import type { KubeObject } from '../../../../engine/api/object.ts'
import { memoize } from '../../../../engine/std/cache.ts'
import { jsonAtPath, jsonTextAt } from '../../../../engine/std/json-value.ts'
import { normalizeFields, normalizeText } from '../../../../tests/replay/node/compare.ts'
import { flatten } from '../../../../tests/replay/node/recording.ts'
import { NAME, type PodRun, type Timed } from '../lifecycle.ts'

export type Fields = Readonly<Record<string, unknown>>

export type Track = readonly Timed<Fields>[]

const PLACEHOLDERS: readonly (readonly [RegExp, string])[] = [
  [/\b(?!1970)\d{4}-\d\d-\d\dT[\d:.]+Z/g, '<time>'],
  [/[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/g, '<uid>'],
  [/sha256:[\da-f]{64}/g, 'sha256:<digest>'],
  [/\b[\da-f]{64}\b/g, '<id>'],
  [/kube-api-access-\w{5}/g, 'kube-api-access-*'],
  [/\b(10\.244|172\.18)\.\d+\.\d+\b/g, '$1.x.x'],
  [/(\.x\.x):\d{5}\b/g, '$1:<port>'],
  [/\bnode-\d+\b/g, '<node>'],
]

function withPlaceholders({ namespace, name, ...run }: PodRun): Omit<PodRun, 'namespace' | 'name'> {
  const text = JSON.stringify(run)
    .replaceAll(namespace, '<namespace>')
    .replaceAll(name, () => NAME)
  return JSON.parse(PLACEHOLDERS.reduce((text, [pattern, placeholder]) => text.replace(pattern, placeholder), text))
}

const CACHED_TEXTS = 5000

/** The alignment of two tracks compares each value many times. */
export const textOf = memoize(
  (fields: Fields): string => JSON.stringify(Object.entries(fields).sort(([one], [other]) => (one < other ? -1 : 1))),
  CACHED_TEXTS,
)

const SUBJECT =
  /^status\.(?:(?:initC|c)ontainerStatuses\[(?<container>[^\]]+)\]|conditions\[(?<condition>\w+)\])\.(?<field>.*)/

/** The kubelet reads a Pod's own `status.resources` from its cgroup, and the real nodes have version 1 of those. */
const IGNORED = /^(?:metadata\.resourceVersion|status\.resources)/

function fieldsBySubject(pod: KubeObject | null): ReadonlyMap<string, Fields> {
  if (!pod) return new Map([['object', { exists: false }]])
  const subjects = new Map<string, Fields>()
  const compared = Object.entries(flatten(pod)).filter(([path]) => !IGNORED.test(path))
  for (const [path, value] of Object.entries(normalizeFields(Object.fromEntries(compared)))) {
    const { container, condition, field = path } = SUBJECT.exec(path)?.groups ?? {}
    const rest = path.startsWith('metadata.') ? 'object' : 'status'
    const subject = container ? `status of ${container}` : condition ? `condition ${condition}` : rest
    subjects.set(subject, { ...subjects.get(subject), [field]: value })
  }
  return subjects
}

function statusTracks(versions: PodRun['versions']): ReadonlyMap<string, Track> {
  const tracks = new Map<string, Track>()
  for (const { at, value: pod } of versions) {
    const subjects = fieldsBySubject(pod)
    for (const subject of new Set([...subjects.keys(), ...(pod ? tracks.keys() : [])])) {
      const track = tracks.get(subject) ?? []
      const value = subjects.get(subject) ?? { exists: false }
      if (textOf(value) !== textOf(track.at(-1)?.value ?? {})) tracks.set(subject, [...track, { at, value }])
    }
  }
  return tracks
}

/** Each occurrence of each Event, by container, type, reason and message. */
function eventTracks(events: PodRun['events']): ReadonlyMap<string, Track> {
  const tracks = new Map<string, Track>()
  for (const { at, value: event } of events) {
    const text = (...path: readonly string[]): string => jsonTextAt(event, ...path)
    const container = /\{(.*)\}/.exec(text('involvedObject', 'fieldPath'))?.[1] ?? 'the Pod'
    const subject = `Event of ${container}: ${text('type')} ${text('reason')}: ${normalizeText(text('message'))}`
    tracks.set(subject, [...(tracks.get(subject) ?? []), { at, value: { count: jsonAtPath(event, 'count') ?? 1 } }])
  }
  return tracks
}

export function tracksOf(run: PodRun): ReadonlyMap<string, Track> {
  const { codes, versions, events, logs } = withPlaceholders(run)
  const logTracks = Object.entries(logs)
    .filter(([, lines]) => lines.length > 0)
    .map(([name, lines]) => [`log of ${name}`, lines.map(({ at, value }) => ({ at, value: { line: value } }))] as const)
  return new Map([
    ['responses', [{ at: 0, value: { codes: codes.join() } }]],
    ...statusTracks(versions),
    ...eventTracks(events),
    ...logTracks,
  ])
}

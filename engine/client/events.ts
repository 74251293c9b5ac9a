/**
 * The event recorder. It creates an Event on the first occurrence and increments it on repeats. The scheduler uses
 * events.k8s.io `series`; other components use `count`.
 *
 * Upstream: staging/src/k8s.io/client-go/tools/record/{event,events_cache}.go, tools/events/event_recorder.go
 * Left out: the recorder's cache. Earlier Events are read from the API server, so an Event is incremented as long as it
 * exists and has not been edited.
 */
import type { KubeObject } from '../api/object.ts'
import { sayingsAbout } from '../etcd/diary.ts'
import type { Store } from '../etcd/store.ts'
import type { BriefEvent, EventSource, Words } from '../kinds/core/event/brief.ts'
import { briefAt, placesOf, type Sayings } from '../kinds/core/event/sayings.ts'
import type { Millis } from '../std/time.ts'
import type { EventNote } from './controller.ts'
import { asTold, isFirst, isSimilar, isSpam, placeOfSame, type Said, type Wording } from './correlation.ts'

export interface Moment {
  readonly now: Millis
  readonly seed: number
}

/** A pending write to the event store. */
export interface Recording {
  readonly about: KubeObject
  readonly brief: BriefEvent
  /** The earlier Event that this one repeats. */
  readonly before: BriefEvent | undefined
}

const MOST_WORDS = 10_000
const spoken = new Map<string, Words>()

const isWorded = (
  words: Words,
  { about, type, reason, action = '', fieldPath = '' }: EventNote,
  seed: number,
): boolean =>
  words.reason === reason &&
  words.fieldPath === fieldPath &&
  words.seed === seed &&
  words.type === type &&
  words.action === action &&
  words.kind === about.kind &&
  words.apiVersion === about.apiVersion &&
  words.isNamespaced === (about.metadata.namespace !== undefined)

/** Interns Event templates, so that all Pods share one object per message. */
function wordsOf(note: EventNote, seed: number): Words {
  const { about, type, reason, message, action = '', fieldPath = '' } = note
  const known = spoken.get(message)
  if (known && isWorded(known, note, seed)) return known
  const { apiVersion, kind } = about
  const isNamespaced = about.metadata.namespace !== undefined
  const words = { type, reason, message, action, apiVersion, kind, isNamespaced, fieldPath, seed }
  if (spoken.size >= MOST_WORDS) spoken.clear()
  spoken.set(message, words)
  return words
}

/** A repeated Event carries the latest message. */
const again = (brief: BriefEvent, { words, filling }: Wording, now: Millis): BriefEvent => ({
  ...brief,
  words,
  filling,
  count: brief.count + 1,
  last: now,
})

/** A series keeps its first message and continues while the object's resourceVersion is unchanged. */
function recordingInSeries({ sayings, places }: Said, first: Recording, now: Millis): Recording {
  const { words, version } = first.brief
  const before = places
    .map((place) => briefAt(sayings, place))
    .find((said) => said.version === version && isSimilar(said.words, words))
  return before ? { about: first.about, brief: again(before, before, now), before } : first
}

/** Correlates an Event with earlier ones. Returns undefined if the spam filter drops it. */
function recordingAgain(
  sayings: Sayings,
  first: Recording,
  { type }: EventNote,
  { now }: Moment,
): Recording | undefined {
  const { about, brief } = first
  const { source } = brief
  const said = { sayings, places: placesOf(source, sayings) }
  if (source.series) return recordingInSeries(said, first, now)
  if (isSpam(said, type, now)) return undefined
  const told = asTold(brief, said, now)
  const place = placeOfSame(told, said)
  if (place === undefined) return { about, brief: { ...brief, words: told.words }, before: undefined }
  const before = briefAt(sayings, place)
  return { about, brief: again(before, told, now), before }
}

/** Builds the write for a new or repeated Event. Returns undefined if the spam filter drops it. */
export function recordingOf(
  { diary, revision }: Store,
  note: EventNote,
  source: EventSource,
  moment: Moment,
): Recording | undefined {
  const { about, filling = null } = note
  const { now, seed } = moment
  const sayings = sayingsAbout(diary, about)
  const version = Number(about.metadata.resourceVersion ?? 0)
  const made = revision + 1
  const words = wordsOf(note, seed)
  const brief = { source, words, filling, version, at: now, revision: made, count: 1, last: now, made }
  const first: Recording = { about, brief, before: undefined }
  return isFirst(sayings, note.reason) ? first : recordingAgain(sayings, first, note, moment)
}

/**
 * All Events of one object, packed into a flat array in creation order. A large cluster has more Events than any other
 * object, so this saves memory.
 *
 * Upstream: no counterpart
 */
import type { Millis } from '../../../std/time.ts'
import type { BriefEvent, EventSource, Words } from './brief.ts'

/**
 * The namespace and the object's name, then six slots per Event: source, template, argument, resourceVersion, time and
 * revision. For a repeated Event, the time slot holds the whole compact Event.
 */
export type Sayings = readonly (EventSource | Words | string | number | BriefEvent | null)[]

export const PLACES = 6
export const FIRST = 2

export const wordsAt = (sayings: Sayings, at: number): Words => sayings[at + 1] as Words
export const timeAt = (sayings: Sayings, at: number): Millis | BriefEvent => sayings[at + 4] as Millis | BriefEvent

/** The offsets of a source's Events. For a source that uses series, all Events count. */
export function placesOf({ component, host, series }: EventSource, sayings: Sayings): readonly number[] {
  const places: number[] = []
  for (let at = FIRST; at < sayings.length; at += PLACES) {
    const said = sayings[at] as EventSource
    if (series || (said.component === component && said.host === host)) places.push(at)
  }
  return places
}

export function briefAt(sayings: Sayings, place: number): BriefEvent {
  const at = timeAt(sayings, place)
  if (typeof at !== 'number') return at
  const [source, words, filling, version, , revision] = sayings.slice(place) as [
    EventSource,
    Words,
    string | null,
    number,
    Millis,
    number,
  ]
  return { source, words, filling, version, at, revision, count: 1, last: at, made: revision }
}

/** The offset of the Event written at this revision; the array's length if there is none. */
export function placeOf(sayings: Sayings, revision: number): number {
  let at = FIRST
  while (at < sayings.length && sayings[at + 5] !== revision) at += PLACES
  return at
}

/** Replaces the Event written at revision `before`, or appends a new one. */
export function withSaying(sayings: Sayings, brief: BriefEvent, before = brief.revision): Sayings {
  const { source, words, filling, version, at, revision, count } = brief
  const time = count === 1 ? at : brief
  return sayings.toSpliced(placeOf(sayings, before), PLACES, source, words, filling, version, time, revision)
}

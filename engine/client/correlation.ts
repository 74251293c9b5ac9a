/**
 * The Event correlator: aggregation and spam filtering. After nine similar messages, further ones are combined into one
 * Event. After 25 Events of one type about an object, a component may record one more every five minutes.
 *
 * Upstream: staging/src/k8s.io/client-go/tools/record/events_cache.go
 * Left out: the recorder's cache. Earlier Events are read from the API server, so expired and dropped Events are not
 * counted.
 */
import type { Words } from '../kinds/core/event/brief.ts'
import { FIRST, PLACES, type Sayings, timeAt, wordsAt } from '../kinds/core/event/sayings.ts'
import { type Millis, minutes } from '../std/time.ts'

/** One component's Events about an object, as offsets into the object's compact Event list. */
export interface Said {
  readonly sayings: Sayings
  readonly places: readonly number[]
}

/** An Event template and its `%s` argument. */
export interface Wording {
  readonly words: Words
  readonly filling: string | null
}

const COMBINED = '(combined from similar events): '

/** The number of similar messages recorded before aggregation starts. */
const SINGLES = 9
const SIMILAR_WITHIN: Millis = minutes(10)

/** The spam filter's token bucket, per object. */
const BURST = 25
const REFILL: Millis = minutes(5)

const isCombined = ({ message }: Words): boolean => message.startsWith(COMBINED)

const combined = (words: Words): Words => ({ ...words, message: COMBINED + words.message })

export const isSimilar = (said: Words, words: Words): boolean =>
  said.type === words.type && said.reason === words.reason

/** Fast path: the reason is new and the object has few Events, so no filtering, aggregation or counting applies. */
export function isFirst(sayings: Sayings, reason: string): boolean {
  for (let at = FIRST; at < sayings.length; at += PLACES)
    if (wordsAt(sayings, at).reason === reason || typeof timeAt(sayings, at) !== 'number') return false
  return sayings.length < FIRST + BURST * PLACES
}

const isSaid = (sayings: Sayings, at: number, { words, filling }: Wording): boolean =>
  isSimilar(wordsAt(sayings, at), words) &&
  wordsAt(sayings, at).message === words.message &&
  sayings[at + 2] === filling

/** Returns the message to record: the original or the combined one. */
export function asTold(wording: Wording, { sayings, places }: Said, now: Millis): Wording {
  const { words, filling } = wording
  let singles = 0
  for (const place of places) {
    const said = wordsAt(sayings, place)
    if (!isSimilar(said, words) || isCombined(said)) continue
    if (isSaid(sayings, place, wording)) return wording
    const time = timeAt(sayings, place)
    if (now - (typeof time === 'number' ? time : time.last) <= SIMILAR_WITHIN) singles++
  }
  return singles < SINGLES ? wording : { words: combined(words), filling }
}

/** The offset of an existing Event whose count should be incremented. */
export const placeOfSame = (told: Wording, { sayings, places }: Said): number | undefined =>
  places.find((place) => {
    const said = wordsAt(sayings, place)
    const isCounted = isSimilar(said, told.words) && isCombined(said) && isCombined(told.words)
    return said.fieldPath === told.words.fieldPath && (isCounted || isSaid(sayings, place, told))
  })

export function isSpam({ sayings, places }: Said, type: string, now: Millis): boolean {
  let spent = 0
  let earliest = now
  for (const place of places) {
    if (wordsAt(sayings, place).type !== type) continue
    const time = timeAt(sayings, place)
    spent += typeof time === 'number' ? 1 : time.count
    earliest = Math.min(earliest, typeof time === 'number' ? time : time.at)
  }
  return spent - Math.floor((now - earliest) / REFILL) >= BURST
}

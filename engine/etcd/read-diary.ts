/**
 * Reads full Event objects from the compact event store, in key order. The key index is updated incrementally between
 * reads.
 */
import type { Key, KubeObject } from '../api/object.ts'
import { eventAtLength, keyOfBrief, type Subject, subjectOf } from '../kinds/core/event/at-length.ts'
import type { BriefEvent } from '../kinds/core/event/brief.ts'
import { briefAt, FIRST, PLACES, placeOf, type Sayings } from '../kinds/core/event/sayings.ts'
import { deleteSorted, emptySorted, getSorted, type Sorted, setSorted, visitSorted } from '../std/sorted.ts'
import { visitDifferences } from '../std/sorted-differences.ts'
import { type Diary, type DiaryPages, EMPTY_DIARY } from './diary.ts'

export { eventAtLength, subjectOf }

interface Said {
  /** The location in the store: creation second and bucket id. */
  readonly second: number
  readonly id: string
  readonly subject: Subject
  readonly brief: BriefEvent
}

/** A compact Event, or a full Event written by a user. */
type Line = Said | KubeObject

const isSaid = (line: Line): line is Said => 'brief' in line

const eventOf = (line: Line): KubeObject => (isSaid(line) ? eventAtLength(line.brief, line.subject) : line)

const NO_PAGES: DiaryPages = emptySorted()
const NO_PAGE: Sayings = []

function isIn(others: Sayings, sayings: Sayings, at: number): boolean {
  const same = placeOf(others, sayings[at + 5] as number)
  for (let place = 0; place < PLACES; place++) if (others[same + place] !== sayings[at + place]) return false
  return true
}

/** The records that are in `page` but not identically in `other`. */
function onlyOn(page: Sayings = NO_PAGE, other: Sayings = NO_PAGE, second: number, id: string): readonly Said[] {
  const [namespace, name] = page as readonly string[]
  const subject = { uid: id.includes('/') ? '' : id, namespace: namespace!, name: name! }
  const said: Said[] = []
  for (let at = FIRST; at < page.length; at += PLACES)
    if (!isIn(other, page, at)) said.push({ second, id, subject, brief: briefAt(page, at) })
  return said
}

let last = { diary: EMPTY_DIARY, lines: emptySorted<Line>() }

function linesOf(diary: Diary): Sorted<Line> {
  let { lines } = last
  const come: (readonly [Key, Line])[] = []
  const drop = (key: Key) => {
    lines = deleteSorted(lines, key)
  }
  visitDifferences(last.diary.pages, diary.pages, (second, old = NO_PAGES, now = NO_PAGES) =>
    visitDifferences(old, now, (id, before, after) => {
      for (const { brief, subject } of onlyOn(before, after, second, id)) drop(keyOfBrief(brief, subject))
      for (const said of onlyOn(after, before, second, id)) come.push([keyOfBrief(said.brief, said.subject), said])
    }),
  )
  visitDifferences(last.diary.written, diary.written, (key, _, event) => (event ? come.push([key, event]) : drop(key)))
  for (const [key, line] of come) lines = setSorted(lines, key, line)
  last = { diary, lines }
  return lines
}

export function eventAt(diary: Diary, key: Key): KubeObject | undefined {
  const line = getSorted(linesOf(diary), key)
  return line && eventOf(line)
}

/** Visits Events with `from <= key < to` in order, until `visit` returns false. */
export const visitEvents = (
  diary: Diary,
  visit: (event: KubeObject, key: Key) => boolean,
  from?: Key,
  to?: Key,
): boolean => visitSorted(linesOf(diary), (line, key) => visit(eventOf(line), key), from, to)

/** Replaces or deletes the Event under a key. */
export function withEvent(diary: Diary, key: Key, event: KubeObject | undefined): Diary {
  const line = getSorted(linesOf(diary), key)
  return {
    pages: line && isSaid(line) ? without(diary.pages, line) : diary.pages,
    written: event ? setSorted(diary.written, key, event) : deleteSorted(diary.written, key),
  }
}

function without(pages: Diary['pages'], { second, id, brief }: Said): Diary['pages'] {
  const ofSecond = getSorted(pages, second)!
  const page = getSorted(ofSecond, id)!
  const rest = page.toSpliced(placeOf(page, brief.revision), PLACES)
  const others = rest.length > FIRST ? setSorted(ofSecond, id, rest) : deleteSorted(ofSecond, id)
  return others.size > 0 ? setSorted(pages, second, others) : deleteSorted(pages, second)
}

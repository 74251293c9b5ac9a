/** Formats the timeline of a simulated test run for a report, and folds similar entries into one. */
import type { Millis } from '../std/time.ts'

export interface TimelineEntry {
  readonly at: Millis
  /** Who did it, such as a controller. A timeline without actors has no column for them. */
  readonly actor?: string
  readonly text: string
}

export interface Folding<Entry> {
  /** Whether `entry` belongs to the group that `first` began. */
  readonly isAlike: (first: Entry, entry: Entry) => boolean
  /** Any other entry ends a group. */
  readonly isConsecutive?: boolean
  /** Describes a group of `count` entries, in brackets after the text of its first. */
  readonly label: (count: number) => string
}

/** Replaces each group of similar entries by its first. */
export function foldEntries<Entry extends TimelineEntry>(
  entries: readonly Entry[],
  { isAlike, isConsecutive, label }: Folding<Entry>,
): readonly Entry[] {
  const groups: { readonly first: Entry; count: number }[] = []
  for (const entry of entries) {
    const group = (isConsecutive ? groups.slice(-1) : groups).find(({ first }) => isAlike(first, entry))
    if (group) group.count++
    else groups.push({ first: entry, count: 1 })
  }
  return groups.map(({ first, count }) => (count > 1 ? { ...first, text: `${first.text} (${label(count)})` } : first))
}

/** One line for each entry, in aligned columns. `align` is that of the times. */
export function formatTimeline(
  entries: readonly TimelineEntry[],
  formatTime: (at: Millis) => string,
  align: 'left' | 'right',
): readonly string[] {
  const times = entries.map(({ at }) => formatTime(at))
  const timeWidth = times.reduce((widest, { length }) => Math.max(widest, length), 0)
  const actorWidth = entries.reduce((widest, { actor = '' }) => Math.max(widest, actor.length), 0)
  return entries.map(({ actor, text }, index) => {
    const time = align === 'left' ? times[index]!.padEnd(timeWidth) : times[index]!.padStart(timeWidth)
    return actor === undefined ? `${time}  ${text}` : `${time}  ${actor.padEnd(actorWidth)}  ${text}`
  })
}

/**
 * Sets of completion indexes, in the format of an Indexed Job's status: `0-3,5`. They are stored as intervals, so long
 * runs are cheap.
 *
 * Upstream: pkg/controller/job/indexed_job_utils.go
 */

import type { Pod } from '../../../api/types.generated.ts'
import { JOB_COMPLETION_INDEX } from '../../../api/well-known-names.ts'

type Interval = readonly [first: number, last: number]

/** Sorted, non-adjacent intervals. */
export type Indexes = readonly Interval[]

const DIGITS = /^\d+$/

/** A Pod's completion index; undefined if it is missing or out of range. */
export function indexOf({ metadata }: Pod, completions: number): number | undefined {
  const text = metadata.annotations?.[JOB_COMPLETION_INDEX] ?? ''
  const index = Number(text)
  return DIGITS.test(text) && index < completions ? index : undefined
}

function mergeIntervals(intervals: Iterable<Interval>): Indexes {
  const result: [number, number][] = []
  for (const [first, last] of [...intervals].sort(([a], [b]) => a - b)) {
    const before = result.at(-1)
    if (!before || first > before[1] + 1) result.push([first, last])
    else before[1] = Math.max(before[1], last)
  }
  return result
}

/** Drops indexes at or above `completions`. */
export function readIndexes(text: string | undefined, completions: number): Indexes {
  if (!text) return []
  const intervals = text.split(',').map((part): Interval => {
    const [first, last = first] = part.split('-').map(Number)
    return [first!, Math.min(last!, completions - 1)]
  })
  return mergeIntervals(intervals.filter(([first, last]) => first <= last))
}

export const withIndexes = (indexes: Indexes, more: Iterable<number>): Indexes =>
  mergeIntervals([...indexes, ...[...more].map((index): Interval => [index, index])])

export const allIndexes = (...sets: readonly Indexes[]): Indexes => mergeIntervals(sets.flat())

const intervalText = ([first, last]: Interval): string => {
  if (first === last) return String(first)
  return `${first}${last === first + 1 ? ',' : '-'}${last}`
}

export const indexesText = (indexes: Indexes): string => indexes.map(intervalText).join(',')

export const countIndexes = (indexes: Indexes): number =>
  indexes.reduce((count, [first, last]) => count + last - first + 1, 0)

export const hasIndex = (indexes: Indexes, index: number): boolean =>
  indexes.some(([first, last]) => first <= index && index <= last)

/** The size of the intersection. */
export const countCommon = (some: Indexes, others: Indexes): number =>
  some.reduce(
    (count, [first, last]) =>
      others.reduce((sum, [from, to]) => sum + Math.max(0, Math.min(last, to) - Math.max(first, from) + 1), count),
    0,
  )

/** The lowest index in the intersection. */
export function firstCommon(some: Indexes, others: Indexes): number | undefined {
  let position = 0
  for (const [first, last] of some) {
    while (position < others.length && others[position]![1] < first) position++
    if (position < others.length && others[position]![0] <= last) return Math.max(first, others[position]![0])
  }
  return undefined
}

/** The lowest `count` indexes that are not in the set. */
export function freeIndexes(taken: Indexes, count: number, completions: number): readonly number[] {
  const free: number[] = []
  let candidate = 0
  for (const [first, last] of [...taken, [completions, completions] as const]) {
    for (; candidate < first && free.length < count; candidate++) free.push(candidate)
    candidate = last + 1
  }
  return free
}

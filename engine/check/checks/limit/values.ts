/**
 * Chooses the values of a range to try. The values of a range are `from`, every `step` after it, and `to`.
 *
 * A range of up to 12 values is tried in full. Of a larger one, nine evenly spaced values and the written one are
 * tried, and the search bisects wherever the result changes.
 */
import { unique } from '../../../std/lists.ts'
import type { Variation } from '../../model/results/limit.ts'

/** A range with at most this many values is tried in full. */
const MAX_SMALL_RANGE = 12

/** The even samples of a larger one, including both ends. */
const SAMPLES = 9

/** Drops the error of floating point, so that 3 times 0.1 is 0.3. */
const rounded = (value: number): number => Number(value.toPrecision(15))

/** A rate such as 25/m has no exact number, so a value this close to a step is on it. */
const TOLERANCE = 1e-4

function positionOf({ from, step }: Variation, value: number): number {
  const position = (value - from) / step
  return Math.abs(position - Math.round(position)) < TOLERANCE ? Math.round(position) : position
}

const valueAt = ({ from, to, step }: Variation, position: number): number =>
  position === 0 ? from : Math.min(to, rounded(from + position * step))

/** The values that are tried first, in ascending order. They include the written one, if it is in the range. */
export function sampledValues(range: Variation, written?: number): readonly number[] {
  const last = Math.ceil(positionOf(range, range.to))
  const parts = last < MAX_SMALL_RANGE ? last : SAMPLES - 1
  const samples = Array.from({ length: parts }, (_, index) => valueAt(range, Math.round((index * last) / parts)))
  const isInRange = written !== undefined && written >= range.from && written <= range.to
  if (!isInRange) return unique([...samples, range.to])
  const others = samples.filter(
    (value, index) => index === 0 || positionOf(range, value) !== positionOf(range, written),
  )
  return unique([...others, range.to, written]).toSorted((a, b) => a - b)
}

/** The value of the range that is halfway between two others. Undefined if there is none between them. */
export function valueBetween(range: Variation, low: number, high: number): number | undefined {
  const first = Math.floor(positionOf(range, low)) + 1
  const last = Math.ceil(positionOf(range, high)) - 1
  const middle = valueAt(range, Math.floor((first + last) / 2))
  return first <= last && low < middle && middle < high ? middle : undefined
}

/** `values` ascend. */
export const isEveryValue = (range: Variation, values: readonly number[]): boolean =>
  values[0] === range.from &&
  values.at(-1) === range.to &&
  values.slice(1).every((value, index) => valueBetween(range, values[index]!, value) === undefined)

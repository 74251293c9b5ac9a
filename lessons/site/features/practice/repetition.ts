/** Chooses what a repetition of a task shows, so that it tests understanding rather than the memory of an answer. */
import { draw } from '#engine/std/draw.ts'
import type { Card, Option, TaskSummary } from '#exercises/review/task.ts'
import { isSolved, type TaskAnswer } from './record.ts'

/** One of the numbers from 0 to `count` - 1. */
const drawBelow = (count: number, seed: number, purpose: string): number =>
  Math.floor(draw(seed % 2 ** 31, 'review variant', purpose) * count)

/**
 * A missed prediction returns as the same case, with other names if it has any. After a right answer it draws any variant:
 * with two cases, avoiding a repeat would give the answer away. The placement test begins with the first case, which is
 * the hardest to guess. `answers` are those to the task, oldest first.
 */
function predictionAfter(
  answers: readonly TaskAnswer[],
  task: TaskSummary,
  seed: number,
  source: TaskAnswer['source'],
): number {
  const { id, variants, caseCount } = task
  const latest = answers.at(-1)
  if (latest?.variant !== undefined && !isSolved(latest)) return (latest.variant + caseCount) % variants
  const drawn = drawBelow(variants, seed, id)
  return source === 'placement' && !latest ? drawn - (drawn % caseCount) : drawn
}

/** A task to do or fix takes its variants in turn. */
export function variantAfter(
  answers: readonly TaskAnswer[],
  task: TaskSummary,
  seed: number,
  source: TaskAnswer['source'],
): number {
  const { id, kind, variants } = task
  if (kind === 'predict') return predictionAfter(answers, task, seed, source)
  // Answers of format 1 have no variant, but took the variants in turn as well.
  const previous = answers.at(-1)?.variant ?? drawBelow(variants, 1, id) + answers.length - 1
  return (previous + 1) % variants
}

/** Sorts the options and rotates them by a random distance, so that the position of an option says nothing. */
export function rotatedOptions({ options }: Card, seed: number): readonly Option[] {
  const sorted = options.toSorted((one, other) => one.output.localeCompare(other.output, 'en', { numeric: true }))
  const first = drawBelow(sorted.length, seed, 'first option')
  return [...sorted.slice(first), ...sorted.slice(0, first)]
}

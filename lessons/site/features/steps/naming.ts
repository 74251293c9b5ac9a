/** Chooses and shortens the steps that a notice names. */
import type { LessonStep, Progress } from './model.ts'

export const MAX_QUOTE = 70

/** How many characters are shown on each side of a difference. */
export const CONTEXT = 25

export function commonLength(text: string, other: string): number {
  let same = 0
  while (same < text.length && text[same] === other[same]) same++
  return same
}

/** Keeps the beginning, and each place at which the text first differs from one of the others. */
export function shortened(text: string, others: readonly string[]): string {
  const differences = others.filter((other) => other !== text).map((other) => commonLength(text, other))
  const isKept = (at: number): boolean => at < MAX_QUOTE || differences.some((place) => Math.abs(at - place) <= CONTEXT)
  return text.replace(/./gs, (character, at: number) => (isKept(at) ? character : isKept(at - 1) ? '…' : ''))
}

/** The next command or file. Returns -1 after the last step. */
export const nextStepOf = ({ next, states }: Progress, steps: readonly LessonStep[]): number =>
  states.findIndex((state, index) => index >= next && state !== 'done' && steps[index]!.type !== 'pause')

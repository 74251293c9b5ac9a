/** The user's exercise progress, stored only in localStorage. It can be exported and imported as a file. */
import { keep, kept } from './storage.ts'

export interface ExerciseProgress {
  readonly done: boolean
  /** The ids of the tasks that were met at least once. */
  readonly met: readonly string[]
  readonly hints: readonly string[]
  readonly answers: Readonly<Record<string, string>>
  /** The best exam score. */
  readonly points?: number
}

export interface Progress {
  readonly format: 'kubefold progress 1'
  readonly exercises: Readonly<Record<string, ExerciseProgress>>
}

const NONE: Progress = { format: 'kubefold progress 1', exercises: {} }
const NOT_BEGUN: ExerciseProgress = { done: false, met: [], hints: [], answers: {} }

export const progress = (): Progress => kept<Progress>('localStorage', 'progress') ?? NONE

export const progressIn = (exercise: string): ExerciseProgress => progress().exercises[exercise] ?? NOT_BEGUN

/** Rereads the stored progress first, so that another tab's changes are preserved. */
export function noteProgress(exercise: string, change: Partial<ExerciseProgress>): ExerciseProgress {
  const now = progress()
  const changed = { ...(now.exercises[exercise] ?? NOT_BEGUN), ...change }
  keep('localStorage', 'progress', { ...now, exercises: { ...now.exercises, [exercise]: changed } })
  return changed
}

export const eraseProgress = (): void => void keep('localStorage', 'progress', undefined)

export const exported = (): string => `${JSON.stringify(progress(), null, 2)}\n`

const isProgress = (value: unknown): value is Progress =>
  (value as Partial<Progress> | null)?.format === NONE.format && typeof (value as Progress).exercises === 'object'

const union = (one: readonly string[], other: readonly string[]): readonly string[] => [...new Set([...one, ...other])]

function merged(mine: ExerciseProgress, theirs: ExerciseProgress): ExerciseProgress {
  return {
    done: mine.done || theirs.done,
    met: union(mine.met, theirs.met ?? []),
    hints: union(mine.hints, theirs.hints ?? []),
    answers: { ...theirs.answers, ...mine.answers },
    points: Math.max(mine.points ?? 0, theirs.points ?? 0),
  }
}

/** Merges an exported file into the stored progress. Returns false if the file is invalid. */
export function importProgress(text: string): boolean {
  try {
    const theirs: unknown = JSON.parse(text)
    if (!isProgress(theirs)) return false
    const mine = progress().exercises
    const both = Object.entries(theirs.exercises).map(
      ([name, one]) => [name, merged(mine[name] ?? NOT_BEGUN, one)] as const,
    )
    return keep('localStorage', 'progress', { ...NONE, exercises: { ...mine, ...Object.fromEntries(both) } })
  } catch {
    return false
  }
}

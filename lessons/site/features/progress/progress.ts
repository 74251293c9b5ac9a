/** The user's exercise progress, stored only in localStorage. It can be exported and imported as a file. */

import { defineStore, fieldsOf, type Store } from '../../platform/define-store.ts'
import { MOVED_TASKS } from './moved-tasks.ts'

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
  readonly exercises: Readonly<Record<string, ExerciseProgress>>
}

export const NOT_STARTED: ExerciseProgress = { done: false, met: [], hints: [], answers: {} }

/** A damaged exercise is kept as it is, so that it does not cost the others. */
export const progressStore: Store<Progress> = defineStore({
  key: 'progress',
  format: 'kubefold progress',
  version: 1,
  opensUntagged: true,
  protects: 'unreadable',
  read: (stored) => withMovedTasks(fieldsOf(stored) as unknown as Progress),
})

export const loadProgress = (): Progress => progressStore.load() ?? { exercises: {} }

/** An exercise's formerly.yaml: its former ids, and the current id of each renamed task, or null for a removed one. */
export interface FormerIds {
  readonly ids?: readonly string[]
  readonly tasks?: Readonly<Record<string, string | null>>
}

function renameTasks(
  progress: ExerciseProgress,
  tasks: NonNullable<FormerIds['tasks']>,
  others: 'keep' | 'drop' = 'keep',
): ExerciseProgress {
  const idsOf = (id: string): readonly string[] => {
    if (Object.hasOwn(tasks, id)) return [tasks[id] ?? []].flat()
    return others === 'keep' ? [id] : []
  }
  const hintsOf = (hint: string) => idsOf(hint.split('/')[0]!).map((id) => id + hint.slice(hint.indexOf('/')))
  const answers = Object.entries(progress.answers).flatMap(([task, text]) => idsOf(task).map((id) => [id, text]))
  return {
    ...progress,
    met: union(progress.met.flatMap(idsOf), []),
    hints: union(progress.hints.flatMap(hintsOf), []),
    answers: Object.fromEntries(answers),
  }
}

/** Copies the progress of moved tasks to their exercises. Those have further tasks, so they do not become done. */
function withMovedTasks(progress: Progress): Progress {
  const exercises = { ...progress.exercises }
  for (const { from, to, tasks } of MOVED_TASKS) {
    const moved = renameTasks({ ...NOT_STARTED, ...exercises[from], done: false }, tasks, 'drop')
    if (moved.met.length + moved.hints.length + Object.keys(moved.answers).length > 0)
      exercises[to] = mergeProgress({ ...NOT_STARTED, ...exercises[to] }, moved)
  }
  return { ...progress, exercises }
}

/** Includes what was saved or imported under former ids. That is merged on reading, because an old session still adds to it. */
export function progressIn(exercise: string, { ids = [], tasks = {} }: FormerIds = {}): ExerciseProgress {
  const { exercises } = loadProgress()
  const earlier = ids.flatMap((id) => exercises[id] ?? [])
  return renameTasks(earlier.reduce(mergeProgress, { ...NOT_STARTED, ...exercises[exercise] }), tasks)
}

/** Rereads the stored progress first, so that another tab's changes are preserved. */
export function saveProgress(exercise: string, change: Partial<ExerciseProgress>): ExerciseProgress {
  const now = loadProgress()
  const changed = { ...(now.exercises[exercise] ?? NOT_STARTED), ...change }
  progressStore.save({ ...now, exercises: { ...now.exercises, [exercise]: changed } })
  return changed
}

const union = (one: readonly string[], other: readonly string[]): readonly string[] => [...new Set([...one, ...other])]

export function mergeProgress(local: ExerciseProgress, imported: ExerciseProgress): ExerciseProgress {
  return {
    done: local.done || imported.done,
    met: union(local.met, imported.met ?? []),
    hints: union(local.hints, imported.hints ?? []),
    answers: { ...imported.answers, ...local.answers },
    points: Math.max(local.points ?? 0, imported.points ?? 0),
  }
}

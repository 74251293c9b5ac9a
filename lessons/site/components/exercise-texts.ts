/** Loads exercises at build time: their initial cluster, and their text in each language. */
import { parse } from 'yaml'
import type { ExamQuestion } from '../../../engine/check/grading/exercise.ts'
import type { Language } from '../page/strings.ts'
import { exercisesFrom } from '../worker/exercise.ts'
import { presetOfExercise } from '../worker/initial-world.ts'
import type { StageOrigin } from '../worker/messages.ts'

const FILES = import.meta.glob<string>('../../../exercises/*/*/*.{yaml,sh,mdx}', {
  query: '?raw',
  import: 'default',
  eager: true,
})

const EXERCISES = exercisesFrom(FILES)

/** An exercise's text in one language. `messages` maps message keys to check messages. */
export interface ExerciseProse {
  readonly title: string
  readonly tasks: readonly {
    readonly id: string
    readonly text: string
    readonly answered: boolean
    readonly hints: readonly string[]
  }[]
  readonly messages: Readonly<Record<string, string>>
  readonly solution: readonly string[]
}

interface FrontMatter {
  readonly title?: string
  readonly tasks?: Readonly<Record<string, string>>
  readonly hints?: Readonly<Record<string, readonly string[]>>
  readonly messages?: Readonly<Record<string, string>>
}

const folderOf = (id: string): string | undefined => {
  const path = Object.keys(FILES).find(
    (file) => file.endsWith('/exercise.yaml') && FILES[file]!.includes(`id: ${id}\n`),
  )
  return path?.slice(0, -'exercise.yaml'.length)
}

function frontMatterOf(text: string | undefined): FrontMatter {
  const matter = /^---\n([\s\S]*?)\n---/.exec(text ?? '')?.[1]
  return matter === undefined ? {} : (parse(matter) as FrontMatter)
}

const linesOf = (script: string): readonly string[] =>
  script.split('\n').filter((line) => line.trim() !== '' && !line.startsWith('#'))

export function proseOf(id: string, language: Language): ExerciseProse | undefined {
  const folder = folderOf(id)
  const entry = EXERCISES.get(id)
  if (folder === undefined || !entry) return undefined
  const { title = id, tasks = {}, hints = {}, messages = {} } = frontMatterOf(FILES[`${folder}${language}.mdx`])
  return {
    title,
    tasks: entry.exercise.tasks.map((task) => ({
      id: task.id,
      text: tasks[task.id] ?? task.id,
      answered: task.mode === 'answer',
      hints: hints[task.id] ?? [],
    })),
    messages,
    solution: linesOf(FILES[`${folder}solution.sh`] ?? ''),
  }
}

/** An exam question, with its points and domain. */
export interface Question extends ExamQuestion {
  readonly id: string
  /** The preset of its cluster. */
  readonly preset: string
  readonly prose: ExerciseProse
}

/** The questions of an exam. For `cka`, those whose id starts with `cka/`. */
export const questionsOf = (exam: string, language: Language): readonly Question[] =>
  [...EXERCISES.values()].flatMap(({ exercise: { id, exam: scoring } }) =>
    scoring && id.startsWith(`${exam}/`)
      ? [{ id, ...scoring, preset: presetOfExercise(id), prose: proseOf(id, language)! }]
      : [],
  )

/** The preset and seed that a page's cluster starts from. */
export function originFor({
  preset,
  exercise,
}: {
  readonly preset?: string | undefined
  readonly exercise?: string | undefined
}): StageOrigin {
  const entry = exercise === undefined ? undefined : EXERCISES.get(exercise)
  if (entry) return { preset: presetOfExercise(entry.exercise.id), seed: entry.exercise.seed }
  return { preset: preset ?? 'three-nodes', seed: 1 }
}

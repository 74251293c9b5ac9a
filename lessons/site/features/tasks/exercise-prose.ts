/** The text of an exercise, as the exercise panel shows it. */
import type { Exercise } from '#engine/grading/exercise.ts'
import { commandsOf, type Explanation, type ProseFields } from '#engine/grading/prose.ts'
import type { FormerIds } from '../progress/progress.ts'

/** An exercise's text in one language. `messages` maps message keys to check messages. */
export interface ExerciseProse {
  readonly title: string
  /** The paragraphs that all tasks rely on. */
  readonly introduction: readonly string[]
  readonly tasks: readonly {
    readonly id: string
    readonly text: string
    readonly answered: boolean
    /** Set if the answer is a choice. */
    readonly options?: readonly { readonly id: string; readonly text: string }[]
    readonly hints: readonly string[]
  }[]
  readonly messages: Readonly<Record<string, string>>
  readonly solution: readonly string[]
  readonly explanation?: Explanation
  readonly former?: FormerIds
}

export const exerciseProse = (exercise: Exercise, fields: ProseFields, solution: string): ExerciseProse => ({
  title: fields.title ?? exercise.id,
  introduction: (fields.introduction ?? '').split(/\n\s*\n/).filter(Boolean),
  tasks: exercise.tasks.map(({ id, mode, check }) => ({
    id,
    text: String(fields.tasks?.[id] ?? id),
    answered: mode === 'answer',
    ...('choice' in check && {
      options: check.options.map((option) => ({
        id: option,
        text: String(fields.options?.[id]?.[option] ?? `\`${option}\``),
      })),
    }),
    hints: [fields.hints?.[id] ?? []].flat().map(String),
  })),
  messages: fields.messages ?? {},
  solution: commandsOf(solution),
  ...(fields.explanation && { explanation: fields.explanation }),
})

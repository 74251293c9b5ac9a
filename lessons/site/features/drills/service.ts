/** Chooses and describes drills in a web worker, so that the page itself never loads the generator. */
import type { Locale } from '#engine/grading/messages.ts'
import type { DrillCause, DrillRequest, DrillText } from '#exercises/drills/drill.ts'
import { buildDrill, chooseDrill } from '#exercises/drills/index.ts'
import type { Level } from '#exercises/drills/topics.ts'

/** What the page shows of a drill, in one language. */
export interface DrillView {
  readonly code: string
  readonly level: Level
  readonly seed: number
  readonly exercise: string
  readonly taskIds: readonly string[]
  readonly text: DrillText
  readonly causes: readonly DrillCause[]
}

export interface GeneratorRequest {
  /** A code, or what to draw one from. */
  readonly drill: string | DrillRequest
  readonly locale: Locale
}

/** Undefined if the code is invalid. */
export function describeDrill({ drill, locale }: GeneratorRequest): DrillView | undefined {
  const built = buildDrill(typeof drill === 'string' ? drill : chooseDrill(drill))
  if (typeof built === 'string') return undefined
  const { code, level, exercise, text, causes } = built
  const taskIds = exercise.tasks.map(({ id }) => id)
  return { code, level, seed: exercise.seed, exercise: exercise.id, taskIds, text: text[locale], causes }
}

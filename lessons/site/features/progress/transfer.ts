/** The results of exercises, their best sessions and the last lesson in the progress file. */
import { isFlag, isNumber, isText, listOf, optional, shape, tableOf } from '../../platform/shapes.ts'
import { type Transfer, transferOf } from '../../platform/transfer.ts'
import { type BestSession, bestSessionStore } from '../../session/best-session.ts'
import { lastLessonStore } from './last-lesson.ts'
import { mergeProgress, NOT_STARTED, type Progress, progressStore } from './progress.ts'

const areExercises = tableOf(
  shape({
    done: optional(isFlag),
    met: optional(listOf(isText)),
    hints: optional(listOf(isText)),
    answers: optional(tableOf(isText)),
    points: (points) => isNumber(points ?? 0),
  }),
)

const isBestSession = shape({
  score: (score) => typeof score === 'number' && score > 0 && score <= 1,
  session: shape({ preset: isText }),
})

function mergeExercises(local: Progress | undefined, imported: Progress): Progress {
  const merged = Object.entries(imported.exercises).map(
    ([name, one]) => [name, mergeProgress({ ...NOT_STARTED, ...local?.exercises[name] }, one)] as const,
  )
  return { exercises: { ...local?.exercises, ...Object.fromEntries(merged) } }
}

export const TRANSFERS: readonly Transfer[] = [
  transferOf(progressStore, {
    field: 'exercises',
    toFile: (local) => local?.exercises ?? {},
    fromFile: (exercises) => (areExercises(exercises) ? ({ exercises } as Progress) : undefined),
    merge: mergeExercises,
    count: ([imported]) => Object.keys(imported!.exercises).length,
  }),
  transferOf(bestSessionStore, {
    field: 'solutions',
    idPrefix: 'best',
    // The sessions of embeds belong to the embedding sites.
    includes: (id) => /^(-settled)?\.(?!embed\.)/.test(id),
    fromFile: (best) => (isBestSession(best) ? (best as BestSession) : undefined),
    merge: (local, imported) => (isBestSession(local) && local!.score >= imported.score ? local : imported),
    count: (imported) => new Set(imported.map(({ session }) => session.preset)).size,
  }),
  transferOf(lastLessonStore, { field: 'lastLesson', merge: (local, imported) => local ?? imported }),
]

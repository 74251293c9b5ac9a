/** Each chapter has two test files of its own, so that the chapters run in parallel: one for the gate, and a nightly one. */
import { exercisesOf, proveExercise, proveExerciseInDepth } from './exercise-proofs.ts'
import { lessonsOf, proveLesson } from './lesson-proofs.ts'
import { provePromises, provePromisesInDepth } from './promise-proofs.ts'
import { proveReviewTasks } from './review-proofs.ts'

/** Every lesson's transcript, and every solution. */
export function proveChapter(chapter: string): void {
  for (const lesson of lessonsOf(chapter)) proveLesson(lesson)
  for (const exercise of exercisesOf(chapter)) proveExercise(exercise)
  proveReviewTasks(chapter)
  provePromises(chapter)
}

/** Further seeds, alternatives, mistakes and mutants. */
export function proveChapterInDepth(chapter: string): void {
  for (const exercise of exercisesOf(chapter)) proveExerciseInDepth(exercise)
  provePromisesInDepth(chapter)
}

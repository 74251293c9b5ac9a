/**
 * Everything that the browser has stored about the learner, read at one moment. All that follows from it is pure.
 * That includes the schedule, the skills, the next step and the placement.
 */
import { promiseIdOf } from '#exercises/promises/task.ts'
import { type DrillResult, loadDrillProgress } from '../drills/progress.ts'
import { loadRun } from '../exam/exam.ts'
import { lastLessonStore } from '../progress/last-lesson.ts'
import { chosenPath } from '../progress/path.ts'
import { type ExerciseProgress, progressIn } from '../progress/progress.ts'
import { loadAllWork } from '../promises/work.ts'
import { type Catalogue, lessonsOf, pagesOf } from './catalogue.ts'
import { isSolved, loadPractice, type PracticeRecord } from './record.ts'

export interface Learner {
  readonly catalogue: Catalogue
  readonly now: number
  /** The id of the chosen path. */
  readonly path: string
  /** By page id. */
  readonly exercises: ReadonlyMap<string, ExerciseProgress>
  /** By the id of each promise that is kept, the number of hints that the learner has read. */
  readonly keptPromises: ReadonlyMap<string, number>
  /** From 0 to 1, by the id of each exam task that was attempted. */
  readonly examScores: ReadonlyMap<string, number>
  readonly drills: readonly DrillResult[]
  readonly practice: PracticeRecord
  readonly lastPage: string | undefined
}

/** The grade of the latest attempt, or else 1 for a task that was solved at any time. */
function examScoresOf({ exams, examTasks }: Catalogue): ReadonlyMap<string, number> {
  const examIds = Object.keys(exams)
  const solved = new Set(examIds.flatMap((exam) => progressIn(exam).met))
  const runs = examIds.flatMap((exam) => loadRun(exam) ?? []).filter(({ over }) => over)
  const grades = new Map(runs.flatMap(({ found }) => Object.entries(found)))
  const scores = new Map<string, number>()
  for (const { id, former } of examTasks) {
    const ids = [id, ...(former?.ids ?? [])]
    const grade = ids.map((one) => grades.get(one)).find((one) => one?.loaded)
    if (grade) scores.set(id, grade.score.got / grade.score.of)
    else if (ids.some((one) => solved.has(one)) || progressIn(id, former).done) scores.set(id, 1)
  }
  return scores
}

function keptPromisesOf(catalogue: Catalogue): ReadonlyMap<string, number> {
  const hints = new Map(Object.entries(loadAllWork()).map(([name, work]) => [promiseIdOf(name), work.hints]))
  const kept = pagesOf(catalogue).flatMap(({ promises = [] }) => promises.filter((id) => progressIn(id).done))
  return new Map(kept.map((id) => [id, hints.get(id) ?? 0]))
}

export const loadLearner = (catalogue: Catalogue): Learner => ({
  catalogue,
  now: Date.now(),
  path: chosenPath(Object.keys(catalogue.paths)),
  exercises: new Map(pagesOf(catalogue).map(({ id, exercise }) => [id, progressIn(exercise)])),
  keptPromises: keptPromisesOf(catalogue),
  examScores: examScoresOf(catalogue),
  drills: loadDrillProgress().results,
  practice: loadPractice(),
  lastPage: lastLessonStore.load(),
})

export const isOnPath = ({ catalogue, path }: Learner, page: string): boolean =>
  catalogue.paths[path]!.pages.includes(page)

/** The lessons in which the learner has met a task, answered a question or solved a task of the placement test. */
export function studiedLessons(learner: Learner): ReadonlySet<string> {
  const { catalogue, exercises, practice } = learner
  const isStudied = (id: string): boolean =>
    exercises.get(id)!.done ||
    exercises.get(id)!.met.length > 0 ||
    practice.quizzes.some(({ lesson }) => lesson === id) ||
    practice.answers.some((one) => one.task.startsWith(`${id}/`) && (one.source === 'review' || isSolved(one)))
  return new Set(
    lessonsOf(catalogue)
      .map(({ id }) => id)
      .filter(isStudied),
  )
}

/**
 * Rates each lesson and each exam competency. Only the latest result of each exercise, promise, question and task counts, and the
 * level follows from exactly the results that the map counts beside it.
 *
 * The page rates the lessons of the learner's path, or on the path of an exam, that exam's competencies:
 * - Solid: No latest result is wrong, and at least `PROOFS_FOR_SOLID` of them are review tasks, drills or exam tasks
 *   that were solved without help. Something was also solved in the terminal without help, which can be the lesson's
 *   exercise or promise. A review task stops counting when the estimated chance of remembering it is below `FADED_BELOW`.
 * - Learning: At least half of the results are right, but the lesson is not yet solid.
 * - Needs work: Fewer than half are right.
 * - Probably known: The lesson was passed in the placement test, and has no other result.
 */
import type { Topic } from '#exercises/drills/topics.ts'
import { type Competency, lessonsOf } from './catalogue.ts'
import type { Learner } from './learner.ts'
import type { Outcome } from './record.ts'
import { answersTo, retention } from './schedule.ts'

export const SOURCES = ['exercise', 'promise', 'quiz', 'review', 'placement', 'drill', 'exam'] as const

export type Source = (typeof SOURCES)[number]

/** `helped` and `faded` are right answers too: one after a hint or a mistake, and one that is long overdue for review. */
export type Mark = 'right' | 'helped' | 'faded' | 'missed'

export interface Result {
  readonly source: Source
  readonly lesson: string | undefined
  /** The id of the exercise or the exam task. */
  readonly exercise?: string
  readonly promise?: string
  readonly mark: Mark
  /** False for a choice among given answers. */
  readonly isInTerminal: boolean
  /** Exercises and exam tasks have no time. */
  readonly at?: number
}

/** `assumed`: the placement test is its only result, and it was passed there. */
export const LEVELS = ['solid', 'learning', 'weak', 'assumed', 'untried'] as const

export type Level = (typeof LEVELS)[number]

export interface Skill {
  readonly level: Level
  readonly results: readonly Result[]
}

/** What a lesson needs next to become solid. */
export type Need = 'correction' | 'terminal' | 'reviews'

const MARKS: Readonly<Record<Outcome, Mark>> = {
  solved: 'right',
  helped: 'helped',
  repaired: 'helped',
  failed: 'missed',
  skipped: 'missed',
}

/** An exercise or a quiz is done with the lesson beside it, and the placement test is only a sample. */
const PROVING_SOURCES: readonly Source[] = ['review', 'drill', 'exam']
const PROOFS_FOR_SOLID = 2

const PASSING_SCORE = 0.6
/** The probability that an answer is still known. A task is due at 0.9. */
const FADED_BELOW = 0.8

/** A drill's result records only the topics of its causes. */
export const LESSONS_OF_TOPIC: Readonly<Record<Topic, readonly string[]>> = {
  workloads: ['troubleshooting/broken-workloads'],
  configuration: ['configuration/configmaps-and-secrets'],
  scheduling: ['scheduling/where-pods-may-go'],
  storage: ['storage/classes-and-recovery'],
  services: ['networking/services', 'troubleshooting/broken-paths'],
  'network-policy': ['networking/network-policies'],
  rbac: ['security/rbac'],
  nodes: ['troubleshooting/broken-nodes'],
  'control-plane': ['troubleshooting/broken-control-plane'],
}

const markOfSolved = (hints: number): Mark => (hints === 0 ? 'right' : 'helped')

const exerciseResults = ({ catalogue, exercises }: Learner): readonly Result[] =>
  lessonsOf(catalogue).flatMap(({ id, exercise }) => {
    const { done, hints } = exercises.get(id)!
    return done
      ? [{ source: 'exercise', lesson: id, exercise, mark: markOfSolved(hints.length), isInTerminal: true }]
      : []
  })

/**
 * Two lessons may show the same promise, and it is not stored in which one it was kept. It counts for each of them that has
 * one of the `others`, or else for the first.
 */
const promiseResults = ({ catalogue, keptPromises }: Learner, others: readonly Result[]): readonly Result[] =>
  [...keptPromises].flatMap(([promise, hints]) => {
    const showing = lessonsOf(catalogue).filter(({ promises }) => promises?.includes(promise))
    const begun = showing.filter(({ id }) => others.some(({ lesson }) => lesson === id))
    return (begun.length > 0 ? begun : showing.slice(0, 1)).map(
      ({ id }): Result => ({ source: 'promise', lesson: id, promise, mark: markOfSolved(hints), isInTerminal: true }),
    )
  })

const quizResults = ({ practice }: Learner): readonly Result[] =>
  practice.quizzes.map(({ lesson, isCorrect, at }) => ({
    source: 'quiz',
    lesson,
    mark: isCorrect ? 'right' : 'missed',
    isInTerminal: false,
    at,
  }))

const taskResults = (learner: Learner): readonly Result[] =>
  learner.catalogue.tasks.flatMap(({ id, lesson, kind }) => {
    const answers = answersTo(learner, id)
    if (answers.length === 0) return []
    const { source, outcome, at } = answers.at(-1)!
    const hasFaded = outcome === 'solved' && retention(answers, learner.now) < FADED_BELOW
    return [{ source, lesson, mark: hasFaded ? 'faded' : MARKS[outcome], isInTerminal: kind !== 'predict', at }]
  })

function drillResults({ drills }: Learner): readonly Result[] {
  const latest = new Map(
    drills.flatMap(({ causes, at }) => causes.map((cause) => [cause.topic, { ...cause, at }] as const)),
  )
  return [...latest.values()].flatMap(({ topic, isSolved, hints, at }) => {
    const mark = isSolved ? markOfSolved(hints) : 'missed'
    return LESSONS_OF_TOPIC[topic].map((lesson): Result => ({ source: 'drill', lesson, mark, isInTerminal: true, at }))
  })
}

const examResults = ({ catalogue, examScores }: Learner): readonly Result[] =>
  catalogue.examTasks
    .filter(({ id }) => examScores.has(id))
    .map(({ id, lesson }) => {
      const mark = examScores.get(id)! >= PASSING_SCORE ? 'right' : 'missed'
      return { source: 'exam', lesson, exercise: id, mark, isInTerminal: true }
    })

/** A later review makes good a miss elsewhere. So does the exercise for the placement test, which sends the learner to it. */
function makesGood(result: Result, miss: Result): boolean {
  if (result.lesson !== miss.lesson || result.mark === 'missed' || miss.source === 'review') return false
  if (result.source === 'exercise') return miss.source === 'placement'
  return result.source === 'review' && miss.at !== undefined && result.at! > miss.at
}

export function resultsOf(learner: Learner): readonly Result[] {
  const others = [exerciseResults, quizResults, taskResults, drillResults, examResults].flatMap((collect) =>
    collect(learner),
  )
  const all = [...others, ...promiseResults(learner, others)]
  return all.filter((result) => result.mark !== 'missed' || !all.some((other) => makesGood(other, result)))
}

export const missesIn = (results: readonly Result[]): readonly Result[] =>
  results.filter(({ mark }) => mark === 'missed')

/** Undefined if the results of a lesson make it solid. */
export function needOf(results: readonly Result[]): Need | undefined {
  if (missesIn(results).length > 0) return 'correction'
  const unaided = results.filter(({ mark }) => mark === 'right')
  if (unaided.filter(({ source }) => PROVING_SOURCES.includes(source)).length < PROOFS_FOR_SOLID) return 'reviews'
  return unaided.some(({ isInTerminal }) => isInTerminal) ? undefined : 'terminal'
}

function levelOf(results: readonly Result[], lessons: readonly string[]): Level {
  if (results.length === 0) return 'untried'
  const misses = missesIn(results).length
  if (misses > 0) return misses > results.length - misses ? 'weak' : 'learning'
  const byLesson = lessons.map((id) => results.filter(({ lesson }) => lesson === id))
  if (byLesson.every((ofLesson) => needOf(ofLesson) === undefined)) return 'solid'
  const isCovered = byLesson.every(({ length }) => length > 0)
  return isCovered && results.every(({ source }) => source === 'placement') ? 'assumed' : 'learning'
}

export function skillOfLesson(id: string, all: readonly Result[]): Skill {
  const results = all.filter(({ lesson }) => lesson === id)
  return { level: levelOf(results, [id]), results }
}

/** An exam task counts only for the competencies that list it, because its lesson may teach several. */
export function skillOfCompetency(competency: Competency, all: readonly Result[]): Skill {
  const { lessons, tasks } = competency
  const results = all.filter(
    ({ source, lesson = '', exercise = '' }) =>
      tasks.includes(exercise) || (source !== 'exam' && lessons.includes(lesson)),
  )
  const isRepeated = ({ promise }: Result, index: number): boolean =>
    promise !== undefined && results.findIndex((other) => other.promise === promise) < index
  return { level: levelOf(results, lessons), results: results.filter((result, index) => !isRepeated(result, index)) }
}

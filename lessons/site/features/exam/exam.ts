/**
 * The state of an exam attempt: visited and flagged questions, remaining time, and grades. It is saved in
 * localStorage with the questions' clusters, so it survives a closed tab.
 *
 * An exam gives less help than a drill. `why` and `hint` work only in the review of the finished exam, and the Map
 * names no symptoms. Strict mode has no Browser tab either.
 */
import { draw } from '#engine/std/draw.ts'
import { exerciseIdOf } from '#exercises/scene-names.ts'
import { defineStore, type Store } from '../../platform/define-store.ts'
import { migrateTabStorage } from '../../platform/storage.ts'
import { sessionStore } from '../../session/saved-session.ts'
import type { Graded } from '../../session/worker/exercise.ts'
import { type Blueprint, drawSitting, type EarlierSittings, type Sitting } from './sitting.ts'

export interface ExamRun {
  /** The name of each question's initial cluster, with its version and variant. `first` stands for the first version of the exam. */
  readonly presets: readonly string[] | 'first'
  /** The points of each question in this attempt, by id. A question that is not listed has those of its exercise.yaml. */
  readonly points: Sitting['points']
  /** The attempts before this one, whose questions a retake avoids. */
  readonly earlier: EarlierSittings
  /** Hides everything that the real exam does not offer, such as the map and undo. */
  readonly strict: boolean
  /** The number of the attempt. It seeds the clusters and the question order. */
  readonly seed: number
  /** The wall-clock deadline. Absent while paused. */
  readonly until?: number
  /** The time that remained at the last pause. */
  readonly leftMillis: number
  /** The id of the current question. */
  readonly open: string
  readonly seen: readonly string[]
  readonly flagged: readonly string[]
  /** Each question's grade. Absent if it was not attempted, or has not been graded yet. */
  readonly found: Readonly<Record<string, Graded | undefined>>
  readonly over: boolean
  /** The attempted questions that have not been graded since the exam ended. */
  readonly ungraded: readonly string[]
  /** The question being practised after the exam. */
  readonly practised?: string
}

export interface ScoredQuestion {
  readonly id: string
  readonly domain: string
  readonly points: number
}

const MINUTE_MILLIS = 60_000

/** The storage key of a question's session. */
export const workspaceName = (id: string, practised: boolean): string => `exams/${practised ? 'practice/' : ''}${id}`

/** Undefined if the user has done nothing in the question's cluster during this attempt. */
export const savedSessionOf = (id: string): string | undefined => sessionStore.at(workspaceName(id, false)).text()

export const shuffleQuestions = <T extends { readonly id: string }>(
  questions: readonly T[],
  seed: number,
): readonly T[] => questions.toSorted((a, b) => draw(seed, 'question', a.id) - draw(seed, 'question', b.id))

/**
 * An attempt that began before strict mode existed continues without it. One that has ended keeps its grades, and one
 * that has not is graded again when it ends. One from before there were pools keeps its questions and their own points.
 */
function readRun(stored: unknown, version: number): ExamRun | undefined {
  const run: Partial<ExamRun> = {
    ...Object(stored),
    ...(version < 2 && { strict: false }),
    ...(version < 3 && { presets: 'first', ungraded: [] }),
    ...(version < 4 && { points: {}, earlier: [] }),
  }
  return isRun(run) ? run : undefined
}

const isRun = (run: Partial<ExamRun>): run is ExamRun =>
  typeof run.open === 'string' &&
  [run.seed, run.leftMillis].every(Number.isFinite) &&
  [run.seen, run.flagged, run.ungraded, run.earlier].every(Array.isArray) &&
  run.earlier!.every(Array.isArray) &&
  run.points instanceof Object &&
  (run.presets === 'first' || Array.isArray(run.presets)) &&
  run.found instanceof Object

export const examStore: Store<ExamRun> = defineStore({ key: 'exam.*', version: 4, opensUntagged: true, read: readRun })

export const runName = (exam: string): string => examStore.at(exam).name

/** The saved attempt. Undefined if there is none, or if it is unreadable. */
export function loadRun(exam: string): ExamRun | undefined {
  migrateTabStorage()
  return examStore.at(exam).load()
}

export const saveRun = (exam: string, run: ExamRun): boolean => examStore.at(exam).save(run)

/** Discards the clusters of the questions, and those of their practice. */
export function discardSessions(ids: readonly string[]): void {
  for (const id of ids)
    for (const practised of [true, false]) sessionStore.at(workspaceName(id, practised)).save(undefined)
}

/** A retake avoids the questions and variants of this many attempts. */
const REMEMBERED_SITTINGS = 8

function sittingsUntil(run: ExamRun | undefined): EarlierSittings {
  if (!run || run.presets === 'first') return []
  return [run.presets, ...run.earlier].slice(0, REMEMBERED_SITTINGS)
}

/**
 * The attempt that follows `before`, paused until its questions are loaded. `sittingSeed` chooses the questions and their
 * variants. The clusters keep small seeds, because the solutions are tested with those.
 */
export function newRun(
  blueprint: Blueprint,
  before: ExamRun | undefined,
  strict: boolean,
  sittingSeed = Math.floor(Math.random() * 2 ** 31),
): ExamRun {
  const seed = (before?.seed ?? 0) + 1
  const earlier = sittingsUntil(before)
  const { presets, points } = drawSitting(blueprint, sittingSeed, earlier)
  const questions = presets.map((preset) => ({ id: exerciseIdOf(preset) }))
  const { id } = shuffleQuestions(questions, seed)[0]!
  return {
    presets,
    points,
    earlier,
    strict,
    seed,
    leftMillis: blueprint.minutes * MINUTE_MILLIS,
    open: id,
    seen: [id],
    flagged: [],
    found: {},
    over: false,
    ungraded: [],
  }
}

/** Gives each question the points that it has in this attempt. */
export const withPoints = <T extends ScoredQuestion>(questions: readonly T[], { points }: ExamRun): readonly T[] =>
  questions.map((question) => ({ ...question, points: points[question.id] ?? question.points }))

export const remainingTime = ({ until, leftMillis }: ExamRun): number =>
  until === undefined ? leftMillis : Math.max(0, until - Date.now())

export const isPaused = ({ until }: ExamRun): boolean => until === undefined

export function pause({ until: _, ...run }: ExamRun, leftMillis: number): ExamRun {
  return { ...run, leftMillis }
}

export const resume = (run: ExamRun): ExamRun => ({ ...run, until: Date.now() + run.leftMillis })

/**
 * Ends the attempt and queues every attempted question for grading. Grades saved by an earlier release count until
 * then.
 */
export function endRun(run: ExamRun): ExamRun {
  const ungraded = run.seen.filter((id) => savedSessionOf(id) !== undefined)
  return { ...pause(run, remainingTime(run)), over: true, ungraded }
}

export const withGrade = (run: ExamRun, id: string, graded: Graded): ExamRun => ({
  ...run,
  found: { ...run.found, [id]: graded },
  ungraded: run.ungraded.filter((other) => other !== id),
})

export const openQuestion = (run: ExamRun, id: string): ExamRun => ({
  ...run,
  open: id,
  seen: [...new Set([...run.seen, id])],
})

export const toggleFlag = (run: ExamRun): ExamRun => ({
  ...run,
  flagged: run.flagged.includes(run.open) ? run.flagged.filter((id) => id !== run.open) : [...run.flagged, run.open],
})

/** A partly solved question earns partial points. */
export const pointsFor = ({ points }: ScoredQuestion, found: Graded | undefined): number =>
  found?.loaded ? (points * found.score.got) / found.score.of : 0

/** `1:59:07` */
export function formatTime(millis: number): string {
  const seconds = Math.ceil(millis / 1000)
  const pad = (part: number) => String(part).padStart(2, '0')
  return `${Math.floor(seconds / 3600)}:${pad(Math.floor(seconds / 60) % 60)}:${pad(seconds % 60)}`
}

export interface DomainScore {
  readonly domain: string
  readonly got: number
  readonly of: number
}

/** Sorted by weight, highest first. */
export function scoresByDomain(questions: readonly ScoredQuestion[], { found }: ExamRun): readonly DomainScore[] {
  const scores = [...new Set(questions.map(({ domain }) => domain))].map((domain) => {
    const inDomain = questions.filter((question) => question.domain === domain)
    return {
      domain,
      got: inDomain.reduce((sum, question) => sum + pointsFor(question, found[question.id]), 0),
      of: inDomain.reduce((sum, { points }) => sum + points, 0),
    }
  })
  return scores.toSorted((a, b) => b.of - a.of)
}

const sumOf = (scores: readonly DomainScore[]): number => scores.reduce((sum, { got }) => sum + got, 0)

/** Rounds down, with a tolerance for floating-point error. */
export const totalOf = (scores: readonly DomainScore[]): number => Math.floor(sumOf(scores) + 1e-6)

/** The sum to one decimal place, if the total drops a fraction of it. It never reaches the next whole point. */
export function fractionalTotalOf(scores: readonly DomainScore[]): string | undefined {
  const total = totalOf(scores)
  const tenths = Math.min(9, Math.round((sumOf(scores) - total) * 10))
  return tenths > 0 ? `${total}.${tenths}` : undefined
}

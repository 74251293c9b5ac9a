/**
 * The learner's answers to review tasks and quizzes, and the latest placement test, stored in localStorage. Only answers
 * are stored: the schedule is computed from them, so the records of two browsers merge without loss.
 */
import { groupBy } from '#engine/std/group-by.ts'
import { defineStore, fieldsOf, type Store } from '../../platform/define-store.ts'
import { isCount } from '../../platform/shapes.ts'
import { PRACTICE_KEY } from './storage-key.ts'

const OUTCOMES = ['solved', 'helped', 'repaired', 'failed', 'skipped'] as const

/** `helped` is solved after asking `why`, and `repaired` after changing what had to stay. `skipped` is "I do not know". */
export type Outcome = (typeof OUTCOMES)[number]

export const isSolved = ({ outcome }: { readonly outcome: Outcome }): boolean =>
  outcome !== 'failed' && outcome !== 'skipped'

export const DAY_MILLIS = 86_400_000

export interface TaskAnswer {
  readonly task: string
  /** In milliseconds since 1970, like every time here. */
  readonly at: number
  readonly outcome: Outcome
  readonly source: 'review' | 'placement'
  /** The variant that was shown. Format 1 has none. */
  readonly variant?: number | undefined
  /** The position of a prediction's right option. It is kept where a record has it, but no longer written. */
  readonly position?: number | undefined
}

export interface QuizAnswer {
  readonly lesson: string
  /** The question's position in the lesson, and the selected choice's in the question, both from 0. */
  readonly question: number
  readonly choice: number
  /** The time and the result of the first try. */
  readonly at: number
  readonly isCorrect: boolean
}

/** A finished test. */
export interface Placement {
  readonly startedAt: number
  /** The page that it recommends. */
  readonly start: string
}

export interface PracticeRecord {
  /** Oldest first. */
  readonly answers: readonly TaskAnswer[]
  readonly quizzes: readonly QuizAnswer[]
  readonly placement?: Placement | undefined
  /** The start of the latest test. It is unfinished if this is later than the start of `placement`. */
  readonly testStartedAt?: number | undefined
}

const MAX_ANSWERS_PER_TASK = 30
/** The first day of the year 3000. Intervals that are added to a later time could leave the range of dates. */
const MAX_TIME = 32_503_680_000_000

const isTime = (value: unknown): value is number => isCount(value) && value < MAX_TIME

function readAnswer(value: unknown): readonly TaskAnswer[] {
  const { task, at, outcome, source, variant, position } = fieldsOf(value)
  const known = OUTCOMES.find((one) => one === outcome)
  if (typeof task !== 'string' || !isTime(at) || !known) return []
  return [
    {
      task,
      at,
      outcome: known,
      source: source === 'placement' ? source : 'review',
      ...(isCount(variant) && { variant }),
      ...(isCount(position) && { position }),
    },
  ]
}

function readQuizAnswer(value: unknown): readonly QuizAnswer[] {
  const { lesson, question, choice, at, isCorrect } = fieldsOf(value)
  if (typeof lesson !== 'string' || !isCount(question) || !isCount(choice) || !isTime(at)) return []
  return [{ lesson, question, choice, at, isCorrect: isCorrect === true }]
}

function readPlacement(value: unknown): Placement | undefined {
  const { startedAt, start } = fieldsOf(value)
  return isTime(startedAt) && typeof start === 'string' ? { startedAt, start } : undefined
}

/** Skips damaged answers. */
function readPractice(stored: unknown, version: number): PracticeRecord | undefined {
  const { answers, quizzes, placement, testStartedAt } = fieldsOf(stored)
  if (!Array.isArray(answers) || !Array.isArray(quizzes)) return undefined
  // In format 1, `placement` is the latest test, even an unfinished one.
  const startedAt = version === 1 ? fieldsOf(placement).startedAt : testStartedAt
  return {
    answers: answers.flatMap(readAnswer),
    quizzes: quizzes.flatMap(readQuizAnswer),
    placement: readPlacement(placement),
    testStartedAt: isTime(startedAt) ? startedAt : undefined,
  }
}

export const practiceStore: Store<PracticeRecord> = defineStore({
  key: PRACTICE_KEY,
  format: 'kubefold practice',
  version: 2,
  protects: 'later-versions',
  read: readPractice,
})

const EMPTY: PracticeRecord = practiceStore.tagged({ answers: [], quizzes: [] })

export const loadPractice = (): PracticeRecord => practiceStore.load() ?? EMPTY

const byTime = (one: { readonly at: number }, other: { readonly at: number }): number => one.at - other.at

/** The latest item with each key, oldest first. Of two with the same time, the one that is listed later wins. */
const latestOfEach = <Item extends { readonly at: number }>(
  items: readonly Item[],
  keyOf: (item: Item) => string,
): readonly Item[] => [...new Map(items.toSorted(byTime).map((item) => [keyOf(item), item])).values()].sort(byTime)

function laterPlacement(stored: Placement | undefined, added: Placement | undefined): Placement | undefined {
  if (!stored || !added) return stored ?? added
  return stored.startedAt > added.startedAt ? stored : added
}

export function mergePractice(stored: PracticeRecord, added: Partial<PracticeRecord>): PracticeRecord {
  const { answers = [], quizzes = [], placement, testStartedAt = 0 } = added
  const distinct = latestOfEach([...stored.answers, ...answers], ({ task, at }) => `${task} ${at}`)
  const byTask = [...groupBy(distinct, ({ task }) => task).values()]
  return {
    answers: byTask.flatMap((ofTask) => ofTask.slice(-MAX_ANSWERS_PER_TASK)).sort(byTime),
    quizzes: latestOfEach([...stored.quizzes, ...quizzes], ({ lesson, question }) => `${lesson} ${question}`),
    placement: laterPlacement(stored.placement, placement),
    testStartedAt: Math.max(stored.testStartedAt ?? 0, testStartedAt) || undefined,
  }
}

/** Merges into the stored record, which is read again so that another tab's answers are kept. Returns whether it was stored. */
export const addPractice = (added: Partial<PracticeRecord>): boolean =>
  practiceStore.save(mergePractice(loadPractice(), added))

/** The time for the start of a placement test or for an answer in it. It follows the earlier ones, even if the clock stands still or was set back. */
export function placementTime(): number {
  const { answers, testStartedAt = 0 } = loadPractice()
  return Math.max(
    Date.now(),
    (answers.findLast(({ source }) => source === 'placement')?.at ?? 0) + 1,
    testStartedAt + 1,
  )
}

/** The start of the placement test that is under way, if one is. */
export const unfinishedTest = ({ placement, testStartedAt = 0 }: PracticeRecord): number | undefined =>
  testStartedAt > (placement?.startedAt ?? 0) ? testStartedAt : undefined

/**
 * Decides which review tasks are due, with the FSRS algorithm.
 *
 * The library ts-fsrs chooses the day. A task comes back soonest after a wrong answer, and earlier than usual if the
 * learner needed a hint or `why`.
 */
import { dateChrono, defineScheduler, type Grade, Rating } from 'ts-fsrs'
import { schedulerDesiredRetentionMiddleware, schedulerMonotonicIntervalMiddleware } from 'ts-fsrs/middlewares'
import { FSRS6_DEFAULT_WEIGHTS, FSRS6Model } from 'ts-fsrs/models/fsrs-6'
import type { TaskSummary } from '#exercises/review/task.ts'
import { lessonsOf } from './catalogue.ts'
import { type Learner, studiedLessons } from './learner.ts'
import { DAY_MILLIS, type Outcome, type TaskAnswer } from './record.ts'

/**
 * Only the answers are stored, so another model would move the tasks of every learner. The monotonic middleware gives a
 * better grade a later day, up to `maximumInterval`.
 */
const scheduler = defineScheduler({ model: FSRS6Model, chrono: dateChrono })
  .use(schedulerDesiredRetentionMiddleware, schedulerMonotonicIntervalMiddleware)
  .create({
    config: {
      weights: FSRS6_DEFAULT_WEIGHTS,
      desiredRetention: 0.9,
      maximumInterval: 365,
      // A task is repeated after days, never within one review.
      fractionalDays: false,
      enableShortTerm: false,
      numRelearningSteps: 0,
    },
  })

type Card = ReturnType<typeof scheduler.newCard>

const RATINGS: Readonly<Record<Outcome, Grade>> = {
  solved: Rating.Good,
  helped: Rating.Hard,
  repaired: Rating.Hard,
  failed: Rating.Again,
  skipped: Rating.Again,
}

export const answersTo = ({ practice }: Learner, task: string): readonly TaskAnswer[] =>
  practice.answers.filter((answer) => answer.task === task).toSorted((one, other) => one.at - other.at)

function memoryAfter(answers: readonly TaskAnswer[]): Card | undefined {
  let card: Card | undefined
  for (const { at, outcome } of answers) {
    const now = new Date(at)
    card = scheduler.review({ card: card ?? scheduler.newCard({ now }), grade: RATINGS[outcome], now }).card
  }
  return card
}

/** The probability that the learner still knows what was answered. */
export function retention(answers: readonly TaskAnswer[], now: number): number {
  const card = memoryAfter(answers)
  if (!card) return 0
  const wholeDays = Math.floor((now - answers.at(-1)!.at) / DAY_MILLIS)
  return scheduler.model.forgettingCurve(card, Math.max(0, wholeDays))
}

/** Local midnight. A task is due for the whole of its day, whatever the hour at which it was answered. */
export const startOfDay = (time: number): number => new Date(time).setHours(0, 0, 0, 0)

export const answersOfToday = ({ practice, now }: Learner): readonly TaskAnswer[] =>
  practice.answers.filter(({ at }) => startOfDay(at) === startOfDay(now))

export const reviewsOfToday = (learner: Learner): readonly TaskAnswer[] =>
  answersOfToday(learner).filter(({ source }) => source === 'review')

export interface ScheduledTask {
  readonly task: TaskSummary
  /** The start of the day on which it is due. Undefined if it was never answered. */
  readonly due: number | undefined
}

/** The tasks of the lessons that the learner has worked on, in reading order. */
export function scheduledTasks(learner: Learner): readonly ScheduledTask[] {
  const studied = studiedLessons(learner)
  const lessons = lessonsOf(learner.catalogue).filter(({ id }) => studied.has(id))
  const tasks = lessons.flatMap(({ id }) => learner.catalogue.tasks.filter(({ lesson }) => lesson === id))
  return tasks.map((task) => {
    const due = memoryAfter(answersTo(learner, task.id))?.dueAt
    return { task, due: due && startOfDay(due.getTime()) }
  })
}

/** Repetitions come first, the longest overdue before the others, and then the new tasks. */
export const dueTasks = (learner: Learner): readonly ScheduledTask[] =>
  scheduledTasks(learner)
    .filter(({ due }) => due === undefined || due <= learner.now)
    .toSorted((one, other) => (one.due ?? learner.now + 1) - (other.due ?? learner.now + 1))

/** The next day on which a task is due, after today. */
export const nextDueDay = (learner: Learner): number | undefined =>
  scheduledTasks(learner)
    .flatMap(({ due }) => (due !== undefined && due > learner.now ? due : []))
    .toSorted((one, other) => one - other)[0]

/**
 * Divides the day's due tasks into reviews of about five minutes. Nothing is stored: the plan follows from what was due
 * before the day's first review, so it is the same after a reload.
 */
import { sum } from '#engine/std/lists.ts'
import type { TaskSummary } from '#exercises/review/task.ts'
import { secondsFor } from './catalogue.ts'
import type { Learner } from './learner.ts'
import { isSolved } from './record.ts'
import { answersTo, dueTasks, reviewsOfToday } from './schedule.ts'
import { missesIn, resultsOf, skillOfLesson } from './skills.ts'

const REVIEW_SECONDS = 300

export interface ReviewPlan {
  /** The tasks of the review that is under way, or else of the next one. */
  readonly tasks: readonly TaskSummary[]
  /** How many of them are answered. They come first. */
  readonly answered: number
  /** Whether an earlier review of this day is finished. */
  readonly isExtra: boolean
}

const secondsOfAll = (tasks: readonly TaskSummary[]): number => sum(tasks.map(secondsFor))

export const minutesFor = (tasks: readonly TaskSummary[]): number => Math.ceil(secondsOfAll(tasks) / 60)

/**
 * Missed tasks come first, then the lessons that had a miss and are not yet solid, and last the lessons that were passed
 * in the placement test. Among the others, a lesson's second task waits, because the first would give it away.
 */
function tasksByUrgency(learner: Learner): readonly TaskSummary[] {
  const results = resultsOf(learner)
  const due = dueTasks(learner).map(({ task }) => task)
  const answersOn = (lesson: string) => learner.practice.answers.filter(({ task }) => task.startsWith(`${lesson}/`))
  const missed = due.filter(({ id }) => !answersTo(learner, id).slice(-1).every(isSolved))
  const ofWeakLessons = due.filter(({ lesson }) => {
    const skill = skillOfLesson(lesson, results)
    return skill.level !== 'solid' && (missesIn(skill.results).length > 0 || !answersOn(lesson).every(isSolved))
  })
  const unplaced = due.filter(({ lesson }) => !answersOn(lesson).some(({ source }) => source === 'placement'))
  const firstsOf = (tasks: readonly TaskSummary[]) =>
    tasks.filter((task) => tasks.find(({ lesson }) => lesson === task.lesson) === task)
  return [...missed, ...ofWeakLessons, ...firstsOf(unplaced), ...unplaced, ...firstsOf(due), ...due]
}

function fillReview(queue: readonly TaskSummary[]): readonly TaskSummary[] {
  const tasks: TaskSummary[] = []
  for (const task of queue) if (secondsOfAll([...tasks, task]) <= REVIEW_SECONDS) tasks.push(task)
  return tasks
}

export function planReview(learner: Learner): ReviewPlan {
  const { catalogue, practice } = learner
  const today = reviewsOfToday(learner)
  const done = today.flatMap(({ task }) => catalogue.tasks.filter(({ id }) => id === task))
  const earlier = practice.answers.filter((answer) => !today.includes(answer))
  const beforeToday = { ...learner, practice: { ...practice, answers: earlier } }
  let queue = [...new Set([...done, ...tasksByUrgency(beforeToday)])]
  for (let isExtra = false; ; isExtra = true) {
    const tasks = fillReview(queue)
    const answered = tasks.filter((task) => done.includes(task)).length
    if (tasks.length === 0 || answered < tasks.length) return { tasks, answered, isExtra }
    queue = queue.filter((task) => !tasks.includes(task))
  }
}

/** The review page: what is due, then five minutes of tasks, then their results. */
import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import type { TaskSummary } from '#exercises/review/task.ts'
import { type Learner, loadLearner } from '../../features/practice/learner.ts'
import { NextStepLink } from '../../features/practice/NextStepLink.tsx'
import { nextStepFor } from '../../features/practice/next-step.ts'
import { minutesFor, planReview } from '../../features/practice/plan.ts'
import { DAY_MILLIS } from '../../features/practice/record.ts'
import { dueTasks, nextDueDay, reviewsOfToday, scheduledTasks, startOfDay } from '../../features/practice/schedule.ts'
import { PRACTICE_STRINGS } from '../../features/practice/strings.ts'
import { useLearner } from '../../features/practice/use-download.ts'
import type { Language } from '../../platform/language.ts'
import { pathTo } from '../../platform/paths.ts'
import { AnswerList } from './AnswerList.tsx'
import { Loading } from './Loading.tsx'
import { TaskRoom } from './TaskRoom.tsx'
import './practice.css'

interface Review {
  readonly tasks: readonly TaskSummary[]
  /** The position of the open task, which is past the end once the review is over. */
  readonly open: number
}

interface SectionProps {
  readonly learner: Learner
  readonly language: Language
}

/** Such as "tomorrow" or "in 3 days". */
const dayText = (day: number, now: number, language: Language): string =>
  new Intl.RelativeTimeFormat(language, { numeric: 'auto' }).format(
    Math.round((day - startOfDay(now)) / DAY_MILLIS),
    'day',
  )

function ResultsOfToday({ learner, language }: SectionProps) {
  const schedule = scheduledTasks(learner)
  const answers = reviewsOfToday(learner).flatMap((answer) => {
    const { task, due } = schedule.find((one) => one.task.id === answer.task) ?? {}
    if (!task || due === undefined) return []
    const note = PRACTICE_STRINGS[language].again(dayText(due, learner.now, language))
    return [{ task, outcome: answer.outcome, note }]
  })
  return answers.length === 0 ? null : <AnswerList answers={answers} learner={learner} language={language} />
}

function Due({ learner, language, start }: SectionProps & { readonly start: () => void }) {
  const strings = PRACTICE_STRINGS[language]
  const { tasks, answered, isExtra } = planReview(learner)
  const nextDay = nextDueDay(learner)
  if (tasks.length > 0 && isExtra && answered === 0)
    return (
      <p class="practice-actions">
        <strong>{strings.doneForToday}</strong>
        {strings.waiting(dueTasks(learner).length)}
        <button type="button" onClick={start}>
          {strings.moreReview(tasks.length)}
        </button>
      </p>
    )
  if (tasks.length > 0)
    return (
      <p class="practice-actions">
        <button type="button" class="main" onClick={start}>
          {answered === 0 ? strings.startReview : strings.continueReview}
        </button>
        {answered === 0
          ? strings.reasons.review(tasks.length, minutesFor(tasks))
          : strings.left(tasks.length - answered)}
      </p>
    )
  if (nextDay !== undefined) return <p>{strings.nothingDue(dayText(nextDay, learner.now, language))}</p>
  return (
    <p>
      {strings.nothingStudied} <a href={pathTo(language, 'placement')}>{strings.toPlacement}</a>
    </p>
  )
}

export function ReviewPage({
  language,
  children,
}: {
  readonly language: Language
  readonly children?: ComponentChildren
}) {
  const strings = PRACTICE_STRINGS[language]
  const { value: learner, retry, refresh } = useLearner(language)
  const [review, setReview] = useState<Review | undefined>(undefined)
  const task = review?.tasks[review.open]
  if (learner && review && task) {
    const goTo = (open: number) => {
      setReview({ ...review, open })
      refresh()
    }
    return (
      <TaskRoom
        key={task.id}
        task={task}
        learner={learner}
        source="review"
        language={language}
        position={strings.taskOf(review.open + 1, review.tasks.length)}
        progress={review.open / review.tasks.length}
        next={() => goTo(review.open + 1)}
        stop={() => goTo(review.tasks.length)}
      />
    )
  }
  const start = () => {
    const { tasks, answered } = planReview(loadLearner(learner!.catalogue))
    setReview({ tasks, open: answered })
    refresh()
  }
  const step = learner && nextStepFor(learner)
  return (
    <>
      {!review && children}
      <div class="practice not-content" data-pagefind-ignore>
        {!learner && <Loading retry={retry} language={language} />}
        {learner && <ResultsOfToday learner={learner} language={language} />}
        {learner && <Due learner={learner} language={language} start={start} />}
        {step && step.type !== 'review' && <NextStepLink step={step} language={language} />}
        <a href={pathTo(language, 'skills')}>{strings.toSkills}</a>
      </div>
    </>
  )
}

/**
 * An exam in progress: the current question with its cluster, the question list and the timer. No feedback is shown
 * until the end.
 */
import { useEffect, useRef, useState } from 'preact/hooks'
import {
  type ExamRun,
  endRun,
  formatTime,
  isPaused,
  openQuestion,
  pause,
  remainingTime,
  resume,
  shuffleQuestions,
  toggleFlag,
} from '../../features/exam/exam.ts'
import type { Translate } from '../../features/exam/exam-strings.ts'
import type { Question } from '../../features/exam/questions.ts'
import { Introduction } from '../../features/tasks/Introduction.tsx'
import { Task } from '../../features/tasks/Task.tsx'
import { sendCommand, sessionQueries } from '../../session/cluster-worker.ts'
import { showPane } from '../../session/panes.ts'
import { StorageNotice } from '../../session/StorageNotice.tsx'
import { getState } from '../../session/state.ts'
import { STRINGS } from '../../ui/strings.ts'
import { type AttemptedExam, type ExamProps, QuestionWorkspace } from './ExamRoom.tsx'

const MAX_LEAVING_MILLIS = 15_000

/** Pasted lines may still be waiting for the terminal. They are saved with the session only once they are entered. */
async function finishInput(): Promise<void> {
  const { frame, crashed, requestedUrl } = getState()
  if (!frame || crashed !== undefined || requestedUrl !== undefined) return
  sendCommand({ type: 'finishInput' })
  const saved = Promise.allSettled([sessionQueries.commandsApplied()])
  await Promise.race([saved, new Promise((resolve) => setTimeout(resolve, MAX_LEAVING_MILLIS))])
}

/** Saves the open question before leaving it. The controls are disabled meanwhile. */
function useLeaveQuestion({ change }: ExamProps) {
  const [isLeaving, setLeaving] = useState(false)
  const leave = async (next: (run: ExamRun) => ExamRun) => {
    setLeaving(true)
    await finishInput()
    change(next)
    setLeaving(false)
  }
  return { isLeaving, leave }
}

/** The remaining time. The exam ends at zero, but not while a question is being saved. */
function useClock(run: ExamRun, isLeaving: boolean, end: () => void): number {
  const [remaining, setRemaining] = useState(() => remainingTime(run))
  useEffect(() => {
    const check = () => setRemaining(remainingTime(run))
    check()
    if (isPaused(run)) return
    const timer = setInterval(check, 500)
    return () => clearInterval(timer)
  }, [run.until])
  useEffect(() => {
    if (remaining === 0 && !isLeaving) end()
  }, [remaining === 0, isLeaving])
  return remaining
}

const ANNOUNCED_MINUTES: readonly number[] = [60, 30, 10, 5, 1]

/** Screen readers announce the time only at certain minutes. */
function Clock({ remaining, strings }: { readonly remaining: number; readonly strings: Translate }) {
  const minutes = Math.ceil(remaining / 60_000)
  return (
    <>
      <span
        class={`exam-clock${minutes <= 10 ? ' late' : ''}`}
        role="timer"
        aria-live="off"
        aria-label={strings('timeLeft')}
      >
        {formatTime(remaining)}
      </span>
      <span class="visually-hidden" role="status">
        {ANNOUNCED_MINUTES.includes(minutes) ? strings('minutesLeft', { minutes }) : ''}
      </span>
    </>
  )
}

interface EndProps {
  readonly run: ExamRun
  readonly questions: number
  readonly remaining: number
  readonly end: () => void
  readonly disabled: boolean
  readonly strings: Translate
}

function EndExamButton({ run, questions, remaining, end, disabled, strings }: EndProps) {
  const dialog = useRef<HTMLDialogElement>(null)
  const facts = { time: formatTime(remaining), unseen: questions - run.seen.length, flagged: run.flagged.length }
  return (
    <>
      <button type="button" disabled={disabled} onClick={() => dialog.current?.showModal()}>
        {strings('end')}
      </button>
      <dialog ref={dialog} class="help exam-end" aria-label={strings('endConfirm')}>
        <strong>{strings('endConfirm')}</strong>
        <p>{strings('endHelp', facts)}</p>
        <form method="dialog">
          <button type="submit">{strings('stay')}</button>
          <button type="submit" class="main" onClick={end}>
            {strings('endNow')}
          </button>
        </form>
      </dialog>
    </>
  )
}

interface ListProps {
  readonly questions: readonly Question[]
  readonly run: ExamRun
  readonly go: (id: string) => void
  readonly disabled: boolean
  readonly strings: Translate
}

function QuestionList({ questions, run, go, disabled, strings }: ListProps) {
  const stateOf = (id: string) => ({ isSeen: run.seen.includes(id), isFlagged: run.flagged.includes(id) })
  return (
    <nav class="question-list" aria-label={strings('questions')}>
      {questions.map(({ id }, at) => {
        const { isSeen, isFlagged } = stateOf(id)
        const labels = [
          strings('place', { place: at + 1, questions: questions.length }),
          ...(isSeen ? [strings('isSeen')] : []),
          ...(isFlagged ? [strings('isFlagged')] : []),
        ]
        return (
          <button
            key={id}
            type="button"
            class={`${isSeen ? 'seen' : ''}${isFlagged ? ' flagged' : ''}`}
            aria-current={id === run.open ? 'step' : undefined}
            aria-label={labels.join(', ')}
            title={labels.join(', ')}
            onClick={() => go(id)}
            disabled={disabled}
          >
            {at + 1}
          </button>
        )
      })}
    </nav>
  )
}

/** The question's tasks and answer fields. The title takes focus, so screen readers announce it. */
function QuestionText({
  question,
  place,
  exam,
  strings,
}: {
  question: Question
  place: number
  exam: AttemptedExam
  strings: Translate
}) {
  const title = useRef<HTMLHeadingElement>(null)
  useEffect(() => title.current?.focus(), [question.id])
  const { prose, points } = question
  return (
    <>
      <p class="lesson-line">{strings('worth', { place, questions: exam.questions.length, points })}</p>
      <h2 ref={title} tabIndex={-1}>
        {prose.title}
      </h2>
      <Introduction prose={prose} />
      <ol class="tasks">
        {prose.tasks.map((task) => (
          <Task
            key={`${question.id}/${task.id}`}
            task={task}
            state={undefined}
            feedback={undefined}
            strings={STRINGS[exam.language]}
          />
        ))}
      </ol>
    </>
  )
}

const Paused = ({ exam, change, strings }: ExamProps) => (
  <div class="exam-pause">
    <StorageNotice strings={STRINGS[exam.language]} />
    <h2>{strings('paused')}</h2>
    <p>{strings('pausedHelp')}</p>
    <button type="button" class="main" onClick={() => change(resume)}>
      {strings('resume')}
    </button>
  </div>
)

interface OpenProps extends ExamProps {
  readonly questions: readonly Question[]
  readonly go: (id: string) => void
  readonly isLeaving: boolean
}

/** The current question and its cluster. */
function OpenQuestion({ exam, run, change, strings, questions, go, isLeaving }: OpenProps) {
  const at = questions.findIndex(({ id }) => id === run.open)
  const step = (by: number) => {
    const other = questions[at + by]
    return { onClick: () => other && go(other.id), disabled: isLeaving || !other }
  }
  return (
    <>
      <div class="prose">
        <QuestionList questions={questions} run={run} go={go} disabled={isLeaving} strings={strings} />
        <QuestionText question={questions[at]!} place={at + 1} exam={exam} strings={strings} />
        <footer class="question-steps">
          <button type="button" {...step(-1)}>
            ← {strings('previous')}
          </button>
          <button type="button" aria-pressed={run.flagged.includes(run.open)} onClick={() => change(toggleFlag)}>
            ⚑ {strings('flag')}
          </button>
          <button type="button" {...step(1)}>
            {strings('next')} →
          </button>
        </footer>
      </div>
      <QuestionWorkspace question={questions[at]!} run={run} exam={exam} />
    </>
  )
}

export function ExamAttempt(props: ExamProps) {
  const { exam, run, strings } = props
  const { isLeaving, leave } = useLeaveQuestion(props)
  const stop = (now: ExamRun) => pause(now, remainingTime(now))
  const end = () => void leave(endRun)
  const remaining = useClock(run, isLeaving, end)
  const questions = shuffleQuestions(exam.questions, run.seed)
  const go = (id: string) => {
    if (id === run.open) return
    showPane('lesson')
    void leave((now) => openQuestion(now, id))
  }
  return (
    <div class={`exam-room not-content${isPaused(run) ? '' : ' lesson-page'}`} aria-busy={isLeaving}>
      <header class="exam-bar">
        <Clock remaining={remaining} strings={strings} />
        {run.strict && <span class="quiet">{strings('strict')}</span>}
        {!isPaused(run) && (
          <button type="button" disabled={isLeaving} onClick={() => void leave(stop)}>
            {strings('pause')}
          </button>
        )}
        <EndExamButton
          run={run}
          questions={questions.length}
          remaining={remaining}
          end={end}
          disabled={isLeaving}
          strings={strings}
        />
      </header>
      {isPaused(run) ? <Paused {...props} /> : <OpenQuestion {...props} {...{ questions, go, isLeaving }} />}
    </div>
  )
}

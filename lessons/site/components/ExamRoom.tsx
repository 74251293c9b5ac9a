/**
 * The exam page: the introduction, the timed questions, and the result. Afterwards, each question can be practised as a
 * regular exercise.
 */
import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import { type ExamRun, loadRun, newRun, saveRun, stageName } from '../page/exam.ts'
import { examTranslator, type Translate } from '../page/exam-strings.ts'
import { progressIn } from '../page/progress.ts'
import type { Language } from '../page/strings.ts'
import { ExamAttempt } from './ExamAttempt.tsx'
import { ExamResult } from './ExamResult.tsx'
import { ExercisePanel } from './ExercisePanel.tsx'
import type { Question } from './exercise-texts.ts'
import { Stage } from './Stage.tsx'
import '../styles/exam.css'

export interface Exam {
  readonly id: string
  readonly pass: number
  readonly minutes: number
  readonly questions: readonly Question[]
  readonly language: Language
}

/** The props that all exam screens share. */
export interface ExamProps {
  readonly exam: Exam
  readonly run: ExamRun
  readonly change: (next: (run: ExamRun) => ExamRun) => void
  readonly begin: () => void
  readonly strings: Translate
}

function useRun({ id, questions, minutes }: Exam) {
  const [run, setRun] = useState<ExamRun | undefined>(undefined)
  useLayoutEffect(() => setRun(loadRun(id, questions)), [])
  const change = (next: (run: ExamRun) => ExamRun) =>
    setRun((before) => {
      const after = next(before!)
      saveRun(id, after)
      return after
    })
  return { run, change, begin: () => change((before) => newRun(questions, (before?.seed ?? 0) + 1, minutes)) }
}

function ExamIntro({ exam, begin, strings }: Omit<ExamProps, 'run' | 'change'>) {
  const [points, setPoints] = useState(0)
  useLayoutEffect(() => setPoints(progressIn(exam.id).points ?? 0), [])
  return (
    <div class="exam-intro not-content">
      <p>{strings('awaits', { questions: exam.questions.length, minutes: exam.minutes, pass: exam.pass })}</p>
      <button type="button" class="main" onClick={begin}>
        {strings('start')}
      </button>
      {points > 0 && <p class="quiet">{strings('reached', { points })}</p>}
    </div>
  )
}

export const QuestionStage = ({
  question: { id, preset },
  run,
  exam,
}: { readonly question: Question } & Pick<ExamProps, 'run' | 'exam'>) => (
  <Stage key={id} name={stageName(id, run.over)} language={exam.language} origin={{ preset, seed: run.seed }} exam />
)

function Practice({ exam, run, change, strings }: ExamProps) {
  const question = exam.questions.find(({ id }) => id === run.practised)!
  return (
    <div class="exam-room lesson-page not-content">
      <header class="exam-bar">
        <button type="button" onClick={() => change(({ practised: _, ...rest }) => rest)}>
          ← {strings('back')}
        </button>
      </header>
      <div class="prose">
        <ExercisePanel exercise={question.id} language={exam.language} prose={question.prose} />
      </div>
      <QuestionStage question={question} run={run} exam={exam} />
    </div>
  )
}

export function ExamRoom({ exam, children }: { readonly exam: Exam; readonly children?: ComponentChildren }) {
  const { run, change, begin } = useRun(exam)
  const strings = examTranslator(exam.language)
  if (!run)
    return (
      <>
        {children}
        <ExamIntro exam={exam} begin={begin} strings={strings} />
      </>
    )
  const Screen = run.practised !== undefined ? Practice : run.over ? ExamResult : ExamAttempt
  return <Screen exam={exam} run={run} change={change} begin={begin} strings={strings} />
}

/**
 * The exam page: the introduction, the timed questions, and the result. Afterwards, each question can be practised as a
 * regular exercise.
 */
import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { exerciseIdOf } from '#exercises/scene-names.ts'
import {
  discardSessions,
  type ExamRun,
  loadRun,
  newRun,
  resume,
  runName,
  saveRun,
  workspaceName,
} from '../../features/exam/exam.ts'
import { examTranslator, type Translate } from '../../features/exam/exam-strings.ts'
import type { Question } from '../../features/exam/questions.ts'
import type { Blueprint } from '../../features/exam/sitting.ts'
import { ExercisePanel } from '../../features/exercise/ExercisePanel.tsx'
import { progressIn } from '../../features/progress/progress.ts'
import { Explanation } from '../../features/tasks/Explanation.tsx'
import type { Language } from '../../platform/language.ts'
import { readArea, store, watchOtherTabs } from '../../platform/storage.ts'
import { sessionName } from '../../session/saved-session.ts'
import { getState, subscribe } from '../../session/state.ts'
import { Workspace } from '../../workspace/Workspace.tsx'
import { ExamAttempt } from './ExamAttempt.tsx'
import { ExamGrading } from './ExamGrading.tsx'
import { ExamStart } from './ExamStart.tsx'
import { useAttemptedQuestions } from './use-attempted-questions.ts'
import '../../ui/styles/exam.css'

export interface LessonLink {
  readonly title: string
  readonly href: string
}

export interface Exam extends Blueprint {
  readonly id: string
  readonly pass: number
  /** The lessons that the questions refer to, by page id. */
  readonly lessons: Readonly<Record<string, LessonLink>>
  readonly language: Language
}

/** An exam with the questions of the attempt. */
export interface AttemptedExam extends Exam {
  readonly questions: readonly Question[]
}

/** The props that all exam screens share. */
export interface ExamProps {
  readonly exam: AttemptedExam
  readonly run: ExamRun
  readonly change: (next: (run: ExamRun) => ExamRun) => void
  /** Starts a new attempt. If its questions cannot be loaded, it changes nothing and resolves to false. */
  readonly begin: (strict: boolean) => Promise<boolean>
  readonly strings: Translate
}

/** The attempt. A tab stops taking part as soon as another one changes the attempt or the open question's cluster. */
function useRun(exam: Exam) {
  const { id, pool } = exam
  const [run, setRun] = useState<ExamRun | undefined>(undefined)
  const { attempted, load } = useAttemptedQuestions(exam, run)
  const [isElsewhere, setElsewhere] = useState(false)
  const latest = useRef<{ readonly run: ExamRun | undefined; readonly stored: string | undefined }>()
  const stored = () => readArea('localStorage', runName(id))
  const show = (next: ExamRun | undefined) => {
    latest.current = { run: next, stored: stored() }
    setRun(next)
    setElsewhere(false)
  }
  const reload = () => show(loadRun(id))
  useLayoutEffect(reload, [])
  useLayoutEffect(() => watchOtherTabs(runName(id), () => setElsewhere(true)), [])
  useLayoutEffect(
    () => subscribe(() => getState().hasConflict && isRunning(latest.current?.run) && setElsewhere(true)),
    [],
  )
  const change = (next: (run: ExamRun) => ExamRun) => {
    if (stored() !== latest.current?.stored) return setElsewhere(true)
    const after = next(latest.current!.run!)
    saveRun(id, after)
    show(after)
  }
  const questionIds = () => [
    ...pool.map(({ preset }) => exerciseIdOf(preset)),
    ...(attempted.questions ?? []).map((question) => question.id),
  ]
  const continueHere = () => {
    const names = [runName(id), ...questionIds().map((question) => sessionName(workspaceName(question, false)))]
    for (const name of names) if (readArea('localStorage', name) !== undefined) store('sessionStorage', name, undefined)
    reload()
  }
  const begin = async (strict: boolean) => {
    const next = newRun(exam, latest.current?.run, strict)
    if (!(await load(next))) return false
    change(() => {
      discardSessions(questionIds())
      return resume(next)
    })
    return true
  }
  return { run, attempted, isElsewhere, continueHere, change, begin }
}

const isRunning = (run: ExamRun | undefined): boolean => run !== undefined && !run.over

const Elsewhere = ({ continueHere, strings }: { readonly continueHere: () => void; readonly strings: Translate }) => (
  <div class="exam-intro not-content" role="status">
    <p>{strings('elsewhere')}</p>
    <button type="button" class="main" onClick={continueHere}>
      {strings('continueHere')}
    </button>
  </div>
)

const QuestionsMissing = ({ begin, strings }: Pick<ExamProps, 'begin' | 'strings'>) => (
  <div class="exam-intro not-content">
    <p role="alert">{strings('questionsMissing')}</p>
    <ExamStart label={strings('retake')} begin={begin} strings={strings} />
  </div>
)

function ExamIntro({ exam, begin, strings }: Pick<ExamProps, 'begin' | 'strings'> & { readonly exam: Exam }) {
  const [points, setPoints] = useState(0)
  useLayoutEffect(() => setPoints(progressIn(exam.id).points ?? 0), [])
  return (
    <div class="exam-intro not-content">
      <p>{strings('overview', { questions: exam.size, minutes: exam.minutes, pass: exam.pass })}</p>
      <ExamStart label={strings('start')} begin={begin} strings={strings} />
      {points > 0 && <p class="quiet">{strings('bestScore', { points })}</p>}
    </div>
  )
}

export const QuestionWorkspace = ({
  question: { id, preset },
  run,
  exam,
}: { readonly question: Question } & Pick<ExamProps, 'run' | 'exam'>) => (
  <Workspace
    key={id}
    name={workspaceName(id, run.over)}
    language={exam.language}
    origin={{ preset, seed: run.seed }}
    kind={run.over ? 'exam-review' : run.strict ? 'strict-exam' : 'exam'}
  />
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
        <ExercisePanel exercise={question.id} language={exam.language} prose={question.prose} isExam>
          <Explanation prose={question.prose} language={exam.language} />
        </ExercisePanel>
      </div>
      <QuestionWorkspace question={question} run={run} exam={exam} />
    </div>
  )
}

export function ExamRoom({ exam, children }: { readonly exam: Exam; readonly children?: ComponentChildren }) {
  const { run, attempted, isElsewhere, continueHere, change, begin } = useRun(exam)
  const strings = examTranslator(exam.language)
  if (isElsewhere) return <Elsewhere continueHere={continueHere} strings={strings} />
  if (!run)
    return (
      <>
        {children}
        <ExamIntro exam={exam} begin={begin} strings={strings} />
      </>
    )
  if (attempted.hasFailed) return <QuestionsMissing begin={begin} strings={strings} />
  if (!attempted.questions)
    return (
      <p class="exam-intro quiet" role="status">
        {strings('loading')}
      </p>
    )
  const Screen = run.practised !== undefined ? Practice : run.over ? ExamGrading : ExamAttempt
  return (
    <Screen
      exam={{ ...exam, questions: attempted.questions }}
      run={run}
      change={change}
      begin={begin}
      strings={strings}
    />
  )
}

/** The exam result: the score by domain and by question, and the reason for each failed task. */
import { useEffect, useRef } from 'preact/hooks'
import { fractionalTotalOf, pointsFor, scoresByDomain, shuffleQuestions, totalOf } from '../../features/exam/exam.ts'
import type { ExamStringKey, Translate } from '../../features/exam/exam-strings.ts'
import type { Question } from '../../features/exam/questions.ts'
import { SubmissionForm } from '../../features/submission/SubmissionForm.tsx'
import { SUBMISSION_STRINGS } from '../../features/submission/strings.ts'
import { Explanation } from '../../features/tasks/Explanation.tsx'
import { Introduction } from '../../features/tasks/Introduction.tsx'
import { Task } from '../../features/tasks/Task.tsx'
import { feedbackFor } from '../../features/tasks/task-feedback.ts'
import type { Language } from '../../platform/language.ts'
import { StorageNotice } from '../../session/StorageNotice.tsx'
import type { Graded } from '../../session/worker/exercise.ts'
import { STRINGS } from '../../ui/strings.ts'
import type { ExamProps, LessonLink } from './ExamRoom.tsx'
import { ExamStart } from './ExamStart.tsx'

const formatPoints = (points: number): string => String(Number(points.toFixed(1)))

interface ResultProps {
  readonly question: Question
  readonly found: Graded | undefined
  readonly isUngraded: boolean
  readonly language: Language
  readonly lesson: LessonLink | undefined
  readonly practise: () => void
  readonly strings: Translate
}

/** Explains a failed task. A task that depends on another refers to it by number. */
function reasonFor(id: string, { found, question: { prose }, language }: ResultProps): string | undefined {
  const results = found?.tasks ?? []
  const task = results.find((one) => one.id === id)
  return task && feedbackFor(task, results, prose.messages, language)
}

function QuestionResult(props: ResultProps) {
  const { question, found, isUngraded, language, lesson, practise, strings } = props
  const { prose, points } = question
  return (
    <details class="question-result">
      <summary>
        <span>{prose.title}</span>
        <b class={found?.done ? 'met' : ''}>
          {isUngraded && !found
            ? strings('ungraded')
            : strings('part', { got: formatPoints(pointsFor(question, found)), of: points })}
        </b>
      </summary>
      {!found && !isUngraded && <p class="quiet">{strings('untouched')}</p>}
      <Introduction prose={prose} />
      <ol class="tasks">
        {prose.tasks.map((task) => (
          <Task
            key={task.id}
            task={{ ...task, answered: false }}
            state={found?.tasks.find(({ id }) => id === task.id)}
            feedback={reasonFor(task.id, props)}
            strings={STRINGS[language]}
          />
        ))}
      </ol>
      {lesson && (
        <p class="review-lesson">
          {strings('reviewLesson')} <a href={lesson.href}>{lesson.title}</a>
        </p>
      )}
      <details open={!found?.done}>
        <summary>{strings('solution')}</summary>
        <Explanation prose={prose} language={language} />
        <pre>{prose.solution.join('\n')}</pre>
      </details>
      <button type="button" onClick={practise}>
        {strings('practise')}
      </button>
    </details>
  )
}

type ResultPageProps = ExamProps & { readonly gradeAgain: () => void }

function UngradedNotice({ exam, run, strings, gradeAgain }: ResultPageProps) {
  const questions = exam.questions.filter(({ id }) => run.ungraded.includes(id))
  if (questions.length === 0) return null
  return (
    <div class="exam-ungraded" role="alert">
      <p>{strings('ungradedHelp')}</p>
      <ul>
        {questions.map(({ id, prose }) => (
          <li key={id}>{prose.title}</li>
        ))}
      </ul>
      <button type="button" onClick={gradeAgain}>
        {strings('gradeAgain')}
      </button>
    </div>
  )
}

export function ExamResult(props: ResultPageProps) {
  const { exam, run, change, begin, strings } = props
  const scores = scoresByDomain(exam.questions, run)
  const points = totalOf(scores)
  const sum = fractionalTotalOf(scores)
  const hasPassed = points >= exam.pass
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => heading.current?.focus({ preventScroll: true }), [])
  return (
    <div class="exam-result exercise not-content">
      <StorageNotice strings={STRINGS[exam.language]} />
      <h2 ref={heading} tabIndex={-1} class={hasPassed ? 'met' : ''}>
        {strings(hasPassed ? 'passed' : 'failed', { points })}
      </h2>
      <p class="quiet">{strings('passMark', { pass: exam.pass })}</p>
      {sum && <p class="quiet">{strings('roundedDown', { sum })}</p>}
      <UngradedNotice {...props} />
      <table>
        <thead>
          <tr>
            <th scope="col">{strings('domain')}</th>
            <th scope="col">{strings('points')}</th>
          </tr>
        </thead>
        <tbody>
          {scores.map(({ domain, got, of }) => (
            <tr key={domain}>
              <td>{strings(domain as ExamStringKey)}</td>
              <td>{strings('part', { got: formatPoints(got), of })}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {shuffleQuestions(exam.questions, run.seed).map((question) => (
        <QuestionResult
          key={question.id}
          question={question}
          found={run.found[question.id]}
          isUngraded={run.ungraded.includes(question.id)}
          language={exam.language}
          lesson={exam.lessons[question.lesson ?? '']}
          practise={() => change((now) => ({ ...now, practised: question.id }))}
          strings={strings}
        />
      ))}
      <ExamStart label={strings('retake')} begin={begin} strings={strings} />
      <p class="quiet">{strings('retakeHelp')}</p>
      <details class="hand-in">
        <summary>{SUBMISSION_STRINGS[exam.language].title}</summary>
        <SubmissionForm language={exam.language} />
      </details>
    </div>
  )
}

/** An exam that has ended: grades the questions that are still ungraded, one by one, and then shows the result. */
import { useEffect, useRef, useState } from 'preact/hooks'
import { type ExamRun, savedSessionOf, scoresByDomain, totalOf, withGrade } from '../../features/exam/exam.ts'
import { startGrader } from '../../features/exam/exam-grader.ts'
import { progressIn, saveProgress } from '../../features/progress/progress.ts'
import { ExamResult } from './ExamResult.tsx'
import type { AttemptedExam, ExamProps } from './ExamRoom.tsx'

function saveResult({ id, pass, questions }: AttemptedExam, run: ExamRun): void {
  const points = totalOf(scoresByDomain(questions, run))
  const before = progressIn(id)
  const met = questions.filter((question) => run.found[question.id]?.done).map((question) => question.id)
  saveProgress(id, {
    done: before.done || points >= pass,
    met: [...new Set([...before.met, ...met])],
    points: Math.max(points, before.points ?? 0),
  })
}

/** Each grade is saved at once, so a closed tab loses none. A question that fails stays ungraded. */
function Grading({ exam, run, change, strings, finish }: ExamProps & { readonly finish: () => void }) {
  const [questions] = useState(() => exam.questions.filter(({ id }) => run.ungraded.includes(id)))
  const [finished, setFinished] = useState(0)
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => {
    heading.current?.focus()
    const grader = startGrader()
    let isUnmounted = false
    const gradeAll = async () => {
      for (const [at, { id, preset }] of questions.entries()) {
        const session = savedSessionOf(id)
        const graded = session === undefined ? undefined : await grader.grade(id, { preset, seed: run.seed }, session)
        if (isUnmounted) return
        if (graded) change((now) => withGrade(now, id, graded))
        setFinished(at + 1)
      }
      finish()
    }
    void gradeAll()
    return () => {
      isUnmounted = true
      grader.stop()
    }
  }, [])
  return (
    <div class="exam-result exam-grading exercise not-content">
      <h2 ref={heading} tabIndex={-1}>
        {strings('grading')}
      </h2>
      <p class="quiet">{strings('gradingHelp')}</p>
      <progress max={questions.length} value={finished} aria-label={strings('grading')} />
      <p role="status">{strings('gradedSoFar', { finished, questions: questions.length })}</p>
    </div>
  )
}

export function ExamGrading(props: ExamProps) {
  const { exam, run } = props
  const [isGrading, setGrading] = useState(run.ungraded.length > 0)
  // The best score only rises, so it must not include a grade that is about to be replaced.
  useEffect(() => {
    if (!isGrading) saveResult(exam, run)
  }, [isGrading, run.found])
  if (isGrading) return <Grading {...props} finish={() => setGrading(false)} />
  return <ExamResult {...props} gradeAgain={() => setGrading(true)} />
}

/**
 * Loads the questions with which an exam attempt began. Questions of an earlier release are fetched from their archived
 * (frozen) versions.
 */
import { useEffect, useState } from 'preact/hooks'
import type { ExamRun } from '../page/exam.ts'
import type { Exam } from './ExamRoom.tsx'
import type { Question } from './exercise-texts.ts'

interface AttemptedQuestions {
  /** Absent while they are loading, and if that has failed. */
  readonly questions?: readonly Question[]
  readonly hasFailed?: boolean
}

const currentQuestion = ({ questions }: Exam, preset: string): Question | undefined =>
  questions.find((question) => question.preset === preset)

async function loadQuestions(exam: Exam, presets: ExamRun['presets']): Promise<readonly Question[]> {
  const { loadFirstQuestions, loadQuestion } = await import('../page/frozen.ts')
  if (presets === 'first') return loadFirstQuestions(exam.id, exam.language)
  return Promise.all(presets.map((preset) => currentQuestion(exam, preset) ?? loadQuestion(preset, exam.language)))
}

export function useAttemptedQuestions(exam: Exam, run: ExamRun | undefined): AttemptedQuestions {
  const presets = run?.presets ?? []
  const key = String(presets)
  const isCurrent = presets !== 'first' && presets.every((preset) => currentQuestion(exam, preset))
  const [loaded, setLoaded] = useState<Readonly<Record<string, AttemptedQuestions>>>({})
  useEffect(() => {
    if (isCurrent) return
    const finish = (result: AttemptedQuestions) => setLoaded((before) => ({ ...before, [key]: result }))
    loadQuestions(exam, presets).then(
      (questions) => finish({ questions }),
      () => finish({ hasFailed: true }),
    )
  }, [key])
  if (!run) return {}
  const questions = isCurrent ? presets.map((preset) => currentQuestion(exam, preset)!) : loaded[key]?.questions
  if (!questions) return loaded[key] ?? {}
  const ids = [run.open, run.practised ?? run.open]
  return ids.every((id) => questions.some((question) => question.id === id)) ? { questions } : { hasFailed: true }
}

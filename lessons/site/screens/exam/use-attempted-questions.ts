/** Loads the questions of an exam attempt. The page itself has no texts of the pool. */
import { useEffect, useState } from 'preact/hooks'
import { type ExamRun, withPoints } from '../../features/exam/exam.ts'
import type { Question } from '../../features/exam/questions.ts'
import type { Exam } from './ExamRoom.tsx'

interface AttemptedQuestions {
  /** Absent while they are loading, and if that has failed. */
  readonly questions?: readonly Question[]
  readonly hasFailed?: boolean
}

async function loadQuestions({ id, language }: Exam, presets: ExamRun['presets']): Promise<readonly Question[]> {
  const { loadFirstQuestions, loadQuestion } = await import('../../features/exam/questions.ts')
  if (presets === 'first') return loadFirstQuestions(id, language)
  return Promise.all(presets.map((preset) => loadQuestion(preset, language)))
}

const keyOf = ({ seed, presets }: ExamRun): string => `${seed} ${presets}`

/** Questions that do not include the open or the practised one count as a failure. */
function checked(run: ExamRun, loaded: AttemptedQuestions = {}): AttemptedQuestions {
  const { questions } = loaded
  const ids = [run.open, run.practised ?? run.open]
  return !questions || ids.every((id) => questions.some((question) => question.id === id))
    ? loaded
    : { hasFailed: true }
}

/** `load` fetches the questions of an attempt that is about to start, and resolves to whether that succeeded. */
export function useAttemptedQuestions(
  exam: Exam,
  run: ExamRun | undefined,
): { readonly attempted: AttemptedQuestions; readonly load: (run: ExamRun) => Promise<boolean> } {
  const [loaded, setLoaded] = useState<Readonly<Record<string, AttemptedQuestions>>>({})
  const load = async (attempt: ExamRun): Promise<boolean> => {
    const result = await loadQuestions(exam, attempt.presets).then(
      (questions): AttemptedQuestions => ({ questions: withPoints(questions, attempt) }),
      (): AttemptedQuestions => ({ hasFailed: true }),
    )
    setLoaded((before) => ({ ...before, [keyOf(attempt)]: result }))
    return !result.hasFailed
  }
  useEffect(() => {
    if (run && !loaded[keyOf(run)]?.questions) void load(run)
  }, [run && keyOf(run)])
  return { attempted: run ? checked(run, loaded[keyOf(run)]) : {}, load }
}

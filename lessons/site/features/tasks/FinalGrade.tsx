/** Grades an exercise as an exam question is graded at the end: on a copy of the cluster that has settled. */
import { useState } from 'preact/hooks'
import { getState } from '../../session/state.ts'
import type { Graded } from '../../session/worker/exercise.ts'
import type { Strings } from '../../ui/strings.ts'
import { tasksQueries } from './ask.ts'

/** The grade is valid until the user's next action. */
export interface FinalResult {
  readonly graded: Graded
  readonly sessionChanges: number
}

interface FinalGradeProps {
  readonly exercise: string
  readonly graded: Graded | undefined
  readonly onResult: (result: FinalResult) => void
  readonly strings: Strings
}

export function FinalGrade({ exercise, graded, onResult, strings }: FinalGradeProps) {
  const [state, setState] = useState<'idle' | 'grading' | 'gradingFailed'>('idle')
  const grade = async () => {
    const { sessionChanges } = getState()
    setState('grading')
    try {
      onResult({ graded: await tasksQueries.grade(exercise, { settled: true }), sessionChanges })
      setState('idle')
    } catch {
      setState('gradingFailed')
    }
  }
  const score = graded ? `${strings.finalScore} ${graded.score.got} / ${graded.score.of}` : strings.finalGradeHelp
  return (
    <p class="start-exercise">
      <button type="button" onClick={grade}>
        {strings.finalGrade}
      </button>
      <span role="status">{state === 'idle' ? score : strings[state]}</span>
    </p>
  )
}

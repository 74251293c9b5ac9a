/** Asks the worker for the root cause behind an unmet task, each time the exercise is graded. */
import { useEffect, useState } from 'preact/hooks'
import type { Language } from '../../platform/language.ts'
import type { Graded } from '../../session/worker/exercise.ts'
import { tasksQueries } from './ask.ts'

type TaskResult = Graded['tasks'][number]

export function useTaskCause(task: TaskResult | undefined, language: Language): string | undefined {
  const [found, setFound] = useState<{ readonly about: string; readonly cause: string | undefined } | undefined>()
  const about = JSON.stringify([task?.id, task?.unmet])
  useEffect(() => {
    if (!task?.unmet) return
    void tasksQueries
      .cause({ task: task.id, failure: task.unmet, language })
      .then((cause) => setFound({ about, cause }))
  }, [task])
  // The cause of an earlier failure must not appear under a new one.
  return found?.about === about ? found.cause : undefined
}

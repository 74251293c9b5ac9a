/**
 * Grades exam questions by replaying their saved sessions in a separate web worker, which displays nothing. A
 * `ClusterOrigin` names the initial cluster from which a session is replayed.
 */

import { startWorker } from '../../platform/worker-client.ts'
import { keepIfBest } from '../../session/best-session.ts'
import { type ClusterWorker, queriesOf } from '../../session/cluster-worker.ts'
import type { ClusterEvents, ClusterOrigin } from '../../session/messages.ts'
import type { Graded } from '../../session/worker/exercise.ts'

/** Replaying and settling a question takes seconds. This only catches a worker that no longer responds. */
const TIMEOUT_MILLIS = 180_000

export interface Grader {
  /** Resolves to undefined if the session cannot be opened or graded. Call it for one question at a time. */
  readonly grade: (id: string, origin: ClusterOrigin, session: string) => Promise<Graded | undefined>
  readonly stop: () => void
}

export function startGrader(): Grader {
  let worker: ClusterWorker | undefined
  let gradedExercise = ''
  const stop = (): void => {
    worker?.stop()
    worker = undefined
  }
  const ignore = (): undefined => undefined
  const events: ClusterEvents = {
    frame: ignore,
    resumed: ignore,
    scored: (scored) => void keepIfBest(gradedExercise, scored),
    fetchRequested: () => void worker?.call.command({ type: 'fetch-answer', answer: 'deny' }),
    // A session that is refused is replaced by a fresh cluster, whose grade must not count.
    refused: (reason) => (reason === 'no-texts' ? undefined : stop()),
    halted: stop,
  }
  const grade: Grader['grade'] = async (exercise, origin, text) => {
    gradedExercise = exercise
    const started = (worker ??= startWorker('cluster', events))
    const timer = setTimeout(stop, TIMEOUT_MILLIS)
    const graded = await Promise.all([
      started.call.command({ type: 'suspend', isSuspended: true }),
      started.call.command({ type: 'open', text, origin }),
      queriesOf<typeof import('../tasks/queries.ts')>('tasks/queries', started).grade(exercise, { settled: true }),
    ]).then((answers) => answers[2], ignore)
    clearTimeout(timer)
    if (graded?.loaded) return graded
    stop()
    return undefined
  }
  return { grade, stop }
}

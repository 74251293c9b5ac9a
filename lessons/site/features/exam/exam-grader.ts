/**
 * Grades exam questions by replaying their saved sessions in a separate web worker, which displays nothing. A
 * `StageOrigin` names the initial cluster from which a session is replayed.
 */

import { createWorker } from '../../platform/worker-client.ts'
import { keepIfBest } from '../../session/best-session.ts'
import type { StageOrigin, WorkerCommand, WorkerMessage } from '../../session/messages.ts'
import type { Graded } from '../../session/worker/exercise.ts'

/** Replaying and settling a question takes seconds. This only catches a worker that no longer responds. */
const TIMEOUT_MILLIS = 180_000

export interface Grader {
  /** Resolves to undefined if the session cannot be opened or graded. Call it for one question at a time. */
  readonly grade: (id: string, origin: StageOrigin, session: string) => Promise<Graded | undefined>
  readonly stop: () => void
}

/** A session that is refused is replaced by a fresh cluster, whose grade must not count. */
const isFailure = (message: WorkerMessage): boolean =>
  message.type === 'crashed' ||
  (message.type === 'refused' && message.reason !== 'no-texts') ||
  (message.type === 'answer' && !(message.result as Graded).loaded)

export function startGrader(): Grader {
  let worker: Worker | undefined
  let timer: ReturnType<typeof setTimeout> | undefined
  const stop = () => {
    clearTimeout(timer)
    worker?.terminate()
    worker = undefined
  }
  const grade: Grader['grade'] = (exercise, origin, text) =>
    new Promise((resolve) => {
      const fail = () => {
        stop()
        resolve(undefined)
      }
      clearTimeout(timer)
      timer = setTimeout(fail, TIMEOUT_MILLIS)
      worker ??= createWorker()
      worker.onerror = fail
      worker.onmessage = ({ data }: MessageEvent<WorkerMessage>) => {
        if (isFailure(data)) fail()
        else if (data.type === 'scored') keepIfBest(exercise, data)
        else if (data.type === 'answer') resolve(data.result as Graded)
        else if (data.type === 'fetch-request') worker?.postMessage({ type: 'fetch-answer', answer: 'deny' })
      }
      const commands: readonly WorkerCommand[] = [
        { type: 'suspend', isSuspended: true },
        { type: 'open', text, origin },
        { type: 'query', id: 1, query: { type: 'grade', exercise, settled: true } },
      ]
      for (const command of commands) worker.postMessage(command)
    })
  return { grade, stop }
}

/** Runs the Checks that a grading waits for, in a worker of their own. */
import type { CheckJob } from '#engine/grading/check-exercises.ts'
import { createWorker } from '../../platform/worker-client.ts'
import type { FinishedJob } from './deferred-checks.ts'

let worker: Worker | undefined
let running: string | undefined

function stop(): void {
  worker?.terminate()
  worker = running = undefined
}

/** Only the latest call is answered, as the files of an earlier job have changed. The answer is undefined if the worker fails. */
export const finishJob = (job: CheckJob): Promise<FinishedJob | undefined> =>
  new Promise((resolve) => {
    const key = JSON.stringify(job)
    if (running !== undefined && running !== key) stop()
    worker ??= createWorker('grader')
    worker.onmessage = ({ data }: MessageEvent<FinishedJob>) => {
      running = undefined
      resolve(data)
    }
    worker.onerror = () => {
      stop()
      resolve(undefined)
    }
    if (running !== key) worker.postMessage(job)
    running = key
  })

/** Runs the Checks that a grading waits for, in a worker of their own. */
import type { CheckJob } from '#engine/grading/check-exercises.ts'
import { workerOnDemand } from '../../platform/worker-client.ts'
import type { FinishedJob } from './deferred-checks.ts'

const worker = workerOnDemand<typeof import('./service.ts')>('tasks')

let running: { readonly key: string; readonly results: Promise<FinishedJob['results']> } | undefined

/** Another job stops this one, whose files have then changed. The same job shares its run. */
export async function finishJob(job: CheckJob): Promise<FinishedJob> {
  const key = JSON.stringify(job)
  if (running && running.key !== key) worker.stop()
  const started = running?.key === key ? running : { key, results: worker.call.runCheckJob(job) }
  running = started
  try {
    return { job, results: await started.results }
  } finally {
    if (running === started) running = undefined
  }
}

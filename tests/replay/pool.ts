/** Runs replay jobs in one process for each core. */
import { type ChildProcess, fork } from 'node:child_process'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import type { Job, Result } from './parts.ts'

interface Reply {
  readonly results: readonly Result[]
  readonly cpuSeconds: number
}

/** The slowest parts start first, so that the processes finish at about the same time. */
const SLOWEST_FIRST = ['objects', 'controllers', 'kubectl', 'node', 'scheduler', 'api', 'network']

const runIn = (worker: ChildProcess, job: Job): Promise<Reply> =>
  new Promise((resolve, reject) => {
    const fail = (code: number | null, signal: string | null) =>
      reject(new Error(`the replay of ${job.part} ended with ${signal ?? `exit code ${code}`}`))
    worker.once('exit', fail)
    worker.once('message', (reply: Reply) => {
      worker.off('exit', fail)
      resolve(reply)
    })
    worker.send(job)
  })

/** Returns the results in the order of the jobs. */
export async function runJobs(jobs: readonly Job[]): Promise<readonly Result[]> {
  const queue = jobs.toSorted((one, other) => SLOWEST_FIRST.indexOf(one.part) - SLOWEST_FIRST.indexOf(other.part))
  const replies = new Map<Job, Reply>()
  const workers = Array.from({ length: Math.min(availableParallelism(), jobs.length) }, () =>
    fork(join(import.meta.dirname, 'worker.ts')),
  )
  async function work(worker: ChildProcess): Promise<void> {
    for (let job = queue.shift(); job; job = queue.shift()) {
      const reply = await runIn(worker, job)
      replies.set(job, reply)
      console.error(`replayed ${job.part} in ${reply.cpuSeconds.toFixed(0)} s of CPU time`)
    }
    worker.disconnect()
  }
  try {
    await Promise.all(workers.map(work))
  } catch (error) {
    for (const worker of workers) worker.kill()
    throw error
  }
  return jobs.flatMap((job) => replies.get(job)!.results)
}

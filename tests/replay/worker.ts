/** A process that replays the jobs that `pool.ts` sends it. */
import '../../engine/parts/index.ts'
import { type Job, runJob } from './parts.ts'

process.on('message', async (job: Job) => {
  const before = process.cpuUsage()
  const results = await runJob(job)
  const { user, system } = process.cpuUsage(before)
  process.send!({ results, cpuSeconds: (user + system) / 1e6 })
})

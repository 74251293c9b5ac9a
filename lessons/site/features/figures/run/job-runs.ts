/** Records each Pod of a Job as one run: what it waited for, how long it ran, and how it ended. */
import type { CronJob, Pod } from '#engine/api/types.generated.ts'
import { storeOf, type World } from '#engine/cluster/world.ts'
import { getObject } from '#engine/etcd/store.ts'
import { SCHEDULED_TIMESTAMP } from '#engine/kinds/batch/cronjob/annotations.ts'
import { lazyFunction, lazyPart } from '#engine/std/part.ts'
import { instantOf, type Millis } from '#engine/std/time.ts'
import { podView } from '../../../ui/cluster/scene.ts'
import type { JobRun, PodState } from '../protocol.ts'
import { jobNameOf, podStateOf } from './objects.ts'

const schedules = lazyPart<typeof import('#engine/controllers/cronjob/next-time.ts')>('programs')
const nextTime = lazyFunction(schedules, 'nextTime')

const OUTCOMES: Partial<Record<PodState, JobRun['outcome']>> = {
  done: 'succeeded',
  failing: 'failed',
  leaving: 'deleted',
}

function scheduledTimes(world: World, pod: Pod, previous: Millis | undefined): Pick<JobRun, 'due' | 'skipped'> {
  const named = (resource: string, name = '') =>
    getObject(storeOf(world), resource, `${pod.metadata.namespace}/${name}`)
  const job = named('jobs.batch', jobNameOf(pod))
  const due = instantOf(job?.metadata.annotations?.[SCHEDULED_TIMESTAMP] ?? '') ?? undefined
  const spec = (named('cronjobs.batch', job?.metadata.ownerReferences?.[0]?.name) as CronJob | undefined)?.spec
  if (!spec || due === undefined || previous === undefined) return { due }
  const after = (time: Millis): Millis => nextTime(spec.schedule, spec.timeZone, time) ?? due
  const skipped: Millis[] = []
  for (let time = after(previous); time < due; time = after(time)) skipped.push(time)
  return { due, skipped }
}

function continued(world: World, run: JobRun, pod: Pod | undefined): JobRun {
  if (run.outcome !== 'running') return run
  const finishedAt = pod?.status?.containerStatuses?.[0]?.state?.terminated?.finishedAt
  const outcome = pod ? (OUTCOMES[podStateOf(world, pod)] ?? 'running') : 'deleted'
  return { ...run, to: instantOf(finishedAt ?? '') ?? world.now, outcome }
}

/** Keeps the runs whose Pod exists, those with a lane, and the one before them, whose end starts the first lane's wait. */
export function extendRuns(
  world: World,
  runs: readonly JobRun[],
  pods: readonly Pod[],
  lanes: number,
): readonly JobRun[] {
  const next = (runs.at(-1)?.number ?? 0) + 1
  const begun = pods
    .filter(({ metadata }) => !runs.some(({ name }) => name === metadata.name))
    .map((pod, index): JobRun => {
      const { name, created } = podView(pod)
      const times = scheduledTimes(world, pod, runs.at(-1)?.due)
      return { name, number: next + index, ...times, from: created, to: created, outcome: 'running' }
    })
  const podOf = ({ name }: JobRun): Pod | undefined => pods.find(({ metadata }) => metadata.name === name)
  const oldestKept = next + begun.length - lanes - 1
  return [...runs, ...begun]
    .filter((run) => run.number >= oldestKept || podOf(run) !== undefined)
    .map((run) => continued(world, run, podOf(run)))
}

/** Experiments in which the runs of CronJobs hang. Each CronJob is made to start every minute, so that days need not be simulated. */
import type { CronJob, CronJobSpec } from '../../../api/types.generated.ts'
import { nextTime } from '../../../controllers/cronjob/next-time.ts'
import { formatDuration } from '../../../std/duration.ts'
import type { JsonObject } from '../../../std/json-value.ts'
import { distinctBy } from '../../../std/lists.ts'
import { hours, type Millis, minutes, seconds } from '../../../std/time.ts'
import { setField } from '../../model/applications/remedy.ts'
import type { ExpectationWatch, Experiment, ExperimentFamily, Subject } from '../experiment/experiment.ts'
import { kubectlTarget, type SubjectWorkload, workloadsOf } from '../experiment/targets.ts'
import { dailyRunsOf } from './daily-runs.ts'
import { lastingProxyOf, type MeshProxy } from './mesh-proxies.ts'
import { celText } from './words.ts'

type Scheduled = SubjectWorkload & {
  readonly cron: CronJobSpec
  readonly period: Millis
  readonly proxy: MeshProxy | undefined
}

/** The CronJobs that run, and whose Jobs have no time limit. A Job replaces a Pod that reaches a deadline of its own. */
function unlimitedCronJobsOf(subject: Subject): readonly Scheduled[] {
  return workloadsOf(subject).flatMap((workload) => {
    if (workload.kind !== 'CronJob') return []
    const cron = (workload.object as CronJob).spec
    const deadline = cron.jobTemplate.spec?.activeDeadlineSeconds ?? workload.spec.activeDeadlineSeconds
    if (cron.suspend || deadline !== undefined) return []
    const first = nextTime(cron.schedule ?? '', cron.timeZone, subject.world.now)
    const second = first === undefined ? undefined : nextTime(cron.schedule, cron.timeZone, first)
    return second === undefined
      ? []
      : [{ ...workload, cron, period: second - first!, proxy: lastingProxyOf(subject, workload) }]
  })
}

const DEADLINE_FIELD = ['spec', 'jobTemplate', 'spec', 'activeDeadlineSeconds']

const deadlineFor = ({ period }: Scheduled): Millis => Math.min(Math.max(period, minutes(5)), minutes(30))

const DEADLINE_CAVEAT = 'A run that takes longer is stopped, so choose a limit above the longest normal run.'

const caveatFor = ({ proxy }: Scheduled): string =>
  proxy
    ? `${DEADLINE_CAVEAT} First make sure that the proxy of ${proxy.mesh} ends with the program, or every run will fail at that limit.`
    : DEADLINE_CAVEAT

const jobsOf = ({ namespace, name }: Scheduled): string =>
  `jobs.filter(j, j.metadata.namespace == ${celText(namespace)} && j.metadata.?ownerReferences.orValue([]).exists(o, o.name == ${celText(name)}))`

const rulesOf = (cronJobs: readonly Scheduled[]): readonly JsonObject[] =>
  cronJobs.map(({ model }) => model.containers[0]!.rule)

const startupSteps = (cronJobs: readonly Scheduled[], startup: string): readonly JsonObject[] =>
  distinctBy(rulesOf(cronJobs), ({ match }) => match).map(({ match }) => ({
    image: String(match),
    startup,
    after: '0s',
  }))

const hangingSteps = (cronJobs: readonly Scheduled[]): readonly JsonObject[] => [
  ...startupSteps(cronJobs, '100h'),
  {
    name: 'run-every-minute',
    run: cronJobs
      .map((one) => `kubectl patch ${kubectlTarget(one)} -p '{"spec": {"schedule": "* * * * *"}}'`)
      .join('\n'),
  },
]

function resumptionWatch(cronJob: Scheduled): ExpectationWatch {
  const { manifest, model } = cronJob
  const limit = deadlineFor(cronJob) / seconds(1)
  return {
    type: 'stuck',
    workload: model.workload,
    expect: {
      eventually: `${jobsOf(cronJob)}.exists(j, j.?status.?succeeded.orValue(0) > 0)`,
      after: 'later-runs-work',
      // A saved Check waits five minutes longer than the proposed deadline. A user who chooses a longer deadline has to
      // raise `within` too.
      within: formatDuration(deadlineFor(cronJob) + minutes(5)),
    },
    effect: `${model.name} never runs again`,
    suspects: () => [
      {
        type: 'job-without-deadline',
        manifest,
        field: DEADLINE_FIELD,
        cause: 'concurrencyPolicy: Forbid waits for that run, and no activeDeadlineSeconds ends it',
        fixes: [
          {
            summary: `set activeDeadlineSeconds: ${limit} in its jobTemplate`,
            changes: [setField(manifest, DEADLINE_FIELD, limit)],
            caveat: caveatFor(cronJob),
            needsDecision: true,
          },
        ],
      },
    ],
  }
}

const MAX_ACTIVE_JOBS = 3

/** At this period, 288 Pods pile up in a day, which is more than two nodes hold. */
const FREQUENT: Millis = minutes(5)

function pileUpWatch(cronJob: Scheduled): ExpectationWatch {
  const { manifest, model, period } = cronJob
  const field = ['spec', 'concurrencyPolicy']
  const limit = deadlineFor(cronJob) / seconds(1)
  return {
    type: period <= FREQUENT ? 'stuck' : 'minor',
    workload: model.workload,
    expect: { always: `${jobsOf(cronJob)}.filter(j, j.?status.?active.orValue(0) > 0).size() <= ${MAX_ACTIVE_JOBS}` },
    effect: `${dailyRunsOf(cronJob.cron.schedule)} Pods of ${model.name} pile up in a day`,
    suspects: () => [
      {
        type: 'jobs-pile-up',
        manifest,
        field,
        cause: 'concurrencyPolicy: Allow starts further Jobs, and no activeDeadlineSeconds ends the old ones',
        fixes: [
          {
            summary: `set concurrencyPolicy: Forbid, and activeDeadlineSeconds: ${limit} in its jobTemplate`,
            changes: [setField(manifest, field, 'Forbid'), setField(manifest, DEADLINE_FIELD, limit)],
            caveat: caveatFor(cronJob),
            needsDecision: true,
          },
        ],
      },
    ],
  }
}

const common = (cronJobs: readonly Scheduled[]): Pick<Experiment, 'category' | 'operation' | 'targets' | 'setup'> => ({
  category: 'a Job that hangs',
  operation: 'stall',
  targets: cronJobs.map(({ model }) => model.workload),
  setup: { images: rulesOf(cronJobs) },
})

export const hangingRuns: ExperimentFamily = (subject) => {
  const cronJobs = unlimitedCronJobsOf(subject)
  const waiting = cronJobs.filter(({ cron }) => cron.concurrencyPolicy === 'Forbid')
  const overlapping = cronJobs.filter(
    ({ cron, period }) => (cron.concurrencyPolicy ?? 'Allow') === 'Allow' && period <= hours(1),
  )
  return [
    {
      ...common(waiting),
      trigger: 'one scheduled run hangs',
      steps: [
        ...hangingSteps(waiting),
        { wait: waiting.map((one) => `${jobsOf(one)}.exists(j, j.?status.?ready.orValue(0) > 0)`).join(' && ') },
        ...startupSteps(waiting, '1s'),
        { name: 'later-runs-work', wait: 'true' },
      ],
      watches: waiting.map(resumptionWatch),
    },
    {
      ...common(overlapping),
      trigger: 'scheduled runs hang',
      steps: hangingSteps(overlapping),
      duration: `${MAX_ACTIVE_JOBS + 2}m`,
      watches: overlapping.map(pileUpWatch),
    },
  ]
}

/**
 * Validation of Job status updates. External controllers can manage Jobs, so the API server enforces that a finished
 * Job stays finished and that counts and conditions agree. Unchanged invalid values are tolerated.
 *
 * Upstream: pkg/apis/batch/validation/validation.go (ValidateJobStatusUpdate), pkg/registry/batch/job/strategy.go
 */
import { equalJson } from '../../../api/equal.ts'
import type { Problem } from '../../../api/problem.ts'
import type { Job, JobStatus } from '../../../api/types.generated.ts'
import { all, at, type Check, FINE, itemsOf, notNegative } from '../../../api/validate/check.ts'
import { internalForm } from '../../../api/validate/internal-form.ts'
import { duplicate, invalid, refused, required } from '../../../api/validate/problems.ts'
import { firstCommon, readIndexes } from './indexes.ts'
import { countIndexes } from './validate-policies.ts'

const uncounted: Check<NonNullable<JobStatus['uncountedTerminatedPods']>> = ({ succeeded, failed }, path) => {
  const uids = [...itemsOf(succeeded), ...itemsOf(failed)]
  const first = itemsOf(succeeded).length
  return uids.flatMap((uid, index) => {
    const field = index < first ? `${path}.succeeded[${index}]` : `${path}.failed[${index - first}]`
    if (uid === '') return [invalid(field, uid, 'must not be empty')]
    return uids.indexOf(uid) < index ? [duplicate(field, uid)] : FINE
  })
}

const counts = all<JobStatus>(
  at('active', notNegative),
  at('succeeded', notNegative),
  at('failed', notNegative),
  at('ready', notNegative),
  at('terminating', notNegative),
  at('uncountedTerminatedPods', uncounted),
)

/** The status with its conditions as flags. */
function standingOf({ status = {} }: Job) {
  const holds = (type: string): boolean =>
    itemsOf(status.conditions).some((condition) => condition.type === type && condition.status === 'True')
  const isComplete = holds('Complete')
  const hasFailed = holds('Failed')
  return {
    ...status,
    isComplete,
    hasFailed,
    isOver: isComplete || hasFailed,
    isToFail: holds('FailureTarget'),
    hasSucceeded: holds('SuccessCriteriaMet'),
  }
}

type Standing = ReturnType<typeof standingOf>

const CONDITIONS = 'status.conditions'

const cannotSet = (holds: boolean, what: string): Problem | false => holds && refused(CONDITIONS, `cannot set ${what}`)

const isIndexed = ({ spec }: Job): boolean => spec?.completionMode === 'Indexed'

function unreadable(name: 'completedIndexes' | 'failedIndexes', now: Standing, { spec }: Job): Problem | false {
  if (spec?.completions === undefined || now[name] === undefined) return false
  const read = countIndexes(now[name], spec.completions)
  return typeof read === 'string' && invalid(`status.${name}`, now[name], `error parsing ${name}: ${read}`)
}

function overlapping({ completedIndexes, failedIndexes }: Standing, { spec }: Job): Problem | false {
  if (!failedIndexes || spec?.completions === undefined) return false
  const both = firstCommon(
    readIndexes(completedIndexes, spec.completions),
    readIndexes(failedIndexes, spec.completions),
  )
  const said = `failedIndexes and completedIndexes overlap at index: ${both}`
  return both !== undefined && invalid('status.failedIndexes', failedIndexes, said)
}

type Rule = (now: Standing, job: Job) => Problem | false

/** A rule runs only if one of its listed fields changed. A rule without fields always runs. */
const RULES: readonly (readonly [rule: Rule, ...about: readonly (keyof Standing)[]])[] = [
  [
    (now) => cannotSet(now.isComplete && now.hasFailed, 'Complete=True and Failed=true conditions'),
    'isComplete',
    'hasFailed',
  ],
  [
    (now) => cannotSet(now.isComplete && now.isToFail, 'Complete=True and FailureTarget=true conditions'),
    'isComplete',
    'isToFail',
  ],
  [
    ({ completionTime, isComplete }) =>
      completionTime !== undefined &&
      !isComplete &&
      invalid(
        'status.completionTime',
        completionTime,
        'cannot set completionTime when there is no Complete=True condition',
      ),
    'isComplete',
    'completionTime',
  ],
  [
    ({ completionTime, isComplete }) =>
      completionTime === undefined &&
      isComplete &&
      required('status.completionTime', 'completionTime is required for Complete jobs'),
    'isComplete',
    'completionTime',
  ],
  [
    ({ startTime, completionTime }) =>
      startTime !== undefined &&
      completionTime !== undefined &&
      completionTime < startTime &&
      invalid('status.completionTime', completionTime, 'must be equal to or after `startTime`'),
    'startTime',
    'completionTime',
  ],
  [
    (now) =>
      cannotSet(now.hasFailed && !now.isToFail, 'Failed=True condition without the FailureTarget=true condition'),
    'hasFailed',
    'failedIndexes',
  ],
  [
    (now) =>
      cannotSet(
        now.isComplete && !now.hasSucceeded,
        'Complete=True condition without the SuccessCriteriaMet=true condition',
      ),
    'isComplete',
    'hasSucceeded',
  ],
  [
    ({ active = 0, isOver }) =>
      active > 0 && isOver && invalid('status.active', active, 'active>0 is invalid for finished job'),
    'isOver',
    'active',
  ],
  [
    ({ startTime, isOver }, { spec }) =>
      startTime === undefined &&
      isOver &&
      !(spec?.suspend && spec.completions === 0) &&
      required('status.startTime', 'startTime is required for finished job'),
    'isOver',
    'startTime',
  ],
  [
    ({ uncountedTerminatedPods: pods, isOver }) =>
      isOver &&
      itemsOf(pods?.succeeded).length + itemsOf(pods?.failed).length > 0 &&
      invalid(
        'status.uncountedTerminatedPods',
        internalForm('UncountedTerminatedPods', pods!, 'batch.v1'),
        'must be empty for finished job',
      ),
    'isOver',
    'uncountedTerminatedPods',
  ],
  [(now, job) => unreadable('completedIndexes', now, job), 'completedIndexes'],
  [
    (now, job) => job.spec?.backoffLimitPerIndex !== undefined && unreadable('failedIndexes', now, job),
    'failedIndexes',
  ],
  [
    ({ completedIndexes }, job) =>
      Boolean(completedIndexes) &&
      !isIndexed(job) &&
      invalid(
        'status.completedIndexes',
        completedIndexes,
        'cannot set non-empty completedIndexes when non-indexed completion mode',
      ),
    'completedIndexes',
  ],
  [
    ({ failedIndexes }, { spec }) =>
      failedIndexes !== undefined &&
      spec?.backoffLimitPerIndex === undefined &&
      invalid(
        'status.failedIndexes',
        failedIndexes,
        'cannot set non-null failedIndexes when backoffLimitPerIndex is null',
      ),
    'failedIndexes',
  ],
  [overlapping, 'failedIndexes', 'completedIndexes'],
  [
    ({ terminating = 0, isOver }) =>
      terminating > 0 &&
      isOver &&
      invalid('status.terminating', terminating, 'terminating>0 is invalid for finished job'),
    'isOver',
    'terminating',
  ],
  [
    ({ ready = 0, active = 0 }) =>
      ready > active && invalid('status.ready', ready, 'cannot set more ready pods than active'),
    'ready',
    'active',
  ],
  [(now) => cannotSet(now.hasSucceeded && now.hasFailed, 'SuccessCriteriaMet=True and Failed=true conditions')],
  [(now) => cannotSet(now.hasSucceeded && now.isToFail, 'SuccessCriteriaMet=True and FailureTarget=true conditions')],
  [
    (now, { spec }) =>
      cannotSet(
        spec?.successPolicy !== undefined && !now.hasSucceeded && now.isComplete,
        'Complete=True for Job with SuccessPolicy unless SuccessCriteriaMet=True',
      ),
  ],
]

const FINAL = { hasFailed: 'Failed', isComplete: 'Complete', isToFail: 'FailureTarget' } as const

const decreased = (name: 'failed' | 'succeeded', now: Standing, before: Standing): Problem | false =>
  (now[name] ?? 0) < (before[name] ?? 0) &&
  invalid(`status.${name}`, now[name] ?? 0, `cannot decrease the ${name} counter`)

/** An elastic Indexed Job, whose completions equal its parallelism, can be scaled down. */
const mayShrink = (job: Job): boolean => isIndexed(job) && job.spec?.completions === job.spec?.parallelism

const isResuming = ({ status }: Job, old: Job): boolean => {
  const suspended = (conditions: JobStatus['conditions']) =>
    itemsOf(conditions).find(({ type }) => type === 'Suspended')?.status
  return suspended(old.status?.conditions) === 'True' && suspended(status?.conditions) === 'False'
}

const movedTimes = (now: Standing, before: Standing, job: Job, old: Job): readonly (Problem | false)[] => [
  now.completionTime !== undefined &&
    before.completionTime !== undefined &&
    now.completionTime !== before.completionTime &&
    invalid('status.completionTime', now.completionTime, 'field is immutable'),
  before.startTime !== undefined &&
    now.startTime !== before.startTime &&
    !job.spec?.suspend &&
    !isResuming(job, old) &&
    invalid('status.startTime', now.startTime, 'field is immutable for unsuspended job once set'),
]

/** Rejects changes that undo a terminal condition, a counter or a timestamp. */
const takenBack = (now: Standing, before: Standing, job: Job, old: Job): readonly (Problem | false)[] => [
  ...Object.entries(FINAL).map(([name, type]) => {
    const isLost = before[name as keyof typeof FINAL] && !now[name as keyof typeof FINAL]
    return isLost && refused(CONDITIONS, `cannot disable the terminal ${type}=True condition`)
  }),
  decreased('failed', now, before),
  !mayShrink(job) && decreased('succeeded', now, before),
  ...movedTimes(now, before, job, old),
  before.hasSucceeded &&
    !now.hasSucceeded &&
    refused(CONDITIONS, 'cannot disable the SuccessCriteriaMet=True condition'),
  before.isComplete &&
    !before.hasSucceeded &&
    cannotSet(now.hasSucceeded, 'SuccessCriteriaMet=True for Job already has Complete=true conditions'),
]

export function validateJobStatus(job: Job, old: Job): readonly Problem[] {
  const [now, before] = [standingOf(job), standingOf(old)]
  const found = RULES.map(
    ([rule, ...about]) =>
      (about.length === 0 || about.some((name) => !equalJson(now[name], before[name]))) && rule(now, job),
  )
  return [
    ...counts(job.status ?? {}, 'status'),
    ...[...found, ...takenBack(now, before, job, old)].filter((problem) => problem !== false),
  ]
}

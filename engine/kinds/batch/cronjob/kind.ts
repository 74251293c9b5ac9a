/**
 * The CronJob kind: defaults, registry strategy and table columns. A CronJob creates Jobs on a schedule.
 *
 * Upstream: pkg/registry/batch/cronjob/strategy.go, pkg/apis/batch/v1/defaults.go
 */
import { filling, inTurn } from '../../../api/filling.ts'
import { defineKind } from '../../../api/kind.ts'
import type { CronJob, CronJobSpec, JobTemplateSpec } from '../../../api/types.generated.ts'
import { isWantedAnew, namingWarnings } from '../../apps/template-warnings.ts'
import {
  AGE,
  age,
  CONTAINER_COLUMNS,
  containerCells,
  integer,
  NAME,
  NONE,
  selectorText,
  text,
  truth,
  UNSET,
  wide,
} from '../../columns.ts'
import { workloadWithoutDisabled } from '../../core/pod/disabled-fields.ts'
import { podTemplateWarnings } from '../../core/pod/warnings.ts'
import { specChanged, twoDoors, withoutStatus } from '../../doors.ts'
import { defaultJobTemplate } from '../job/defaults.ts'
import { validateCronJob, validateCronJobUpdate } from './validate.ts'

const spec = filling<CronJobSpec>(
  { concurrencyPolicy: 'Allow', suspend: false, successfulJobsHistoryLimit: 3, failedJobsHistoryLimit: 1 },
  { jobTemplate: filling({}, { spec: defaultJobTemplate }) },
)

const withoutDisabled = filling<CronJob>(
  {},
  { spec: filling({}, { jobTemplate: workloadWithoutDisabled<JobTemplateSpec> }) },
)

export const cronJobKind = defineKind<CronJob>({
  resource: 'cronjobs.batch',
  defaults: filling<CronJob>({}, { spec }),
  prepareCreate: inTurn(withoutDisabled, withoutStatus<CronJob>({})),
  prepareUpdate: (job, old, subresource) => withoutDisabled(twoDoors(job, old, subresource)),
  validate: validateCronJob,
  validateUpdate: validateCronJobUpdate,
  warnings: (job, old) => [
    ...namingWarnings(job, old),
    ...(isWantedAnew(job, old)
      ? podTemplateWarnings(job.spec?.jobTemplate.spec?.template, 'spec.jobTemplate.spec.template')
      : []),
  ],
  bumpsGeneration: specChanged,
  columns: [
    NAME,
    text('Schedule'),
    text('Timezone'),
    truth('Suspend'),
    integer('Active'),
    text('Last Schedule'),
    AGE,
    ...CONTAINER_COLUMNS,
    wide('Selector'),
  ],
  row: ({ metadata, spec, status }, nowUnix) => [
    metadata.name,
    spec?.schedule ?? '',
    spec?.timeZone ?? NONE,
    spec?.suspend === undefined ? UNSET : spec.suspend ? 'True' : 'False',
    status?.active?.length ?? 0,
    status?.lastScheduleTime ? age(status.lastScheduleTime, nowUnix) : NONE,
    age(metadata.creationTimestamp, nowUnix),
    ...containerCells(spec?.jobTemplate.spec?.template.spec?.containers ?? []),
    selectorText(spec?.jobTemplate.spec?.selector),
  ],
})

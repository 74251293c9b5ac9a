/**
 * Validation of CronJobs: schedule, time zone and Job template.
 *
 * Upstream: pkg/apis/batch/validation/validation.go (ValidateCronJobCreate)
 */
import type { Problem } from '../../../api/problem.ts'
import type { CronJob, CronJobSpec, JobSpec, JobTemplateSpec } from '../../../api/types.generated.ts'
import { all, at, type Check, FINE, need, notNegative, oneOf } from '../../../api/validate/check.ts'
import { asWritten } from '../../../api/validate/internal-form.ts'
import { invalid, notSupported } from '../../../api/validate/problems.ts'
import { loadTimeZone } from '../../../std/time-zone.ts'
import { jobSpec } from '../job/validate.ts'
import { scheduleError } from './schedule.ts'

const schedule: Check<string> = (text, path) => {
  const mistake = scheduleError(text)
  if (mistake) return [invalid(path, text, mistake)]
  const said = 'cannot use TZ or CRON_TZ in schedule, use timeZone field instead'
  return text.includes('TZ') ? [invalid(path, text, said)] : FINE
}

/** Upstream loads zones by file name, so they are case-sensitive. */
const AREAS =
  'Africa|America|Antarctica|Arctic|Asia|Atlantic|Australia|Brazil|Canada|Chile|Europe|Indian|Mexico|Pacific|US'
const ZONE = new RegExp(
  `^((${AREAS})(/[A-Z][A-Za-z_-]+)+|Etc/[A-Z]\\w*([+-]\\d+)?|UTC|GMT|[A-Z]{3}(\\d[A-Z]{3})?|Zulu)$`,
)

const timeZone: Check<string> = (zone, path) => {
  if (zone === '') return [invalid(path, zone, 'timeZone must be nil or non-empty string')]
  const said = 'timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones'
  if (zone.toLowerCase() === 'local') return [invalid(path, zone, said)]
  return ZONE.test(zone) && loadTimeZone(zone) ? FINE : [invalid(path, zone, `unknown time zone ${zone}`)]
}

/** The template cannot have a selector, because each Job gets a generated one. */
const unselected: Check<JobSpec> = ({ selector, manualSelector }, path) => [
  ...(selector
    ? [invalid(`${path}.selector`, asWritten('meta.v1.LabelSelector', selector), '`selector` will be auto-generated')]
    : FINE),
  ...(manualSelector ? [notSupported(`${path}.manualSelector`, true, ['nil', 'false'])] : FINE),
]

const template: Check<JobTemplateSpec> = ({ spec = {} as JobSpec }, path) =>
  all(jobSpec, unselected)(spec, `${path}.spec`)

const spec = all<CronJobSpec>(
  need('schedule', schedule),
  at('startingDeadlineSeconds', notNegative),
  at('timeZone', timeZone),
  need('concurrencyPolicy', oneOf('Allow', 'Forbid', 'Replace')),
  (value, path) => template(value.jobTemplate ?? {}, `${path}.jobTemplate`),
  at('successfulJobsHistoryLimit', notNegative),
  at('failedJobsHistoryLimit', notNegative),
)

/** The controller appends 11 characters to form Job names. */
const LONGEST_NAME = 52

const NO_SPEC = {} as CronJobSpec

export const validateCronJobUpdate = (job: CronJob): readonly Problem[] => spec(job.spec ?? NO_SPEC, 'spec')

export function validateCronJob(job: CronJob): readonly Problem[] {
  const { name = '' } = job.metadata
  const tooLong = name.length > LONGEST_NAME
  const said = `must be no more than ${LONGEST_NAME} characters`
  return [...validateCronJobUpdate(job), ...(tooLong ? [invalid('metadata.name', name, said)] : FINE)]
}

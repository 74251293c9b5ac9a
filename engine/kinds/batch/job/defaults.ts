/**
 * Defaults of Jobs, and of the templates that CronJobs make them from.
 *
 * Upstream: pkg/apis/batch/v1/defaults.go
 */
import { composeDefaulters, type Defaulter, defaultEach, defaulter, withField } from '../../../api/defaulting.ts'
import type { Job, JobSpec, PodFailurePolicyRule } from '../../../api/types.generated.ts'
import { defaultPodTemplate } from '../../core/pod/defaults.ts'

type Condition = NonNullable<PodFailurePolicyRule['onPodConditions']>[number]

const defaultConditionStatus: Defaulter<Condition> = (condition) =>
  condition.status ? condition : { ...condition, status: 'True' }

const rule = defaulter<PodFailurePolicyRule>({}, { onPodConditions: defaultEach(defaultConditionStatus) })

/** The defaults that also apply to a CronJob's Job template. */
export const defaultJobTemplate = defaulter<JobSpec>(
  {},
  { template: defaultPodTemplate, podFailurePolicy: defaulter({}, { rules: defaultEach(rule) }) },
)

const MAX_INT32 = 2_147_483_647

const spec = composeDefaulters<JobSpec>(
  (specified) =>
    specified.completions == null && specified.parallelism == null
      ? { ...specified, completions: 1, parallelism: 1 }
      : specified,
  defaulter<JobSpec>({
    parallelism: 1,
    backoffLimit: ({ backoffLimitPerIndex }) => (backoffLimitPerIndex == null ? 6 : MAX_INT32),
    completionMode: 'NonIndexed',
    suspend: false,
    podReplacementPolicy: ({ podFailurePolicy }) => (podFailurePolicy ? 'Failed' : 'TerminatingOrFailed'),
    manualSelector: false,
  }),
  defaultJobTemplate,
)

/** A Job without labels gets those of its Pod template, on write and again on read. */
export const withTemplateLabels = (job: Job): Job => {
  const templateLabels = job.spec?.template.metadata?.labels
  return templateLabels && !job.metadata.labels
    ? withField(job, 'metadata', { ...job.metadata, labels: templateLabels })
    : job
}

export const defaultJob = composeDefaulters<Job>(withTemplateLabels, defaulter<Job>({}, { spec }))

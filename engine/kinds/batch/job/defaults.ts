/**
 * Defaults of Jobs, and of the templates that CronJobs make them from.
 *
 * Upstream: pkg/apis/batch/v1/defaults.go
 */
import { every, type Fill, filling, inTurn, withField } from '../../../api/filling.ts'
import type { Job, JobSpec, PodFailurePolicyRule } from '../../../api/types.generated.ts'
import { defaultPodTemplate } from '../../core/pod/defaults.ts'

type Condition = NonNullable<PodFailurePolicyRule['onPodConditions']>[number]

const holds: Fill<Condition> = (condition) => (condition.status ? condition : { ...condition, status: 'True' })

const rule = filling<PodFailurePolicyRule>({}, { onPodConditions: every(holds) })

/** The defaults that also apply to a CronJob's Job template. */
export const defaultJobTemplate = filling<JobSpec>(
  {},
  { template: defaultPodTemplate, podFailurePolicy: filling({}, { rules: every(rule) }) },
)

const NEVER = 2_147_483_647

const spec = inTurn<JobSpec>(
  (said) => (said.completions == null && said.parallelism == null ? { ...said, completions: 1, parallelism: 1 } : said),
  filling<JobSpec>({
    parallelism: 1,
    backoffLimit: ({ backoffLimitPerIndex }) => (backoffLimitPerIndex == null ? 6 : NEVER),
    completionMode: 'NonIndexed',
    suspend: false,
    podReplacementPolicy: ({ podFailurePolicy }) => (podFailurePolicy ? 'Failed' : 'TerminatingOrFailed'),
    manualSelector: false,
  }),
  defaultJobTemplate,
)

/** A Job without labels gets those of its Pod template, on write and again on read. */
export const withTemplateLabels = (job: Job): Job => {
  const own = job.spec?.template.metadata?.labels
  return own && !job.metadata.labels ? withField(job, 'metadata', { ...job.metadata, labels: own }) : job
}

export const defaultJob = inTurn<Job>(withTemplateLabels, filling<Job>({}, { spec }))

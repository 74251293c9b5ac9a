/**
 * Evaluates a Job's `podFailurePolicy` for a failed Pod: Ignore, Count, FailIndex or FailJob.
 *
 * Upstream: pkg/controller/job/pod_failure_policy.go
 */
import type {
  ContainerStatus,
  Job,
  Pod,
  PodFailurePolicyOnExitCodesRequirement,
  PodFailurePolicyRule,
} from '../../api/types.generated.ts'

export interface FailurePolicyResult {
  readonly counts: boolean
  readonly failsIndex: boolean
  /** The failure message, if a FailJob rule matched. */
  readonly failsJob: string | undefined
}

function hasExitCode(status: ContainerStatus, rule: PodFailurePolicyOnExitCodesRequirement): boolean {
  const code = status.state?.terminated?.exitCode
  if (!code || (rule.containerName !== undefined && rule.containerName !== status.name)) return false
  return rule.values.includes(code) === (rule.operator === 'In')
}

const containersOf = ({ status }: Pod): readonly ContainerStatus[] => [
  ...(status?.containerStatuses ?? []),
  ...(status?.initContainerStatuses ?? []),
]

/** Describes how the rule matches the Pod. Undefined if it does not. */
function matchRule({ onExitCodes, onPodConditions }: PodFailurePolicyRule, pod: Pod): string | undefined {
  const name = `${pod.metadata.namespace}/${pod.metadata.name}`
  if (onExitCodes) {
    const container = containersOf(pod).find((status) => hasExitCode(status, onExitCodes))
    const code = container?.state?.terminated?.exitCode
    return container && `Container ${container.name} for pod ${name} failed with exit code ${code}`
  }
  const condition = pod.status?.conditions?.find(({ type, status }) =>
    onPodConditions?.some((pattern) => pattern.type === type && pattern.status === status),
  )
  return condition && `Pod ${name} has condition ${condition.type}`
}

const COUNT_FAILURE: FailurePolicyResult = { counts: true, failsIndex: false, failsJob: undefined }

export function matchPodFailurePolicy({ spec }: Job, pod: Pod): FailurePolicyResult {
  for (const [index, rule] of (spec.podFailurePolicy?.rules ?? []).entries()) {
    const match = matchRule(rule, pod)
    if (!match) continue
    const failsJob = rule.action === 'FailJob' ? `${match} matching FailJob rule at index ${index}` : undefined
    return { counts: rule.action !== 'Ignore', failsIndex: rule.action === 'FailIndex', failsJob }
  }
  return COUNT_FAILURE
}

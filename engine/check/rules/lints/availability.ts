/** Lints about staying available through drains, rollouts, node failures and autoscaling. */

import type { Deployment, PodDisruptionBudget, PodSpec } from '../../../api/types.generated.ts'
import { HOSTNAME_LABEL } from '../../../api/well-known-names.ts'
import { hasLimit } from '../../../kinds/policy/poddisruptionbudget/limit.ts'
import { getOwn } from '../../../std/own.ts'
import { counted } from '../../../std/plural.ts'
import { sortedKeys } from '../../../std/sorted.ts'
import { mayBeMeant } from '../../findings/doubts.ts'
import { formatSelector, joinNames, kindAndName, quote } from '../../findings/wording.ts'
import { asWritten } from '../../model/objects/as-written.ts'
import { blockedPodCount, budgetSetting } from './budgets.ts'
import { balancingServicesOf, type ReplicatedObject } from './input/indexed-input.ts'
import type { LintContext, LintResult, Lints } from './input/lint.ts'
import { podsOwnedBy } from './input/pods.ts'
import { isReplicated } from './input/subjects.ts'
import { emptySelector } from './references/selectors.ts'
import { rolloutBlocker } from './rollouts.ts'

const replicasText = (count: number): string => counted(count, 'replica')

function blockedDrain(budget: PodDisruptionBudget, { lintInput }: LintContext): LintResult {
  const count = blockedPodCount(budget, lintInput, 'initial')
  if (count === undefined) return undefined
  if (!hasLimit(budget.spec))
    return {
      message: 'neither minAvailable nor maxUnavailable is set, so the budget allows no eviction',
      fix: 'Set maxUnavailable: 1.',
    }
  return {
    message: `${budgetSetting(budget)} allows no eviction with ${replicasText(count)}, even when every Pod is healthy`,
    value: budget.spec.maxUnavailable === undefined ? 'minAvailable' : 'maxUnavailable',
  }
}

function blockedDrainAtMinimum(budget: PodDisruptionBudget, { lintInput }: LintContext): LintResult {
  const count = blockedPodCount(budget, lintInput, 'minimum')
  if (count === undefined || blockedPodCount(budget, lintInput, 'initial') !== undefined) return undefined
  const replicas = replicasText(count)
  return `${budgetSetting(budget)} allows no eviction once the HorizontalPodAutoscaler has scaled down to ${replicas}`
}

/** The node that a Pod template names, if it names exactly one. */
function pinnedNodeOf({ nodeName, nodeSelector, affinity }: PodSpec): string | undefined {
  const terms = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? []
  const required = terms.length === 1 ? (terms[0]?.matchExpressions ?? []) : []
  const hosts = required.find(({ key, operator }) => key === HOSTNAME_LABEL && operator === 'In')?.values
  return nodeName ?? nodeSelector?.[HOSTNAME_LABEL] ?? (hosts?.length === 1 ? hosts[0] : undefined)
}

const hasSeveralReplicas = ({ spec }: ReplicatedObject): boolean => (spec.replicas ?? 1) > 1

function onOneNode(
  workload: ReplicatedObject,
  { lintInput: { world, isStatic, hasInferredNodes } }: LintContext,
): LintResult {
  const { replicas, template } = workload.spec
  if (!hasSeveralReplicas(workload) || !template?.spec) return undefined
  const pinned = pinnedNodeOf(template.spec)
  if (pinned) return { message: `all ${replicas} replicas are pinned to node "${pinned}"`, value: pinned }
  // With `--static` nothing is scheduled, and the placement on nodes that the checker chose says nothing about the real cluster.
  if (isStatic || hasInferredNodes) return undefined
  const [first, ...others] = podsOwnedBy(world, workload).map(({ spec }) => spec.nodeName)
  const isShared = first !== undefined && others.length > 0 && others.every((node) => node === first)
  return (
    isShared && sortedKeys(world.machines).length > 1 && `all ${replicas} replicas were scheduled to node "${first}"`
  )
}

function sharedSelector(workload: ReplicatedObject, { lintInput }: LintContext): LintResult {
  const { metadata, spec } = workload
  const others = lintInput
    .selectPods(metadata.namespace, spec.selector)
    .map((pod) => lintInput.ownerOf(pod).object)
    .filter((other) => other.metadata.uid !== metadata.uid && isReplicated(other))
  return (
    others.length > 0 &&
    `spec.selector (${formatSelector(spec.selector)}) also matches the Pods of ${joinNames(others.map(kindAndName))}`
  )
}

function utilizationWithoutRequests(workload: ReplicatedObject, { lintInput, pod }: LintContext): LintResult {
  const autoscaler = lintInput.autoscalerOf(workload)
  return (autoscaler?.spec.metrics ?? []).flatMap(({ resource, containerResource }) => {
    const metric = resource ?? containerResource
    if (!pod || metric?.target.averageUtilization === undefined || getOwn(pod.spec.resources?.requests, metric.name))
      return []
    return pod.spec.containers
      .filter(({ name }) => !containerResource || containerResource.container === name)
      .filter(({ resources }) => getOwn(resources?.requests, metric.name) === undefined)
      .map(({ name }) => ({
        message: `container "${name}" has no ${metric.name} request, but ${kindAndName(autoscaler!)} scales on ${metric.name} utilization`,
        value: name,
      }))
  })
}

export const AVAILABILITY: Lints = {
  'blocked-drain': {
    subject: 'PodDisruptionBudget',
    description: 'A PodDisruptionBudget allows no eviction even when all its Pods are healthy.',
    why: 'Draining a node that runs one of these Pods never finishes, which blocks node upgrades and scale-down.',
    fix: 'Set maxUnavailable: 1, or run more replicas than minAvailable requires.',
    field: 'spec',
    check: blockedDrain,
  },
  'blocked-drain-at-min-replicas': {
    formerName: 'blocked-drain-at-night',
    subject: 'PodDisruptionBudget',
    description:
      'A PodDisruptionBudget allows no eviction once a HorizontalPodAutoscaler has scaled the workload down to minReplicas.',
    why: 'While load is low, draining a node that runs one of these Pods never finishes.',
    fix: 'Use maxUnavailable instead of minAvailable, or raise minReplicas.',
    field: 'spec.minAvailable',
    check: blockedDrainAtMinimum,
  },
  'budget-selects-no-pods': {
    formerName: 'idle-budget',
    subject: 'PodDisruptionBudget',
    description: 'The selector of a PodDisruptionBudget matches no Pod.',
    why: 'The budget protects nothing, so a drain can evict all replicas at once.',
    fix: "Use labels of the workload's Pod template in spec.selector.",
    field: 'spec.selector',
    check: ({ spec: { selector } }, context) =>
      selector ? emptySelector('budget')(context.manifest, context) : 'spec.selector is not set, so it matches no Pod',
  },
  'several-budgets': {
    subject: 'Pod',
    description: 'Two or more PodDisruptionBudgets select the same Pod.',
    why: 'The Eviction API refuses to evict such a Pod, so draining its node never finishes.',
    fix: 'Remove one of the budgets, or make their selectors disjoint.',
    field: 'metadata.labels',
    check: (pod, { lintInput }) => {
      const names = lintInput.budgetsOf(pod).map(({ metadata }) => quote(metadata.name))
      return names.length > 1 && `the Pod is selected by ${names.length} PodDisruptionBudgets: ${joinNames(names)}`
    },
  },
  'unhealthy-pod-eviction-policy': {
    formerName: 'sick-pods-stay',
    subject: 'PodDisruptionBudget',
    description:
      'A PodDisruptionBudget does not set unhealthyPodEvictionPolicy to AlwaysAllow, so it can block the eviction of Pods that are not ready.',
    why: 'A Pod in CrashLoopBackOff can then block the drain of its node.',
    fix: 'Set spec.unhealthyPodEvictionPolicy: AlwaysAllow.',
    field: 'spec',
    isOptional: true,
    check: ({ spec }) =>
      spec.unhealthyPodEvictionPolicy !== 'AlwaysAllow' &&
      'spec.unhealthyPodEvictionPolicy is not AlwaysAllow, so unready Pods cannot be evicted while the budget is not met',
  },
  'no-budget': {
    subject: 'Workload',
    description: 'A workload with several replicas has no PodDisruptionBudget.',
    why: 'Node drains can evict all replicas at the same time.',
    fix: 'Add a PodDisruptionBudget with maxUnavailable: 1.',
    field: 'spec.replicas',
    isOptional: true,
    check: (workload, { lintInput, pod }) =>
      hasSeveralReplicas(workload) &&
      pod &&
      lintInput.budgetsOf(pod).length === 0 &&
      `no PodDisruptionBudget covers its ${workload.spec.replicas} replicas`,
  },
  'single-replica': {
    subject: 'Workload',
    description: 'A workload has one replica.',
    why: 'It is unavailable whenever that Pod is evicted or its node fails.',
    fix: 'Set spec.replicas to 2 or more.',
    field: 'spec.replicas',
    isOptional: true,
    check: (workload, { lintInput }) =>
      workload.spec.replicas === 1 && !lintInput.autoscalerOf(workload) && 'it runs only one replica',
  },
  'replicas-and-autoscaler': {
    subject: 'Workload',
    description: 'A workload sets spec.replicas although a HorizontalPodAutoscaler manages it.',
    why: 'Every apply resets the replica count, which can remove Pods under load.',
    fix: 'Remove spec.replicas from the manifest.',
    field: 'spec.replicas',
    check: (workload, { lintInput, manifest }) => {
      const replicas = asWritten<Deployment>(manifest.object).spec?.replicas
      const autoscaler = lintInput.autoscalerOf(workload)
      return (
        typeof replicas === 'number' &&
        autoscaler && {
          message: `spec.replicas is set to ${replicas}, but ${kindAndName(autoscaler)} manages the replica count`,
          doubt:
            replicas === (autoscaler.spec?.minReplicas ?? 1) &&
            mayBeMeant('at the minimum, an apply changes something only while the workload is scaled up'),
        }
      )
    },
  },
  'fixed-size-autoscaler': {
    formerName: 'idle-autoscaler',
    subject: 'HorizontalPodAutoscaler',
    description: 'A HorizontalPodAutoscaler has equal minReplicas and maxReplicas.',
    why: 'It can never scale the workload.',
    fix: 'Raise spec.maxReplicas, or remove the autoscaler and set spec.replicas in the workload.',
    field: 'spec.maxReplicas',
    isAdvice: true,
    check: ({ spec }) =>
      (spec.minReplicas ?? 1) >= spec.maxReplicas && `minReplicas and maxReplicas are both ${spec.maxReplicas}`,
  },
  'single-min-replica': {
    formerName: 'single-replica-at-night',
    subject: 'HorizontalPodAutoscaler',
    description: 'A HorizontalPodAutoscaler can scale down to one replica.',
    why: 'While load is low, the workload is unavailable whenever that Pod is evicted or its node fails.',
    fix: 'Set spec.minReplicas to 2 or more.',
    field: 'spec.minReplicas',
    isOptional: true,
    check: ({ spec: { minReplicas = 1, scaleTargetRef: target } }) =>
      minReplicas < 2 &&
      `spec.minReplicas lets ${target.kind} "${target.name}" scale down to ${replicasText(minReplicas)}`,
  },
  'utilization-without-requests': {
    subject: 'Workload',
    description: 'A HorizontalPodAutoscaler scales on the utilization of a resource that a container does not request.',
    why: 'Utilization is a percentage of the request, so the autoscaler cannot compute this metric.',
    fix: 'Set the request in every container, or use a target of type AverageValue.',
    field: 'spec.template.spec.containers',
    onlyIn: 'static',
    check: utilizationWithoutRequests,
  },
  'stuck-rollout': {
    subject: 'Deployment',
    description:
      'A Deployment is available, but its next rolling update cannot finish, for example because no node has room for the extra Pod.',
    why: 'The old Pods are only removed once a new Pod is ready, and the new Pod cannot start while they run.',
    fix: 'Set spec.strategy.rollingUpdate.maxUnavailable to 1 or more, or make room for one extra Pod.',
    field: 'spec.strategy',
    onlyIn: 'simulation',
    check: (deployment, { lintInput }) => rolloutBlocker(lintInput, deployment),
  },
  'recreate-strategy': {
    formerName: 'pause-in-rollout',
    subject: 'Deployment',
    description: 'A Deployment behind a Service uses the Recreate strategy.',
    why: 'All old Pods are terminated before the new ones start, so every rollout causes an outage.',
    fix: 'Use the RollingUpdate strategy if two versions can run at the same time.',
    field: 'spec.strategy',
    isOptional: true,
    check: ({ spec }, { lintInput, pod }) => {
      const [service] = spec.strategy?.type === 'Recreate' && pod ? balancingServicesOf(lintInput, pod) : []
      return service && `strategy Recreate leaves Service "${service.metadata.name}" without endpoints during a rollout`
    },
  },
  'one-node': {
    subject: 'Workload',
    description: 'All replicas of a workload run on the same node.',
    why: 'If that node fails or is drained, all replicas are lost at once.',
    fix: 'Allow more than one node, and add topologySpreadConstraints for kubernetes.io/hostname.',
    field: 'spec.template.spec',
    isAdvice: true,
    check: onOneNode,
  },
  'no-spreading': {
    subject: 'Workload',
    description: 'A workload with several replicas has no topology spread constraints or Pod anti-affinity.',
    why: 'The scheduler only prefers to spread replicas, and may put them all on one node when the cluster is full.',
    fix: 'Add topologySpreadConstraints for kubernetes.io/hostname or topology.kubernetes.io/zone.',
    field: 'spec.template.spec',
    isOptional: true,
    check: (workload, { pod }) =>
      hasSeveralReplicas(workload) &&
      !(pod?.spec.affinity?.podAntiAffinity || pod?.spec.topologySpreadConstraints) &&
      `its ${workload.spec.replicas} replicas have neither topologySpreadConstraints nor podAntiAffinity`,
  },
  'shared-selector': {
    subject: 'Workload',
    description: "The selector of a workload also matches another workload's Pods.",
    why: 'Autoscalers and commands such as kubectl logs use this selector, so they mix up the Pods of the workloads.',
    fix: 'Give each workload a distinct label and add it to spec.selector. The field is immutable, so recreate the workload.',
    field: 'spec.selector',
    isAdvice: true,
    check: sharedSelector,
  },
  'no-priority': {
    subject: 'Pod',
    description: 'A Pod has no PriorityClass.',
    why: 'When the cluster is full, the scheduler cannot preempt less important Pods to make room for it.',
    fix: 'Set priorityClassName.',
    field: 'spec',
    isOptional: true,
    check: ({ spec }) => !spec.priorityClassName && 'the Pod does not set priorityClassName',
  },
}

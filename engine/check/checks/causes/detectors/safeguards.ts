/**
 * Finds a PodDisruptionBudget, a Service or an autoscaler that exists, and does not do what its author expects. For example, a budget
 * with a mistyped selector protects no Pod, so a drain evicts all replicas at once.
 */

import { controllerOf, type KubeObject } from '../../../../api/object.ts'
import { AUTOSCALERS } from '../../../../api/scale-target.ts'
import type { Deployment, PodDisruptionBudget, Service } from '../../../../api/types.generated.ts'
import { storeOf, type World } from '../../../../cluster/world.ts'
import { selectedPods } from '../../../../diagnosis/lookup/selected-pods.ts'
import type { Edit } from '../../../../diagnosis/model/edit.ts'
import type { IncidentCause } from '../../../../diagnosis/outages/outage.ts'
import { diagnosisPart } from '../../../../diagnosis/part.ts'
import { storedObject } from '../../../../diagnosis/refusals/sender.ts'
import { labelsText } from '../../../../diagnosis/requests/pods.ts'
import { listObjects } from '../../../../etcd/store.ts'
import { jsonAtPath, jsonListAt } from '../../../../std/json-value.ts'
import { isReadyReplica } from '../../../deploy/monitor/workload.ts'
import { fieldOf, nameOf, setTo } from '../words/causes.ts'
import { type DetectedCause, detailOf, detected, followedBy } from '../words/detected-cause.ts'
import { causeOfChain, diagnosedCause } from '../words/diagnosed.ts'
import type { Breach, Past } from '../words/model.ts'
import { podsOfWorkloads, servingPods } from '../words/pods.ts'
import { objectsTitled } from '../words/requests.ts'
import { outageCause } from './outages.ts'

/**
 * For a workload without a budget, blames a budget that covers no Pod at all, because it was probably meant for this workload. It must
 * have the namespace or the name of the workload, and the fix corrects its selector or its namespace.
 */
export function unmatchedBudgetCause(world: World, workload: KubeObject): DetectedCause | undefined {
  const { name, namespace = 'default' } = workload.metadata
  const budget = (listObjects(storeOf(world), 'poddisruptionbudgets.policy') as readonly PodDisruptionBudget[]).find(
    ({ metadata, status }) =>
      !status?.expectedPods && !status?.currentHealthy && (metadata.namespace === namespace || metadata.name === name),
  )
  const cause = budget && diagnosedCause(world, [budget])
  if (!budget || cause?.type !== 'budget-selects-no-pod') return undefined
  const labels = labelsText((workload as Deployment).spec.template?.metadata?.labels)
  const consequence = detailOf({ type: 'evictions-unguarded', workload: nameOf(workload), labels, namespace })
  const edit =
    budget.metadata.namespace === namespace
      ? setTo(fieldOf(budget, 'spec', 'selector'), jsonAtPath(workload, 'spec', 'selector'))
      : setTo(fieldOf(budget, 'metadata', 'namespace'), namespace)
  return { ...followedBy(cause, consequence), edits: [[edit]] }
}

/** Returns the autoscalers that target one of the workloads, or that have its name and may be meant to. */
export const intendedAutoscalersOf = ({ world, workloads }: Past): readonly KubeObject[] =>
  workloads.flatMap(({ metadata: { name, namespace } }) =>
    listObjects(storeOf(world), AUTOSCALERS, namespace).filter(
      (one) => one.metadata.name === name || jsonAtPath(one, 'spec', 'scaleTargetRef', 'name') === name,
    ),
  )

export const brokenAutoscalerCause = (past: Past): DetectedCause | undefined =>
  diagnosedCause(past.world, intendedAutoscalersOf(past))

/**
 * The utilization targets that a fix tries, in percent. If the utilization stays below these during an overload, the autoscaler watches
 * the wrong metric, and a lower target would not help.
 */
const USUAL_TARGETS = [70, 50]

/** Returns one fix for each of the `USUAL_TARGETS` that the `highest` measured utilization would have exceeded. */
function lowerTargets(world: World, { object }: IncidentCause, resource: string, highest: number): readonly Edit[][] {
  const metrics = jsonListAt(storedObject(storeOf(world), object), 'spec', 'metrics')
  const index = metrics.findIndex((metric) => jsonAtPath(metric, 'resource', 'name') === resource)
  if (index < 0) return []
  const field = ['spec', 'metrics', index, 'resource', 'target', 'averageUtilization']
  return USUAL_TARGETS.filter((target) => target < highest).map((target) => [setTo({ object, field }, target)])
}

/** For an autoscaler that has added no Pods, adds the utilization that it measured, and the resource requests of which that is a share. */
export function idleAutoscalerCause(world: World, found: IncidentCause): DetectedCause | undefined {
  const cause = outageCause(world, found)
  const utilization = found.cause.type === 'autoscaler-idle' ? found.cause.utilizations[0] : undefined
  if (!cause || !utilization) return cause
  const { resource, highest, target } = utilization
  const [pod] = podsOfWorkloads(world, objectsTitled(world, [found.subject]))
  const requests = (pod?.spec.containers ?? []).map(
    ({ name, resources }) => `${name}: ${resources?.requests?.[resource] ?? 0}`,
  )
  const measured = detailOf({ type: 'utilization-below-target', resource, highest, target, requests })
  return { ...followedBy(cause, measured), edits: lowerTargets(world, found, resource, highest) }
}

/** Blames `publishNotReadyAddresses`, if the Service has both ready Pods and others, and so sends requests to those too. */
export function unreadyEndpointCause({ world, workloads }: Past, { objects }: Breach): DetectedCause | undefined {
  const service = objects.find((one) => one.kind === 'Service' && (one as Service).spec.publishNotReadyAddresses)
  const serving = servingPods(world, workloads).length
  if (!service || serving === 0 || serving === podsOfWorkloads(world, workloads).length) return undefined
  return detected(
    { type: 'unready-addresses-published', service: nameOf(service) },
    fieldOf(service, 'spec', 'publishNotReadyAddresses'),
  )
}

/**
 * Blames a Service that also selects a Pod which is no server, such as that of a Job with the same labels. No probe or hook of that Pod
 * would help.
 */
export function foreignEndpointCause({ world, workloads }: Past): DetectedCause | undefined {
  const concerned = podsOfWorkloads(world, workloads)
  for (const service of listObjects(storeOf(world), 'services') as readonly Service[]) {
    const pods = selectedPods(world, service).filter(isReadyReplica)
    if (!pods.some((pod) => concerned.includes(pod))) continue
    const ofJob = pods.find((pod) => controllerOf(pod)?.kind === 'Job')
    const server = pods.find((pod) => controllerOf(pod)?.kind !== 'Job')
    const cause =
      ofJob && server
        ? causeOfChain(world, [diagnosisPart().foreignPodLink(world, service, ofJob, server)])
        : diagnosedCause(world, [service])
    if (cause?.type === 'service-selects-foreign-pod') return cause
  }
  return undefined
}

/** Finds a budget, a Service or an autoscaler that exists, and does not do what its author expects. */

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
import { code } from '../../../../diagnosis/text/cause-text.ts'
import { listObjects } from '../../../../etcd/store.ts'
import { jsonAtPath, jsonListAt } from '../../../../std/json-value.ts'
import { isReadyReplica } from '../../../deploy/monitor/workload.ts'
import type { RunCause } from '../../../model/runs/run-cause.ts'
import { causeFrom, fieldOf, setTo } from '../words/causes.ts'
import { causeOfChain, diagnosedCause } from '../words/diagnosed.ts'
import type { Breach, Past } from '../words/model.ts'
import { podsOfWorkloads, servingPods } from '../words/pods.ts'
import { objectsTitled } from '../words/requests.ts'
import { kindAndName, paragraph, say } from '../words/sentences.ts'
import { outageCause } from './outages.ts'

/** For a workload that no budget covers: one that covers no Pod at all was probably meant for it. */
export function unmatchedBudgetCause(world: World, workload: KubeObject): RunCause | undefined {
  const { name, namespace = 'default' } = workload.metadata
  const budget = (listObjects(storeOf(world), 'poddisruptionbudgets.policy') as readonly PodDisruptionBudget[]).find(
    ({ metadata, status }) =>
      !status?.expectedPods && !status?.currentHealthy && (metadata.namespace === namespace || metadata.name === name),
  )
  const cause = budget && diagnosedCause(world, [budget])
  if (!budget || cause?.type !== 'budget-selects-no-pod') return undefined
  const title = kindAndName(workload)
  const labels = code(labelsText((workload as Deployment).spec.template?.metadata?.labels))
  const consequence = say(
    `So no budget holds back the evictions of ${title}, whose Pods have ${labels} and are in the namespace ${code(namespace)}.`,
    `${title}的Pod带有${labels}，位于命名空间${code(namespace)}，对它们的驱逐因此不受任何预算限制。`,
  )
  const edit =
    budget.metadata.namespace === namespace
      ? setTo(fieldOf(budget, 'spec', 'selector'), jsonAtPath(workload, 'spec', 'selector'))
      : setTo(fieldOf(budget, 'metadata', 'namespace'), namespace)
  return { ...cause, sentence: paragraph(cause.sentence, consequence), edits: [[edit]] }
}

/** Those that target a workload, or have its name and may be meant to. */
export const intendedAutoscalersOf = ({ world, workloads }: Past): readonly KubeObject[] =>
  workloads.flatMap(({ metadata: { name, namespace } }) =>
    listObjects(storeOf(world), AUTOSCALERS, namespace).filter(
      (one) => one.metadata.name === name || jsonAtPath(one, 'spec', 'scaleTargetRef', 'name') === name,
    ),
  )

export const brokenAutoscalerCause = (past: Past): RunCause | undefined =>
  diagnosedCause(past.world, intendedAutoscalersOf(past))

/** In percent. If the use stays below these during an overload, the metric is wrong, and not its target. */
const USUAL_TARGETS = [70, 50]

function lowerTargets(world: World, { object }: IncidentCause, resource: string, highest: number): readonly Edit[][] {
  const metrics = jsonListAt(storedObject(storeOf(world), object), 'spec', 'metrics')
  const index = metrics.findIndex((metric) => jsonAtPath(metric, 'resource', 'name') === resource)
  if (index < 0) return []
  const field = ['spec', 'metrics', index, 'resource', 'target', 'averageUtilization']
  return USUAL_TARGETS.filter((target) => target < highest).map((target) => [setTo({ object, field }, target)])
}

/** Adds what the autoscaler measured, and the requests of which that is a share. */
export function idleAutoscalerCause(world: World, found: IncidentCause): RunCause | undefined {
  const cause = outageCause(world, found)
  const utilization = found.cause.type === 'autoscaler-idle' ? found.cause.utilizations[0] : undefined
  if (!cause || !utilization) return cause
  const { resource, highest, target } = utilization
  const [pod] = podsOfWorkloads(world, objectsTitled(world, [found.subject]))
  const requests = (pod?.spec.containers ?? []).map(({ name, resources }) =>
    code(`${name}: ${resources?.requests?.[resource] ?? 0}`),
  )
  const sentence = paragraph(
    cause.sentence,
    say(
      `The use of ${code(resource)} peaks at ${highest}% of the requests, and the target is ${target}%.`,
      `${code(resource)}用量最高为请求量的${highest}%，而目标值是${target}%。`,
    ),
    requests.length > 1 &&
      say(
        `The requests of all containers count, even of idle ones: ${requests.join(', ')}.`,
        `所有容器的请求量都会计入，空闲的容器也不例外：${requests.join('、')}。`,
      ),
  )
  return { ...cause, sentence, edits: lowerTargets(world, found, resource, highest) }
}

export function unreadyEndpointCause({ world, workloads }: Past, { objects }: Breach): RunCause | undefined {
  const service = objects.find((one) => one.kind === 'Service' && (one as Service).spec.publishNotReadyAddresses)
  const serving = servingPods(world, workloads).length
  if (!service || serving === 0 || serving === podsOfWorkloads(world, workloads).length) return undefined
  const setting = 'publishNotReadyAddresses: true'
  return causeFrom(
    'unready-addresses-published',
    fieldOf(service, 'spec', 'publishNotReadyAddresses'),
    [
      `${kindAndName(service)} has ${code(setting)}, so it also sends requests to Pods that are not ready.`,
      'Remove that field from the Service that clients use.',
      `${kindAndName(service)}设置了${code(setting)}，因此也会把请求发给未就绪的Pod。`,
      '从客户端使用的Service中去掉该字段。',
    ],
    undefined,
  )
}

/** Requests fail at a Pod that shares only its labels with the servers, so no probe or hook of its own would help. */
export function foreignEndpointCause({ world, workloads }: Past): RunCause | undefined {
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

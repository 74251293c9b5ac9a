/** Finds a budget, a Service, an autoscaler or an update strategy that exists, and does not do what its author expects. */

import type { KubeObject } from '../../../../api/object.ts'
import { AUTOSCALERS } from '../../../../api/scale-target.ts'
import type { Deployment, PodDisruptionBudget, Service } from '../../../../api/types.generated.ts'
import { storeOf, type World } from '../../../../cluster/world.ts'
import { maxUnavailable } from '../../../../controllers/deployment/deployment.ts'
import type { IncidentCause } from '../../../../diagnosis/outages/traffic/causes.ts'
import { labelsText } from '../../../../diagnosis/requests/pods.ts'
import { code } from '../../../../diagnosis/text/cause-text.ts'
import { listObjects } from '../../../../etcd/store.ts'
import { jsonAtPath } from '../../../../std/json-value.ts'
import { diagnosedReason } from '../words/diagnosed.ts'
import type { Breach, Past, Reason } from '../words/model.ts'
import { fieldEdit } from '../words/patch.ts'
import { podsOfWorkloads, servingPods } from '../words/pods.ts'
import { objectsTitled } from '../words/requests.ts'
import { kindAndName, paragraph, say, settingText, subjectFor } from '../words/sentences.ts'
import { outageReason, reasonFrom } from './outage-texts.ts'

/** For a workload that no budget covers: one that covers no Pod at all was probably meant for it. */
export function unmatchedBudgetReason(world: World, workload: KubeObject): Reason | undefined {
  const { name, namespace = 'default' } = workload.metadata
  const budget = (listObjects(storeOf(world), 'poddisruptionbudgets.policy') as readonly PodDisruptionBudget[]).find(
    ({ metadata, status }) =>
      !status?.expectedPods && !status?.currentHealthy && (metadata.namespace === namespace || metadata.name === name),
  )
  const labels = labelsText((workload as Deployment).spec.template?.metadata?.labels)
  if (!budget || !labels) return undefined
  const isElsewhere = budget.metadata.namespace !== namespace
  const setting = settingText(world, budget, isElsewhere ? ['metadata', 'namespace'] : ['spec', 'selector'])
  if (!setting) return undefined
  const title = kindAndName(workload)
  const reason = reasonFrom(
    [
      `${kindAndName(budget)} has ${code(setting)}, and matches no Pod. So no budget holds back the evictions of ${title}, whose Pods have ${code(labels)}.`,
      `If that budget is meant for ${title}, let it select ${code(labels)} in the namespace ${code(namespace)}.`,
      `${kindAndName(budget)}设置了${code(setting)}，没有匹配任何Pod。${title}的Pod带有${code(labels)}，对它们的驱逐因此不受任何预算限制。`,
      `如果该预算是为${title}准备的，请让它选择命名空间${code(namespace)}中的${code(labels)}。`,
    ],
    subjectFor(budget, setting),
  )
  return {
    ...reason,
    patch: isElsewhere
      ? undefined
      : [fieldEdit(budget, ['spec', 'selector'], jsonAtPath(workload, 'spec', 'selector'))],
  }
}

export const autoscalersOf = ({ world, workloads }: Past): readonly KubeObject[] =>
  workloads.flatMap(({ metadata: { name, namespace } }) =>
    listObjects(storeOf(world), AUTOSCALERS, namespace).filter(
      (one) => one.metadata.name === name || jsonAtPath(one, 'spec', 'scaleTargetRef', 'name') === name,
    ),
  )

export const brokenAutoscalerReason = (past: Past): Reason | undefined =>
  diagnosedReason(past.world, autoscalersOf(past))

/** Adds what the autoscaler measured, and the requests of which that is a share. */
export function idleAutoscalerReason(world: World, found: IncidentCause): Reason | undefined {
  const reason = outageReason(world, found)
  const utilization = found.cause.type === 'autoscaler-idle' ? found.cause.utilizations[0] : undefined
  if (!reason || !utilization) return reason
  const { resource, highest, target } = utilization
  const [pod] = podsOfWorkloads(world, objectsTitled(world, [found.subject]))
  const requests = (pod?.spec.containers ?? []).map(({ name, resources }) =>
    code(`${name}: ${resources?.requests?.[resource] ?? 0}`),
  )
  const cause = paragraph(
    reason.cause,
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
  return { ...reason, cause }
}

export function unreadyEndpointReason({ world, workloads }: Past, { objects }: Breach): Reason | undefined {
  const service = objects.find((one) => one.kind === 'Service' && (one as Service).spec.publishNotReadyAddresses)
  const serving = servingPods(world, workloads).length
  if (!service || serving === 0 || serving === podsOfWorkloads(world, workloads).length) return undefined
  const setting = 'publishNotReadyAddresses: true'
  const reason = reasonFrom(
    [
      `${kindAndName(service)} has ${code(setting)}, so it also sends requests to Pods that are not ready.`,
      'Remove that field from the Service that clients use.',
      `${kindAndName(service)}设置了${code(setting)}，因此也会把请求发给未就绪的Pod。`,
      '从客户端使用的Service中去掉该字段。',
    ],
    subjectFor(service, setting),
  )
  return { ...reason, patch: [fieldEdit(service, ['spec', 'publishNotReadyAddresses'], undefined)] }
}

/** A quota stops a rollout for good only if no old Pod may make room. */
export function withSurgeDeadlock({ world, workloads }: Past, reason: Reason | undefined): Reason | undefined {
  if (reason?.subjects?.[0]?.kind !== 'ResourceQuota') return reason
  const isStuck = (listObjects(storeOf(world), 'deployments.apps') as readonly Deployment[]).some(
    (one) =>
      workloads.some(({ metadata }) => metadata.uid === one.metadata.uid) &&
      one.spec.strategy?.type === 'RollingUpdate' &&
      (one.status?.updatedReplicas ?? 0) < (one.status?.replicas ?? 0) &&
      maxUnavailable(one as never) === 0,
  )
  const deadlock = say(
    'The rollout may not stop an old Pod to make room, because `maxUnavailable` amounts to 0 Pods.',
    '`maxUnavailable`折算后为0，因此滚动更新不能先终止旧Pod来腾出配额。',
  )
  return isStuck ? { ...reason, cause: paragraph(reason.cause, deadlock) } : reason
}

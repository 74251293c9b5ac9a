/**
 * Finds why a Pod cannot move to another node, or why requests cannot follow it there. For example, the node of `web` is drained, and its
 * replacement stays pending because a `nodeSelector` matches only that node. Such a Pod is called stranded here.
 */

import { isDeleting } from '../../../../api/object.ts'
import type { Pod, Service } from '../../../../api/types.generated.ts'
import type { World } from '../../../../cluster/world.ts'
import { clusterNodes, mountedClaimsOf } from '../../../../diagnosis/lookup/cluster-state.ts'
import type { Edit } from '../../../../diagnosis/model/edit.ts'
import { conditionOf } from '../../../../kinds/core/pod/pod-state.ts'
import { jsonAtPath, jsonEquals } from '../../../../std/json-value.ts'
import { instantOf, type Millis, seconds } from '../../../../std/time.ts'
import { fieldOf, podField, setTo } from '../words/causes.ts'
import { type DetectedCause, detailOf, followedBy } from '../words/detected-cause.ts'
import type { Breach, Past } from '../words/model.ts'
import { firstWrite, isOnDownNode, podsOfWorkloads, servingPods } from '../words/pods.ts'
import { settingText } from '../words/sentences.ts'
import { knownCause, symptomCause } from './outages.ts'

const PLACEMENT_FIELDS = [['nodeSelector'], ['affinity', 'nodeAffinity'], ['affinity', 'podAffinity']]

/**
 * Returns one fix for each label of the `nodeSelector` that rules out some node. Each removes that label. A Pod with a hostPath volume
 * gets none, because it may need the node that it selects.
 */
function wideningEdits(world: World, pod: Pod): readonly (readonly Edit[])[] {
  if (pod.spec.volumes?.some(({ hostPath }) => hostPath)) return []
  const selector = Object.entries(pod.spec.nodeSelector ?? {})
  return selector
    .filter(([key, value]) => clusterNodes(world).some(({ metadata }) => metadata.labels?.[key] !== value))
    .map(([key]) => [setTo(podField(world, pod, 'nodeSelector'), undefined, ...(selector.length > 1 ? [key] : []))])
}

/**
 * Finds the setting that keeps an unschedulable Pod off the remaining nodes, such as a selector, an affinity or a volume. The diagnosis
 * would only blame the node that is unavailable. If no setting is found, the message of the scheduler is quoted.
 */
export function strandedPodCause(past: Past): DetectedCause | undefined {
  const { world, workloads } = past
  const pod = podsOfWorkloads(world, workloads).find(
    (one) => !isDeleting(one) && conditionOf(one, 'PodScheduled')?.reason === 'Unschedulable',
  )
  if (!pod) return undefined
  const { message = '' } = conditionOf(pod, 'PodScheduled')!
  const cause = symptomCause(past, world, pod, () => ({ type: 'unschedulable', message }))
  const found = cause?.outage?.cause
  if (!cause || found?.type !== 'unschedulable-pod' || found.obstacle !== 'other') return cause
  const field = PLACEMENT_FIELDS.find((path) => jsonAtPath(pod.spec, ...path))
  // The scheduler does not mention a volume whose only node is cordoned or down.
  if (!field && mountedClaimsOf(world, pod).some(({ volume }) => volume?.spec?.nodeAffinity))
    return knownCause(world, { ...found, obstacle: 'volume-affinity' }, podField(world, pod, 'volumes'))
  const why = field
    ? detailOf({ type: 'placement-rule', setting: settingText(world, pod, ['spec', ...field])! })
    : detailOf({ type: 'scheduler-report', message: found.schedulerMessage.replace(/\.$/, '') })
  const edits = cause.edits?.length ? cause.edits : wideningEdits(world, pod)
  return { ...followedBy(cause, why), ...podField(world, pod, ...(field ?? [])), edits }
}

/**
 * Replaces a cause that the traffic suggests, if the workload has no serving Pod and its replacement finds no node. It does so in two
 * cases. A readiness probe cannot be the cause then, even if that Pod later gets requests too early. And for an unschedulable Pod, the
 * traffic does not show that a `podAffinity` is what rules out the nodes.
 */
export function withStrandedPod(past: Past, cause: DetectedCause | undefined): DetectedCause | undefined {
  const blamesProbe = cause?.field?.at(-1) === 'readinessProbe'
  if (!cause?.object || (!blamesProbe && cause.type !== 'unschedulable-pod')) return cause
  const workloads = past.workloads.filter((one) => jsonEquals(fieldOf(one).object, cause.object))
  const stranded =
    servingPods(past.world, workloads).length === 0 ? strandedPodCause({ ...past, workloads }) : undefined
  return stranded && (blamesProbe || stranded.field?.at(-1) === 'podAffinity') ? stranded : cause
}

const LONG_WAIT: Millis = seconds(10)

/**
 * Explains why a Pod was unschedulable earlier. It has a node by the deadline, but has waited for one for most of its life, and for
 * longer than `LONG_WAIT`.
 */
export function lateSchedulingCause(past: Past): DetectedCause | undefined {
  const { world, workloads } = past
  for (const pod of podsOfWorkloads(world, workloads)) {
    const refusal = firstWrite(past, pod, 'unschedulable')
    const scheduledAt = instantOf(conditionOf(pod, 'PodScheduled')?.lastTransitionTime ?? '') ?? 0
    if (refusal && scheduledAt - refusal.world.now > Math.max(LONG_WAIT, world.now - scheduledAt))
      return strandedPodCause({ ...past, world: refusal.world })
  }
  return undefined
}

/**
 * Blames `internalTrafficPolicy: Local`, with which a Service sends requests only to the Pods on the client's node. It fits if other
 * nodes have ready Pods, and a running node has lost its last one or has never had one.
 */
export function localTrafficCause(
  { start, world, workloads }: Past,
  { objects, localPolicy, cause }: Breach,
): DetectedCause | undefined {
  const nodes = servingPods(world, workloads).map(({ spec }) => spec.nodeName)
  const hasEmptiedNode = servingPods(start, workloads).some(
    (pod) => !nodes.includes(pod.spec.nodeName) && !isOnDownNode(world, pod),
  )
  const service = objects.find(
    (one) => one.kind === 'Service' && (one as Service).spec.internalTrafficPolicy === 'Local',
  )
  const policy = 'internalTrafficPolicy'
  const isUnexplained = localPolicy === policy && !cause
  if (!service || nodes.length === 0 || !(hasEmptiedNode || isUnexplained)) return undefined
  return knownCause(world, { type: 'local-traffic-policy', policy }, fieldOf(service, 'spec', policy))
}

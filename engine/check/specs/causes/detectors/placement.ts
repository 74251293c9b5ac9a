/** Finds why a Pod cannot move to another node, or why requests cannot follow it there. */

import { isDeleting } from '../../../../api/object.ts'
import type { Pod, Service } from '../../../../api/types.generated.ts'
import type { World } from '../../../../cluster/world.ts'
import { mountedClaimsOf } from '../../../../diagnosis/lookup/cluster-state.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { parseSchedulerMessage } from '../../../../diagnosis/reports/symptoms.ts'
import { code, fullCode } from '../../../../diagnosis/text/cause-text.ts'
import { conditionOf } from '../../../../kinds/core/pod/pod-state.ts'
import { instantOf, type Millis, seconds } from '../../../../std/time.ts'
import type { RunCause } from '../../../model/run-cause.ts'
import { causeFrom, fieldOf, podField } from '../words/causes.ts'
import type { Breach, Past } from '../words/model.ts'
import { firstWrite, isOnDownNode, podsOfWorkloads, servingPods } from '../words/pods.ts'
import { kindAndName, settingText } from '../words/sentences.ts'
import { knownCause } from './outages.ts'

const PLACEMENT_FIELDS = [
  ['nodeSelector'],
  ['affinity', 'nodeAffinity'],
  ['affinity', 'podAffinity'],
  ['affinity', 'podAntiAffinity'],
  ['topologySpreadConstraints'],
]

function boundVolumeCause(world: World, pod: Pod): RunCause | undefined {
  const claim = mountedClaimsOf(world, pod).find(({ volume }) => volume?.spec?.nodeAffinity)?.claim
  return (
    claim &&
    causeFrom('unschedulable-pod', podField(world, pod, 'volumes'), [
      `The volume of ${kindAndName(claim)} is tied to a node or zone that cannot take ${code(pod.metadata.name)}, so that Pod cannot move.`,
      'Use storage that other nodes can attach, keep a spare node in its zone, or replicate the data over several Pods.',
      `${kindAndName(claim)}的卷绑定在某个节点或可用区，而那里无法运行${code(pod.metadata.name)}，因此该Pod无法迁移。`,
      '改用其他节点也能挂接的存储，在该可用区保留备用节点，或在多个Pod之间复制数据。',
    ])
  )
}

/** The diagnosis blames the node that is away. The manifest decides why no other one will do. */
export function strandedPodCause({ world, workloads }: Past): RunCause | undefined {
  const pod = podsOfWorkloads(world, workloads).find(
    (one) => !isDeleting(one) && conditionOf(one, 'PodScheduled')?.reason === 'Unschedulable',
  )
  if (!pod) return undefined
  const { aboutNodes, nodeSymptoms } = parseSchedulerMessage(conditionOf(pod, 'PodScheduled')!.message ?? '')
  const workload = topWorkloadOf(world, pod)
  const title = kindAndName(workload)
  const rules = PLACEMENT_FIELDS.flatMap((field) => settingText(world, pod, ['spec', ...field]) ?? []).map(code)
  const isFull = nodeSymptoms.has('insufficient-resources')
  const ofVolume =
    (nodeSymptoms.has('volume-node-affinity') || (rules.length === 0 && !isFull)) && boundVolumeCause(world, pod)
  const report = fullCode(aboutNodes.replace(/\.$/, ''))

  const hasRules = rules.length > 0
  return (
    ofVolume ||
    causeFrom('unschedulable-pod', fieldOf(workload), [
      `No remaining node accepts the new Pod of ${title}${hasRules ? `, which has ${rules.join(' and ')}` : ''}. The scheduler reports ${report}.`,
      isFull
        ? 'Lower the `resources.requests`, or add a node, so that the Pods fit while one node is unavailable.'
        : 'Relax the rule that keeps the Pod off the other nodes, or add a node that suits it.',
      `剩下的节点都无法运行${title}的新Pod${hasRules ? `，它设置了${rules.join('和')}` : ''}。调度器报告：${report}。`,
      isFull
        ? '降低`resources.requests`或添加节点，使少一个节点时也容纳得下这些Pod。'
        : '放宽使该Pod无法调度到其他节点的规则，或添加适合它的节点。',
    ])
  )
}

const LONG_WAIT: Millis = seconds(10)

/** A Pod has a node by the deadline, but has spent most of its life waiting for one. */
export function lateSchedulingCause(past: Past): RunCause | undefined {
  const { world, workloads } = past
  for (const pod of podsOfWorkloads(world, workloads)) {
    const refusal = firstWrite(past, pod, 'unschedulable')
    const scheduledAt = instantOf(conditionOf(pod, 'PodScheduled')?.lastTransitionTime ?? '') ?? 0
    if (refusal && scheduledAt - refusal.world.now > Math.max(LONG_WAIT, world.now - scheduledAt))
      return strandedPodCause({ ...past, world: refusal.world })
  }
  return undefined
}

/** A running node has lost its last Pod of a Service that sends requests to no other node. */
export function localTrafficCause({ start, world, workloads }: Past, { objects }: Breach): RunCause | undefined {
  const nodes = servingPods(world, workloads).map(({ spec }) => spec.nodeName)
  const hasEmptiedNode = servingPods(start, workloads).some(
    (pod) => !nodes.includes(pod.spec.nodeName) && !isOnDownNode(world, pod),
  )
  const service = objects.find(
    (one) => one.kind === 'Service' && (one as Service).spec.internalTrafficPolicy === 'Local',
  )
  if (!service || nodes.length === 0 || !hasEmptiedNode) return undefined
  const policy = 'internalTrafficPolicy'
  return knownCause(world, { type: 'local-traffic-policy', policy }, fieldOf(service, 'spec', policy))
}

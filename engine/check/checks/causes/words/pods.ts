/** Says where the Pods of some workloads run, and what keeps each of them from serving. */

import { isDeleting, type KubeObject, keyOf } from '../../../../api/object.ts'
import type { CronJob, Pod } from '../../../../api/types.generated.ts'
import { allPods, storeOf, type World } from '../../../../cluster/world.ts'
import { allContainerStatuses, reportsReady, shortTitle } from '../../../../conditions/functions/objects.ts'
import { clusterNodes, zoneOf } from '../../../../diagnosis/lookup/cluster-state.ts'
import { topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { code } from '../../../../diagnosis/text/cause-text.ts'
import { getObject } from '../../../../etcd/store.ts'
import { isPodActive } from '../../../../kinds/core/pod/pod-state.ts'
import { type FaultKind, hasDuration } from '../../../../search/faults/kinds.ts'
import { groupBy } from '../../../../std/group-by.ts'
import { unique } from '../../../../std/lists.ts'
import { hasSorted } from '../../../../std/sorted.ts'
import { isReadyReplica } from '../../../deploy/monitor/workload.ts'
import type { Sentence } from '../../../model/runs/recorded-run.ts'
import type { Past, PastAction, PastWrite, Scene } from './model.ts'
import { kindAndName, NO_WORDS, nameList, objectList, say, subjectFor, zh } from './sentences.ts'

export function podsOfWorkloads(world: World, workloads: readonly KubeObject[]): readonly Pod[] {
  const titles = new Set(workloads.map(shortTitle))
  return allPods(world).filter((pod) => titles.has(shortTitle(topWorkloadOf(world, pod))))
}

export const isOnDownNode = (world: World, { spec }: Pod): boolean => hasSorted(world.faults.down, spec.nodeName ?? '')

export const servingPods = (world: World, workloads: readonly KubeObject[]): readonly Pod[] =>
  podsOfWorkloads(world, workloads).filter((pod) => isReadyReplica(pod) && !isOnDownNode(world, pod))

export function isOnLostNode(world: World, { spec }: Pod): boolean {
  const node = getObject(storeOf(world), 'nodes', spec.nodeName ?? '')
  return node !== undefined && !reportsReady(node)
}

/** It follows "is" or "are". */
function podCondition(world: World, pod: Pod): Sentence | undefined {
  if (isOnDownNode(world, pod)) return say('out of reach after a node failure', '所在的节点已宕机')
  if (isOnLostNode(world, pod)) return say('on a node that does not respond', '所在的节点没有响应')
  if (isDeleting(pod)) return say('shutting down', '正在终止')
  if (reportsReady(pod) || pod.status?.phase === 'Succeeded') return undefined
  if (pod.status?.phase === 'Failed') return say('in the phase `Failed`', '已失败')
  if (!pod.spec.nodeName) return say('still waiting for a node', '还在等待调度')
  const statuses = allContainerStatuses(pod)
  const reason = statuses
    .map(({ state }) => state?.waiting?.reason)
    .find((one) => /Err|BackOff|Invalid/.test(one ?? ''))
  if (reason) return say(`in ${code(reason)}`, `处于${code(reason)}状态`)
  if (statuses.some(({ restartCount, state }) => restartCount > 0 || state?.terminated?.exitCode))
    return say('restarting', '正在重启')
  return pod.status?.phase === 'Running'
    ? say('running, but not ready', '在运行，但尚未就绪')
    : say('still starting', '还在启动')
}

export function troubledPods(world: World, workloads: readonly KubeObject[]): Scene {
  const troubled = podsOfWorkloads(world, workloads).filter((pod) => podCondition(world, pod))
  const groups = [...groupBy(troubled, (pod) => podCondition(world, pod)!.en).values()].slice(0, 3)
  const clauses = groups.map((pods) => {
    const condition = podCondition(world, pods[0]!)!
    return say(
      `${objectList(pods).en} ${pods.length > 1 ? 'are' : 'is'} ${condition.en}`,
      zh(objectList(pods)) + zh(condition),
    )
  })
  const sentence = say(
    `${clauses.map(({ en }, index) => (index > 0 && index === clauses.length - 1 ? `and ${en}` : en)).join(', ')}.`,
    `${clauses.map(zh).join('，')}。`,
  )
  return { sentence: clauses.length > 0 ? sentence : NO_WORDS, subjects: troubled.map((pod) => subjectFor(pod)) }
}

export function placementSentence(world: World, workload: KubeObject): Sentence {
  const title = kindAndName(workload)
  if (workload.kind === 'CronJob') {
    const schedule = code((workload as CronJob).spec.schedule)
    return say(`${title} starts a Job on the schedule ${schedule}.`, `${title}按时间表${schedule}创建Job。`)
  }
  const names = podsOfWorkloads(world, [workload])
    .filter(isPodActive)
    .flatMap(({ spec }) => spec.nodeName ?? [])
  const nodes = nameList(names)
  const count = names.length
  if (count === 0) return NO_WORDS
  if (workload.kind === 'Pod')
    return say(`${title} runs on ${nodes.en}, and has no owner.`, `${title}运行在${zh(nodes)}上，没有属主。`)
  if (count === 1) return say(`${title} has a single Pod, on ${nodes.en}.`, `${title}只有一个Pod，位于${zh(nodes)}。`)
  if (unique(names).length === 1)
    return say(
      `${count === 2 ? 'Both' : `All ${count}`} Pods of ${title} are on ${nodes.en}.`,
      `${title}的${count}个Pod都在${zh(nodes)}上。`,
    )
  const [zone, ...others] = unique(
    clusterNodes(world)
      .filter(({ metadata }) => names.includes(metadata.name))
      .map(zoneOf),
  )
  if (zone && others.length === 0 && clusterNodes(world).some((node) => zoneOf(node) !== zone))
    return say(
      `The ${count} Pods of ${title} are all in zone ${code(zone)}.`,
      `${title}的${count}个Pod都在可用区${code(zone)}。`,
    )
  return say(`${title} has ${count} Pods, on ${nodes.en}.`, `${title}有${count}个Pod，分布在${zh(nodes)}上。`)
}

export const faultsOf = ({ actions }: Past, kind: FaultKind): readonly PastAction[] =>
  actions.filter(({ step }) => 'fault' in step && step.fault === kind)

/** Whether an action is a fault that still lasts at the violation. One without a duration, such as a crash, never does. */
export const isActiveFault = (past: Past, { step, world }: PastAction): boolean =>
  'fault' in step && hasDuration(step.fault) && world.now + step.duration >= past.world.now

/** The Pods that a fault hits, directly or through their node. */
export const podsHitBy = ({ step, before }: PastAction, workloads: readonly KubeObject[]): readonly Pod[] =>
  podsOfWorkloads(before, workloads).filter(
    (pod) =>
      'fault' in step &&
      isPodActive(pod) &&
      step.target.split(' ').some((name) => name === keyOf(pod) || name === pod.spec.nodeName),
  )

/** The first write of this type to an object. */
export const firstWrite = (
  { writes }: Past,
  { metadata }: KubeObject,
  type: PastWrite['detail']['type'],
): PastWrite | undefined =>
  writes.find(({ object, detail }) => detail.type === type && object.metadata.uid === metadata.uid)

/** Finds why the node autoscaler keeps a node, or adds none for a Pod. */

import { isDeleting } from '../../../../api/object.ts'
import type { Pod, Taint, Toleration } from '../../../../api/types.generated.ts'
import { needsEviction } from '../../../../cluster/evict-pods.ts'
import {
  autoscalerAnnotation,
  type ScaleDownBlocker,
  scaleDownBlockerOf,
} from '../../../../cluster/node-pools/drainability.ts'
import { isAboveMinimum, membersOfPool } from '../../../../cluster/node-pools/instances.ts'
import {
  clusterSnapshot,
  countsForAutoscaling,
  firstFit,
  withTemplateNode,
} from '../../../../cluster/node-pools/simulation.ts'
import { allPods, storeOf, type World } from '../../../../cluster/world.ts'
import { reportsReady } from '../../../../conditions/functions/objects.ts'
import { fieldInWorkload, topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { storedObject } from '../../../../diagnosis/refusals/sender.ts'
import { code, fullCode } from '../../../../diagnosis/text/cause-text.ts'
import { isTolerated } from '../../../../scheduler/tolerations.ts'
import { jsonListAt } from '../../../../std/json-value.ts'
import { getSorted, hasSorted, sortedKeys } from '../../../../std/sorted.ts'
import type { RunCause } from '../../../model/runs/run-cause.ts'
import { causeFrom, fieldOf, type ObjectField, podField } from '../words/causes.ts'
import type { Breach, Past } from '../words/model.ts'
import { podsOfWorkloads } from '../words/pods.ts'
import { kindAndName } from '../words/sentences.ts'

const SAFE_TO_EVICT = 'cluster-autoscaler.kubernetes.io/safe-to-evict'

const autoscaledPods = (world: World): readonly Pod[] =>
  allPods(world).filter((pod) => countsForAutoscaling(pod, world.now))

/** The condition counts too many ready nodes, and the autoscaler manages some of them. */
export const isSurplusOfPoolNodes = ({ world: { autoscaler } }: Past, { type, objects }: Breach): boolean =>
  autoscaler !== undefined &&
  type === 'surplus' &&
  objects.every((one) => one.kind === 'Node' && reportsReady(one)) &&
  objects.some(({ metadata }) => hasSorted(autoscaler.members, metadata.name))

/** The field to change, and the reason and the fix in both languages. The reasons are clauses about the Pod. */
function describeBlocker(
  world: World,
  pod: Pod,
  blocker: ScaleDownBlocker,
): readonly [ObjectField, string, string, string, string] {
  const workload = fieldOf(topWorkloadOf(world, pod))
  const allowing = `\`${SAFE_TO_EVICT}: "true"\``
  switch (blocker.type) {
    case 'budget': {
      const { budget } = blocker
      return [
        fieldOf(budget, 'spec', budget.spec.minAvailable === undefined ? 'maxUnavailable' : 'minAvailable'),
        `is covered by ${kindAndName(budget)}, which allows no eviction`,
        'Let the budget allow one eviction, for example with `maxUnavailable: 1` and no `minAvailable`, and make sure that its Pods are ready.',
        `受${kindAndName(budget)}保护，而该预算不允许任何驱逐`,
        '让该预算允许一次驱逐，例如设置`maxUnavailable: 1`且不设置`minAvailable`，并确保它的Pod都已就绪。',
      ]
    }
    case 'annotation': {
      const annotation = `\`${SAFE_TO_EVICT}: "${autoscalerAnnotation(pod, 'safe-to-evict')}"\``
      return [
        fieldInWorkload(world, pod, ['metadata', 'annotations', SAFE_TO_EVICT]),
        `has the annotation ${annotation}`,
        'Remove the annotation if the Pod may be interrupted.',
        `带有注解${annotation}`,
        '如果该Pod可以被中断，请去掉这个注解。',
      ]
    }
    case 'no-controller':
      return [
        workload,
        'has no controller that the autoscaler expects to replace it',
        `Run the Pod in a Deployment, or allow its eviction with the annotation ${allowing}.`,
        '没有自动扩缩器认可的控制器来重建它',
        `用Deployment运行该Pod，或用注解${allowing}允许驱逐它。`,
      ]
    case 'system-pod':
      return [
        workload,
        'is in `kube-system` and has no PodDisruptionBudget',
        'Add a PodDisruptionBudget that allows its eviction.',
        '位于`kube-system`中，且没有PodDisruptionBudget',
        '添加一个允许驱逐它的PodDisruptionBudget。',
      ]
    case 'local-storage':
      return [
        podField(world, pod, 'volumes'),
        'stores files on the node, in a `hostPath` or `emptyDir` volume',
        `If the Pod can do without those files, allow its eviction with the annotation ${allowing}.`,
        '通过`hostPath`或`emptyDir`卷把文件存放在该节点上',
        `如果该Pod可以丢弃这些文件，请用注解${allowing}允许驱逐它。`,
      ]
  }
}

/** The autoscaler has tried to empty one of the surplus nodes, and may not evict a Pod there. */
export function blockedScaleDownCause({ world }: Past, { objects }: Breach): RunCause | undefined {
  const autoscaler = world.autoscaler!
  const { members, removals, unneededSince, unremovableUntil } = autoscaler
  const nodes = objects.map(({ metadata }) => metadata.name)
  // If a node is about to go, the deadline may only be too short.
  if (nodes.some((node) => hasSorted(unneededSince, node) || hasSorted(removals, node))) return undefined
  const kept = nodes.filter((node) => {
    const member = getSorted(members, node)
    return member && isAboveMinimum(autoscaler, member.pool) && hasSorted(unremovableUntil, node)
  })
  for (const pod of autoscaledPods(world).filter(needsEviction)) {
    const { nodeName = '' } = pod.spec
    const blocker = kept.includes(nodeName) && scaleDownBlockerOf(world, pod, [])
    if (!blocker) continue
    const [field, reason, fix, chineseReason, chineseFix] = describeBlocker(world, pod, blocker)
    return causeFrom('scale-down-blocked', field, [
      `Cluster Autoscaler cannot remove ${code(nodeName)}, because ${kindAndName(pod)} on it ${reason}.`,
      fix,
      `Cluster Autoscaler无法移除${code(nodeName)}，因为其上的${kindAndName(pod)}${chineseReason}。`,
      chineseFix,
    ])
  }
  return undefined
}

const toleratingAllTaints = (pod: Pod): Pod => ({
  ...pod,
  spec: { ...pod.spec, tolerations: [{ operator: 'Exists' }] },
})

interface TaintedPool {
  readonly name: string
  /** Those that the Pod does not tolerate. */
  readonly taints: readonly Taint[]
}

/**
 * A pool that would grow for the Pod but for its taints. Undefined if another node or pool suits the Pod and is only full or
 * away, because the taints are then meant to keep that Pod out.
 */
function onlySuitablePool(world: World, pod: Pod): TaintedPool | undefined {
  const autoscaler = world.autoscaler!
  const tolerant = toleratingAllTaints(pod)
  const emptied = clusterSnapshot(world, [])
  if (firstFit(world, emptied, tolerant, sortedKeys(emptied.slots)).node) return undefined
  const snapshot = clusterSnapshot(world, autoscaledPods(world))
  const node = 'template-node'
  const suitable = autoscaler.pools.flatMap(({ name, max, templates }, pool) =>
    templates.flatMap((machine, template) => {
      const taints = (machine.taints ?? []) as readonly Taint[]
      if (!firstFit(world, withTemplateNode(world, snapshot, { pool, template }, node), tolerant, [node]).node)
        return []
      const untolerated = taints.filter(
        (one) => one.effect !== 'PreferNoSchedule' && !isTolerated(one, pod.spec.tolerations),
      )
      return { name, taints: untolerated, canGrow: membersOfPool(autoscaler, pool).length < max }
    }),
  )
  return suitable.every(({ taints }) => taints.length > 0) ? suitable.find(({ canGrow }) => canGrow) : undefined
}

const taintText = ({ key, value, effect }: Taint): string => fullCode(`${key}${value ? `=${value}` : ''}:${effect}`)

const tolerationFor = ({ key, value, effect }: Taint): Toleration =>
  value ? { key, value, effect } : { key, operator: 'Exists', effect }

/** The scheduler reports only on the nodes that exist, so its message says nothing of the taints of an empty pool. */
export function taintedPoolCause({ world, workloads }: Past): RunCause | undefined {
  const { autoscaler } = world
  if (!autoscaler) return undefined
  for (const pod of podsOfWorkloads(world, workloads)) {
    const isRefused = !pod.spec.nodeName && !isDeleting(pod) && hasSorted(autoscaler.refusals, pod.metadata.uid)
    const pool = isRefused && onlySuitablePool(world, pod)
    if (!pool) continue
    const title = kindAndName(topWorkloadOf(world, pod))
    const taints = pool.taints.map(taintText)
    const noun = taints.length > 1 ? 'taints' : 'taint'
    const blamed = podField(world, pod, 'tolerations')
    const declared = jsonListAt(storedObject(storeOf(world), blamed.object), ...blamed.field)
    return causeFrom(
      'pool-taint-not-tolerated',
      blamed,
      [
        `${title} does not tolerate the ${noun} ${taints.join(' and ')} of node pool ${code(pool.name)}. Its Pod fits no existing node, and Cluster Autoscaler does not grow that pool for it.`,
        `Tolerate the ${noun} in the \`tolerations\` of the Pod.`,
        `${title}不容忍节点池${code(pool.name)}的污点${taints.join('和')}。它的Pod无法调度到任何现有节点上，Cluster Autoscaler也不会为它扩容该节点池。`,
        '在Pod的`tolerations`中添加相应的容忍度。',
      ],
      [...declared, ...pool.taints.map(tolerationFor)],
    )
  }
  return undefined
}

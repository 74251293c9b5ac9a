/**
 * Finds why the node autoscaler keeps a node, or adds none for a Pod. For example, it keeps a nearly empty node because a Pod there has
 * local storage, or it adds no node because the only pool that would fit has a taint which the Pod does not tolerate.
 */

import { isDeleting } from '../../../../api/object.ts'
import type { Pod, Taint } from '../../../../api/types.generated.ts'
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
import { type EvictionBlocker, SAFE_TO_EVICT } from '../../../../diagnosis/causes/runs/node-pools.ts'
import { fieldInWorkload, topWorkloadOf } from '../../../../diagnosis/model/pod-owner.ts'
import { storedObject } from '../../../../diagnosis/refusals/sender.ts'
import { isTolerated } from '../../../../scheduler/tolerations.ts'
import { jsonListAt } from '../../../../std/json-value.ts'
import { getSorted, hasSorted, sortedKeys } from '../../../../std/sorted.ts'
import { fieldOf, nameOf, type ObjectField, podField } from '../words/causes.ts'
import { type DetectedCause, detected } from '../words/detected-cause.ts'
import type { Breach, Past } from '../words/model.ts'
import { podsOfWorkloads } from '../words/pods.ts'

const autoscaledPods = (world: World): readonly Pod[] =>
  allPods(world).filter((pod) => countsForAutoscaling(pod, world.now))

/** The condition counts too many ready nodes, and the autoscaler manages some of them. */
export const isSurplusOfPoolNodes = ({ world: { autoscaler } }: Past, { type, objects }: Breach): boolean =>
  autoscaler !== undefined &&
  type === 'surplus' &&
  objects.every((one) => one.kind === 'Node' && reportsReady(one)) &&
  objects.some(({ metadata }) => hasSorted(autoscaler.members, metadata.name))

function blockingField(world: World, pod: Pod, blocker: ScaleDownBlocker): ObjectField {
  switch (blocker.type) {
    case 'budget':
      return fieldOf(
        blocker.budget,
        'spec',
        blocker.budget.spec.minAvailable === undefined ? 'maxUnavailable' : 'minAvailable',
      )
    case 'annotation':
      return fieldInWorkload(world, pod, ['metadata', 'annotations', SAFE_TO_EVICT])
    case 'local-storage':
      return podField(world, pod, 'volumes')
    default:
      return fieldOf(topWorkloadOf(world, pod))
  }
}

function evictionBlockerOf(pod: Pod, blocker: ScaleDownBlocker): EvictionBlocker {
  if (blocker.type === 'budget') return { type: 'budget', budget: nameOf(blocker.budget) }
  if (blocker.type === 'annotation') return { type: 'annotation', value: autoscalerAnnotation(pod, 'safe-to-evict') }
  return { type: blocker.type }
}

/** Blames a Pod that the autoscaler may not evict, on one of the surplus nodes that it has tried to empty. */
export function blockedScaleDownCause({ world }: Past, { objects }: Breach): DetectedCause | undefined {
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
    const field = blockingField(world, pod, blocker)
    return detected(
      { type: 'scale-down-blocked', node: nodeName, pod: nameOf(pod), blocker: evictionBlockerOf(pod, blocker) },
      field,
    )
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
 * Returns a pool that would grow for the Pod if the Pod tolerated its taints. Undefined if an existing node or another pool suits the
 * Pod, and is only full or unavailable, because the taints are then meant to keep that Pod out.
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

/**
 * Blames the tolerations of a pending Pod, if only the taints of a pool keep the autoscaler from adding a node for it. The message of the
 * scheduler cannot show that, because it reports only on the nodes that exist.
 */
export function taintedPoolCause({ world, workloads }: Past): DetectedCause | undefined {
  const { autoscaler } = world
  if (!autoscaler) return undefined
  for (const pod of podsOfWorkloads(world, workloads)) {
    const isRefused = !pod.spec.nodeName && !isDeleting(pod) && hasSorted(autoscaler.refusals, pod.metadata.uid)
    const pool = isRefused && onlySuitablePool(world, pod)
    if (!pool) continue
    const blamed = podField(world, pod, 'tolerations')
    const declared = jsonListAt(storedObject(storeOf(world), blamed.object), ...blamed.field)
    return detected(
      {
        type: 'pool-taint-not-tolerated',
        workload: nameOf(topWorkloadOf(world, pod)),
        pool: pool.name,
        taints: pool.taints,
        declaredTolerations: declared,
      },
      blamed,
    )
  }
  return undefined
}

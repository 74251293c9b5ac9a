/**
 * Carries out a scale-down: taints and cordons the node, evicts its Pods, waits for them, and deletes the instance.
 *
 * Upstream: kubernetes/autoscaler, cluster-autoscaler/core/scaledown/actuation
 */

import { isDeleting } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import { type Taint, taintsOf } from '../../kinds/core/node/node.ts'
import { deleteSorted, getSorted, setSorted } from '../../std/sorted.ts'
import { EPOCH, minutes, seconds } from '../../std/time.ts'
import { isDaemonPod, needsEviction } from '../evict-pods.ts'
import { isRemoved } from '../faults/machine-faults.ts'
import { scheduleFact, type World } from '../world.ts'
import { podListText, withDecision } from './decisions.ts'
import { autoscalerAnnotation } from './drainability.ts'
import { withAutoscaler, withoutMember } from './instances.ts'
import {
  AUTOSCALER,
  patchNodeSpec,
  recordAutoscalerEvent,
  requestEviction,
  storedNode,
  unfinishedPodsOn,
} from './requests.ts'
import { countsForAutoscaling } from './simulation.ts'
import type { Removal } from './state.ts'

export const TO_BE_DELETED = { key: 'ToBeDeletedByClusterAutoscaler', effect: 'NoSchedule' } as const
export const DELETION_CANDIDATE = { key: 'DeletionCandidateOfClusterAutoscaler', effect: 'PreferNoSchedule' } as const

/** --node-delete-delay-after-taint */
const DELAY_AFTER_TAINT = seconds(5)
const EVICTION_RETRY = seconds(10)
/** --max-pod-eviction-time */
const MAX_EVICTION_TIME = minutes(2)
/** --max-graceful-termination-sec */
const MAX_GRACE_SECONDS = 600
const MAX_DRAIN_TIME = MAX_EVICTION_TIME + seconds(MAX_GRACE_SECONDS + 30)
/** --scale-down-delay-after-failure */
const DELAY_AFTER_FAILURE = minutes(3)

/** The value of the taint is the Unix time at which it was added. */
export function setTaint(world: World, name: string, taint: Taint, isWanted: boolean): World {
  const node = storedNode(world, name)
  if (!node || taintsOf(node).some(({ key }) => key === taint.key) === isWanted) return world
  const taints = taintsOf(node).filter(({ key }) => key !== taint.key)
  if (isWanted) taints.push({ ...taint, value: String(Math.floor((EPOCH + world.now) / 1000)) })
  return patchNodeSpec(world, AUTOSCALER, name, { taints: taints.length > 0 ? taints : null })
}

const markForDeletion = (world: World, node: string, isMarked: boolean): World =>
  patchNodeSpec(setTaint(world, node, TO_BE_DELETED, isMarked), AUTOSCALER, node, { unschedulable: isMarked || null })

export const podsToDrain = (world: World, node: string): readonly Pod[] =>
  unfinishedPodsOn(world, node).filter((pod) => needsEviction(pod) && countsForAutoscaling(pod, world.now))

export function startRemoval(world: World, node: string, isEmpty: boolean): World {
  const removals = setSorted(world.autoscaler!.removals, node, { startedAt: world.now, isEmpty })
  const marked = markForDeletion(withAutoscaler(world, { removals }), node, true)
  const recorded = recordAutoscalerEvent(
    marked,
    storedNode(world, node)!,
    'ScaleDown',
    'marked the node as toBeDeleted/unschedulable',
  )
  return scheduleFact(recorded, DELAY_AFTER_TAINT, { type: 'autoscaler/drainDue', node })
}

function abortRemoval(world: World, node: string, cause: string): World {
  const { removals, cooldownUntil } = world.autoscaler!
  const aborted = withAutoscaler(markForDeletion(world, node, false), {
    removals: deleteSorted(removals, node),
    cooldownUntil: Math.max(cooldownUntil, world.now + DELAY_AFTER_FAILURE),
  })
  const message = `failed to drain the node, aborting ScaleDown: ${cause}`
  return withDecision(
    recordAutoscalerEvent(aborted, storedNode(world, node)!, 'ScaleDownFailed', message),
    `keeps ${node}: ${cause}`,
  )
}

/** The cloud node lifecycle controller deletes the Node. */
const deleteInstance = (world: World, node: string): World =>
  scheduleFact(withoutMember(world, node), 0, { type: 'machine/removed', machine: node })

/** The drain does not wait for these. */
const daemonPodsToEvict = (world: World, node: string, { isEmpty }: Removal): readonly Pod[] =>
  unfinishedPodsOn(world, node).filter(
    (pod) => isDaemonPod(pod) && (autoscalerAnnotation(pod, 'enable-ds-eviction') ?? String(!isEmpty)) === 'true',
  )

export function continueRemoval(start: World, node: string): World {
  const removal = getSorted(start.autoscaler!.removals, node)
  if (!removal) return start
  const stored = storedNode(start, node)
  if (!stored || isRemoved(start, node)) return deleteInstance(start, node)
  const elapsed = start.now - removal.startedAt - DELAY_AFTER_TAINT
  const pods = podsToDrain(start, node)
  const running = pods.filter((pod) => !isDeleting(pod))
  if (running.length > 0 && elapsed >= MAX_EVICTION_TIME)
    return abortRemoval(start, node, `${podListText(running)} could not be evicted`)
  if (pods.length > 0 && elapsed >= MAX_DRAIN_TIME)
    return abortRemoval(start, node, `${podListText(pods)} did not terminate`)

  const isFirstAttempt = elapsed === 0
  let world = start
  for (const pod of isFirstAttempt ? [...running, ...daemonPodsToEvict(start, node, removal)] : running) {
    if (isFirstAttempt) world = recordAutoscalerEvent(world, pod, 'ScaleDown', 'deleting pod for node scale down')
    world = requestEviction(world, AUTOSCALER, pod, MAX_GRACE_SECONDS)[0]
  }
  if (pods.length > 0) return scheduleFact(world, EVICTION_RETRY, { type: 'autoscaler/drainDue', node })
  return deleteInstance(recordAutoscalerEvent(world, stored, 'ScaleDown', 'nodes removed by cluster autoscaler'), node)
}

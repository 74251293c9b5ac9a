/**
 * Performs the steps of a deployment tool in a simulated cluster, and runs the cluster until the rollouts finish or stall. A Monitor
 * records the Pods of each workload over time, in one Track per workload.
 */

import { isDeleting } from '../../../api/object.ts'
import type { DaemonSetStatus, DeploymentStatus, Pod } from '../../../api/types.generated.ts'
import type { History } from '../../../cluster/history.ts'
import type { World } from '../../../cluster/world.ts'
import { desiredReplicas, isStored, storedWorkloadOf } from '../../../diagnosis/lookup/stored-workload.ts'
import { recordIn } from '../../../node/kubelet/compact-pod.ts'
import { latestContainer, processById } from '../../../node/runtime/cri.ts'
import { getSorted } from '../../../std/sorted.ts'
import { type Millis, minutes, seconds } from '../../../std/time.ts'
import type { DeliveryObserver, DeliveryResult } from '../../model/applications/delivered.ts'
import { hasRollouts } from '../../model/objects/workload.ts'
import {
  intervene,
  runMonitored,
  runToCompletion,
  startMonitor,
  type Track,
  type WorkloadMonitor,
} from '../monitor/tracks.ts'
import { type DeployedWorkload, isReadyReplica } from '../monitor/workload.ts'
import { type AddressWatch, observeAddresses } from './address-watch.ts'
import { storedAs } from './prerequisites.ts'

export interface WatchOptions {
  /** The workloads of both revisions. */
  readonly workloads: readonly DeployedWorkload[]
  readonly addresses: AddressWatch
  /** The titles of workloads that are known not to become ready. */
  readonly neverReady: ReadonlySet<string>
  /** How long a rollout may go without gaining or losing a Pod. Undefined if the cluster has no nodes, so that no Pod starts. */
  readonly stallTimeout: Millis | undefined
  /** Creates made-up objects in place of those that the tool has deleted and that something else provides. */
  readonly restorePlaceholders: (world: World) => World
}

export interface UpgradeObservations {
  readonly deliveryResult: DeliveryResult
  readonly monitor: WorkloadMonitor
  readonly addresses: AddressWatch
  /** The workloads that are not steady at the end. */
  readonly unfinishedRollouts: readonly Track[]
  /** From the first write until the cluster was steady. Undefined if a step failed, a rollout did not finish, or no Pods were run. */
  readonly duration: Millis | undefined
}

/** What `kubectl rollout status` waits for, and the end of the old Pods. */
function isRolloutComplete(world: World, { workload, pods }: Track): boolean {
  if (!isStored(world, workload)) return pods.length === 0
  const object = storedWorkloadOf(world, workload)
  const status = (object.status ?? {}) as Partial<DeploymentStatus & DaemonSetStatus>
  const { observedGeneration = 0, updatedNumberScheduled = 0, updatedReplicas = 0 } = status
  const { paused, updateStrategy } = object.spec
  if (paused) return true
  const desired = desiredReplicas(world, workload)
  if (observedGeneration < (object.metadata.generation ?? 0)) return false
  if (pods.length !== desired || !pods.every(isReadyReplica) || pods.some((pod) => hasJustCrashed(world, pod)))
    return false
  // A ReplicaSet or a ReplicationController does not replace running Pods.
  if (!hasRollouts(workload) || updateStrategy?.type === 'OnDelete') return true
  const updated = workload.kind === 'DaemonSet' ? updatedNumberScheduled : updatedReplicas
  return updated >= desired - (updateStrategy?.rollingUpdate?.partition ?? 0)
}

/** A container without a readiness probe is reported as ready until the kubelet notices that it has crashed. */
function hasJustCrashed(world: World, { metadata, spec }: Pod): boolean {
  const machine = getSorted(world.machines, spec.nodeName ?? '')
  const record = machine && recordIn(machine, metadata.uid)
  if (!record) return false
  return spec.containers.some(({ name }) => {
    const run = latestContainer(record.runtime, name)
    return run !== undefined && Boolean(run.exitCode || processById(record.processes, run.id)?.exitCode)
  })
}

/** Long enough for a controller to notice a change. */
const CONTROLLER_REACTION_TIME = seconds(2)

/** Long enough for a namespace to be emptied, and for a volume to be detached and deleted. */
const CLEAN_UP = seconds(30)

/** A finalizer may keep a deleted object for ever. */
const MAX_DELETION_TIME = minutes(2)

function awaitDeletions(monitor: WorkloadMonitor, { deletions }: DeliveryResult): void {
  const isPending = ({ manifest }: DeliveryResult['deletions'][number]): boolean => {
    const stored = storedAs(monitor.world, manifest)
    return stored !== undefined && isDeleting(stored.object)
  }
  runMonitored(monitor, monitor.world.now + MAX_DELETION_TIME, () => !deletions.some(isPending))
}

export function watchDelivery(
  history: History,
  { workloads, addresses, neverReady, stallTimeout, restorePlaceholders }: WatchOptions,
  deliver: (observer: DeliveryObserver) => DeliveryResult,
): UpgradeObservations {
  const monitor = startMonitor(
    history.world,
    workloads.map((workload) => ({ workload, routes: [] })),
  )
  monitor.onObserve = (world) => observeAddresses(addresses, world)
  const deliveryResult = deliver({
    onWrite: (world) => intervene(monitor, world),
    advance: (world, until, isDone) => {
      intervene(monitor, restorePlaceholders(world))
      runMonitored(monitor, until, () => isDone(monitor.world))
      return monitor.world
    },
  })
  const runFor = (time: Millis): void => runMonitored(monitor, monitor.world.now + time)
  intervene(monitor, restorePlaceholders(deliveryResult.history.world))
  runFor(CONTROLLER_REACTION_TIME)
  const isDone = (track: Track): boolean => isRolloutComplete(monitor.world, track)
  if (stallTimeout !== undefined)
    runToCompletion(monitor, stallTimeout, (track) => neverReady.has(track.workload.title) || isDone(track))
  awaitDeletions(monitor, deliveryResult)
  const unfinishedRollouts = stallTimeout === undefined ? [] : monitor.tracks.filter((track) => !isDone(track))
  const isFinished =
    stallTimeout !== undefined && unfinishedRollouts.length === 0 && deliveryResult.failures.length === 0
  const duration = isFinished ? monitor.world.now - monitor.startedAt : undefined
  intervene(monitor, restorePlaceholders(monitor.world))
  runFor(deliveryResult.deletions.length > 0 || unfinishedRollouts.length > 0 ? CLEAN_UP : CONTROLLER_REACTION_TIME)
  return { deliveryResult, monitor, addresses, unfinishedRollouts, duration }
}

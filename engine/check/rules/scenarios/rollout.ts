/**
 * The `rollout` scenario: it simulates `kubectl rollout restart` of every Deployment, StatefulSet and DaemonSet, and reports
 * downtime and stuck rollouts.
 */

import { podsByWorkload } from '../../../cluster/pod-workloads.ts'
import type { World } from '../../../cluster/world.ts'
import {
  eligibleNodes,
  isExclusive,
  isReachableFrom,
  mountedClaimsOf,
} from '../../../diagnosis/lookup/cluster-state.ts'
import { desiredReplicas, storedWorkloadOf } from '../../../diagnosis/lookup/stored-workload.ts'
import { isRecreated } from '../../../diagnosis/outages/placement.ts'
import { restartRollout, setUnschedulable } from '../../deploy/monitor/requests.ts'
import {
  intervene,
  isRecovered,
  type MonitoredWorkload,
  runToCompletion,
  startMonitor,
  type Track,
} from '../../deploy/monitor/tracks.ts'
import { type DeployedWorkload, isReadyReplica, nodeOf } from '../../deploy/monitor/workload.ts'
import { hookEvents } from '../../model/objects/hooks.ts'
import { hasRollouts } from '../../model/objects/workload.ts'
import { type Experiment, isReplaced, judgeAvailability, stallProblem } from './availability.ts'
import type { Observation, Progress, ScenarioBaseline, ScenarioRun } from './experiment.ts'
import { locateCause } from './locate.ts'

/** Why a change to the Pod template does not replace all Pods. */
function whyNotRolled(world: World, workload: DeployedWorkload): string | undefined {
  const { paused, updateStrategy } = storedWorkloadOf(world, workload).spec
  if (!hasRollouts(workload)) return 'has no rollouts'
  if (hookEvents(workload.manifest.object).length > 0) return 'a hook is recreated, not updated'
  if (paused) return 'paused'
  if (updateStrategy?.type === 'OnDelete') return 'updateStrategy is OnDelete'
  return updateStrategy?.rollingUpdate?.partition ? 'partitioned update' : undefined
}

function judgeRollout(experiment: Experiment, track: Track, isDone: boolean): Observation {
  const { monitor } = experiment
  const verdict = judgeAvailability(experiment, track, {
    whyNoReplica: () => locateCause(experiment, track, { type: 'down-in-rollout' }),
  })
  if (isDone) return { ...verdict, finishes: true }
  const old = new Set(track.initialPods.map(({ metadata }) => metadata.uid))
  const updated = track.pods.filter((pod) => !old.has(pod.metadata.uid) && isReadyReplica(pod)).length
  const state = `the rollout is stuck with ${updated} of ${desiredReplicas(monitor.world, track.workload)} replicas updated`
  const cause = locateCause(experiment, track, { type: 'not-replaced', isRollout: true })
  return { ...verdict, finishes: false, problems: [stallProblem(experiment, track, cause, state), ...verdict.problems] }
}

function restartAll(
  baseline: ScenarioBaseline,
  startWorld: World,
  subjects: readonly MonitoredWorkload[],
  trigger: string,
): readonly Observation[] {
  const monitor = startMonitor(startWorld, subjects)
  intervene(
    monitor,
    subjects.reduce((world, { workload }) => restartRollout(world, workload).world, startWorld),
  )
  const isDone = (track: Track): boolean => isReplaced(track) && isRecovered(monitor, track)
  runToCompletion(monitor, baseline.stallTimeout, isDone)
  return monitor.tracks.map((track) => judgeRollout({ baseline, monitor, trigger }, track, isDone(track)))
}

/**
 * A world in which the new Pod of a Deployment with a ReadWriteOnce volume lands on another node, as the scheduler is free to place it.
 * Undefined if the workload has no such volume, or if its Pods cannot run on another node.
 */
function withVolumeElsewhere(baseline: ScenarioBaseline, workload: DeployedWorkload): World | undefined {
  const { world } = baseline
  if (workload.kind !== 'Deployment' || isRecreated(world, workload)) return undefined
  if (workload.spec.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution) return undefined
  const [pod] = podsByWorkload(world).get(workload.title)!
  const mounts = mountedClaimsOf(world, pod!)
  if (!mounts.some((mount) => isExclusive(mount) && mount.volume?.spec?.csi)) return undefined
  const others = eligibleNodes(world, workload).filter(({ metadata }) => metadata.name !== nodeOf(pod!))
  const canMove = others.some((node) => mounts.every((mount) => isReachableFrom(mount, node)))
  return canMove ? setUnschedulable(world, nodeOf(pod!), true) : undefined
}

/** Repeats the rollout with the old Pod's node cordoned, and keeps the result only if the volume then blocks it. */
function restartElsewhere(baseline: ScenarioBaseline, subject: MonitoredWorkload): readonly Observation[] {
  const world = withVolumeElsewhere(baseline, subject.workload)
  if (!world) return []
  const trigger = 'kubectl rollout restart; the scheduler picks another node for the new Pod, as it is free to'
  return restartAll(baseline, world, [subject], trigger).filter(({ problems }) =>
    problems.some(({ cause }) => cause.type === 'exclusive-volume'),
  )
}

const rolledSubjects = ({ subjects }: ScenarioBaseline, world: World): readonly MonitoredWorkload[] =>
  subjects.filter(({ workload }) => whyNotRolled(world, workload) === undefined)

/** Restarts the workloads in `world`, which is the steady state with or without a fault. */
export function rollOutIn(baseline: ScenarioBaseline, world: World, trigger: string): readonly Observation[] {
  const rolled = rolledSubjects(baseline, world)
  const others = baseline.subjects.flatMap(({ workload }): readonly Observation[] => {
    const note = whyNotRolled(world, workload)
    return note ? [{ workload, staysAvailable: undefined, finishes: undefined, outage: 0, problems: [], note }] : []
  })
  return [...restartAll(baseline, world, rolled, trigger), ...others]
}

export function rollout(baseline: ScenarioBaseline, onProgress: Progress): ScenarioRun {
  onProgress('rollout')
  const { world } = baseline
  const rolled = rolledSubjects(baseline, world)
  return [
    ...rollOutIn(baseline, world, 'kubectl rollout restart'),
    ...rolled.flatMap((subject) => restartElsewhere(baseline, subject)),
  ]
}

/**
 * The `re-apply` scenario: after each autoscaler has scaled, the unchanged manifests are applied again, as a GitOps tool does, to see
 * whether that resets the replicas.
 */

import type { World } from '../../../cluster/world.ts'
import { autoscalerOf, desiredReplicas } from '../../../diagnosis/lookup/stored-workload.ts'
import { counted } from '../../../std/plural.ts'
import { minutes, seconds } from '../../../std/time.ts'
import { applyAgain, scale } from '../../deploy/monitor/requests.ts'
import { timelineSinceStart } from '../../deploy/monitor/timeline.ts'
import {
  intervene,
  isRecovered,
  runMonitored,
  startMonitor,
  type WorkloadMonitor,
} from '../../deploy/monitor/tracks.ts'
import type { DeployedWorkload } from '../../deploy/monitor/workload.ts'
import { judgeAvailability } from './availability.ts'
import type { Observation, Progress, ScenarioBaseline, ScenarioRun } from './experiment.ts'
import { locateCause } from './locate.ts'

/** Long enough for a controller to notice a change. */
const REACTION_TIME = seconds(2)

/** New replicas need not become ready for the verdict: the cluster may have no room for them. */
const MAX_WAIT = minutes(2)

/** A size within the autoscaler's range that differs from the current and the declared one, if there is any. */
function scaledSize(world: World, workload: DeployedWorkload): number | undefined {
  const autoscaler = autoscalerOf(world, workload)
  if (!autoscaler) return undefined
  const { minReplicas = 1, maxReplicas } = autoscaler.spec
  const current = desiredReplicas(world, workload)
  return current < maxReplicas ? Math.min(maxReplicas, current + 2) : Math.max(minReplicas, 1)
}

function settle(monitor: WorkloadMonitor): void {
  runMonitored(monitor, monitor.world.now + REACTION_TIME)
  runMonitored(monitor, monitor.world.now + MAX_WAIT, () =>
    monitor.tracks.every((track) => isRecovered(monitor, track)),
  )
}

/** There is no load in the simulation, so the scenario writes the scale in the autoscaler's place. */
function afterAutoscaling({ world, subjects }: ScenarioBaseline): World {
  const sizes = subjects.flatMap(({ workload }) => {
    const size = scaledSize(world, workload)
    return size === undefined ? [] : [{ workload, size }]
  })
  if (sizes.length === 0) return world
  const scaleAll = (from: World): World => sizes.reduce((next, { workload, size }) => scale(next, workload, size), from)
  const monitor = startMonitor(scaleAll(world), subjects)
  settle(monitor)
  // An autoscaler with metrics sees idle Pods, and may have scaled back in the meantime.
  return scaleAll(monitor.world)
}

export function reApply(baseline: ScenarioBaseline, onProgress: Progress): ScenarioRun {
  onProgress('re-apply')
  const scaled = afterAutoscaling(baseline)
  const applied = baseline.deployed.applied
    .filter(({ served }) => served.kind !== 'CustomResourceDefinition')
    .reduce((world, manifest) => applyAgain(world, manifest).world, scaled)
  const monitor = startMonitor(scaled, baseline.subjects)
  intervene(monitor, applied)
  settle(monitor)
  const experiment = { baseline, monitor, trigger: 'the unchanged manifests are applied again' }
  const aroundApply = { baseline: { ...baseline, world: scaled }, monitor: { world: applied } }
  return monitor.tracks.map((track): Observation => {
    const { workload } = track
    const verdict = judgeAvailability(experiment, track, { whyNoReplica: () => undefined })
    const found = locateCause(aroundApply, track, { type: 'applied-again' })
    if (!found) return { ...verdict, finishes: true }
    const { from, to } = found.cause
    const reset = { at: monitor.startedAt, text: `${experiment.trigger}: spec.replicas goes back to ${to}` }
    const trigger = `the HorizontalPodAutoscaler has scaled the ${workload.kind} to ${counted(from, 'replica')}`
    const timeline = timelineSinceStart(monitor, trigger, [reset, ...track.entries.slice(0, 2)])
    const problem = { ...found, timeline }
    return { ...verdict, finishes: false, problems: [problem, ...verdict.problems] }
  })
}

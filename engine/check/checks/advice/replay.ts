/** Repeats the failed run of a Check in a cluster with changed manifests. */

import { keyOf } from '../../../api/object.ts'
import type { Pod } from '../../../api/types.generated.ts'
import type { World } from '../../../cluster/world.ts'
import { targetTypeOf } from '../../../search/faults/catalogue.ts'
import { activePodsOf, isApplicationPod, workerNodes } from '../../../search/faults/targets.ts'
import { byTime } from '../../../search/plan.ts'
import { groupBy } from '../../../std/group-by.ts'
import type { ChanceDependentVerdict } from '../../findings/checks/chance-wording.ts'
import type { Expectation, Step } from '../file/check-file.ts'
import { type RunSetting, watchVerdicts } from '../playback/record/run-verdicts.ts'
import type { CheckRun } from '../run/check-run.ts'
import { failureKey, lacksTarget } from '../run/failure.ts'
import { combineListeners } from '../run/listeners.ts'
import { workloadOfPod } from '../run/pod-workload.ts'
import { awaitEffectOfFaults, runOnce } from '../run/run.ts'
import { worldDuringRun } from '../run/world-at.ts'
import { tryOtherPlacements } from '../verdicts/evidence/placement-trials.ts'
import { chanceInRun } from '../verdicts/lucky-requests.ts'
import type { TrialRun } from './fair-trial.ts'
import { watchEffects } from './step-effects.ts'

const podsByWorkload = (world: World): ReadonlyMap<string, readonly Pod[]> =>
  groupBy(activePodsOf(world).filter(isApplicationPod), (pod) => workloadOfPod(world, pod))

/**
 * The Pod or node that stands for each Pod or node of the failed run. A changed template renames the Pods, and the scheduler may put them
 * elsewhere. A fault that then missed them would make any change look like a fix.
 */
function counterparts(before: World, after: World, changedWorkloads: readonly string[]): ReadonlyMap<string, string> {
  const successors = podsByWorkload(after)
  const pairs = [...podsByWorkload(before)].flatMap(([workload, pods]) => {
    const others = successors.get(workload) ?? []
    const renamed = others.filter((other) => pods.every((pod) => keyOf(pod) !== keyOf(other)))
    return pods.flatMap((pod) => {
      const counterpart = others.find((other) => keyOf(other) === keyOf(pod)) ?? renamed.shift()
      return counterpart ? [{ pod, counterpart, isChanged: changedWorkloads.includes(workload) }] : []
    })
  })
  const ofChanged = pairs.filter(({ isChanged }) => isChanged)
  return new Map([
    ...pairs.map(({ pod, counterpart }) => [keyOf(pod), keyOf(counterpart)] as const),
    ...ofChanged.map(({ pod, counterpart }) => [pod.spec.nodeName ?? '', counterpart.spec.nodeName ?? ''] as const),
  ])
}

/** The target of a partition is two names with a space between them. */
function retargeted(step: Step, names: ReadonlyMap<string, string>): Step {
  if (!('fault' in step)) return step
  const target = step.target.split(' ').map((name) => names.get(name) || name)
  return { ...step, target: target.join(' ') }
}

type RunStart = Pick<CheckRun, 'check' | 'initial'>

/** The Pods that have been created since `start`, the oldest first. */
function newPodsOf(world: World, start: World, workload: string): readonly string[] {
  const known = new Set(activePodsOf(start).map(keyOf))
  const createdAt = ({ metadata }: Pod): string => metadata.creationTimestamp ?? ''
  return (podsByWorkload(world).get(workload) ?? [])
    .toSorted((one, other) => Number(createdAt(one) > createdAt(other)) - Number(createdAt(one) < createdAt(other)))
    .map(keyOf)
    .filter((key) => !known.has(key))
}

/** The generated steps of a run, in order, for a run from another start. A Pod that the run itself creates is found by its age. */
export function retargetedSteps(
  from: RunStart,
  to: RunStart,
  steps: readonly Step[],
  changedWorkloads: readonly string[],
): readonly Step[] {
  const names = counterparts(from.initial.world, to.initial.world, changedWorkloads)
  const ordered = byTime(steps)
  const done: Step[] = []
  const newCounterpart = (target: string, at: number): string | undefined => {
    const before = worldDuringRun(from.check, from.initial, ordered.slice(0, done.length), at)
    const pod = activePodsOf(before).find((one) => keyOf(one) === target)
    if (!pod) return undefined
    const workload = workloadOfPod(before, pod)
    const others = newPodsOf(worldDuringRun(to.check, to.initial, done, at), to.initial.world, workload)
    return others.includes(target) ? target : others[newPodsOf(before, from.initial.world, workload).indexOf(target)]
  }
  for (const step of ordered) {
    if ('fault' in step && ['Pod', 'Pod or node'].includes(targetTypeOf(step.fault)) && !names.has(step.target))
      done.push({ ...step, target: newCounterpart(step.target, step.at) ?? step.target })
    else done.push(retargeted(step, names))
  }
  return done
}

/** The cluster with the changed manifests. */
export interface ReplaySetting extends RunSetting {
  readonly seed: number
}

export interface ReplayedRun extends TrialRun {
  readonly violated?: Expectation | undefined
  /** The run has passed, but a real request could have failed. */
  readonly chance?: ChanceDependentVerdict | undefined
}

/** It has `passed` only if the violated expectation gets the verdict `held`. */
function replaySteps(setting: ReplaySetting, failed: CheckRun, steps: readonly Step[]): ReplayedRun {
  const { check } = setting
  const verdicts = watchVerdicts(setting, setting.seed)
  const watch = watchEffects()
  const run = runOnce(check, setting.initial, steps, combineListeners(verdicts, watch))
  // A preStop sleep may only postpone the violation until after the end of the run.
  awaitEffectOfFaults(run)
  const effects = watch.effects()
  if (failureKey(run))
    return { type: lacksTarget(run) ? 'unknown' : 'failed', effects, violated: run.violation?.monitor.expectation }
  if (run.violation || run.injected.length < failed.injected.length) return { type: 'unknown', effects }
  const { expectation } = failed.violation!.monitor
  // The same run fails if the scheduler puts the replicas together, and nothing keeps it from that.
  if (
    check.forEachDomain &&
    tryOtherPlacements({ ...run, check: { ...check, faults: undefined } }, true).get(expectation)?.isDecisive
  )
    return { type: 'failed', effects }
  const violated = check.expect.indexOf(expectation)
  const hasHeld = verdicts.judge(run, check.alreadyBroken ?? [])[violated]?.verdict === 'held'
  return hasHeld ? { type: 'passed', effects, chance: chanceInRun(run) } : { type: 'unknown', effects }
}

const MAX_OTHER_NODES = 8

/** Also aims the last fault on a node at the other nodes, so that a change does not pass by putting the same crowd of Pods elsewhere. */
export function replayIn(setting: ReplaySetting, failed: CheckRun, changedWorkloads: readonly string[]): ReplayedRun {
  const steps = retargetedSteps(failed, setting, failed.injected, changedWorkloads)
  const result = replaySteps(setting, failed, steps)
  const nodes = workerNodes(setting.initial.world)
  const last = steps.filter((step) => 'fault' in step).findLast(({ target }) => nodes.includes(target))
  if (result.type !== 'passed' || !last) return result
  const failsOn = (target: string): boolean =>
    replaySteps(setting, failed, steps.with(steps.indexOf(last), { ...last, target })).type === 'failed'
  const others = nodes.filter((node) => node !== last.target).slice(0, MAX_OTHER_NODES)
  return others.some(failsOn) ? { ...result, type: 'failed' } : result
}

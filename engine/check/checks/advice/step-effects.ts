/**
 * Observes what the steps and faults of a run do to the application, in a form that can be compared between runs with
 * other manifests.
 *
 * For example, `kubectl set image` has the effect "step 1 rolls out Deployment shop/web", and a drain has "disrupts
 * Deployment shop/web". Neither names a Pod or a node, because those differ between runs. `fair-trial.ts` compares the
 * effects.
 */
import { type KubeObject, keyOf } from '../../../api/object.ts'
import type { World } from '../../../cluster/world.ts'
import { getObject, type LoggedChange, objectChangesSince } from '../../../etcd/store.ts'
import { activePodsOf, isApplicationPod } from '../../../search/faults/targets.ts'
import { jsonAtPath, jsonEquals } from '../../../std/json-value.ts'
import type { CommandStep } from '../file/check-file.ts'
import type { CheckRun, RunListener } from '../run/check-run.ts'
import { contentOf, isReleaseRecord, repelsPods, templateOf } from '../run/logged-changes.ts'
import { workloadOfObject, workloadOfPod } from '../run/pod-workload.ts'

export interface StepEffect {
  /** `disrupts`: a Pod of the workload, or its node, is hit. Only that depends on where the scheduler has put the Pods. */
  readonly type: 'disrupts' | 'scales up' | 'scales down' | 'rolls out' | 'changes' | 'creates' | 'deletes'
  /** Such as `Deployment shop/web`. What is created or deleted has only its kind, because its name may be generated. */
  readonly object: string
  /** The number of the step, from 1. Absent for `disrupts`, because it does not matter which of several drains meets a Pod. */
  readonly step?: number
  readonly fault?: string
}

export interface EffectWatch extends RunListener {
  readonly effects: () => readonly StepEffect[]
}

export const effectKey = ({ type, object, step, fault }: StepEffect): string => [type, object, step, fault].join('\n')

/** Returns a disruption for each Pod of the application that is named, or whose node is. A Pod is named by its key. */
const disruptionsOf = (world: World, names: readonly string[]): readonly StepEffect[] =>
  activePodsOf(world)
    .filter(isApplicationPod)
    .filter((pod) => names.includes(keyOf(pod)) || names.includes(pod.spec.nodeName ?? ''))
    .map((pod) => ({ type: 'disrupts', object: workloadOfPod(world, pod) }))

/**
 * Classifies an update of an object. `atStart` is that object at the start of the run, by which a rollback is
 * recognised.
 */
function typesOfUpdate(before: KubeObject, after: KubeObject, atStart?: KubeObject): readonly StepEffect['type'][] {
  const hasNewTemplate = !jsonEquals(templateOf(before), templateOf(after))
  // A rollback is no effect that a fix must keep. A script may roll back only if a rollout fails, which is just what a fix prevents.
  if (hasNewTemplate && jsonEquals(templateOf(after), templateOf(atStart))) return []
  const addedReplicas = Number(jsonAtPath(after, 'spec', 'replicas')) - Number(jsonAtPath(before, 'spec', 'replicas'))
  const types: StepEffect['type'][] = hasNewTemplate ? ['rolls out'] : []
  if (addedReplicas > 0) types.push('scales up')
  if (addedReplicas < 0) types.push('scales down')
  return types.length > 0 || jsonEquals(contentOf(before), contentOf(after)) ? types : ['changes']
}

function effectsOfWrite(write: LoggedChange, step: number, world: World, start: World): readonly StepEffect[] {
  const { resource, key, before, after } = write
  if (resource === 'nodes') return repelsPods(write) ? disruptionsOf(world, [key]) : []
  if (resource === 'pods' && before) return disruptionsOf(world, [key])
  if (isReleaseRecord(write)) return []
  if (!before || !after) return [{ type: after ? 'creates' : 'deletes', object: (after ?? before)!.kind, step }]
  const types = typesOfUpdate(before, after, getObject(start.server.store, resource, key))
  return types.map((type) => ({ type, object: workloadOfObject(world, after), step }))
}

/**
 * Matches a step that crowds the Pods of a workload onto one node unless they have topology spread constraints.
 * `kubefold risks` generates such steps, and a Check that is saved from it has them too.
 */
const SPREADING_LOOKUP = /jsonpath=\S*\.topologySpreadConstraints/

/**
 * Whether a fix is meant to take the effect of this step away: it should be refused, or it only crowds Pods that are
 * not spread.
 */
const mayLoseItsEffect = ({ refusal, run }: CommandStep): boolean => refusal !== undefined || SPREADING_LOOKUP.test(run)

/** Returns a listener for a run. It collects the effects of each fault, and of each write that the command of a step makes. */
export function watchEffects(): EffectWatch {
  const effects = new Map<string, StepEffect>()
  const add = (effect: StepEffect): void => void effects.set(effectKey(effect), effect)
  let run: CheckRun
  let command: CommandStep | undefined
  return {
    effects: () => [...effects.values()],
    onStart(started) {
      run = started
    },
    onStep(step) {
      if ('run' in step) command = mayLoseItsEffect(step) ? undefined : step
      if (!('fault' in step)) return
      for (const effect of disruptionsOf(run.world, step.target.split(' '))) add({ ...effect, fault: step.fault })
    },
    onFact(before, after, fact) {
      if (!command || !('terminal' in fact)) return
      const step = Number(command.path?.at(-1)) + 1
      for (const write of objectChangesSince(after.server.store, before.server.store.revision) ?? [])
        effectsOfWrite(write, step, before, run.initial.world).forEach(add)
    },
  }
}

/**
 * Simulates a procedure, to learn what each step should print and which steps a real cluster can run.
 *
 * When a command must be left out, later ones may depend on it. So a second simulation leaves out the same commands. A command that
 * prints something else there is left out too. All of this is decided before the real cluster has answered.
 */
import '../../engine/parts/index.ts'
import type { Pod } from '../../engine/api/types.generated.ts'
import { addOnLocation } from '../../engine/cluster/presets/add-ons.ts'
import { terminalOf, type World } from '../../engine/cluster/world.ts'
import { listObjects } from '../../engine/etcd/store.ts'
import { hasPrompt } from '../../engine/grading/setup.ts'
import { MAIN_TASK } from '../../engine/shell/state.ts'
import { type Millis, minutes } from '../../engine/std/time.ts'
import {
  type Need,
  needOfAddOn,
  needsOfCommand,
  needsOfScene,
  setupCommands,
} from '../../lessons/site/build/real-cluster/needs.ts'
import { allFilesOf, isLesson, type Procedure } from '../../lessons/site/build/real-cluster/procedures.ts'
import { exerciseWorld } from '../../lessons/site/session/worker/exercise.ts'
import { commandOf, outputBetween, runStep, type Step } from '../../lessons/transcript.ts'
import { compare, type Printed } from './compare.ts'

export const LONGEST_WAIT = minutes(2)

export interface PlannedStep {
  readonly step: Step
  readonly ours: Printed
  readonly duration: Millis
  /** After the step. */
  readonly pods: readonly Pod[]
  /** Why the step is left out. */
  readonly reason?: string
}

export interface Plan {
  readonly setup: readonly string[]
  readonly initialPods: readonly Pod[]
  readonly steps: readonly PlannedStep[]
  /** For a solution, a minute after its last step. */
  readonly finalPods?: readonly Pod[]
}

const REASONS: Readonly<Record<Need['kind'], string>> = {
  observer: 'only in kubefold',
  checker: 'only in kubefold',
  simulator: 'only in kubefold',
  kubeadm: 'needs a kubeadm cluster',
  version: 'needs a kubeadm cluster',
  ssh: 'needs a login on a node',
  'add-on': 'needs an add-on',
  registry: 'needs an image builder and a registry',
  privileges: 'a privileged container could reach this machine',
  internet: 'needs the internet',
}

const reasonFor = ({ kind, name }: Need): string => (name ? `${REASONS[kind]} (${name})` : REASONS[kind])

const podsOf = (world: World): readonly Pod[] => listObjects(world.server.store, 'pods') as readonly Pod[]

const printedBetween = (before: World, after: World): Printed => ({
  output: outputBetween(before, after),
  code: hasPrompt(after) ? terminalOf(after, 'main').shell.tasks[MAIN_TASK]!.scope.lastCode : null,
})

/** The nodes that no file or command names. */
export function equalNodesOf({ exercise, files, steps }: Procedure): readonly string[] {
  const text = JSON.stringify([exercise.command, files, steps])
  return Array.from({ length: exercise.nodes }, (_, at) => `node-${at + 1}`).filter((name) => !text.includes(name))
}

const isMet = ({ kind, name }: Need, addOns: readonly string[]): boolean => kind === 'add-on' && addOns.includes(name!)

/** Why nothing of the procedure is run. A solution runs whole or not at all, and a lesson as far as it can. */
export function obstacleTo(procedure: Procedure, addOns: readonly string[]): string | undefined {
  const { exercise, steps } = procedure
  const files = allFilesOf(procedure)
  const needs = isLesson(procedure)
    ? needsOfScene({ ...exercise, addOns: [], onNodes: {}, controlPlanes: 0 }, files)
    : [...needsOfScene(exercise, files), ...steps.flatMap((step) => needsOfCommand(commandOf(step) ?? '', files))]
  const unmet = needs.find((need) => need.kind !== 'observer' && !isMet(need, addOns))
  if (exercise.elapsedDays) return 'takes too long'
  if (exercise.controlPlanes > 1) return REASONS.kubeadm
  return unmet && reasonFor(unmet)
}

/** `addOns` are those whose images the real cluster can pull. */
export function planOf(procedure: Procedure, addOns: readonly string[]): Plan {
  const { exercise, files } = procedure
  const isUnmet = (need: Need): boolean => !isMet(need, addOns)
  const installed = exercise.addOns.filter((name) => !isUnmet(needOfAddOn(name)))
  let whole = exerciseWorld(procedure)
  let partial = needsOfScene(exercise, files).some(isUnmet)
    ? exerciseWorld({ files, exercise: { ...exercise, addOns: installed, onNodes: {}, controlPlanes: 0 } })
    : whole
  const initialPods = podsOf(partial)

  function planStep(step: Step): PlannedStep {
    const before = whole
    whole = runStep(before, step)
    const planned = { step, ours: printedBetween(before, whole), duration: whole.now - before.now, pods: [] }
    const command = commandOf(step)
    const unmet = needsOfCommand(command ?? '', allFilesOf(procedure)).find(isUnmet)
    if (unmet) return { ...planned, reason: reasonFor(unmet) }
    if (command && planned.duration > LONGEST_WAIT) return { ...planned, reason: 'takes too long' }
    const next = partial === before ? whole : runStep(partial, step)
    if (command && compare(planned.ours, printedBetween(partial, next), equalNodesOf(procedure)) !== 'agreed')
      return { ...planned, reason: 'depends on something that was left out' }
    partial = next
    return { ...planned, pods: podsOf(partial) }
  }

  const steps = procedure.steps.map(planStep)
  return {
    setup: setupCommands({ ...exercise, scene: [...installed.map(addOnLocation), ...exercise.scene] }),
    initialPods,
    steps,
    ...(!isLesson(procedure) && { finalPods: podsOf(runStep(partial, { lines: ['+1m'] })) }),
  }
}

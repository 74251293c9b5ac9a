/**
 * Observes a run, and records each change of what a frame shows. An observation is the state at the end of an
 * instant. The start and the violation are observations of their own. A subject is a node or a Pod in a frame.
 */

import { sharedInformerOf, storeOf, type World } from '../../../../cluster/world.ts'
import type { ClusterView } from '../../../../conditions/functions/objects.ts'
import { collectionOf } from '../../../../etcd/store.ts'
import type { Millis } from '../../../../std/time.ts'
import type { PropertyState } from '../../../model/runs/recorded-run.ts'
import type { NodeState, PodState } from '../../../model/runs/run-frames.ts'
import type { RunListener } from '../../run/check-run.ts'
import { type LabelledStates, nodeStates, podStates } from './cluster-states.ts'

export interface ObservedChange<State> {
  readonly observation: number
  /** Undefined once the subject is gone. */
  readonly state: State | undefined
}

/** The changes of each subject, by its label. */
export type Histories<State> = Map<string, ObservedChange<State>[]>

export interface Observations {
  /** The time of each observation, from the start of the run. */
  readonly times: Millis[]
  readonly worlds: World[]
  readonly properties: Histories<PropertyState>
  readonly nodes: Histories<NodeState>
  readonly pods: Histories<PodState>
  /** The index in `times` of the observation of the violation. */
  violation?: number | undefined
}

export interface FrameWatch extends RunListener {
  /** Call it when the run has stopped at its violation, and before it is continued. */
  readonly onViolation: (world: World) => void
  /** Takes each state of the run, as `onFact` does. */
  readonly onState: (world: World) => void
  /** Observes the latest state in the middle of its instant, and returns the index of that observation. */
  readonly observeNow: () => number
  readonly finish: (last?: World) => Observations
}

export const isSameState = (one: unknown, other: unknown): boolean =>
  one === other || JSON.stringify(one) === JSON.stringify(other)

/** Returns whether anything has changed. */
function recordChanges<State>(
  histories: Histories<State>,
  states: LabelledStates<State>,
  observation: number,
): boolean {
  for (const label of states.keys()) if (!histories.has(label)) histories.set(label, [])
  let hasChanged = false
  for (const [label, changes] of histories) {
    const state = states.get(label)
    if (isSameState(changes.at(-1)?.state, state)) continue
    changes.push({ observation, state })
    hasChanged = true
  }
  return hasChanged
}

const storedObjects = (world: World, resource: string): unknown => collectionOf(storeOf(world), resource).objects

/** The parts of the cluster on which each kind of state depends. While they are the same, it is not read again. */
const INPUTS = {
  nodes: (world: World) => [storedObjects(world, 'nodes'), world.faults],
  pods: (world: World) => [storedObjects(world, 'pods'), world.traffic?.graph],
  endpoints: (world: World) => [
    collectionOf(sharedInformerOf(world, 'kube-proxies').seen, 'endpointslices.discovery.k8s.io').objects,
  ],
}

const noObservations = (): Observations => ({
  times: [],
  worlds: [],
  properties: new Map(),
  nodes: new Map(),
  pods: new Map(),
})

function inputsDiffer(kind: keyof typeof INPUTS, observed: World | undefined, world: World): boolean {
  const before = observed && INPUTS[kind](observed)
  return INPUTS[kind](world).some((input, index) => input !== before?.[index])
}

/** `propertyStates` gives those of the latest state that the watch has taken. */
export function watchFrames(
  { world: start, added }: ClusterView,
  propertyStates?: () => LabelledStates<PropertyState>,
): FrameWatch {
  const observations = noObservations()
  // The writes of a step, and the start and the end of a fault, get a frame, even if no subject changes.
  let needsFrame = false
  let world = start
  let now = start.now
  let observed: World | undefined

  function observe(isRequired = false): number {
    const { times, worlds, properties, nodes, pods } = observations
    const changed = [
      inputsDiffer('nodes', observed, world) && recordChanges(nodes, nodeStates(world), times.length),
      inputsDiffer('endpoints', observed, world),
      needsFrame,
      propertyStates && recordChanges(properties, propertyStates(), times.length),
    ]
    // What happens to a Pod on its node is not in the store, so every frame reads it again.
    if (isRequired || changed.includes(true) || inputsDiffer('pods', observed, world))
      changed.push(recordChanges(pods, podStates({ world, added }), times.length))
    observed = world
    needsFrame = false
    if (isRequired || changed.includes(true)) {
      times.push(now - start.now)
      worlds.push(world)
    }
    return times.length - 1
  }

  function advanceTo(time: Millis): void {
    if (time <= now) return
    observe()
    now = time
  }

  function onState(next: World): void {
    advanceTo(next.now)
    world = next
  }

  observe(true)
  return {
    onState,
    onFact(before, after, fact) {
      onState(after)
      needsFrame ||= 'terminal' in fact && storeOf(before).collections !== storeOf(after).collections
    },
    observeNow: () => observe(true),
    onStep(step, time) {
      advanceTo(time)
      if ('fault' in step) needsFrame = true
    },
    onRecovery(_fault, time) {
      advanceTo(time)
      needsFrame = true
    },
    onViolation(violating) {
      onState(violating)
      observations.violation = observe(true)
    },
    finish(last = world) {
      onState(last)
      observe(now - start.now > observations.times.at(-1)!)
      return observations
    },
  }
}

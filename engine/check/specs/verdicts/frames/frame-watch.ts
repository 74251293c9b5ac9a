/**
 * Observes a run, and records each change of what a frame shows. An observation is the state at the end of an
 * instant. The start and the violation are observations of their own. A subject is a node, a Pod or a Service port in a frame.
 */

import { sharedInformerOf, storeOf, type World } from '../../../../cluster/world.ts'
import type { ClusterView } from '../../../../conditions/functions/objects.ts'
import { collectionOf } from '../../../../etcd/store.ts'
import type { Millis } from '../../../../std/time.ts'
import type { PropertyState } from '../../../model/recorded-run.ts'
import type { NodeState, PodState, ServiceState } from '../../../model/run-frames.ts'
import type { RunListener } from '../../run/check-run.ts'
import { type LabelledStates, nodeStates, podStates, serviceStates } from './cluster-states.ts'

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
  readonly services: Histories<ServiceState>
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
  pods: (world: World) => [storedObjects(world, 'pods')],
  services: (world: World) => [
    storedObjects(world, 'services'),
    collectionOf(sharedInformerOf(world, 'kube-proxies').seen, 'endpointslices.discovery.k8s.io').objects,
    world.machines,
    world.faults,
  ],
}

const noObservations = (): Observations => ({
  times: [],
  worlds: [],
  properties: new Map(),
  nodes: new Map(),
  pods: new Map(),
  services: new Map(),
})

function inputsDiffer(kind: keyof typeof INPUTS, observed: World | undefined, world: World): boolean {
  const before = observed && INPUTS[kind](observed)
  return INPUTS[kind](world).some((input, index) => input !== before?.[index])
}

/** `propertyStates` gives those of the latest state that the watch has taken. */
export function watchFrames(
  { world: start, added }: ClusterView,
  watchesServices: boolean,
  propertyStates?: () => LabelledStates<PropertyState>,
): FrameWatch {
  const observations = noObservations()
  // The start and the end of a fault get a frame, even if no subject changes.
  let hasFaultChanged = false
  let world = start
  let now = start.now
  let observed: World | undefined

  function observe(isRequired = false): number {
    const { times, worlds, properties, nodes, pods, services } = observations
    const view = { world, added }
    const changed = [
      inputsDiffer('nodes', observed, world) && recordChanges(nodes, nodeStates(world), times.length),
      inputsDiffer('pods', observed, world) && recordChanges(pods, podStates(view), times.length),
      watchesServices &&
        inputsDiffer('services', observed, world) &&
        recordChanges(services, serviceStates(view), times.length),
      hasFaultChanged,
      propertyStates && recordChanges(properties, propertyStates(), times.length),
    ]
    observed = world
    hasFaultChanged = false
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
    onFact: (_before, after) => onState(after),
    observeNow: () => observe(true),
    onStep(step, time) {
      advanceTo(time)
      if ('fault' in step) hasFaultChanged = true
    },
    onRecovery(_fault, time) {
      advanceTo(time)
      hasFaultChanged = true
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

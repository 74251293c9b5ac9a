/** The named faults of a cluster. */
import { keyFor } from '../api/object.ts'
import type { Pod } from '../api/types.generated.ts'
import type { Fact } from '../cluster/fact.ts'
import { act } from '../cluster/run.ts'
import { linkName, machineOf, scheduleFact, type World } from '../cluster/world.ts'
import { getObject } from '../etcd/store.ts'
import { runningContainer } from '../node/session.ts'
import { type Fault, injectionFacts, recoveryFacts, targetsOf, targetTypeOf } from '../search/faults/catalogue.ts'
import { formatDuration } from '../std/duration.ts'
import { hasSorted, sortedKeys } from '../std/sorted.ts'
import { minutes } from '../std/time.ts'
import { BOOLEAN, DURATION, fail, millisOf, requireKnown, requireOptions } from './arguments.ts'
import { requireNode } from './facts.ts'
import { injectFault } from './properties/inject.ts'
import { request, succeeded } from './request.ts'
import { resolveTarget } from './resources.ts'
import type { State } from './state.ts'
import { kubectlLine, outputOf, runInternally } from './terminal.ts'
import type { DrainOptions, Duration, Faults } from './types.ts'
import { DEFAULT_TIMEOUT } from './wait.ts'

type Nodes = string | readonly string[]

const DEFAULT_DOWNTIME = '10s'

const actAll = (world: World, facts: readonly Fact[]): World => facts.reduce(act, world)

function crashNode(call: string, world: World, machine: string): World {
  requireNode(call, world, machine)
  return act(world, { type: 'machine/crashed', machine })
}

function setUnschedulable(call: string, world: World, node: string, unschedulable: true | null): World {
  requireNode(call, world, node)
  const patch = { spec: { unschedulable } }
  return succeeded(call, request(world, 'PATCH', `/api/v1/nodes/${node}`, patch, 'application/merge-patch+json')).world
}

function drain(state: State, node: string, options: DrainOptions = {}): void {
  requireNode('drain', state.world, node)
  requireOptions('drain', options, { timeout: DURATION, wait: BOOLEAN })
  const timeout = Math.max(1, millisOf('drain: the timeout', options.timeout ?? DEFAULT_TIMEOUT))
  const flags = ['--ignore-daemonsets', '--delete-emptydir-data', '--force', `--timeout=${formatDuration(timeout)}`]
  const line = `${kubectlLine(['drain', node, ...flags])}${options.wait === false ? ' >/dev/null 2>&1 &' : ''}`
  const [world, answer] = runInternally(state.world, line, timeout + minutes(1))
  state.world = world
  outputOf('drain', answer)
}

function linksBetween(
  call: string,
  world: World,
  nodes: Nodes,
  others?: Nodes,
): readonly (readonly [string, string])[] {
  const left = [nodes].flat()
  const right =
    others === undefined ? sortedKeys(world.machines).filter((name) => !left.includes(name)) : [others].flat()
  for (const name of [...left, ...right]) requireNode(call, world, name)
  const shared = left.find((name) => right.includes(name))
  if (shared) fail(`${call}: the node "${shared}" is on both sides. Remove it from one.`)
  if (left.length === 0 || right.length === 0) fail(`${call}: each side needs at least one node.`)
  return left.flatMap((one) => right.map((other) => [one, other] as const))
}

const partition = (world: World, nodes: Nodes, others?: Nodes): World =>
  actAll(
    world,
    linksBetween('partition', world, nodes, others).map((between) => ({ type: 'link/cut', between })),
  )

function heal(world: World, nodes?: Nodes, others?: Nodes): World {
  const ends = [...sortedKeys(world.machines), 'outside']
  const allLinks = () => ends.flatMap((one, index) => ends.slice(index + 1).map((other) => [one, other] as const))
  const links = nodes === undefined ? allLinks() : linksBetween('heal', world, nodes, others)
  const cut = links.filter((link) => hasSorted(world.faults.cutLinks, linkName(link)))
  return actAll(
    world,
    cut.map((between) => ({ type: 'link/healed', between })),
  )
}

function crashContainer(world: World, key: string, only?: string): World {
  const { namespace, name } = resolveTarget('crashContainer', world, 'pods', key)
  const pod = getObject(world.server.store, 'pods', keyFor(namespace, name)) as Pod | undefined
  if (!pod) fail(`crashContainer: there is no Pod "${name}" in the namespace "${namespace}".`)
  const names = [...(pod.spec.initContainers ?? []), ...pod.spec.containers].map((container) => container.name)
  if (only !== undefined) requireKnown('crashContainer', 'container', only, names)
  const [machine = '', { uid }] = [pod.spec.nodeName, pod.metadata]
  const running = hasSorted(world.machines, machine)
    ? (only ? [only] : names).flatMap((one) => runningContainer(machineOf(world, machine), uid, one) ?? [])
    : []
  if (running.length === 0)
    fail(`crashContainer: Pod ${namespace}/${name} has no running container${only ? ` "${only}"` : ''}.`)
  return actAll(
    world,
    running.map((container) => ({ type: 'process/killed', machine, pod: uid, container })),
  )
}

/** Injects one of the faults that a Check offers, and schedules its end. */
function inject(call: string, world: World, kind: Fault['fault'], target: string, duration: Duration): World {
  requireKnown(call, targetTypeOf(kind), target, targetsOf(world, kind))
  const fault = { fault: kind, target, duration: millisOf(`${call}: the duration`, duration) }
  return recoveryFacts(fault).reduce(
    (next, fact) => scheduleFact(next, fault.duration, fact),
    actAll(world, injectionFacts(world, fault)),
  )
}

export function faultsOf(state: State): Faults {
  const update =
    <Args extends readonly unknown[]>(change: (world: World, ...args: Args) => World) =>
    (...args: Args): void => {
      state.world = change(state.world, ...args)
    }
  return {
    crashNode: update((world, node) => crashNode('crashNode', world, node)),
    restartNode: update((world, machine) =>
      act(crashNode('restartNode', world, machine), { type: 'machine/booted', machine }),
    ),
    drain: (node, options) => drain(state, node, options),
    cordon: update((world, node) => setUnschedulable('cordon', world, node, true)),
    uncordon: update((world, node) => setUnschedulable('uncordon', world, node, null)),
    partition: update(partition),
    heal: update(heal),
    crashContainer: update(crashContainer),
    crashKubelet: update((world, node, downtime = DEFAULT_DOWNTIME) =>
      inject('crashKubelet', world, 'KubeletCrash', node, downtime),
    ),
    crashController: update((world, name, downtime = DEFAULT_DOWNTIME) =>
      inject('crashController', world, 'ControllerCrash', name, downtime),
    ),
    inject: update(injectFault),
    delayWatch: update((world, name, duration) => inject('delayWatch', world, 'WatchDelay', name, duration)),
  }
}

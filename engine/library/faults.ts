/** The methods of a cluster that inject faults. Most are shorthands for a fault of the catalogue. */
import { keyFor } from '../api/object.ts'
import type { Pod } from '../api/types.generated.ts'
import { act } from '../cluster/run.ts'
import { linkName, type World } from '../cluster/world.ts'
import { getObject } from '../etcd/store.ts'
import { injectionFacts, recoveryFacts, targetsOf, targetTypeOf } from '../search/faults/catalogue.ts'
import type { FaultKind } from '../search/faults/kinds.ts'
import { containerKillFacts } from '../search/faults/pod-faults.ts'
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

/** Starts a fault that lasts until `endFault`. */
const startFault = (world: World, fault: FaultKind, target: string): World =>
  injectionFacts(world, { fault, target, duration: 0 }).reduce(act, world)

const endFault = (world: World, fault: FaultKind, target: string): World =>
  recoveryFacts({ fault, target, duration: 0 }).reduce(act, world)

function crashNode(call: string, world: World, node: string): World {
  requireNode(call, world, node)
  return startFault(world, 'NodeCrash', node)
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
  linksBetween('partition', world, nodes, others).reduce(
    (next, link) => startFault(next, 'NetworkPartition', link.join(' ')),
    world,
  )

function heal(world: World, nodes?: Nodes, others?: Nodes): World {
  const ends = [...sortedKeys(world.machines), 'outside']
  const allLinks = () => ends.flatMap((one, index) => ends.slice(index + 1).map((other) => [one, other] as const))
  const links = nodes === undefined ? allLinks() : linksBetween('heal', world, nodes, others)
  const cut = links.filter((link) => hasSorted(world.faults.cutLinks, linkName(link)))
  return cut.reduce((next, link) => endFault(next, 'NetworkPartition', link.join(' ')), world)
}

function crashContainer(world: World, key: string, only?: string): World {
  const { namespace, name } = resolveTarget('crashContainer', world, 'pods', key)
  const pod = getObject(world.server.store, 'pods', keyFor(namespace, name)) as Pod | undefined
  if (!pod) fail(`crashContainer: there is no Pod "${name}" in the namespace "${namespace}".`)
  const names = [...(pod.spec.initContainers ?? []), ...pod.spec.containers].map((container) => container.name)
  if (only !== undefined) requireKnown('crashContainer', 'container', only, names)
  const kills = containerKillFacts(world, pod, only ? [only] : names)
  if (kills.length === 0)
    fail(`crashContainer: Pod ${namespace}/${name} has no running container${only ? ` "${only}"` : ''}.`)
  return kills.reduce(act, world)
}

/** Injects a fault, and schedules its end. */
function inject(call: string, world: World, kind: FaultKind, target: string, duration: Duration): World {
  requireKnown(call, targetTypeOf(kind), target, targetsOf(world, kind))
  return injectFault(world, { fault: kind, target, duration: millisOf(`${call}: the duration`, duration) })
}

export function faultsOf(state: State): Faults {
  const update =
    <Args extends readonly unknown[]>(change: (world: World, ...args: Args) => World) =>
    (...args: Args): void => {
      state.world = change(state.world, ...args)
    }
  return {
    crashNode: update((world, node) => crashNode('crashNode', world, node)),
    restartNode: update((world, node) => endFault(crashNode('restartNode', world, node), 'NodeCrash', node)),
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

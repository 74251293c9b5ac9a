/** The faults that a Check can inject: their targets, and the facts that start and end them. */
import type { Pod } from '../../api/types.generated.ts'
import type { Fact } from '../../cluster/fact.ts'
import { machineOf, type World } from '../../cluster/world.ts'
import { getObject, listObjects } from '../../etcd/store.ts'
import { runningContainer } from '../../node/session.ts'
import { sortedKeys } from '../../std/sorted.ts'
import type { Millis } from '../../std/time.ts'

export interface Fault {
  readonly fault: FaultKind
  /** A node, a controller, a Pod as `namespace/name`, or two nodes as `node-1 node-2`. */
  readonly target: string
  readonly duration: Millis
}

export type TargetType = 'node' | 'pair of nodes' | 'Pod' | 'controller'

interface Definition {
  readonly description: string
  readonly targetType: TargetType
  /** It interrupts a program, so the search injects it right after each write of that program. */
  readonly interruptsWrites?: true
  /** Kubernetes rules it out by default, so a Check must name it. */
  readonly isOptIn?: true
  readonly inject: (fault: Fault, world: World) => readonly Fact[]
  readonly recover?: (fault: Fault) => Fact
}

const command = (line: string): Fact => ({ type: 'line/entered', terminal: 'main', line })

const nodePair = (target: string): readonly [string, string] => target.split(' ') as [string, string]

const isLive = ({ metadata, status }: Pod): boolean =>
  metadata.deletionTimestamp === undefined && status?.phase !== 'Succeeded' && status?.phase !== 'Failed'

const TARGETS: Readonly<Record<TargetType, (world: World) => readonly string[]>> = {
  node: ({ machines }) => sortedKeys(machines),
  'pair of nodes': ({ machines }) =>
    sortedKeys(machines).flatMap((one, index, all) => all.slice(index + 1).map((other) => `${one} ${other}`)),
  Pod: ({ server }) =>
    (listObjects(server.store, 'pods') as readonly Pod[])
      .filter((pod) => pod.metadata.namespace !== 'kube-system' && isLive(pod))
      .map(({ metadata }) => `${metadata.namespace}/${metadata.name}`),
  controller: ({ controllers }) => [...sortedKeys(controllers), 'kube-scheduler'],
}

function deletePod({ target }: Fault): readonly Fact[] {
  const [namespace, name] = target.split('/')
  const path = `/api/v1/namespaces/${namespace}/pods/${name}`
  const request = { method: 'DELETE', path, headers: { 'user-agent': 'kubefold-check' }, body: '' }
  return [{ type: 'http/arrived', request, user: { name: 'kubefold-check', groups: ['system:masters'] } }]
}

function killContainers({ target }: Fault, world: World): readonly Fact[] {
  const pod = getObject(world.server.store, 'pods', target) as Pod | undefined
  const machine = pod?.spec.nodeName
  if (!machine) return []
  const { uid } = pod.metadata
  return pod.spec.containers.flatMap(({ name }) => {
    const container = runningContainer(machineOf(world, machine), uid, name)
    return container === undefined ? [] : [{ type: 'process/killed', machine, pod: uid, container }]
  })
}

const crashComponent = ({ target, duration }: Fault): readonly Fact[] => [
  { type: 'component/crashed', client: target, restartAfter: duration },
]

const DEFINITIONS = {
  NodeCrash: {
    description: 'A node loses power, and boots again later.',
    targetType: 'node',
    inject: ({ target }) => [{ type: 'machine/crashed', machine: target }],
    recover: ({ target }) => ({ type: 'machine/booted', machine: target }),
  },
  NodeDrain: {
    description: 'A node is drained with kubectl drain, and uncordoned later.',
    targetType: 'node',
    inject: ({ target }) => [command(`kubectl drain ${target} --ignore-daemonsets --delete-emptydir-data --force &`)],
    recover: ({ target }) => command(`kubectl uncordon ${target}`),
  },
  PodDeletion: { description: 'A Pod is deleted, with its grace period.', targetType: 'Pod', inject: deletePod },
  ContainerCrash: {
    description: 'The containers of a Pod are killed, and the kubelet restarts them.',
    targetType: 'Pod',
    interruptsWrites: true,
    inject: killContainers,
  },
  NetworkPartition: {
    description: 'All packets between two nodes are dropped.',
    targetType: 'pair of nodes',
    inject: ({ target }) => [{ type: 'link/cut', between: nodePair(target) }],
    recover: ({ target }) => ({ type: 'link/healed', between: nodePair(target) }),
  },
  ControllerCrash: {
    description: 'A controller or the scheduler crashes, and restarts with an empty cache.',
    targetType: 'controller',
    interruptsWrites: true,
    inject: crashComponent,
  },
  KubeletCrash: {
    description: 'The kubelet of a node stops and restarts. Its containers keep running.',
    targetType: 'node',
    inject: crashComponent,
  },
  WatchDelay: {
    description: 'A controller or the scheduler receives no watch events, so its cache is stale.',
    targetType: 'controller',
    inject: ({ target }) => [{ type: 'watch/stalled', client: target }],
    recover: ({ target }) => ({ type: 'watch/resumed', client: target }),
  },
  StaleKubeletRestart: {
    description:
      'An API server stops updating its cache. When the fault ends, a kubelet restarts and lists its Pods from that cache.',
    targetType: 'node',
    isOptIn: true,
    inject: ({ target }) => [{ type: 'apiserver/stalled', node: target }],
    recover: ({ target }) => ({ type: 'apiserver/listed', node: target }),
  },
} satisfies Readonly<Record<string, Definition>>

export type FaultKind = keyof typeof DEFINITIONS

export const FAULT_KINDS = Object.keys(DEFINITIONS) as readonly FaultKind[]

const definitionOf = (kind: FaultKind): Definition => DEFINITIONS[kind]

export const DEFAULT_FAULT_KINDS: readonly FaultKind[] = FAULT_KINDS.filter((kind) => !definitionOf(kind).isOptIn)

export const describeFault = (kind: FaultKind): string => definitionOf(kind).description

export const targetTypeOf = (kind: FaultKind): TargetType => definitionOf(kind).targetType

export const interruptsWrites = (kind: FaultKind): boolean => definitionOf(kind).interruptsWrites === true

/** A fault on a Pod happens once. The others last until they are repaired. */
export const hasDuration = (kind: FaultKind): boolean => targetTypeOf(kind) !== 'Pod'

/** The targets that a search chooses from. Pods in kube-system are not among them. */
export const targetsOf = (world: World, kind: FaultKind): readonly string[] => TARGETS[targetTypeOf(kind)](world)

export const injectionFacts = (world: World, fault: Fault): readonly Fact[] =>
  definitionOf(fault.fault).inject(fault, world)

export const recoveryFacts = (fault: Fault): readonly Fact[] =>
  [definitionOf(fault.fault).recover?.(fault) ?? []].flat()

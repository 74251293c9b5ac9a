/**
 * What may go wrong, under names that people know, and as what it happens to a cluster. A mishap has a beginning and, some time later, an
 * end. Written down it is a step of a check, so what a search has found can be kept as a test.
 */
import type { Pod } from '../../api/types.generated.ts'
import type { Fact } from '../../cluster/fact.ts'
import { machineOf, type World } from '../../cluster/world.ts'
import { getObject, listObjects } from '../../etcd/store.ts'
import { runningContainer } from '../../machine/session.ts'
import { sortedKeys } from '../../std/sorted.ts'
import type { Millis } from '../../std/time.ts'

export interface Fault {
  readonly fault: FaultKind
  /** A node, a part of the cluster, a Pod, or `node-1 node-2` for a link. */
  readonly on: string
  readonly lasts: Millis
}

interface Sort {
  readonly about: string
  /** It strikes programs that do one thing after another, and is worst between two of them. */
  readonly comesBetween?: true
  /** Whom it can strike now. */
  readonly victims: (world: World) => readonly string[]
  readonly begins: (mishap: Fault, world: World) => readonly Fact[]
  readonly ends: (mishap: Fault) => readonly Fact[]
}

const typed = (line: string): Fact => ({ type: 'line/entered', terminal: 'main', line })

const machines = ({ machines }: World): readonly string[] => sortedKeys(machines)

const links = (world: World): readonly string[] =>
  machines(world).flatMap((one, index, all) => all.slice(index + 1).map((other) => `${one} ${other}`))

const ends = (on: string): readonly [string, string] => on.split(' ') as [string, string]

/** Those of the cluster itself are left alone. */
const pods = ({ server }: World): readonly string[] =>
  listObjects(server.store, 'pods')
    .filter(({ metadata }) => metadata.namespace !== 'kube-system' && metadata.deletionTimestamp === undefined)
    .map(({ metadata }) => `${metadata.namespace}/${metadata.name}`)

const controlLoops = ({ controllers }: World): readonly string[] => [...sortedKeys(controllers), 'kube-scheduler']

function deletion(pod: string): Fact {
  const [namespace, name] = pod.split('/')
  const path = `/api/v1/namespaces/${namespace}/pods/${name}`
  const request = { method: 'DELETE', path, headers: { 'user-agent': 'somebody' }, body: '' }
  return { type: 'http/arrived', request, user: { name: 'somebody', groups: ['system:masters'] } }
}

/** Whoever is in the middle of something has done one half of it. */
function killing(world: World, key: string): readonly Fact[] {
  const pod = getObject(world.server.store, 'pods', key) as Pod | undefined
  const machine = pod?.spec.nodeName
  if (!machine) return []
  const { uid } = pod.metadata
  return pod.spec.containers.flatMap(({ name }) => {
    const container = runningContainer(machineOf(world, machine), uid, name)
    return container === undefined ? [] : [{ type: 'process/killed', machine, pod: uid, container }]
  })
}

const NOTHING = (): readonly Fact[] => []

const SORTS = {
  NodeCrash: {
    about: 'a node loses its power',
    victims: machines,
    begins: ({ on }) => [{ type: 'machine/crashed', machine: on }],
    ends: ({ on }) => [{ type: 'machine/booted', machine: on }],
  },
  NodeDrain: {
    about: 'somebody drains a node, and later lets Pods in again',
    victims: machines,
    begins: ({ on }) => [typed(`kubectl drain ${on} --ignore-daemonsets --delete-emptydir-data --force &`)],
    ends: ({ on }) => [typed(`kubectl uncordon ${on}`)],
  },
  PodDeletion: {
    about: 'somebody deletes a Pod',
    victims: pods,
    begins: ({ on }) => [deletion(on)],
    ends: NOTHING,
  },
  ContainerCrash: {
    about: 'the containers of a Pod end in the middle of what they do, and are started again',
    comesBetween: true,
    victims: pods,
    begins: ({ on }, world) => killing(world, on),
    ends: NOTHING,
  },
  LinkCut: {
    about: 'no packets get from one node to another',
    victims: links,
    begins: ({ on }) => [{ type: 'link/cut', between: ends(on) }],
    ends: ({ on }) => [{ type: 'link/healed', between: ends(on) }],
  },
  ControllerCrash: {
    about: 'a controller or the scheduler ends and is started again',
    comesBetween: true,
    victims: controlLoops,
    begins: ({ on, lasts }) => [{ type: 'component/crashed', client: on, restartAfter: lasts }],
    ends: NOTHING,
  },
  KubeletCrash: {
    about: 'the kubelet of a node ends and is started again; its containers run on',
    victims: machines,
    begins: ({ on, lasts }) => [{ type: 'component/crashed', client: on, restartAfter: lasts }],
    ends: NOTHING,
  },
  LateNews: {
    about: 'a controller or the scheduler hears of nothing new',
    victims: controlLoops,
    begins: ({ on }) => [{ type: 'watch/stalled', client: on }],
    ends: ({ on }) => [{ type: 'watch/resumed', client: on }],
  },
} satisfies Readonly<Record<string, Sort>>

export type FaultKind = keyof typeof SORTS

export const FAULT_KINDS = Object.keys(SORTS) as readonly FaultKind[]

export const describeFault = (kind: FaultKind): string => SORTS[kind].about

export const isFaultKind = (name: unknown): name is FaultKind => FAULT_KINDS.includes(name as FaultKind)

export const comesBetween = (kind: FaultKind): boolean => (SORTS[kind] as Sort).comesBetween === true

export const victimsOf = (world: World, kind: FaultKind): readonly string[] => SORTS[kind].victims(world)

export const injectionFacts = (world: World, mishap: Fault): readonly Fact[] =>
  (SORTS[mishap.fault] as Sort).begins(mishap, world)

export const recoveryFacts = (mishap: Fault): readonly Fact[] => (SORTS[mishap.fault] as Sort).ends(mishap)

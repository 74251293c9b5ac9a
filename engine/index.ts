/**
 * kubefold as a library: a whole cluster for a test, in one process, without waiting.
 *
 *     const { run, settle, get } = cluster({ nodes: 3 })
 *     run('kubectl create deployment web --image=nginx --replicas=3')
 *     settle()
 *     expect(get('deployments.apps', 'default/web').status.readyReplicas).toBe(3)
 */
import type { Key, KubeObject, ResourceName } from './api/object.ts'
import { looking } from './apiserver/bootstrap/look.ts'
import type { Fact } from './cluster/fact.ts'
import { bareMachines } from './cluster/presets/bare-machines.ts'
import { nodes as machines, newCluster } from './cluster/presets/cluster.ts'
import { bareCloudCluster } from './cluster/presets/in-cloud.ts'
import { stackedCluster } from './cluster/presets/kubeadm.ts'
import { act, runUntil, run as runWorld, settle as settleWorld } from './cluster/run.ts'
import { isAtPrompt, waitsForLine } from './cluster/terminal.ts'
import { atOf, terminalOf, type World } from './cluster/world.ts'
import { getObject, listObjects, type Store } from './etcd/store.ts'
import './parts/index.ts'
import { lastKey, sortedEntries } from './std/sorted.ts'
import { hours, type Millis, minutes } from './std/time.ts'

export interface ClusterOptions {
  /** How many nodes; 3 when not given. */
  readonly nodes?: number
  /** On how many more machines the control plane runs; beside all machines when not given. */
  readonly controlPlanes?: number
  /** No cluster yet, and one machine more, on which `kubeadm init` may make one. */
  readonly bare?: boolean
  /** Of a control plane on machines, and of its nodes; the latest when not given: `v1.35.7` */
  readonly version?: string
  readonly seed?: number
  /** Files in the home directory of its terminal, by path. */
  readonly files?: Readonly<Record<string, string>>
  /** On machines that somebody rents out: `add-ons/cloud-controller-manager.yaml` is who speaks with him. */
  readonly cloud?: boolean
}

export interface Answer {
  readonly out: string
  readonly err: string
  /** The exit code; 124 when the command did not end within an hour of the cluster's time, or waits for a line. */
  readonly code: number
}

export interface Cluster {
  /** The world as it is now: plain data, to be kept or compared. */
  readonly world: () => World
  /** Runs a line in the cluster's terminal, until it ends or waits for the next. */
  readonly run: (line: string) => Answer
  /** Lets time pass until nothing is written for ten seconds, at most `limit` milliseconds. */
  readonly settle: (limit?: Millis) => void
  /** Lets so many milliseconds pass. */
  readonly advance: (time: Millis) => void
  /** Something happens: a fault, for instance. */
  readonly act: (fact: Fact) => void
  readonly get: <T = KubeObject>(resource: ResourceName, key: Key) => T | undefined
  readonly list: <T = KubeObject>(resource: ResourceName, namespace?: string) => readonly T[]
  /** Another cluster that begins as this one is now. */
  readonly fork: () => Cluster
}

const TERMINAL = 'main'

const isQuiet = (world: World): boolean => isAtPrompt(terminalOf(world, TERMINAL), world.now)

const isReady = (world: World): boolean => isQuiet(world) || waitsForLine(terminalOf(world, TERMINAL), world.now)

function answerOf(before: World, after: World): Answer {
  const from = (lastKey(terminalOf(before, TERMINAL).printed) ?? 0) + 1
  const printed = sortedEntries(terminalOf(after, TERMINAL).printed, from).map(([, text]) => text)
  const text = (stream: string) =>
    printed
      .filter((piece) => piece.stream === stream)
      .map((piece) => piece.text)
      .join('')
  const code = isQuiet(after) ? terminalOf(after, TERMINAL).shell.tasks[0]!.scope.lastCode : 124
  return { out: text('stdout'), err: text('stderr'), code }
}

const storeFor = (world: World, resource: ResourceName): Store => looking(world.server, resource, atOf(world)).store

/** A cluster that goes on from a world: one that was kept, or read with `loadWorld`. */
export function clusterFrom(start: World): Cluster {
  let world = start
  return {
    world: () => world,
    run: (line) => {
      const before = world
      const entered = act(world, { type: 'line/entered', terminal: TERMINAL, line })
      world = runUntil(entered, isReady, entered.now + hours(1))
      return answerOf(before, world)
    },
    settle: (limit = minutes(10)) => {
      world = settleWorld(world, world.now + limit)
    },
    advance: (time) => {
      world = runWorld(world, world.now + time)
    },
    act: (fact) => {
      world = act(world, fact)
    },
    get: <T>(resource: ResourceName, key: Key) => getObject(storeFor(world, resource), resource, key) as T | undefined,
    list: <T>(resource: ResourceName, namespace?: string) =>
      listObjects(storeFor(world, resource), resource, namespace) as readonly T[],
    fork: () => clusterFrom(world),
  }
}

function beginning({ nodes = 3, cloud = false, controlPlanes, bare, version, ...shape }: ClusterOptions): World {
  if (bare) return bareMachines({ ...shape, workers: nodes, ...(controlPlanes && { controlPlanes }) })
  if (controlPlanes) return stackedCluster({ ...shape, controlPlanes, workers: nodes, ...(version && { version }) })
  const make = cloud ? bareCloudCluster : newCluster
  return settleWorld(make({ ...shape, machines: machines(nodes) }), minutes(5))
}

/** Tests begin with the same cluster again and again, and nobody can change a world: the last one is kept. */
let last: { readonly options: string; readonly world: World } | undefined

/** A cluster whose nodes are ready. */
export function cluster(options: ClusterOptions = {}): Cluster {
  const asked = JSON.stringify(options)
  if (last?.options !== asked) last = { options: asked, world: beginning(options) }
  return clusterFrom(last.world)
}

export type { Fact } from './cluster/fact.ts'
export { hashWorld, loadWorld, saveWorld } from './cluster/save.ts'
export type { World } from './cluster/world.ts'
export { hours, minutes, seconds } from './std/time.ts'

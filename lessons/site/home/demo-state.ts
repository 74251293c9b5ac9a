/**
 * Defines the state of the home page's demo cluster, and derives what the page shows from its World. The phase says
 * what Kubernetes is doing, and is read from the API objects.
 */
import type { Node, Pod } from '../../../engine/api/types.generated.ts'
import { storeOf, type World } from '../../../engine/cluster/world.ts'
import { getObject, listObjects } from '../../../engine/etcd/store.ts'
import { type PodView, podView, type ServiceView, sceneOf } from '../worker/scene.ts'
import { type Action, type DemoFrame, type DemoRequest, type Phase, REPLICAS } from './protocol.ts'

export const WEB_NODES: readonly string[] = ['node-1', 'node-2', 'node-3']

/** The requests come from this node. It is cordoned, and is drawn as the client. */
export const CLIENT_NODE = 'node-4'

export interface Demo {
  readonly world: World
  readonly last: Action['type'] | undefined
  readonly node: string
  /** Undefined while all nodes are connected. */
  readonly cutAt: number | undefined
  readonly tag: string
  readonly command: string
  readonly servedBy: Readonly<Record<string, number>>
  readonly served: number
  readonly failed: number
  readonly request: DemoRequest | undefined
}

export const podsOf = (world: World): readonly (PodView & { readonly tag: string })[] =>
  (listObjects(storeOf(world), 'pods') as readonly Pod[])
    .filter(({ metadata }) => metadata.namespace === 'default')
    .map((pod) => ({ ...podView(pod), tag: pod.spec.containers[0]!.image!.split(':')[1]! }))
    .sort((a, b) => a.created - b.created)

export const serviceOf = (world: World): ServiceView =>
  sceneOf(world, []).services.find(({ key }) => key === 'default/web')!

function isNodeReady(world: World, name: string): boolean {
  const { status } = getObject(storeOf(world), 'nodes', name) as Node
  return status?.conditions?.some((condition) => condition.type === 'Ready' && condition.status === 'True') ?? false
}

export function phaseOf({ world, last, node, cutAt, tag }: Demo): Phase {
  const pods = podsOf(world)
  const live = pods.filter(({ health }) => health !== 'leaving')
  if (cutAt !== undefined && isNodeReady(world, node)) return 'undetected'
  if (cutAt !== undefined && live.some((pod) => pod.node === node)) return 'tolerating'
  if (live.some((pod) => pod.tag !== tag)) return 'rolling'
  const isComplete = live.length === REPLICAS && live.every(({ health }) => health === 'ready')
  switch (last) {
    case 'delete':
      return isComplete ? 'replaced' : 'replacing'
    case 'rollout':
      return isComplete ? 'rolledOut' : 'rolling'
    case 'disconnect':
      return isComplete ? 'recovered' : 'evicted'
    case 'reconnect':
      return isComplete && pods.length === REPLICAS && isNodeReady(world, node) ? 'reconnected' : 'reconnecting'
    default:
      return 'steady'
  }
}

/** The node monitor's grace period of 50 seconds and the default toleration of 300 take about 7 seconds each. */
const SPEEDS: Partial<Record<Phase, number>> = { undetected: 7, tolerating: 40 }

export const speedOf = (phase: Phase): number => SPEEDS[phase] ?? 1

export function frameOf(demo: Demo): DemoFrame {
  const { world, node, cutAt, tag, command, served, failed, request, servedBy } = demo
  const { endpoints } = serviceOf(world)
  const phase = phaseOf(demo)
  return {
    nodes: WEB_NODES.map((name) => ({
      name,
      isReady: isNodeReady(world, name),
      isCut: cutAt !== undefined && name === node,
    })),
    pods: podsOf(world).map((pod) => ({
      name: pod.name,
      node: pod.node,
      tag: pod.tag,
      health: pod.health,
      isEndpoint: endpoints.some((endpoint) => endpoint.pod === pod.key && endpoint.ready),
      served: servedBy[pod.name] ?? 0,
    })),
    phase,
    speed: speedOf(phase),
    secondsCut: Math.floor((world.now - (cutAt ?? world.now)) / 1000),
    node,
    tag,
    command,
    served,
    failed,
    request,
  }
}

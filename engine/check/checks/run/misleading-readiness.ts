/** Finds a workload that an expectation sees as ready through the API server, while none of its Ready Pods can serve. */

import type { Pod } from '../../../api/types.generated.ts'
import { acceptsConnections } from '../../../cluster/traffic/observer/failures.ts'
import { mayChangeRoutes } from '../../../cluster/traffic/routes/changes.ts'
import type { World } from '../../../cluster/world.ts'
import type { Snapshot } from '../../../conditions/functions/objects.ts'
import { isNodeUp } from '../../../diagnosis/lookup/cluster-state.ts'
import { collectionOf } from '../../../etcd/store.ts'
import { boundedWeakCache } from '../../../std/cache.ts'
import { serviceRoutesOf } from '../../deploy/monitor/routes.ts'
import { isReadyReplica, nodeOf } from '../../deploy/monitor/workload.ts'
import type { MisleadingReadiness } from '../../findings/checks/check-wording.ts'
import { conditionsOf, type Expectation } from '../file/check-file.ts'
import { judgedWorkloads } from './availability.ts'

interface ReadyPod {
  readonly address: string
  readonly uid: string
  readonly node: string
  readonly ports: readonly number[]
}

/** The workloads of an expectation with their Ready Pods. It is valid for as long as `storedPods` is current. */
export interface ReadyWorkloads {
  readonly storedPods: unknown
  readonly workloads: readonly (readonly [string, readonly ReadyPod[]])[]
}

/** The TCP ports that the Pod declares, and those to which its Services send requests. */
function portsOf(world: World, { metadata: { namespace = 'default', labels = {} }, spec }: Pod): readonly number[] {
  const declared = spec.containers.flatMap(({ ports = [] }) => ports).filter(({ protocol }) => protocol === 'TCP')
  const targets = serviceRoutesOf(world, { namespace, labels }).flatMap(({ service, port }) => {
    const target = service.spec?.ports?.find(({ name = '' }) => name === port.portName)?.targetPort
    return typeof target === 'number' ? target : []
  })
  return [...declared.map(({ containerPort }) => containerPort), ...targets]
}

const readyPods = boundedWeakCache<Pod, { readonly services: unknown; readonly ready: ReadyPod }>()

function readyPodOf(world: World, pod: Pod): ReadyPod {
  const services = collectionOf(world.server.store, 'services')
  const cached = readyPods.get(pod)
  if (cached?.services === services) return cached.ready
  const ready = {
    address: pod.status?.podIP ?? '',
    uid: pod.metadata.uid,
    node: nodeOf(pod),
    ports: portsOf(world, pod),
  }
  readyPods.set(pod, { services, ready })
  return ready
}

export function readyWorkloadsOf(
  expectation: Expectation,
  snapshot: Snapshot,
  previous: ReadyWorkloads | undefined,
): ReadyWorkloads {
  const { world } = snapshot
  const storedPods = collectionOf(world.server.store, 'pods')
  if (previous?.storedPods === storedPods) return previous
  const conditions = conditionsOf(expectation).filter(({ view, readsStatus }) => view === 'api' && readsStatus)
  const describe = (pod: Pod): ReadyPod => readyPodOf(world, pod)
  const judged = conditions.length > 0 ? judgedWorkloads(conditions, snapshot) : []
  const workloads = judged.map(([title, pods]) => [title, pods.filter(isReadyReplica).map(describe)] as const)
  return { storedPods, workloads: workloads.filter(([, pods]) => pods.length > 0) }
}

function findMisleadingReadiness(world: World, { workloads }: ReadyWorkloads): MisleadingReadiness | undefined {
  const isUp = ({ node }: ReadyPod): boolean => isNodeUp(world, node)
  const canServe = (pod: ReadyPod): boolean =>
    pod.ports.length === 0 ? isUp(pod) : pod.ports.some((port) => acceptsConnections(world, { ...pod, port }))
  const [workload, pods] = workloads.find(([, ready]) => !ready.some(canServe)) ?? []
  return workload === undefined ? undefined : { workload, cause: pods!.some(isUp) ? 'not-listening' : 'nodes-down' }
}

/** The latest world in which all of these workloads could serve. */
const latestServingWorlds = boundedWeakCache<ReadyWorkloads, World>()

/** It is asked after every fact, and most facts change neither the Ready Pods nor the routes to them. */
export function misleadingReadinessIn(world: World, ready: ReadyWorkloads): MisleadingReadiness | undefined {
  if (ready.workloads.length === 0) return undefined
  const latest = latestServingWorlds.get(ready)
  const misleading = latest && !mayChangeRoutes(latest, world) ? undefined : findMisleadingReadiness(world, ready)
  if (!misleading) latestServingWorlds.set(ready, world)
  return misleading
}

/**
 * Finds the requests whose result depends on where the real Ingress or Gateway controller runs.
 *
 * If the manifests have no such controller, kubefold puts an assumed proxy in its place, which has no known namespace or labels. The proxy
 * reaches a backend that NetworkPolicies isolate if those admit any controller. This file lists such backends, and those among them that
 * admit only an unusual controller, such as one in the namespace `monitoring`. A request that gets through to one of the latter proves nothing.
 */
import { hopsOf } from '../../cluster/traffic/graph/call-graph.ts'
import type { IsolatedBackend } from '../../cluster/traffic/graph/proxy-policies.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { listObjects } from '../../etcd/store.ts'
import { distinctBy } from '../../std/lists.ts'
import type { TrafficSource } from '../../traffic/settings.ts'
import type { UnusualController } from '../problems/unknown-input.ts'

/** Lists the workloads that NetworkPolicies isolate, among those that the requests or their calls reach through an assumed proxy. */
export function isolatedBackendsOnRoute(world: World, source: TrafficSource): readonly IsolatedBackend[] {
  if (listObjects(storeOf(world), 'networkpolicies.networking.k8s.io').length === 0) return []
  const backends = hopsOf(world, source).flatMap((hop) => (hop.type === 'isolated-backend' ? hop.backend : []))
  return distinctBy(backends, (backend) => JSON.stringify(backend))
}

export const unusualControllersOnRoute = (world: World, source: TrafficSource): readonly UnusualController[] =>
  isolatedBackendsOnRoute(world, source).flatMap(({ decision, ...backend }) =>
    decision.admits === 'unusual' ? { type: 'unusual-controller', ...backend, peer: decision.peer } : [],
  )

/** Finds the first workload on the route whose policies allow no controller at all. */
export const blockedBackendOf = (world: World, source: TrafficSource): IsolatedBackend | undefined =>
  isolatedBackendsOnRoute(world, source).find(({ decision }) => decision.admits === 'none')

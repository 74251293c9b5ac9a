/**
 * Finds the requests whose result depends on where the real Ingress or Gateway controller runs. The simulation lets an assumed proxy pass if the
 * NetworkPolicies admit any controller, which proves nothing if they admit only an unusual one, such as one in the namespace `monitoring`.
 */
import { hopsOf } from '../../cluster/traffic/graph/call-graph.ts'
import type { GuardedBackend } from '../../cluster/traffic/graph/proxy-policies.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { listObjects } from '../../etcd/store.ts'
import { distinctBy } from '../../std/lists.ts'
import type { TrafficSource } from '../../traffic/settings.ts'
import type { UnusualController } from '../problems/unknown-input.ts'

/** One for each workload that the requests reach through an assumed proxy, also by the calls that they cause. */
export function guardsOnRoute(world: World, source: TrafficSource): readonly GuardedBackend[] {
  if (listObjects(storeOf(world), 'networkpolicies.networking.k8s.io').length === 0) return []
  const guards = hopsOf(world, source).flatMap((hop) => (hop.type === 'guard' ? hop.guard : []))
  return distinctBy(guards, (guard) => JSON.stringify(guard))
}

export const unusualControllersOnRoute = (world: World, source: TrafficSource): readonly UnusualController[] =>
  guardsOnRoute(world, source).flatMap(({ admission, ...guard }) =>
    admission.admits === 'unusual' ? { type: 'unusual-controller', ...guard, peer: admission.peer } : [],
  )

/** The first workload on the route whose policies admit no controller at all. */
export const blockingGuardOf = (world: World, source: TrafficSource): GuardedBackend | undefined =>
  guardsOnRoute(world, source).find(({ admission }) => admission.admits === 'none')

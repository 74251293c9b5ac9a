/**
 * Finds requests that a NetworkPolicy denies, although a policy that kubefold does not simulate may allow them. For example, a namespace
 * denies everything with a NetworkPolicy, and admits its Ingress controller with a CiliumNetworkPolicy. A violation then proves nothing.
 */
import type { World } from '../../../cluster/world.ts'
import type { UnmodelledDependency } from '../../findings/checks/unmodelled.ts'
import { type Expectation, trafficQueriesOf } from '../file/check-file.ts'

/**
 * Returns a reason to doubt a violation if the expectation measures traffic, and a NetworkPolicy denies some of the
 * requests. Call it only if the cluster has policies that kubefold does not simulate.
 */
export function uncertainDenialIn({ traffic }: World, expectation: Expectation): UnmodelledDependency | undefined {
  if (!traffic || trafficQueriesOf(expectation).length === 0) return undefined
  const isDenied = Object.values(traffic.graph.routes).some((route) =>
    route.some(({ failure }) => failure?.reason === 'denied'),
  )
  return isDenied ? { type: 'third-party-policy' } : undefined
}

/**
 * Applies NetworkPolicies to the connections of an assumed proxy, which stands in for an Ingress or Gateway controller that the manifests do
 * not include. The namespace and labels of the real controller are not known, so a connection is dropped only if the policies allow no
 * controller at all. `engine/links/ingress/controller-access.ts` makes that decision.
 *
 * For example, a policy that allows only `podSelector: {}` drops the requests that an Ingress sends to its Pods.
 */
import { keyOf } from '../../../api/object.ts'
import type { Ingress, IngressClass, Namespace, NetworkPolicy, Pod } from '../../../api/types.generated.ts'
import type { View } from '../../../client/controller.ts'
import { CLASSES, servingClassOf } from '../../../controllers/ingress/ingress-class.ts'
import { workloadOf } from '../../../kinds/core/pod/workload-title.ts'
import {
  type ControllerClass,
  controllerAccess,
  type KnownCluster,
  type PolicyDecision,
} from '../../../links/ingress/controller-access.ts'
import { podAt } from '../../../node/network/machine-network.ts'
import { matchesPort, selectsPod } from '../../../node/network/network-policy.ts'
import { getSorted } from '../../../std/sorted.ts'
import { isEnforcing } from '../../network-policies.ts'
import type { World } from '../../world.ts'
import { storedPodOf } from '../routes/inputs.ts'
import {
  type AssumedProxy,
  currentView,
  gatewaysOf,
  objectTitle,
  PROXY_WORKLOADS,
  type ProxyWorkload,
} from './entries.ts'

/**
 * Describes a workload behind an assumed proxy that NetworkPolicies isolate, and what they decide about the proxy's connections.
 * The texts are titles, such as `Ingress shop/web`.
 */
export interface IsolatedBackend {
  readonly proxy: string
  readonly workload: string
  readonly policies: readonly string[]
  readonly decision: PolicyDecision
}

export const knownClusterOf = (view: View): KnownCluster => ({
  namespaces: view.list<Namespace>('namespaces').map(({ metadata }) => metadata.labels ?? {}),
  templates: PROXY_WORKLOADS.flatMap((resource) => view.list<ProxyWorkload>(resource)).map(
    ({ metadata, spec: { template } }) => ({
      namespace: metadata.namespace!,
      labels: template.metadata?.labels,
      spec: template.spec,
    }),
  ),
})

export function classOfIngress(view: View, ingress: Ingress): ControllerClass {
  const name = servingClassOf(view, ingress) ?? ''
  return { name: `${name} ${view.get<IngressClass>(CLASSES, name)?.spec.controller ?? ''}` }
}

function classOfProxy(view: View, proxy: AssumedProxy): ControllerClass {
  if ('ingresses' in proxy) return classOfIngress(view, proxy.ingresses[0]!)
  const route = proxy.routes[0]!
  return {
    name: gatewaysOf(view, route)[0]?.spec.gatewayClassName ?? '',
    gatewayNamespace: route.spec.parentRefs?.[0]?.namespace ?? route.metadata.namespace,
  }
}

export interface PodEndpoint {
  readonly node: string
  /** The Pod's UID. */
  readonly pod: string
  readonly address: string
  readonly port: number
}

/** Applies the policies to one Pod and port. Returns undefined if no policy isolates the Pod, or if its node enforces none. */
export function isolatedBackendOf(
  world: World,
  proxy: AssumedProxy,
  endpoint: PodEndpoint,
): IsolatedBackend | undefined {
  const stored = storedPodOf(world, endpoint.node, endpoint.pod)?.pod
  if (!stored || stored.spec.hostNetwork) return undefined
  const view = currentView(world)
  const namespace = stored.metadata.namespace!
  const inNamespace = view.list<NetworkPolicy>('networkpolicies.networking.k8s.io', namespace)
  if (inNamespace.length === 0) return undefined
  const machine = getSorted(world.machines, endpoint.node)!
  if (!isEnforcing(machine) && podAt(machine.network, endpoint.address)?.cali === undefined) return undefined
  const pod = view.get<Pod>('pods', keyOf(stored)) ?? stored
  const policies = inNamespace.filter(
    (policy) => policy.spec.policyTypes?.includes('Ingress') && selectsPod(policy, pod),
  )
  if (policies.length === 0) return undefined
  const connection = { packet: { protocol: 'tcp', destinationPort: endpoint.port }, target: { pod } } as const
  const rules = policies
    .flatMap(({ spec }) => spec.ingress ?? [])
    .filter(({ ports = [] }) => ports.length === 0 || ports.some((port) => matchesPort(port, connection)))
    .map(({ from = [] }) => from)
  const decision = controllerAccess(rules, namespace, classOfProxy(view, proxy), knownClusterOf(view))
  return { proxy: proxy.title, workload: workloadOf(pod), policies: policies.map(objectTitle), decision }
}

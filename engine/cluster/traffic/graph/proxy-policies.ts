/**
 * Applies NetworkPolicies to the connections of an assumed proxy. Its namespace and labels are not known, so a connection is dropped only if the
 * policies admit no controller that it may stand for. `engine/links/ingress/controller-admission.ts` decides that.
 */
import { keyOf } from '../../../api/object.ts'
import type { Ingress, IngressClass, Namespace, NetworkPolicy, Pod } from '../../../api/types.generated.ts'
import type { View } from '../../../client/controller.ts'
import { CLASSES, servingClassOf } from '../../../controllers/ingress/ingress-class.ts'
import {
  type Admission,
  type ControllerClass,
  controllerAdmission,
  type KnownCluster,
} from '../../../links/ingress/controller-admission.ts'
import { podAt } from '../../../node/network/machine-network.ts'
import { matchesPort, selectsPod } from '../../../node/network/network-policy.ts'
import { getSorted } from '../../../std/sorted.ts'
import { isEnforcing } from '../../network-policies.ts'
import type { World } from '../../world.ts'
import { storedPodOf } from '../routes/inputs.ts'
import { workloadOf } from '../../../kinds/core/pod/workload-title.ts'
import {
  type AssumedProxy,
  currentView,
  gatewaysOf,
  objectTitle,
  PROXY_WORKLOADS,
  type ProxyWorkload,
} from './entries.ts'

/** What the policies of a Pod admit, on the route of an assumed proxy. The texts are titles, such as `Ingress shop/web`. */
export interface GuardedBackend {
  readonly proxy: string
  readonly workload: string
  readonly policies: readonly string[]
  readonly admission: Admission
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

/** Undefined if no policy isolates the Pod, or if its node enforces none. */
export function guardOf(world: World, proxy: AssumedProxy, endpoint: PodEndpoint): GuardedBackend | undefined {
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
  const admission = controllerAdmission(rules, namespace, classOfProxy(view, proxy), knownClusterOf(view))
  return { proxy: proxy.title, workload: workloadOf(pod), policies: policies.map(objectTitle), admission }
}

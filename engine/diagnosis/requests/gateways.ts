/** What is wrong with a Gateway or an HTTPRoute. The verdicts are those of the Gateway controller's own validation. */

import { keyFor, keyOf } from '../../api/object.ts'
import type { Deployment, Pod } from '../../api/types.generated.ts'
import { currentView } from '../../cluster/traffic/graph/entries.ts'
import type { World } from '../../cluster/world.ts'
import { matchesHostname } from '../../controllers/gateway/hostnames.ts'
import { attachedTo, validateListener } from '../../controllers/gateway/listeners.ts'
import {
  CLASSES,
  type ConditionError,
  GATEWAYS,
  type Gateway,
  type HttpRoute,
  isConditionError,
  type Listener,
  ROUTES,
} from '../../controllers/gateway/objects.ts'
import { serviceOf } from '../../controllers/gateway/references.ts'
import { isManagedGateway } from '../../controllers/gateway/status.ts'
import { isPodReady } from '../../kinds/core/pod/pod-state.ts'
import { serviceBackendsOf } from '../../links/backends.ts'
import { podsMatching } from '../lookup/selected-pods.ts'
import type { Chain, Inquiry, Link } from '../model/chain.ts'
import { followObject, withDistinctRoots } from '../model/chain.ts'
import { inNamespace, kubectlShows } from '../model/evidence.ts'
import { workloadReference } from '../model/pod-owner.ts'
import { type ObjectReference, referenceTo } from '../model/subject.ts'
import { type Backend, missingCertificateLink, routerOf, unknownClassLink, whyControllerIsDown } from './backends.ts'
import { only, orElse, yamlShows } from './chains.ts'
import { backendChains } from './proxy-connections.ts'

export const routeReference = (route: HttpRoute): ObjectReference => referenceTo(ROUTES, route)

const gatewayReference = (gateway: Gateway): ObjectReference => referenceTo(GATEWAYS, gateway)

/** The controller may not have written the condition, for example because it is not running. */
const reasonShown = (object: ObjectReference, { status }: Gateway | HttpRoute, reason: string) =>
  JSON.stringify(status ?? {}).includes(`"reason":"${reason}"`) ? [yamlShows(object, `reason: ${reason}`)] : []

function conditionLink(
  object: ObjectReference,
  holder: Gateway | HttpRoute,
  field: Backend['field'],
  error: ConditionError,
): Link {
  const { reason, message } = error
  const cause = { type: 'route-condition-false', ...routerOf(object), reason, message } as const
  return { cause, object, field, evidence: reasonShown(object, holder, reason) }
}

function notGrantedLink(
  object: ObjectReference,
  holder: Gateway | HttpRoute,
  field: Backend['field'],
  target: { readonly targetKind: string; readonly target: string; readonly namespace: string },
): Link {
  const cause = { type: 'route-reference-not-granted', ...routerOf(object), ...target } as const
  return { cause, object, field, evidence: reasonShown(object, holder, 'RefNotPermitted') }
}

function listenerLink(world: World, gateway: Gateway, listener: Listener, index: number): Link | undefined {
  const object = gatewayReference(gateway)
  const { accepted, conflicted, resolved } = validateListener(currentView(world), gateway, listener)
  const error = accepted ?? conflicted ?? resolved
  if (!error) return undefined
  const field = ['spec', 'listeners', index]
  const [certificate, ...others] = listener.tls?.certificateRefs ?? []
  if (!certificate || others.length > 0 || (certificate.kind ?? 'Secret') !== 'Secret')
    return conditionLink(object, gateway, field, error)
  const { name, namespace = object.namespace! } = certificate
  const references = [...field, 'tls', 'certificateRefs', 0]
  if (error.reason === 'InvalidCertificateRef')
    return missingCertificateLink(world, object, references, namespace, name)
  return error.reason === 'RefNotPermitted'
    ? notGrantedLink(object, gateway, references, { targetKind: 'Secret', target: name, namespace })
    : conditionLink(object, gateway, field, error)
}

const dataPlaneOf = (world: World, gateway: Gateway): Deployment | undefined =>
  currentView(world).get<Deployment>('deployments.apps', `${keyOf(gateway)}-${gateway.spec.gatewayClassName}`)

function proxyPodOf(world: World, gateway: Gateway): Pod | undefined {
  const labels = dataPlaneOf(world, gateway)?.spec.selector.matchLabels ?? {}
  return podsMatching(world, gateway.metadata.namespace!, labels).find(isPodReady)
}

export function gatewayChains(inquiry: Inquiry, gateway: Gateway): readonly Chain[] {
  const { world } = inquiry
  const view = currentView(world)
  const object = gatewayReference(gateway)
  const { gatewayClassName, listeners } = gateway.spec
  if (!view.get(CLASSES, gatewayClassName)) return only(unknownClassLink(world, object, CLASSES, gatewayClassName))
  if (!isManagedGateway(view, gateway)) return []
  const ofListeners = listeners.flatMap((listener, index) => listenerLink(world, gateway, listener, index) ?? [])
  if (ofListeners.length > 0) return ofListeners.map((link) => [link])
  const refusal = gateway.status?.conditions?.find(({ type, status }) => type === 'Accepted' && status === 'False')
  if (refusal) return only(conditionLink(object, gateway, ['spec'], refusal))
  if (proxyPodOf(world, gateway)) return []
  const dataPlane = dataPlaneOf(world, gateway)
  if (dataPlane) return whyControllerIsDown(inquiry, object, workloadReference(dataPlane))
  const controller = view.get<Deployment>('deployments.apps', 'kube-system/gateway-controller')
  if (!controller)
    return only({ cause: { type: 'route-controller-missing', ...routerOf(object) }, object, evidence: [] })
  return controller.status?.readyReplicas ? [] : whyControllerIsDown(inquiry, object, workloadReference(controller))
}

function attachmentLink(route: HttpRoute, gateway: Gateway, index: number, error: ConditionError): Link {
  const object = routeReference(route)
  const names = { route: object.name, gateway: gateway.metadata.name }
  const field = ['spec', 'parentRefs', index]
  const evidence = reasonShown(object, route, error.reason)
  const { listeners } = gateway.spec
  switch (error.reason) {
    case 'NoMatchingParent': {
      const known = listeners.map(({ name, port }) => `${name}:${port}`)
      return { cause: { type: 'route-listener-unknown', ...names, listeners: known }, object, field, evidence }
    }
    case 'NotAllowedByListeners': {
      const cause = { type: 'route-namespace-not-allowed', ...names, namespace: object.namespace! } as const
      return { cause, object: gatewayReference(gateway), field: ['spec', 'listeners'], evidence }
    }
    case 'NoMatchingListenerHostname': {
      const hostnames = listeners.flatMap(({ hostname }) => hostname ?? [])
      return {
        cause: { type: 'route-hostname-not-allowed', ...names, hostnames },
        object,
        field: ['spec', 'hostnames'],
        evidence,
      }
    }
    default:
      return conditionLink(object, route, ['spec', 'rules'], error)
  }
}

function missingParentLink(world: World, route: HttpRoute, index: number, namespace: string, gateway: string): Link {
  const object = routeReference(route)
  const gateways = currentView(world).list<Gateway>(GATEWAYS).map(keyOf)
  return {
    cause: { type: 'route-parent-missing', route: object.name, gateway, namespace, gateways },
    object,
    field: ['spec', 'parentRefs', index],
    evidence: [kubectlShows(['get', 'gateway', gateway, ...inNamespace(namespace)], 'not found')],
  }
}

const parentsOf = (world: World, { metadata, spec }: HttpRoute) =>
  (spec.parentRefs ?? []).flatMap((parent, index) => {
    const { kind = 'Gateway', name, namespace = metadata.namespace! } = parent
    const gateway = currentView(world).get<Gateway>(GATEWAYS, keyFor(namespace, name))
    return kind === 'Gateway' ? { parent, index, namespace, gateway } : []
  })

/** Why the route is not served by the Gateways that it names. */
export const routeParentChains = (inquiry: Inquiry, route: HttpRoute): readonly Chain[] =>
  parentsOf(inquiry.world, route).flatMap(({ parent, index, namespace, gateway }) => {
    if (!gateway) return only(missingParentLink(inquiry.world, route, index, namespace, parent.name))
    const attached = attachedTo(currentView(inquiry.world), gateway, route, parent)
    if (isConditionError(attached)) return only(attachmentLink(route, gateway, index, attached))
    return proxyPodOf(inquiry.world, gateway) ? [] : followObject(inquiry, gatewayReference(gateway))
  })

/** What is wrong with the HTTPS listeners for a host, in the Gateways that the route names. */
export const secureListenerChains = (world: World, route: HttpRoute, host: string): readonly Chain[] =>
  parentsOf(world, route).flatMap(({ parent, gateway }) => {
    if (!gateway || !isManagedGateway(currentView(world), gateway)) return []
    const links = gateway.spec.listeners.flatMap((listener, index) => {
      const { name, protocol, hostname } = listener
      const isForHost = protocol === 'HTTPS' && (!hostname || matchesHostname(hostname, host))
      return isForHost && name === (parent.sectionName ?? name) ? [listenerLink(world, gateway, listener, index)] : []
    })
    return links.every((link) => link !== undefined) ? links.map((link) => [link]) : []
  })

export const routeBackends = (route: HttpRoute): readonly Backend[] =>
  serviceBackendsOf(route).map((backend) => ({ object: routeReference(route), ...backend }))

/** Empty unless the backend is in another namespace, which has no ReferenceGrant for it. */
export function grantChains(
  world: World,
  route: HttpRoute,
  { object, field, name, namespace }: Backend,
): readonly Chain[] {
  const resolved = serviceOf(currentView(world), route, { name, namespace })
  return isConditionError(resolved) && resolved.reason === 'RefNotPermitted'
    ? only(notGrantedLink(object, route, field, { targetKind: 'Service', target: name, namespace }))
    : []
}

export function httpRouteChains(inquiry: Inquiry, route: HttpRoute): readonly Chain[] {
  const { world } = inquiry
  const [proxy] = parentsOf(world, route).flatMap(({ gateway }) => (gateway && proxyPodOf(world, gateway)) ?? [])
  const ofBackends = routeBackends(route).flatMap((backend) =>
    orElse(grantChains(world, route, backend), () => backendChains(inquiry, backend, proxy)),
  )
  return withDistinctRoots([...routeParentChains(inquiry, route), ...ofBackends])
}

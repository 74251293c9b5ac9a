/** Computes the status of Gateways, their listeners and HTTPRoutes. */
import type { Condition } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { conditionsOf, holdsUnless, type Said } from './conditions.ts'
import { attachedTo, type Faults, faultsOf, hangsOn, isParent, isServed, supportedKinds } from './listeners.ts'
import {
  type BackendReference,
  CLASSES,
  CONTROLLER,
  GATEWAYS,
  type Gateway,
  type GatewayClass,
  type HttpRoute,
  isRefusal,
  type Listener,
  type ListenerStatus,
  type ParentReference,
  type Refusal,
  ROUTES,
  type RouteParentStatus,
  type RouteRule,
} from './objects.ts'
import { serviceOf } from './references.ts'
import { unsupported } from './unsupported.ts'

export const isMine = (view: View, { spec }: Gateway): boolean =>
  view.get<GatewayClass>(CLASSES, spec.gatewayClassName)?.spec.controllerName === CONTROLLER

function listenerSaid(faults: Faults, waits: Refusal | undefined): readonly Said[] {
  const { accepted, conflicted, resolved } = faults
  const invalid = { reason: 'Invalid', message: 'see the other conditions' }
  return [
    holdsUnless('Accepted', accepted, 'the listener is accepted'),
    {
      type: 'Conflicted',
      holds: Boolean(conflicted),
      ...(conflicted ?? { reason: 'NoConflicts', message: 'the listener has no conflicts' }),
    },
    holdsUnless('ResolvedRefs', resolved, 'everything that it refers to was found'),
    holdsUnless('Programmed', isServed(faults) ? waits : invalid, 'the listener is served'),
  ]
}

function listenerStatus(view: View, gateway: Gateway, listener: Listener, waits: Refusal | undefined): ListenerStatus {
  const { name } = listener
  const old = gateway.status?.listeners?.find((one) => one.name === name)
  const said = listenerSaid(faultsOf(view, gateway, listener), waits)
  const routes = view.list<HttpRoute>(ROUTES).filter((route) => hangsOn(view, gateway, listener, route))
  return {
    attachedRoutes: routes.length,
    conditions: conditionsOf(gateway, old?.conditions, view.now, said),
    name,
    supportedKinds: supportedKinds(listener),
  }
}

/** The error that prevents the Gateway from being accepted. */
function refusalOf({ spec }: Gateway, served: number): Refusal | undefined {
  if (spec.infrastructure?.parametersRef)
    return { reason: 'InvalidParameters', message: 'parametersRef is not supported' }
  if (spec.tls) return { reason: 'InvalidParameters', message: 'this controller does not support spec.tls' }
  if (spec.addresses?.some(({ value }) => value))
    return { reason: 'UnsupportedAddress', message: 'this controller chooses the addresses itself' }
  return served > 0 ? undefined : { reason: 'ListenersNotValid', message: 'no listener can be served' }
}

/** The valid listeners. Empty if the Gateway is not accepted. */
export function servedListeners(view: View, gateway: Gateway): readonly Listener[] {
  const served = gateway.spec.listeners.filter((listener) => isServed(faultsOf(view, gateway, listener)))
  return refusalOf(gateway, served.length) ? [] : served
}

export function gatewayStatus(view: View, gateway: Gateway, addresses: readonly string[] | Refusal): Gateway['status'] {
  const { listeners } = gateway.spec
  const served = listeners.filter((listener) => isServed(faultsOf(view, gateway, listener)))
  const refusal = refusalOf(gateway, served.length)
  const isWhole = served.length === listeners.length
  const accepted = holdsUnless('Accepted', refusal, 'the Gateway is accepted')
  const partly = { ...accepted, reason: 'ListenersNotValid', message: 'some listeners cannot be served' }
  const waits = isRefusal(addresses) ? addresses : undefined
  const against = refusal ? { reason: 'Invalid', message: 'the Gateway is not accepted' } : waits
  const said = [refusal || isWhole ? accepted : partly, holdsUnless('Programmed', against, 'the Gateway is served')]
  return {
    ...(!isRefusal(addresses) && { addresses: addresses.map((value) => ({ type: 'IPAddress', value })) }),
    conditions: conditionsOf(gateway, gateway.status?.conditions, view.now, said),
    listeners: listeners.map((listener) => listenerStatus(view, gateway, listener, against)),
  }
}

/** Unsupported rules are dropped, and the others still apply. */
function droppedRules({ spec }: HttpRoute): readonly Said[] {
  const reasons = (spec.rules ?? []).flatMap((rule, index) => {
    const reason = unsupported(rule)
    return reason ? [`${index}: ${reason}`] : []
  })
  if (reasons.length === 0) return []
  const message = `Dropped Rule ${reasons.join('; ')}`
  return [{ type: 'PartiallyInvalid', holds: true, reason: 'UnsupportedValue', message }]
}

/** Includes mirror backends. */
const backendsOf = ({ filters = [], backendRefs = [] }: RouteRule): readonly BackendReference[] => [
  ...backendRefs,
  ...[...filters, ...backendRefs.flatMap((one) => one.filters ?? [])].flatMap(
    ({ requestMirror }) => requestMirror?.backendRef ?? [],
  ),
]

function routeConditions(
  view: View,
  gateway: Gateway,
  route: HttpRoute,
  parentRef: ParentReference,
): readonly Condition[] {
  const attached = attachedTo(view, gateway, route, parentRef)
  const refusal = isRefusal(attached) ? attached : undefined
  const backends = (route.spec.rules ?? []).flatMap(backendsOf)
  const unresolved = backends.map((backend) => serviceOf(view, route, backend)).find(isRefusal)
  const old = route.status?.parents?.find((one) => JSON.stringify(one.parentRef) === JSON.stringify(parentRef))
  return conditionsOf(route, old?.conditions, view.now, [
    holdsUnless('Accepted', refusal, 'the route is accepted'),
    holdsUnless('ResolvedRefs', unresolved, 'everything that it refers to was found'),
    ...(refusal ? [] : droppedRules(route)),
  ])
}

/** Parent statuses written by other controllers are preserved. */
export function routeStatus(view: View, route: HttpRoute): HttpRoute['status'] {
  const { parentRefs = [] } = route.spec
  const gateways = view.list<Gateway>(GATEWAYS).filter((gateway) => isMine(view, gateway))
  const own = parentRefs.flatMap((parentRef): readonly RouteParentStatus[] => {
    const gateway = gateways.find((one) => isParent(one, route, parentRef))
    const conditions = gateway && routeConditions(view, gateway, route, parentRef)
    return conditions ? [{ conditions, controllerName: CONTROLLER, parentRef }] : []
  })
  const others = (route.status?.parents ?? []).filter(({ controllerName }) => controllerName !== CONTROLLER)
  return { parents: [...others, ...own] }
}

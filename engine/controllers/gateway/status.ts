/** Computes the status of Gateways, their listeners and HTTPRoutes. */
import type { Condition } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { type ConditionSpec, conditionsOf, trueUnless } from './conditions.ts'
import {
  attachedTo,
  isAttached,
  isParent,
  isServed,
  type ListenerErrors,
  supportedKinds,
  validateListener,
} from './listeners.ts'
import {
  type BackendReference,
  CLASSES,
  CONTROLLER,
  type ConditionError,
  GATEWAYS,
  type Gateway,
  type GatewayClass,
  type HttpRoute,
  isConditionError,
  type Listener,
  type ListenerStatus,
  type ParentReference,
  ROUTES,
  type RouteParentStatus,
  type RouteRule,
} from './objects.ts'
import { serviceOf } from './references.ts'
import { unsupportedReason } from './unsupported.ts'

export const isManagedGateway = (view: View, { spec }: Gateway): boolean =>
  view.get<GatewayClass>(CLASSES, spec.gatewayClassName)?.spec.controllerName === CONTROLLER

function listenerConditions(
  errors: ListenerErrors,
  notProgrammed: ConditionError | undefined,
): readonly ConditionSpec[] {
  const { accepted, conflicted, resolved } = errors
  const invalid = { reason: 'Invalid', message: 'see the other conditions' }
  return [
    trueUnless('Accepted', accepted, 'the listener is accepted'),
    {
      type: 'Conflicted',
      isTrue: Boolean(conflicted),
      ...(conflicted ?? { reason: 'NoConflicts', message: 'the listener has no conflicts' }),
    },
    trueUnless('ResolvedRefs', resolved, 'everything that it refers to was found'),
    trueUnless('Programmed', isServed(errors) ? notProgrammed : invalid, 'the listener is served'),
  ]
}

function listenerStatus(
  view: View,
  gateway: Gateway,
  listener: Listener,
  notProgrammed: ConditionError | undefined,
): ListenerStatus {
  const { name } = listener
  const old = gateway.status?.listeners?.find((one) => one.name === name)
  const desired = listenerConditions(validateListener(view, gateway, listener), notProgrammed)
  const routes = view.list<HttpRoute>(ROUTES).filter((route) => isAttached(view, gateway, listener, route))
  return {
    attachedRoutes: routes.length,
    conditions: conditionsOf(gateway, old?.conditions, view.now, desired),
    name,
    supportedKinds: supportedKinds(listener),
  }
}

/** The error that prevents the Gateway from being accepted. */
function validateGateway({ spec }: Gateway, served: number): ConditionError | undefined {
  if (spec.infrastructure?.parametersRef)
    return { reason: 'InvalidParameters', message: 'parametersRef is not supported' }
  if (spec.tls) return { reason: 'InvalidParameters', message: 'this controller does not support spec.tls' }
  if (spec.addresses?.some(({ value }) => value))
    return { reason: 'UnsupportedAddress', message: 'this controller chooses the addresses itself' }
  return served > 0 ? undefined : { reason: 'ListenersNotValid', message: 'no listener can be served' }
}

/** The valid listeners. Empty if the Gateway is not accepted. */
export function servedListeners(view: View, gateway: Gateway): readonly Listener[] {
  const served = gateway.spec.listeners.filter((listener) => isServed(validateListener(view, gateway, listener)))
  return validateGateway(gateway, served.length) ? [] : served
}

export function gatewayStatus(
  view: View,
  gateway: Gateway,
  addresses: readonly string[] | ConditionError,
): Gateway['status'] {
  const { listeners } = gateway.spec
  const served = listeners.filter((listener) => isServed(validateListener(view, gateway, listener)))
  const error = validateGateway(gateway, served.length)
  const areAllServed = served.length === listeners.length
  const accepted = trueUnless('Accepted', error, 'the Gateway is accepted')
  const partiallyAccepted = { ...accepted, reason: 'ListenersNotValid', message: 'some listeners cannot be served' }
  const notProgrammed = isConditionError(addresses) ? addresses : undefined
  const programmedError = error ? { reason: 'Invalid', message: 'the Gateway is not accepted' } : notProgrammed
  const desired = [
    error || areAllServed ? accepted : partiallyAccepted,
    trueUnless('Programmed', programmedError, 'the Gateway is served'),
  ]
  return {
    ...(!isConditionError(addresses) && { addresses: addresses.map((value) => ({ type: 'IPAddress', value })) }),
    conditions: conditionsOf(gateway, gateway.status?.conditions, view.now, desired),
    listeners: listeners.map((listener) => listenerStatus(view, gateway, listener, programmedError)),
  }
}

/** Unsupported rules are dropped, and the others still apply. */
function droppedRules({ spec }: HttpRoute): readonly ConditionSpec[] {
  const reasons = (spec.rules ?? []).flatMap((rule, index) => {
    const reason = unsupportedReason(rule)
    return reason ? [`${index}: ${reason}`] : []
  })
  if (reasons.length === 0) return []
  const message = `Dropped Rule ${reasons.join('; ')}`
  return [{ type: 'PartiallyInvalid', isTrue: true, reason: 'UnsupportedValue', message }]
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
  const error = isConditionError(attached) ? attached : undefined
  const backends = (route.spec.rules ?? []).flatMap(backendsOf)
  const unresolved = backends.map((backend) => serviceOf(view, route, backend)).find(isConditionError)
  const old = route.status?.parents?.find((one) => JSON.stringify(one.parentRef) === JSON.stringify(parentRef))
  return conditionsOf(route, old?.conditions, view.now, [
    trueUnless('Accepted', error, 'the route is accepted'),
    trueUnless('ResolvedRefs', unresolved, 'everything that it refers to was found'),
    ...(error ? [] : droppedRules(route)),
  ])
}

/** Parent statuses written by other controllers are preserved. */
export function routeStatus(view: View, route: HttpRoute): HttpRoute['status'] {
  const { parentRefs = [] } = route.spec
  const gateways = view.list<Gateway>(GATEWAYS).filter((gateway) => isManagedGateway(view, gateway))
  const own = parentRefs.flatMap((parentRef): readonly RouteParentStatus[] => {
    const gateway = gateways.find((one) => isParent(one, route, parentRef))
    const conditions = gateway && routeConditions(view, gateway, route, parentRef)
    return conditions ? [{ conditions, controllerName: CONTROLLER, parentRef }] : []
  })
  const others = (route.status?.parents ?? []).filter(({ controllerName }) => controllerName !== CONTROLLER)
  return { parents: [...others, ...own] }
}

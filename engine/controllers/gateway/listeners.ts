/**
 * Validates Gateway listeners and attaches routes to them. A route must name the Gateway in `parentRefs`, and the
 * listener's `allowedRoutes` must admit it.
 */
import { matchesSelector } from '../../api/selector.ts'
import type { Namespace } from '../../api/types.generated.ts'
import type { View } from '../../client/controller.ts'
import { intersectHostnames } from './hostnames.ts'
import {
  type ConditionError,
  type Gateway,
  GROUP,
  type HttpRoute,
  isConditionError,
  type Listener,
  type ParentReference,
  type RouteKind,
} from './objects.ts'
import { certificateOf } from './references.ts'
import { unsupportedReason } from './unsupported.ts'

/** A listener's errors, by condition type. */
export interface ListenerErrors {
  readonly accepted?: ConditionError
  readonly conflicted?: ConditionError
  readonly resolved?: ConditionError
}

const HTTP_ROUTE: RouteKind = { group: GROUP, kind: 'HTTPRoute' }

const isHttp = ({ protocol }: Listener): boolean => protocol === 'HTTP' || protocol === 'HTTPS'

const isHttpRoute = ({ group = GROUP, kind }: RouteKind): boolean => group === GROUP && kind === HTTP_ROUTE.kind

export function supportedKinds(listener: Listener): readonly RouteKind[] {
  const allowedKinds = listener.allowedRoutes?.kinds ?? []
  return isHttp(listener) && (allowedKinds.length === 0 || allowedKinds.some(isHttpRoute)) ? [HTTP_ROUTE] : []
}

function resolveRefs(view: View, gateway: Gateway, listener: Listener): ConditionError | undefined {
  const others = (listener.allowedRoutes?.kinds ?? []).filter((kind) => !isHttpRoute(kind))
  if (others.length > 0)
    return {
      reason: 'InvalidRouteKinds',
      message: `unsupported route kind ${others.map(({ kind }) => kind).join(', ')}`,
    }
  if (listener.protocol !== 'HTTPS') return undefined
  const references = listener.tls?.certificateRefs ?? []
  if (references.length === 0) return { reason: 'InvalidCertificateRef', message: 'no certificate is named' }
  return references.map((one) => certificateOf(view, gateway, one)).find(isConditionError)
}

export function validateListener(view: View, gateway: Gateway, listener: Listener): ListenerErrors {
  const { port, protocol } = listener
  if (!isHttp(listener)) {
    const accepted = {
      reason: 'UnsupportedProtocol',
      message: `this controller serves HTTP and HTTPS, and not ${protocol}`,
    }
    return { accepted }
  }
  const conflicting = gateway.spec.listeners.find(
    (one) => one.port === port && isHttp(one) && one.protocol !== protocol,
  )
  const conflicted = conflicting && {
    reason: 'ProtocolConflict',
    message: `${conflicting.name} uses ${conflicting.protocol} on port ${port}`,
  }
  const resolved = resolveRefs(view, gateway, listener)
  return { ...(conflicted && { conflicted }), ...(resolved && { resolved }) }
}

/** Invalid route kinds do not stop a listener from serving. */
export const isServed = ({ accepted, conflicted, resolved }: ListenerErrors): boolean =>
  !accepted && !conflicted && (!resolved || resolved.reason === 'InvalidRouteKinds')

function allowsNamespace(view: View, gateway: Gateway, { allowedRoutes }: Listener, route: HttpRoute): boolean {
  const { from = 'Same', selector = {} } = allowedRoutes?.namespaces ?? {}
  const namespace = route.metadata.namespace!
  if (from === 'Selector')
    return matchesSelector(selector, view.get<Namespace>('namespaces', namespace)?.metadata.labels)
  return from === 'All' || (from === 'Same' && namespace === gateway.metadata.namespace)
}

/** The intersection of the listener's and the route's hostnames. */
export const effectiveHostnames = ({ hostname = '' }: Listener, { spec }: HttpRoute): readonly string[] =>
  (spec.hostnames?.length ? spec.hostnames : ['']).flatMap((host) => intersectHostnames(hostname, host) ?? [])

export const isParent = ({ metadata }: Gateway, route: HttpRoute, parent: ParentReference): boolean =>
  (parent.group ?? GROUP) === GROUP &&
  (parent.kind ?? 'Gateway') === 'Gateway' &&
  parent.name === metadata.name &&
  (parent.namespace ?? route.metadata.namespace) === metadata.namespace

/** The listeners that a route attaches to through one parent reference, or the reason there are none. */
export function attachedTo(
  view: View,
  gateway: Gateway,
  route: HttpRoute,
  { sectionName, port }: ParentReference,
): readonly Listener[] | ConditionError {
  const referenced = gateway.spec.listeners.filter(
    (one) => (sectionName ?? one.name) === one.name && (port ?? one.port) === one.port,
  )
  const name = `${gateway.metadata.namespace}/${gateway.metadata.name}`
  const reasons = (route.spec.rules ?? []).map(unsupportedReason)
  if (reasons.length > 0 && reasons.every(Boolean)) return { reason: 'UnsupportedValue', message: reasons[0]! }
  if (referenced.length === 0)
    return { reason: 'NoMatchingParent', message: `the Gateway ${name} has no such listener` }
  const allowing = referenced.filter(
    (one) => supportedKinds(one).length > 0 && allowsNamespace(view, gateway, one, route),
  )
  if (allowing.length === 0) {
    const message = `no listener of the Gateway ${name} allows routes of the namespace ${route.metadata.namespace}`
    return { reason: 'NotAllowedByListeners', message }
  }
  const found = allowing.filter((one) => effectiveHostnames(one, route).length > 0)
  if (found.length > 0) return found
  const message = `no listener of the Gateway ${name} has a host in common with this route`
  return { reason: 'NoMatchingListenerHostname', message }
}

/** Whether the route attaches to the listener through any parent reference. */
export const isAttached = (view: View, gateway: Gateway, listener: Listener, route: HttpRoute): boolean =>
  (route.spec.parentRefs ?? []).some((parent) => {
    const found = isParent(gateway, route, parent) && attachedTo(view, gateway, route, parent)
    return found && !isConditionError(found) && found.includes(listener)
  })

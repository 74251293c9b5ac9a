/** Describes the Gateway that gets a request, and how the rules of the HTTPRoutes that name it apply to it. */
import type { View } from '#engine/client/controller.ts'
import { matchesHostname } from '#engine/controllers/gateway/hostnames.ts'
import { attachedTo, isParent } from '#engine/controllers/gateway/listeners.ts'
import { listenerFor, matchesRequest, matchRule } from '#engine/controllers/gateway/matching.ts'
import {
  GATEWAYS,
  type Gateway,
  type HttpRoute,
  isConditionError,
  ROUTES,
  type RouteMatch,
  type RouteRule,
} from '#engine/controllers/gateway/objects.ts'
import { serviceOf } from '#engine/controllers/gateway/references.ts'
import { labelOf } from '../pod-choice.ts'
import type { Asked, BackendRef, Condition, Proxy, Rule } from './proxy.ts'

export const gatewayUrls = (view: View): readonly string[] =>
  view.list<HttpRoute>(ROUTES).flatMap(({ spec: { hostnames = ['*'], rules = [] } }) => {
    const paths = rules.flatMap(({ matches = [{}] }) => matches.map(({ path }) => path?.value ?? '/'))
    return hostnames.flatMap((host) => paths.map((path) => host + path))
  })

const parentsIn = (gateway: Gateway, route: HttpRoute) =>
  (route.spec.parentRefs ?? []).filter((parent) => isParent(gateway, route, parent))

const hasHost = ({ spec: { hostnames = [] } }: HttpRoute, host: string): boolean =>
  hostnames.length === 0 || hostnames.some((pattern) => matchesHostname(pattern, host))

function conditionsOf(route: HttpRoute, match: RouteMatch, { host, request }: Asked): readonly Condition[] {
  const { path = { type: 'PathPrefix', value: '/' }, method, headers = [], queryParams = [] } = match
  const other = (text: string, part: RouteMatch): Condition => ({
    type: 'other',
    text,
    isMet: matchesRequest(part, request),
  })
  return [
    { type: 'host', text: route.spec.hostnames?.join(', ') || '*', isMet: hasHost(route, host) },
    { type: 'path', text: path.value, note: path.type, isMet: matchesRequest({ path }, request) },
    ...(method === undefined ? [] : [other(method, { method })]),
    ...headers.map((header) => other(`${header.name}: ${header.value}`, { headers: [header] })),
    ...queryParams.map((parameter) => other(`?${parameter.name}=${parameter.value}`, { queryParams: [parameter] })),
  ]
}

const backendsOf = (view: View, route: HttpRoute, { backendRefs = [] }: RouteRule): readonly BackendRef[] =>
  backendRefs.map((backend) => {
    const resolved = serviceOf(view, route, backend)
    const { namespace = route.metadata.namespace } = backend
    const refusal = isConditionError(resolved) ? resolved.reason : undefined
    return {
      service: `${namespace}/${backend.name}`,
      port: String(backend.port),
      ...(backendRefs.length > 1 && { weight: backend.weight ?? 1 }),
      ...(refusal !== undefined && { refusal }),
      ...(namespace !== route.metadata.namespace && { isGranted: refusal !== 'RefNotPermitted' }),
    }
  })

function refusalOf(view: View, gateway: Gateway, route: HttpRoute): string | undefined {
  const results = parentsIn(gateway, route).map((parent) => attachedTo(view, gateway, route, parent))
  return results.every(isConditionError) ? results[0]?.reason : undefined
}

/** Undefined if no HTTPRoute for the host names a Gateway, unless `isOnlyProxy`: then the first Gateway gets the request. */
export function gatewayProxy(view: View, asked: Asked, isOnlyProxy: boolean): Proxy | undefined {
  const { host, request } = asked
  const gateways = view.list<Gateway>(GATEWAYS)
  const routesOf = (one: Gateway) => view.list<HttpRoute>(ROUTES).filter((route) => parentsIn(one, route).length > 0)
  const ofHost = gateways.find((one) => routesOf(one).some((route) => hasHost(route, host)))
  const gateway = ofHost ?? (isOnlyProxy ? gateways[0] : undefined)
  if (!gateway) return undefined
  const protocol = request.isSecure ? 'HTTPS' : 'HTTP'
  const port = asked.port ?? gateway.spec.listeners.find((one) => one.protocol === protocol)?.port
  const listener = port === undefined ? undefined : listenerFor(view, gateway, port, host)
  const chosen = listener && matchRule(view, gateway, listener, host, request)
  const rules = routesOf(gateway).flatMap((route) =>
    (route.spec.rules ?? []).flatMap((rule) =>
      (rule.matches ?? [{}]).map(
        (match): Rule => ({
          owner: `HTTPRoute ${labelOf(route)}`,
          namespace: route.metadata.namespace!,
          conditions: conditionsOf(route, match, asked),
          backends: backendsOf(view, route, rule),
          ignored: refusalOf(view, gateway, route),
          isChosen: chosen?.rule === rule && (!rule.matches || chosen.match === match),
        }),
      ),
    ),
  )
  const address = gateway.status?.addresses?.[0]?.value
  const allowedRoutes = listener?.allowedRoutes?.namespaces?.from ?? 'Same'
  return {
    gateway: labelOf(gateway),
    listener: { namespace: gateway.metadata.namespace!, allowedRoutes },
    entry: address && port ? { address, port } : undefined,
    rules,
  }
}

/**
 * Selects the route rule for a request: first the listener with the most specific hostname, then the most specific
 * match. Ties go to the oldest route, then to the first rule.
 *
 * Upstream: sigs.k8s.io/gateway-api, apis/v1/httproute_types.go
 */
import type { View } from '../../client/controller.ts'
import type { HttpRequest } from '../../std/http.ts'
import { headerOf, pathOf, queryOf } from '../../std/http.ts'
import { byAge, isBelow } from '../ingress/precedence.ts'
import { covers, precisionOf } from './hosts.ts'
import { faultsOf, hangsOn, hostsAt, isServed } from './listeners.ts'
import { type Gateway, type HttpRoute, type Listener, ROUTES, type RouteMatch, type RouteRule } from './objects.ts'
import { unsupported } from './unsupported.ts'

export interface Choice {
  readonly route: HttpRoute
  readonly rule: RouteRule
  readonly match: RouteMatch
}

const ANY: RouteMatch = { path: { type: 'PathPrefix', value: '/' } }

function matches(
  { path = ANY.path!, method, headers = [], queryParams = [] }: RouteMatch,
  request: HttpRequest,
): boolean {
  const asked = pathOf(request)
  if (path.type === 'Exact' ? path.value !== asked : !isBelow(asked, path.value)) return false
  if (method !== undefined && method !== request.method) return false
  const query = queryOf(request)
  return (
    headers.every(({ name, value }) => headerOf(request, name.toLowerCase()) === value) &&
    queryParams.every(({ name, value }) => query.get(name) === value)
  )
}

/** The precedence criteria, most significant first. */
const weightOf = (host: string, { path = ANY.path!, method, headers = [], queryParams = [] }: RouteMatch) => [
  precisionOf(host),
  Number(path.type === 'Exact'),
  path.value.length,
  Number(method !== undefined),
  headers.length,
  queryParams.length,
]

/** Positive if the first match takes precedence. */
function compare(one: readonly number[], other: readonly number[]): number {
  const at = one.findIndex((part, index) => part !== other[index])
  return at < 0 ? 0 : one[at]! - other[at]!
}

export function choiceAt(
  view: View,
  gateway: Gateway,
  listener: Listener,
  host: string,
  request: HttpRequest,
): Choice | undefined {
  const routes = view.list<HttpRoute>(ROUTES).filter((route) => hangsOn(view, gateway, listener, route))
  let best: (Choice & { readonly weight: readonly number[] }) | undefined
  for (const route of routes.toSorted(byAge)) {
    const hosts = hostsAt(listener, route).filter((one) => covers(one, host))
    for (const rule of route.spec.rules ?? [{}])
      for (const match of unsupported(rule) ? [] : (rule.matches ?? [ANY]))
        for (const name of matches(match, request) ? hosts : []) {
          const weight = weightOf(name, match)
          if (!best || compare(weight, best.weight) > 0) best = { route, rule, match, weight }
        }
  }
  return best
}

/** The listener on the port with the most specific matching hostname. */
export const listenerFor = (view: View, gateway: Gateway, port: number, host: string): Listener | undefined =>
  gateway.spec.listeners
    .filter((one) => one.port === port && covers(one.hostname ?? '', host))
    .filter((one) => isServed(faultsOf(view, gateway, one)))
    .sort((one, other) => precisionOf(other.hostname ?? '') - precisionOf(one.hostname ?? ''))[0]

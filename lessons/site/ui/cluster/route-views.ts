/** Summarises Ingresses and HTTPRoutes in one form: their hosts, and the Services that they send requests to. */
import { keyFor, keyOf } from '#engine/api/object.ts'
import type { Ingress } from '#engine/api/types.generated.ts'
import type { View } from '#engine/client/controller.ts'
import { type HttpRoute, isConditionError, ROUTES } from '#engine/controllers/gateway/objects.ts'
import { serviceOf } from '#engine/controllers/gateway/references.ts'
import { INGRESSES } from '#engine/controllers/ingress/ingress-class.ts'
import { serviceBackendsOf } from '#engine/links/backends.ts'
import type { NameEdge } from '#engine/links/edge.ts'
import { resolveEdge } from '#engine/links/resolve.ts'

export type BackendProblem = 'serviceMissing' | 'portMissing' | 'notPermitted'

export interface BackendView {
  /** The key of the Service. */
  readonly key: string
  readonly problem?: BackendProblem | undefined
}

export interface RouteView {
  readonly kind: 'Ingress' | 'HTTPRoute'
  readonly resource: string
  readonly key: string
  readonly name: string
  readonly hosts: readonly string[]
  /** One for each Service. */
  readonly backends: readonly BackendView[]
  /** A backend has a problem, or its Service is unhealthy. */
  readonly isUnhealthy: boolean
}

type Route = Omit<RouteView, 'isUnhealthy'>

const PROBLEMS = { resolved: undefined, 'target-missing': 'serviceMissing', 'parts-missing': 'portMissing' } as const

const problemOf = (view: View, key: string, edge: NameEdge): BackendProblem | undefined =>
  PROBLEMS[resolveEdge(edge, view.get('services', key)).type]

function ingressRoute(view: View, ingress: Ingress): Route {
  const backends = serviceBackendsOf(ingress).map(({ namespace, name, edge }) => {
    const key = keyFor(namespace, name)
    return { key, problem: problemOf(view, key, edge) }
  })
  const hosts = (ingress.spec.rules ?? []).map(({ host }) => host ?? '*')
  return { kind: 'Ingress', resource: INGRESSES, key: keyOf(ingress), name: ingress.metadata.name, hosts, backends }
}

function httpRoute(view: View, route: HttpRoute): Route {
  const backends = serviceBackendsOf(route).map(({ namespace, name, edge }): BackendView => {
    const key = keyFor(namespace, name)
    const resolved = serviceOf(view, route, { namespace, name })
    const isRefused = isConditionError(resolved) && resolved.reason === 'RefNotPermitted'
    return { key, problem: isRefused && view.get('services', key) ? 'notPermitted' : problemOf(view, key, edge) }
  })
  const hosts = route.spec.hostnames ?? []
  return { kind: 'HTTPRoute', resource: ROUTES, key: keyOf(route), name: route.metadata.name, hosts, backends }
}

/** If several rules name a Service, a problem of any of them counts. */
function distinctBackends(backends: readonly BackendView[]): readonly BackendView[] {
  const byKey = new Map<string, BackendView>()
  for (const backend of backends) if (!byKey.get(backend.key)?.problem) byKey.set(backend.key, backend)
  return [...byKey.values()]
}

export function routeViews(view: View, healthyServices: ReadonlySet<string>): readonly RouteView[] {
  const routes = [
    ...view.list<Ingress>(INGRESSES).map((ingress) => ingressRoute(view, ingress)),
    ...view.list<HttpRoute>(ROUTES).map((route) => httpRoute(view, route)),
  ]
  return routes.map((route) => ({
    ...route,
    hosts: [...new Set(route.hosts)],
    backends: distinctBackends(route.backends),
    isUnhealthy: route.backends.some(({ key, problem }) => problem !== undefined || !healthyServices.has(key)),
  }))
}

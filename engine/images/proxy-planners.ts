/**
 * The plans of the modelled proxies, and of the proxy that is assumed for an Ingress or an HTTPRoute without a controller.
 *
 * Left out: the annotations of controllers other than ingress-nginx.
 */
import type { HTTPIngressPath, Ingress } from '../api/types.generated.ts'
import type { View } from '../client/controller.ts'
import { hostnameSpecificity, matchesHostname } from '../controllers/gateway/hostnames.ts'
import {
  GATEWAYS,
  type Gateway,
  GROUP,
  type HttpRoute,
  type Listener,
  type ParentReference,
} from '../controllers/gateway/objects.ts'
import { classNameOf } from '../controllers/ingress/ingress-class.ts'
import { memoize } from '../std/cache.ts'
import type { HttpRequest } from '../std/http.ts'
import { planGateway, planListener } from './gateway.ts'
import { type AppliedIngress, appliedIngress, type DataPlane, exchangeOf, planIngress } from './ingress/data-plane.ts'
import { hostOf } from './ingress/redirects.ts'
import { GENERIC_DATA_PLANE } from './ingress-controller.ts'
import { NGINX_DATA_PLANE } from './ingress-nginx.ts'
import { isForwarding, type ProxyPlan } from './proxy-plan.ts'

const DATA_PLANES: Readonly<Record<string, DataPlane>> = {
  'ingress-controller': GENERIC_DATA_PLANE,
  'ingress-nginx': NGINX_DATA_PLANE,
}

/** Undefined if the process is not a proxy, or does not route the requests on this port. */
export function planOfProcess(
  view: View,
  { program, argv }: { readonly program: string; readonly argv: readonly string[] },
  port: number,
  request: HttpRequest,
): ProxyPlan | undefined {
  if (program === 'gateway') return planGateway(view, argv, port, request)
  const plane = DATA_PLANES[program]
  return plane && port === (request.isSecure ? 443 : 80)
    ? planIngress(exchangeOf(plane, view, argv, request))
    : undefined
}

/** Undefined unless the process is an Ingress controller that routes the request. */
export function ingressOfProcess(
  view: View,
  { program, argv }: { readonly program: string; readonly argv: readonly string[] },
  request: HttpRequest,
): AppliedIngress | undefined {
  const plane = DATA_PLANES[program]
  return plane && appliedIngress(exchangeOf(plane, view, argv, request))
}

/** The load balancers of AWS and Google Cloud write a prefix as `/api/*`. */
const asPrefix = (rule: HTTPIngressPath): HTTPIngressPath =>
  rule.pathType === 'ImplementationSpecific' && rule.path?.endsWith('/*')
    ? { ...rule, path: rule.path.slice(0, -1) }
    : rule

/** The AWS Load Balancer Controller's rule for a redirect to HTTPS, after which the other rules apply. */
const isAlbRedirect = ({ backend: { service } }: HTTPIngressPath): boolean =>
  service?.name === 'ssl-redirect' && service.port?.name === 'use-annotation'

const withStandardPaths = memoize((ingress: Ingress): Ingress => {
  const rules = (ingress.spec.rules ?? []).map((rule) => {
    const paths = (rule.http?.paths ?? []).filter((path) => !isAlbRedirect(path)).map(asPrefix)
    return { ...rule, http: { paths } }
  })
  return { ...ingress, spec: { ...ingress.spec, rules } }
})

/** A class with `nginx` in its name has the defaults of ingress-nginx. The first Ingress decides. */
export function planAssumedIngress(view: View, ingresses: readonly Ingress[], request: HttpRequest): ProxyPlan {
  if (classNameOf(ingresses[0]!)?.includes('nginx'))
    return planIngress({ view, ingresses, configs: [NGINX_DATA_PLANE.defaults], request })
  return planIngress({ view, ingresses: ingresses.map(withStandardPaths), configs: [], request })
}

/** A Gateway that does not exist is assumed to have the listener that the route names, and to admit the route. */
function parentGateway(view: View, route: HttpRoute, parent: ParentReference, port: number): Gateway {
  const { name, namespace = route.metadata.namespace!, sectionName = 'http' } = parent
  const existing = view.get<Gateway>(GATEWAYS, `${namespace}/${name}`)
  if (existing) return existing
  const listener: Listener = {
    name: sectionName,
    port: parent.port ?? port,
    protocol: 'HTTP',
    allowedRoutes: { namespaces: { from: 'All' } },
  }
  return {
    apiVersion: `${GROUP}/v1`,
    kind: 'Gateway',
    metadata: { ...route.metadata, name, namespace },
    spec: { gatewayClassName: '', listeners: [listener] },
  }
}

/** Certificates are assumed to exist. If no listener has the port, a load balancer is assumed to map it, as from 80 to 8000. */
function candidateListeners({ spec }: Gateway, host: string, port: number): readonly Listener[] {
  const ofHost = spec.listeners
    .filter(({ hostname = '' }) => matchesHostname(hostname, host))
    .sort((one, other) => hostnameSpecificity(other.hostname ?? '') - hostnameSpecificity(one.hostname ?? ''))
  const onPort = ofHost.find((listener) => listener.port === port)
  return onPort ? [onPort] : ofHost
}

/** If the routes have several parents, one that forwards the request is preferred. */
export function planAssumedGateway(
  view: View,
  routes: readonly HttpRoute[],
  port: number,
  request: HttpRequest,
): ProxyPlan {
  const gateways = routes.flatMap((route) =>
    (route.spec.parentRefs ?? []).map((parent) => parentGateway(view, route, parent, port)),
  )
  let response = { code: 404 }
  for (const gateway of new Set(gateways))
    for (const listener of candidateListeners(gateway, hostOf(request), port)) {
      const plan = planListener(view, gateway, listener, request)
      if (isForwarding(plan)) return plan
      if (response.code === 404) response = plan
    }
  return response
}

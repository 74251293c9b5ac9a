/** The links of the Browser tab's start page: every Ingress, HTTPRoute and Service. It runs in the worker. */
import { type KubeObject, keyOf } from '#engine/api/object.ts'
import type { Ingress, Service, ServicePort } from '#engine/api/types.generated.ts'
import { forwardedPorts } from '#engine/cluster/terminal/port-forward.ts'
import {
  currentView,
  dataPlaneOf,
  gatewaysOf,
  ingressControllerOf,
  type ProxyWorkload,
} from '#engine/cluster/traffic/graph/entries.ts'
import type { World } from '#engine/cluster/world.ts'
import { type HttpRoute, ROUTES } from '#engine/controllers/gateway/objects.ts'
import { INGRESSES } from '#engine/controllers/ingress/ingress-class.ts'
import { urlText, webUrlOf } from './address.ts'
import { outsideSocketOf, proxySocketOf, tcpPortsOf } from './exposure.ts'

export interface Site {
  readonly kind: 'Ingress' | 'HTTPRoute' | 'Service' | 'localhost'
  /** Both are empty for the open ports of the workstation. */
  readonly resource: string
  readonly key: string
  /** The type of a Service. */
  readonly type?: string | undefined
  /** The best comes first. There are none without a TCP port, or without a host and a controller. */
  readonly urls: readonly string[]
}

const siteOf = (kind: Site['kind'], resource: string, object: KubeObject, urls: readonly string[]): Site => ({
  kind,
  resource,
  key: keyOf(object),
  urls: [...new Set(urls.flatMap((url) => webUrlOf(url)?.href ?? []))],
})

const hostOfService = ({ metadata: { name, namespace } }: Service): string =>
  namespace === 'default' ? name : `${name}.${namespace}`

const isHttps = ({ port, name = '', appProtocol }: ServicePort): boolean =>
  port === 443 || appProtocol === 'https' || name.startsWith('https')

function serviceSite(world: World, service: Service): Site {
  const ports = tcpPortsOf(service)
  const outside = ports.flatMap((port) => {
    const socket = outsideSocketOf(world, service, port)
    return socket ? urlText(isHttps(port), socket.address, socket.port) : []
  })
  const inside = ports.map((port) => urlText(isHttps(port), hostOfService(service), port.port))
  return { ...siteOf('Service', 'services', service, [...outside, ...inside]), type: service.spec.type }
}

/** Where a rule is served. A rule without a host is for every host, and so for the proxy's own address. */
interface Rule {
  readonly host: string | undefined
  readonly path: string | undefined
  readonly port: number
  readonly isSecure: boolean
}

function urlsOfRule(world: World, proxy: ProxyWorkload | undefined, rule: Rule): readonly string[] {
  const { host, port, isSecure } = rule
  // Of a regular expression, only the literal beginning is a path.
  const path = `/${(rule.path ?? '').replace(/^\^?\/?/, '').replace(/\.?[([*?+$\\].*/, '')}`
  if (host) return [urlText(isSecure, host.replace('*', 'www'), port, path)]
  const socket = proxy && proxySocketOf(world, proxy, port)
  if (!socket) return []
  return [urlText(isSecure, 'address' in socket ? socket.address : hostOfService(socket.service), socket.port, path)]
}

function ingressSite(world: World, ingress: Ingress): Site {
  const { rules = [], tls = [], defaultBackend } = ingress.spec
  const proxy = ingressControllerOf(world, currentView(world), ingress)
  const urls = [...rules, ...(defaultBackend ? [{ host: undefined, http: undefined }] : [])].flatMap(
    ({ host, http }) => {
      const isSecure = tls.some(({ hosts }) => hosts?.includes(host ?? ''))
      const paths = http?.paths.map(({ path }) => path) ?? ['/']
      return paths.flatMap((path) => urlsOfRule(world, proxy, { host, path, isSecure, port: isSecure ? 443 : 80 }))
    },
  )
  return siteOf('Ingress', INGRESSES, ingress, urls)
}

function routeSite(world: World, route: HttpRoute): Site {
  const view = currentView(world)
  const { hostnames, rules = [], parentRefs = [] } = route.spec
  const gateway = gatewaysOf(view, route).find(Boolean)
  const listener = gateway?.spec.listeners.find(
    ({ name, protocol }) =>
      protocol.startsWith('HTTP') &&
      parentRefs.some(
        ({ name: parent, sectionName = name }) => parent === gateway.metadata.name && sectionName === name,
      ),
  )
  const proxy = gateway && dataPlaneOf(world, view, gateway)
  const at = { port: listener?.port ?? 80, isSecure: listener?.protocol === 'HTTPS' }
  const paths = rules.flatMap(({ matches }) => matches?.map(({ path }) => path?.value) ?? ['/'])
  const hosts = hostnames?.length ? hostnames : [listener?.hostname]
  const urls = hosts.flatMap((host) => paths.flatMap((path) => urlsOfRule(world, proxy, { host, path, ...at })))
  return siteOf('HTTPRoute', ROUTES, route, urls)
}

export function sitesOf(world: World): readonly Site[] {
  const view = currentView(world)
  const containers = (world.workstationContainers ?? []).filter(({ state }) => state === 'running')
  const published = containers.flatMap(({ ports }) => ports.map(({ host }) => host))
  const local = [...new Set([...forwardedPorts(world), ...published])].map((port) => urlText(false, 'localhost', port))
  return [
    ...(local.length > 0 ? [{ kind: 'localhost', resource: '', key: '', urls: local } as const] : []),
    ...view.list<Ingress>(INGRESSES).map((ingress) => ingressSite(world, ingress)),
    ...view.list<HttpRoute>(ROUTES).map((route) => routeSite(world, route)),
    ...view.list<Service>('services').map((service) => serviceSite(world, service)),
  ]
}

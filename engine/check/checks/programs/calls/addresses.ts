/** The addresses at which a workload can be reached: those of its Services, and of the Ingresses and HTTPRoutes before them. */
import type { KubeObject } from '../../../../api/object.ts'
import type { Ingress, Service } from '../../../../api/types.generated.ts'
import { currentView, hostnamesOf } from '../../../../cluster/traffic/graph/entries.ts'
import type { World } from '../../../../cluster/world.ts'
import { type HttpRoute, ROUTES } from '../../../../controllers/gateway/objects.ts'
import { INGRESSES } from '../../../../controllers/ingress/ingress-class.ts'
import { type ServiceBackend, serviceBackendsOf } from '../../../../links/backends.ts'
import { isForMetrics, servicesOf } from '../../../deploy/monitor/routes.ts'
import type { Workload } from '../../../model/objects/workload.ts'

/** A TCP port of a Service. */
export interface ServedPort {
  readonly service: Service
  readonly port: number
  readonly portName: string
}

/** A Service that publishes unready addresses is for peers, and promises no availability. */
export const servedPortsOf = (world: World, workload: Workload): readonly ServedPort[] =>
  servicesOf(world, workload)
    .filter(({ spec }) => !spec.publishNotReadyAddresses)
    .flatMap((service) =>
      (service.spec.ports ?? [])
        .filter(({ name = '', protocol }) => protocol === 'TCP' && !isForMetrics(service.metadata.name, name))
        .map(({ port, name = '' }) => ({ service, port, portName: name })),
    )

/** A rule of an Ingress or an HTTPRoute. */
export interface PublishedAddress {
  readonly type: 'ingress' | 'gateway'
  readonly object: KubeObject
  /** The likelier comes first. */
  readonly schemes: readonly string[]
  readonly host: string
  readonly path: string
}

const HTTP_PORTS = [80, 3000, 8000, 8080]
const HTTPS_PORTS = [443, 8443]

/** Stands for the host of a rule that takes every host. */
export const ANY_HOST = 'any-host.example'

const exampleHost = (host: string): string => (host === '' ? ANY_HOST : host.replace(/^\*/, 'www'))

/** The literal start of a pattern or a regular expression: `/api` for `/api(/|$)(.*)`. */
const examplePath = (path: string): string => /^\/[\w/-]*(?:\.\w[\w/-]*)*/.exec(path)?.[0] ?? '/'

const backendsAt = (
  route: KubeObject,
  { service: { metadata }, port, portName }: ServedPort,
): readonly ServiceBackend[] =>
  serviceBackendsOf(route)
    .filter(({ namespace, name }) => namespace === metadata.namespace && name === metadata.name)
    .filter((backend) => backend.port === port || backend.port === portName)

function ingressAddresses(world: World, served: ServedPort): readonly PublishedAddress[] {
  const ingresses = currentView(world).list<Ingress>(INGRESSES, served.service.metadata.namespace)
  return ingresses.flatMap((object) =>
    backendsAt(object, served).map(({ edge: { host = '' }, paths: [path = '/'] }) => {
      const schemes = [object.spec.tls?.some(({ hosts = [] }) => hosts.includes(host)) ? 'https' : 'http']
      return { type: 'ingress' as const, object, schemes, host: exampleHost(host), path: examplePath(path) }
    }),
  )
}

function gatewayAddresses(world: World, served: ServedPort): readonly PublishedAddress[] {
  const view = currentView(world)
  return view.list<HttpRoute>(ROUTES, served.service.metadata.namespace).flatMap((object) =>
    backendsAt(object, served).flatMap(({ paths: [path = '/'] }) =>
      hostnamesOf(view, object).map((host) => ({
        type: 'gateway' as const,
        object,
        schemes: ['http', 'https'],
        host: exampleHost(host),
        path: examplePath(path),
      })),
    ),
  )
}

export const publishedAddressesOf = (world: World, route: ServedPort): readonly PublishedAddress[] => [
  ...ingressAddresses(world, route),
  ...gatewayAddresses(world, route),
]

/** The scheme that the number, the name or the `appProtocol` of a Service's port suggests. Undefined for another protocol. */
export function schemeOf(service: Service, port: number): string | undefined {
  const { appProtocol, name = '' } = service.spec?.ports?.find((one) => one.port === port) ?? {}
  const protocol = appProtocol ?? name
  if (/^https\b/.test(protocol)) return 'https'
  if (/^(http|web)\b/.test(protocol)) return 'http'
  if (/grpc/.test(protocol)) return undefined
  if (HTTPS_PORTS.includes(port)) return 'https'
  return HTTP_PORTS.includes(port) ? 'http' : undefined
}

export const hostOf = (
  { name, namespace }: { name: string; namespace?: string | undefined },
  from = 'default',
): string => (namespace === from ? name : `${name}.${namespace}`)

/** A protocol other than HTTP has only the path `/`, so a request for another path is written as HTTP. */
export function urlOf(scheme: string | undefined, host: string, port: number, path: string): string {
  if (!scheme && path === '/') return `${host}:${port}`
  const hasDefaultPort = port === (scheme === 'https' ? 443 : 80)
  return `${scheme ?? 'http'}://${host}${hasDefaultPort ? '' : `:${port}`}${path}`
}

/** Takes the calls of a container from the graph of links, and adds those inside its Pod and to the `auth-url` of an Ingress before it. */
import type { Ingress } from '../../../../api/types.generated.ts'
import { isAddress } from '../../../../cluster/network.ts'
import { destinationOfUrl } from '../../../../cluster/traffic/graph/destination.ts'
import { isOutsideName, serviceNamed } from '../../../../cluster/traffic/routes/host-names.ts'
import type { World } from '../../../../cluster/world.ts'
import { productOf } from '../../../../images/products/recognize.ts'
import { isGuessWithoutPort } from '../../../../links/addresses/addresses.ts'
import { serviceBackendsOf } from '../../../../links/backends.ts'
import { portsNamedBy } from '../../../../node/programs/stand-in/ports.ts'
import { memoize } from '../../../../std/cache.ts'
import { groupBy } from '../../../../std/group-by.ts'
import { isLoopback } from '../../../../std/host.ts'
import { distinctBy } from '../../../../std/lists.ts'
import {
  calledService,
  isUsedByOtherWorkload,
  type PredictedConnection,
  predictConnections,
  predictContainerConnections,
} from '../../../deploy/calls/attempts.ts'
import { containerConfigOf, isUnexpandedPart } from '../../../deploy/calls/container-config.ts'
import { receivedContainerOf } from '../../../deploy/container/received-container.ts'
import type { Place } from '../../../model/findings/finding.ts'
import type { ManifestIndex } from '../../../model/objects/inventory.ts'
import { isBatchWorkload } from '../../../model/objects/workload.ts'
import { calledContainers } from '../../../rules/images/application-containers.ts'
import { calledLoopbackPortsOf } from '../../../rules/lints/containers/loopback-addresses.ts'
import { hostOf, publishedAddressesOf, schemeOf, servedPortsOf } from './addresses.ts'
import { isPassword, linkedAddressOf } from './linked-addresses.ts'
import type { Member } from './members.ts'

export interface Application {
  /** The cluster with the manifests deployed, without inferred image rules. */
  readonly world: World
  readonly index: ManifestIndex
  readonly members: readonly Member[]
}

export interface NamedCall {
  readonly from: Member
  readonly scheme: string | undefined
  readonly host: string
  readonly port: number
  /** Empty for a host outside the input. */
  readonly callees: readonly Member[]
  readonly place: Place
  /** Where the address is written, if the container gets that whole ConfigMap or Secret, and may not read this key. */
  readonly bulkSource?: string | undefined
  /** It sends traces, metrics or logs, for which no request waits. */
  readonly isTelemetry?: boolean
  /** The manifests alone show that a NetworkPolicy denies it. */
  readonly isDenied?: boolean
}

export const membersAt = ({ world, members }: Application, from: Member, url: string): readonly Member[] =>
  (calledContainers(world, members, from, url) as readonly Member[]).filter(({ owner }) => !isBatchWorkload(owner))

const TELEMETRY =
  /(?<![a-z])(?:otel|otlp|opentelemetry|jaeger|zipkin|tracing|traces?|statsd|dogstatsd|sentry|telemetry|metrics|apm|pushgateway|fluentd?|logstash|syslog|pyroscope|collector)(?![a-z])/i

/** The addresses in their configuration are targets that they watch or notify. */
const SCRAPER = /^(?:prometheus|alertmanager)$/

const isTelemetry = ({ call: { configValue, host } }: PredictedConnection): boolean =>
  TELEMETRY.test(`${configValue.key} ${host}`)

function callOf(application: Application, from: Member, link: PredictedConnection): readonly NamedCall[] {
  const { configValue, isGuess, isSecret, protocol } = link.call
  const address = linkedAddressOf(link, application.index)
  if (!address || protocol === 'UDP') return []
  const { host, port } = address
  const service = calledService(link)
  if (!service && (isGuess || !isOutsideName(application.world, host))) return []
  const callees = membersAt(application, from, `${host}:${port}`)
  // A workload that names its own Service advertises that address, or names its peers.
  if (callees.some(({ owner }) => owner === from.owner)) return []
  const written = ['http', 'https'].find((scheme) => configValue.textWithoutSecrets.includes(`${scheme}://${host}`))
  const { manifest, path } = isSecret ? { manifest: from.owner.manifest, path: from.path } : configValue
  const source = configValue.isLoadedInBulk ? configValue.source : undefined
  return [
    {
      from,
      scheme: written ?? (service && schemeOf(service.object, port)),
      host,
      port,
      callees,
      place: manifest.placeOf(path.map(String)),
      bulkSource: source && `${from.namespace}/${source.name} ${source.key}`,
      isTelemetry: isTelemetry(link),
      isDenied: link.outcome.type === 'blocked',
    },
  ]
}

/** One call for each Service. A client that lists several Pods of one Service needs only one of them. */
function oncePerService({ world }: Application, calls: readonly NamedCall[]): readonly NamedCall[] {
  const namedBy = ({ from, host }: NamedCall) => serviceNamed(world, from.namespace, host)
  return [...groupBy(calls, (call) => namedBy(call)?.service.metadata.uid ?? call.host).values()].map((alike) => {
    const first = alike[0]!
    const named = namedBy(first)
    const listsPods = alike.some((call) => namedBy(call)?.hostname !== named?.hostname)
    return named && listsPods ? { ...first, host: hostOf(named.service.metadata, first.from.namespace) } : first
  })
}

/** A directive with which nginx passes requests to another container of its Pod. */
const LOCAL_UPSTREAM = /\b(?:\w+_pass|server)\s+(?:\w+:\/\/)?(?:localhost|127\.0\.0\.1):(\d+)/g

/** A database proxy often has its port only in an argument, such as `--port=5432`. */
const mentionsPort = ({ spec: { command = [], args = [] } }: Member, port: number): boolean =>
  [...command, ...args].join(' ').split(/\D+/).includes(String(port))

function localCalls({ index, members }: Application, from: Member): readonly NamedCall[] {
  const others = members.filter((other) => other.owner === from.owner && other !== from)
  if (others.length === 0) return []
  const placed = { container: from.spec, path: from.path }
  const upstreams = containerConfigOf(from.owner, placed, [index]).files.flatMap(({ text }) =>
    [...text.matchAll(LOCAL_UPSTREAM)].map(([, port]) => Number(port)),
  )
  const place = from.owner.manifest.placeOf(from.path.map(String))
  const ports = new Set([...calledLoopbackPortsOf(receivedContainerOf(from.owner, placed, [index])), ...upstreams])
  return [...ports].flatMap((port) => {
    const callee =
      others.find(({ spec, rule }) => (rule?.listens ?? portsNamedBy(spec)).includes(port)) ??
      others.find((other) => other.isStandIn && !other.rule?.listens && mentionsPort(other, port))
    const isOwn = portsNamedBy(from.spec).includes(port)
    return callee && !isOwn ? { from, scheme: undefined, host: 'localhost', port, callees: [callee], place } : []
  })
}

const AUTH_URL = 'nginx.ingress.kubernetes.io/auth-url'

/** `https://$host/oauth2/auth` leads to the backend of an Ingress with that path. */
function authBackendAt({ index }: Application, ingress: Ingress, path: string): string | undefined {
  const hosts = (ingress.spec.rules ?? []).map(({ host }) => host)
  const backend = index
    .all('Ingress')
    .flatMap(({ object }) => serviceBackendsOf(object))
    .filter(({ edge, port }) => hosts.includes(edge.host) && typeof port === 'number')
    .find(({ paths }) => paths.some((prefix) => prefix !== '/' && path.startsWith(prefix)))
  return backend && `${hostOf(backend, ingress.metadata.namespace)}:${backend.port}`
}

/** The controller asks that URL before it forwards a request. The model lets the backend ask, which fails the same requests. */
function authCalls(application: Application, from: Member): readonly NamedCall[] {
  const { world, index } = application
  if (!index.allInNamespace('Ingress', from.namespace).some(({ object }) => object.metadata?.annotations?.[AUTH_URL]))
    return []
  return servedPortsOf(world, from.owner)
    .filter(({ service, port }) => membersAt(application, from, `${service.metadata.name}:${port}`).includes(from))
    .flatMap((route) => publishedAddressesOf(world, route))
    .flatMap(({ object }) => {
      const written = object.metadata.annotations?.[AUTH_URL] ?? ''
      const [, path] = /^https?:\/\/\$(?:host|http_host|best_http_host)(\/.*)/.exec(written) ?? []
      const url = path === undefined ? written : authBackendAt(application, object as Ingress, path)
      const manifest = index.find('Ingress', from.namespace, object.metadata.name)?.manifest
      const callees = url ? membersAt(application, from, url) : []
      if (!url || !manifest || callees.length === 0 || callees.includes(from)) return []
      const { host, port } = destinationOfUrl(url)
      return {
        from,
        scheme: 'http',
        host,
        port,
        callees,
        place: manifest.placeOf(['metadata', 'annotations', AUTH_URL]),
      }
    })
}

/** The lookup of the host fails first, so the port of a call that has none does not matter. */
const ANY_PORT = 80

function unresolvedCallOf({ world }: Application, from: Member, link: PredictedConnection): readonly NamedCall[] {
  const { host, port = ANY_PORT, isSecret, protocol, configValue } = link.call
  if (isSecret || protocol === 'UDP' || isGuessWithoutPort(link.call) || isAddress(host) || isLoopback(host)) return []
  if (calledService(link) || serviceNamed(world, from.namespace, host) || isOutsideName(world, host)) return []
  const place = configValue.manifest.placeOf(configValue.path.map(String))
  return [{ from, scheme: undefined, host, port, callees: [], place, isTelemetry: isTelemetry(link) }]
}

const allLinksOf = memoize((index: ManifestIndex): readonly PredictedConnection[] =>
  index.workloads.flatMap((workload) => predictConnections(workload, [index])),
)

/** Each workload that loads a whole ConfigMap or file gets all of its addresses, and a NetworkPolicy may say which it uses. */
const isDeniedInBulk = ({ call, outcome }: PredictedConnection): boolean =>
  call.configValue.isLoadedInBulk === true && outcome.type === 'blocked'

export interface NamedCalls {
  readonly calls: readonly NamedCall[]
  /** The further calls that the lint `blocked-connection` reports: no other workload that loads their ConfigMap can make them. */
  readonly deniedInBulk: readonly NamedCall[]
  /** The further calls whose host is neither a Service nor a name outside the cluster. */
  readonly unresolved: readonly NamedCall[]
  /** Whether the container gets an address that only a Secret has. That call is left out, because the address may not be shown. */
  readonly hasSecretAddress: boolean
}

export function namedCallsOf(application: Application, from: Member): NamedCalls {
  if (SCRAPER.test(productOf(from.spec)?.profile.words[0] ?? ''))
    return { calls: [], deniedInBulk: [], unresolved: [], hasSecretAddress: false }
  const placed = { container: from.spec, path: from.path }
  const config = containerConfigOf(from.owner, placed, [application.index])
  const links = predictContainerConnections(from.owner, placed, [application.index]).filter(
    (one) => !isPassword(one) && !isUnexpandedPart(one.call.configValue, config),
  )
  const configured = links.filter((one) => !isDeniedInBulk(one)).flatMap((one) => callOf(application, from, one))
  const remote = oncePerService(application, [...authCalls(application, from), ...configured])
  return {
    calls: distinctBy([...remote, ...localCalls(application, from)], ({ host, port }) => `${host}:${port}`),
    deniedInBulk: links
      .filter((one) => isDeniedInBulk(one) && !isUsedByOtherWorkload(one, allLinksOf(application.index)))
      .flatMap((one) => callOf(application, from, one)),
    unresolved: links.flatMap((one) => unresolvedCallOf(application, from, one)),
    hasSecretAddress: links.some((link) => link.call.isSecret && !linkedAddressOf(link, application.index)),
  }
}

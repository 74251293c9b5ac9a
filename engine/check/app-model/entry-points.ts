/** Finds where requests enter the application, and chooses for each entry point a source of traffic that is served. */

import type { KubeObject } from '../../api/object.ts'
import { selectorOfLabels, selectorText } from '../../api/selector.ts'
import type { Service, ValidatingWebhookConfiguration } from '../../api/types.generated.ts'
import { hopsOf } from '../../cluster/traffic/graph/call-graph.ts'
import { destinationOfUrl } from '../../cluster/traffic/graph/destination.ts'
import { publishedEntryOf } from '../../cluster/traffic/graph/entries.ts'
import { distinctBy, unique } from '../../std/lists.ts'
import { seconds } from '../../std/time.ts'
import type { TrafficSource } from '../../traffic/settings.ts'
import {
  ANY_HOST,
  hostOf,
  publishedAddressesOf,
  type ServedPort,
  schemeOf,
  servedPortsOf,
  urlOf,
} from '../checks/programs/calls/addresses.ts'
import type { Member } from '../checks/programs/calls/members.ts'
import { type Application, membersAt } from '../checks/programs/calls/named-calls.ts'
import { requestPathOf } from '../checks/programs/calls/request-paths.ts'
import {
  answersUsers,
  failureOf,
  serversOf,
  unmodelledSettingsOf,
  workloadAt,
} from '../checks/programs/calls/route-tests.ts'
import { serviceBackends } from '../deploy/calls/resolve.ts'
import { describeUnmodelledSettings } from '../findings/checks/unmodelled-setting.ts'
import type { Place } from '../model/findings/finding.ts'
import { kindOf, nameOf, namespaceOf, titleOf } from '../model/objects/identity.ts'
import { isBatchWorkload, type Workload } from '../model/objects/workload.ts'
import type { EntryPoint } from '../model/risks/application-model.ts'
import { blockedProxyNote, unservedNote } from './unserved.ts'

/** Its `world` has the model's rules. */
export interface DescribedApplication extends Application {
  /** The containers whose rule has inferred calls. */
  readonly callers: ReadonlySet<Member>
}

export interface Entrances {
  readonly entryPoints: readonly EntryPoint[]
  readonly sources: readonly TrafficSource[]
  readonly notes: readonly string[]
}

interface Candidate {
  readonly entry: Omit<EntryPoint, 'source'>
  readonly source: TrafficSource
  /** The same requests, sent to the Service behind a proxy. */
  readonly direct?: readonly Candidate[]
}

/** In requests per second. It is too low to overload a server. */
const RATE = 10

/** For a cloud load balancer that sends to Pods directly. */
const ENDPOINT_DELAY = seconds(15)

function placeOf({ index }: Application, { kind, metadata }: KubeObject, workload: Workload): Place {
  const manifest =
    index.find(kind, metadata.namespace ?? '', metadata.name)?.manifest ??
    index.manifests.find(
      (one) => kindOf(one) === kind && nameOf(one) === metadata.name && namespaceOf(one) === metadata.namespace,
    )
  return (manifest ?? workload.manifest).place
}

function pathAt(
  application: DescribedApplication,
  first: Member,
  { service, port }: ServedPort,
  prefix: string,
): string {
  const servers = membersAt(application, first, `${service.metadata.name}:${port}`)
  const server = servers.find(({ owner }) => owner === first.owner) ?? first
  return requestPathOf(server, application.callers.has(server), prefix)
}

function typeOfService({ spec }: Service): EntryPoint['type'] {
  if (spec.type === 'LoadBalancer') return 'load-balancer'
  return spec.type === 'NodePort' ? 'node-port' : 'service'
}

/** A bare connection is the last resort, for a modelled server that has nothing at `/`. */
function serviceCandidates(application: DescribedApplication, first: Member, route: ServedPort): readonly Candidate[] {
  const { service, port } = route
  const host = hostOf(service.metadata)
  const { name } = service.metadata
  const place = placeOf(application, service, first.owner)
  const entry = { type: typeOfService(service), name: host, workload: first.workload, place }
  const urls = [urlOf(schemeOf(service, port), host, port, pathAt(application, first, route, '/')), `${host}:${port}`]
  return unique(urls).map((url) => ({ entry, source: { name, url, rate: RATE } }))
}

function publishedCandidates(
  application: DescribedApplication,
  first: Member,
  route: ServedPort,
): readonly Candidate[] {
  return publishedAddressesOf(application.world, route).flatMap(({ type, object, schemes, host, path }) => {
    const name = `${host === ANY_HOST ? object.metadata.name : host}${path.replace(/\/$/, '')}`
    const entry = { type, name, workload: first.workload, place: placeOf(application, object, first.owner) }
    const direct = serviceCandidates(application, first, route).map(({ source }) => ({ entry, source }))
    return unique([pathAt(application, first, route, path), path]).flatMap((requested) =>
      schemes.map((scheme) => {
        const source = { name: route.service.metadata.name, url: `${scheme}://${host}${requested}`, rate: RATE }
        return { entry, source, direct }
      }),
    )
  })
}

/** Ports for HTTP come first, and headless Services last. */
function routesOf({ world }: Application, { owner }: Member): readonly ServedPort[] {
  const rankOf = ({ service, port }: ServedPort): number =>
    (service.spec?.clusterIP === 'None' ? 2 : 0) + (schemeOf(service, port) ? 0 : 1)
  return servedPortsOf(world, owner).toSorted((one, other) => rankOf(one) - rankOf(other))
}

/** Avoids the settings of an assumed proxy with which no expectation could hold. A modelled controller stays on the route. */
function withModelledRoute({ world, index }: Application, chosen: Candidate, notes: string[]): Candidate {
  const settingsOf = ({ source }: Candidate) => unmodelledSettingsOf(world, source, index.manifests)
  const { entry, source, direct = [] } = chosen
  const isAssumed = publishedEntryOf(world, destinationOfUrl(source.url).host)?.type === 'assumed-proxy'
  if (!isAssumed) return chosen
  const settings = settingsOf(chosen)
  if (settings.some(({ type }) => type === 'pod-targets')) {
    notes.push(`The load balancer of ${entry.name} sends to Pods directly, and is assumed to take 15s to remove one.`)
    return { ...chosen, source: { ...source, endpointDelay: ENDPOINT_DELAY } }
  }
  const reason = describeUnmodelledSettings(settings)?.message
  const bypass = reason && direct.find((one) => answersUsers(world, one.source) && settingsOf(one).length === 0)
  if (bypass)
    notes.push(`Requests to ${entry.name} were sent straight to its Service, because on the real route ${reason}.`)
  return bypass || chosen
}

function exposedEntries(application: DescribedApplication, firsts: readonly Member[], notes: string[]): Candidate[] {
  const { world } = application
  const choose = (candidates: readonly Candidate[]): Candidate | undefined => {
    const [preferred] = candidates
    const direct = candidates.flatMap((one) => one.direct ?? [])
    const chosen = [...candidates, ...direct].find(({ source }) => answersUsers(world, source))
    const blocked = preferred && blockedProxyNote(world, preferred.source, preferred.entry.name)
    if (blocked) notes.push(blocked)
    else if (preferred && !chosen)
      notes.push(unservedNote(world, (direct[0] ?? preferred).source, preferred.entry.name))
    if (chosen && direct.includes(chosen))
      notes.push(`The traffic of ${chosen.entry.name} goes to the Service behind it, because its own URL fails.`)
    return chosen && withModelledRoute(application, chosen, notes)
  }
  const published = firsts.flatMap(
    (first) =>
      choose(routesOf(application, first).flatMap((one) => publishedCandidates(application, first, one))) ?? [],
  )
  const controllers = published
    .flatMap(({ source }) => hopsOf(world, source))
    .flatMap((hop) => (hop.type === 'proxy' && hop.listener ? workloadAt(hop.listener) : []))
  const balanced = firsts.flatMap((first) => {
    if (controllers.includes(first.workload)) return []
    const candidates = routesOf(application, first).flatMap((route) => serviceCandidates(application, first, route))
    const ofType = (type: EntryPoint['type']) => candidates.filter(({ entry }) => entry.type === type)
    // An Ingress often needs a node port for its own load balancer.
    const isPublished = published.some(({ entry }) => entry.workload === first.workload)
    return choose([...ofType('load-balancer'), ...(isPublished ? [] : ofType('node-port'))]) ?? []
  })
  return [...published, ...balanced]
}

/** A NetworkPolicy that keeps the nodes out may admit the server's own Pods. A single one proves nothing, because it can reach itself. */
function fromOwnPods(
  { world }: Application,
  { owner }: Member,
  candidates: readonly Candidate[],
): Candidate | undefined {
  if (owner.replicas < 2) return undefined
  const from = selectorText(selectorOfLabels(owner.labels))
  return candidates
    .filter(({ source }) => failureOf(world, source)?.reason === 'denied')
    .map(({ entry, source }) => ({ entry: { ...entry, isOwnClient: true }, source: { ...source, from } }))
    .find(({ source }) => answersUsers(world, source))
}

export function webhookEntryPoints({ index }: Application): readonly EntryPoint[] {
  const entryPoints = ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration']
    .flatMap((kind) => index.all<ValidatingWebhookConfiguration>(kind))
    .flatMap(({ object, manifest }) =>
      (object.webhooks ?? []).flatMap((webhook, position) => {
        const { namespace = '', name = '' } = webhook?.clientConfig?.service ?? {}
        const service = index.find<Service>('Service', namespace, name)
        const place = manifest.placeOf(['webhooks', String(position)])
        return (service ? serviceBackends(service, [index]) : [])
          .filter((backend) => !isBatchWorkload(backend))
          .map((backend) => ({
            type: 'webhook' as const,
            name: webhook.name,
            workload: titleOf(backend.manifest),
            place,
          }))
      }),
    )
  return distinctBy(entryPoints, ({ workload }) => workload)
}

/** Workloads behind one address share a source, and each source gets a name of its own. */
function entrancesOf(chosen: readonly Candidate[], notes: readonly string[]): Entrances {
  const sources = new Map<string, TrafficSource>()
  const names = new Set<string>()
  for (const { source } of distinctBy(chosen, (one) => one.source.url)) {
    let name = source.name
    for (let count = 2; names.has(name); count++) name = `${source.name}-${count}`
    names.add(name)
    sources.set(source.url, { ...source, name })
  }
  const entryPoints = chosen.map(({ entry, source }) => ({ ...entry, source: sources.get(source.url)!.name }))
  return { entryPoints, sources: [...sources.values()], notes }
}

/**
 * A workload with a Service that no request reaches has its clients elsewhere, so it gets a source too.
 * @param ordered The containers, each before those that it calls.
 * @param withoutUsers The workloads that only the API server or telemetry calls.
 */
export function inferredEntrances(
  application: DescribedApplication,
  ordered: readonly Member[],
  withoutUsers: ReadonlySet<string>,
): Entrances {
  const { world } = application
  const isServing = ({ isFirst, owner }: Member): boolean => isFirst && !isBatchWorkload(owner) && owner.replicas > 0
  const notes: string[] = []
  const chosen = exposedEntries(application, application.members.filter(isServing), notes)
  const reached = new Set(chosen.flatMap(({ source }) => serversOf(world, source).map(workloadAt)))
  for (const first of ordered.filter(isServing)) {
    if (reached.has(first.workload) || withoutUsers.has(first.workload)) continue
    const candidates = routesOf(application, first).flatMap((route) => serviceCandidates(application, first, route))
    const served =
      candidates.find(({ source }) => answersUsers(world, source)) ?? fromOwnPods(application, first, candidates)
    if (candidates[0] && !served) notes.push(unservedNote(world, candidates[0].source, candidates[0].entry.name))
    if (!served) continue
    if (served.entry.isOwnClient)
      notes.push(
        `A NetworkPolicy guards ${served.entry.name}, so its own Pods stand in for the clients that it admits.`,
      )
    chosen.push(served)
    for (const server of serversOf(world, served.source)) reached.add(workloadAt(server))
  }
  return entrancesOf(chosen, unique(notes))
}

/** The `traffic` of the Config. An entry point keeps the type and the name that it would have been inferred with. */
export function statedEntrances(application: DescribedApplication, stated: readonly TrafficSource[]): Entrances {
  const { world, members } = application
  const sources = stated.filter((source) => answersUsers(world, source))
  const entryPoints = sources.flatMap((source) => {
    const hops = hopsOf(world, source)
    const proxies = hops.flatMap((hop) => (hop.type === 'proxy' && hop.listener ? workloadAt(hop.listener) : []))
    const workload = serversOf(world, source)
      .map(workloadAt)
      .find((one) => !proxies.includes(one))
    const first = members.find((member) => member.workload === workload)
    if (!first) return []
    const { host } = destinationOfUrl(source.url)
    const inferred = routesOf(application, first)
      .flatMap((route) => [
        ...publishedCandidates(application, first, route),
        ...serviceCandidates(application, first, route),
      ])
      .find((one) => destinationOfUrl(one.source.url).host === host)
    const entry = { type: 'service' as const, name: host, workload: first.workload, place: first.owner.manifest.place }
    return { ...(inferred?.entry ?? entry), source: source.name }
  })
  const notes = stated.filter((source) => !sources.includes(source)).map((source) => unservedNote(world, source))
  return { entryPoints, sources, notes }
}

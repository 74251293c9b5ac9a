/**
 * Turns the worker's answers into a graph, with the words for what is broken. A card is an object, and a wire joins two of them.
 *
 * The worker answers two queries: the workloads with their symptoms, and the connections that it tries. The map shows symptoms, and
 * leaves every cause to the diagnosis, which the panel in `../why/` loads on demand.
 */
import { distinctBy } from '#engine/std/lists.ts'
import { nameIn } from '../../ui/cluster/object-names.ts'
import type { RouteView } from '../../ui/cluster/route-views.ts'
import type { ServiceView } from '../../ui/cluster/scene.ts'
import { isSystem } from '../../ui/cluster/system-namespaces.ts'
import { CLUSTER_DNS } from './cluster-health.ts'
import {
  type Access,
  type Connection,
  type MapConnections,
  type MapObjects,
  type MapPod,
  type ObjectName,
  objectId,
  type PassiveObject,
  podsOf,
  type SymptomType,
  serviceId,
  type Workload,
} from './model.ts'
import { failureText, fill, type MapStrings, symptomText } from './strings.ts'

interface CardBase extends ObjectName {
  readonly id: string
  /** Each is a short line of text. */
  readonly problems: readonly string[]
}

export interface RouteCard extends CardBase {
  readonly type: 'route'
  readonly route: RouteView
}

export interface ServiceCard extends CardBase {
  readonly type: 'service'
  /** Undefined for a backend that does not exist. */
  readonly service: ServiceView | undefined
  /** The Pods that it sends requests to, in words. Empty unless it leaves some out. */
  readonly reaches: string
  readonly access?: readonly Access[] | undefined
}

export interface WorkloadCard extends CardBase {
  readonly type: 'workload'
  readonly workload: Workload
  /** The Pod to ask "Why?" about, if only its connections fail. */
  readonly failingCaller: string | undefined
}

export interface ObjectCard extends CardBase, PassiveObject {
  readonly type: 'object'
}

export type Card = RouteCard | ServiceCard | WorkloadCard | ObjectCard

export interface Wire {
  readonly from: string
  readonly to: string
  /** From a route to a Service, from a Service to a workload, from a workload to a Service, or to or from an object of the topic. `access` is a call that a workload could try. */
  readonly type: 'backend' | 'endpoints' | 'call' | 'access' | 'reference'
  readonly state: 'ready' | 'unready' | 'failing' | 'blocked'
  readonly isFlowing?: boolean
  /** The RoleBinding or ClusterRoleBinding that it stands for. */
  readonly binding?: Card
}

export interface Graph {
  readonly cards: readonly Card[]
  readonly wires: readonly Wire[]
}

interface Inputs extends MapConnections {
  readonly objects: MapObjects
  readonly strings: MapStrings
}

/** A lost node and the control plane have their own places on the map, so their Pods do not count here. */
const breaksTheSystem = ({ kind, symptoms }: Workload): boolean =>
  kind !== 'Pod' && symptoms.some(({ type }) => type !== 'nodeLost')

/** Without the system's objects. Its broken workloads stay, unless help is withheld, and the cluster's DNS stays if it is the topic. */
export function withoutHealthySystem(objects: MapObjects, offersHelp = true): MapObjects {
  const { scene, workloads } = objects
  const subject = objects.details?.topic === 'dns' ? CLUSTER_DNS.key : ''
  const services = scene.services.filter((service) => !isSystem(service) || service.key === subject)
  const routes = scene.routes.filter((route) => !isSystem(route))
  const claims = scene.claims.filter((claim) => !isSystem(claim))
  return {
    ...objects,
    scene: { ...scene, services, routes, claims },
    workloads: workloads.filter(
      (workload) =>
        !isSystem(workload) || workload.services.includes(subject) || (offersHelp && breaksTheSystem(workload)),
    ),
  }
}

const between = ({ connections }: Inputs, from: string, to: string): Connection | undefined =>
  connections.find((connection) => connection.from === from && connection.to === to)

function routeCard(inputs: Inputs, route: RouteView): RouteCard {
  const id = objectId(route)
  const problems = route.backends.flatMap(({ key, problem }) => {
    const failure = between(inputs, id, serviceId(key))?.failure
    if (problem) return `${nameIn(key)} ${inputs.strings[problem]}`
    return failure ? failureText(nameIn(key), failure, inputs.strings) : []
  })
  const { kind, resource, key, name } = route
  return { type: 'route', id, kind, resource, key, name, route, problems }
}

const serviceName = (key: string) => ({
  type: 'service' as const,
  id: serviceId(key),
  kind: 'Service',
  resource: 'services',
  key,
  name: nameIn(key),
})

const workloadsBehind = ({ objects }: Inputs, { key }: ServiceView): readonly Workload[] =>
  objects.workloads.filter(({ services }) => services.includes(key))

/** A Service that leaves out some ready Pods of its workloads says which ones it reaches. */
function reachedText(inputs: Inputs, service: ServiceView): string {
  const ready = service.endpoints.filter((endpoint) => endpoint.ready).map(({ pod }) => pod)
  const pods = workloadsBehind(inputs, service).flatMap(podsOf)
  const total = pods.filter(({ health }) => health === 'ready').length
  const listed = new Set(service.endpoints.map(({ pod }) => pod))
  const isSubset = pods.some(({ key, health }) => health === 'ready' && !listed.has(key))
  if (!isSubset || ready.length === 0) return ''
  return ready.length === 1 ? nameIn(ready[0]!) : fill(inputs.strings.somePods, { count: ready.length, total })
}

const isStarting = ({ health, symptom }: MapPod): boolean => !symptom && (health === 'starting' || health === 'unready')

function serviceCard(inputs: Inputs, service: ServiceView): ServiceCard {
  const { strings } = inputs
  const workloads = workloadsBehind(inputs, service)
  const problems = workloads.flatMap((workload) => {
    const failure = between(inputs, serviceId(service.key), objectId(workload))?.failure
    return failure ? fill(strings.portClosed, { name: workload.name, port: failure.port }) : []
  })
  if (problems.length === 0 && inputs.isolated.includes(service.key)) problems.push(strings.isolated)
  for (const [about, symptom] of inputs.complaints)
    if (about === serviceId(service.key)) problems.push(symptomText(symptom, strings))
  if (service.isUnhealthy) {
    if (service.endpoints.some(({ ready }) => ready)) problems.push(strings.portUnknown)
    else if (workloads.length === 0) problems.push(strings.selectsNoPods)
    else if (!workloads.flatMap(podsOf).some(isStarting)) problems.push(strings.noReadyPods)
  }
  const access = inputs.access?.filter(({ to }) => to === serviceId(service.key))
  return { ...serviceName(service.key), service, problems, access, reaches: reachedText(inputs, service) }
}

/** A Service without endpoints says so itself, and its callers need not repeat it. */
function isExplainedByService({ objects }: Inputs, { to, failure }: Connection): boolean {
  const service = objects.scene.services.find(({ key }) => serviceId(key) === to)
  const hasNoEndpoint = service !== undefined && (service.isUnhealthy || service.endpoints.every(({ ready }) => !ready))
  return hasNoEndpoint && (failure?.reason === 'no-endpoints' || failure?.reason === 'refused')
}

const LOG_SYMPTOMS: ReadonlySet<SymptomType> = new Set(['logConnection', 'logForbidden', 'logFile', 'logToken'])

export const withoutLogs = (connections: MapConnections): MapConnections => ({
  ...connections,
  complaints: connections.complaints.filter(([, { type }]) => !LOG_SYMPTOMS.has(type)),
})

/** The calls that reach several Pods of this workload, although those share no data. That is its fault, and not the caller's. */
function dividedCalls({ connections, complaints }: Inputs, { services, desired }: Workload): readonly Connection[] {
  const callers = complaints.filter(([, { type }]) => type === 'serversDiffer').map(([caller]) => caller)
  const isCalled = ({ from, to }: Connection): boolean =>
    callers.includes(from) && services.some((key) => serviceId(key) === to)
  return desired > 1 ? connections.filter(isCalled) : []
}

function workloadCard(inputs: Inputs, workload: Workload): WorkloadCard {
  const { strings } = inputs
  const id = objectId(workload)
  const calls = inputs.connections.filter(({ from }) => from === id)
  const failed = calls.filter((call) => call.failure && !isExplainedByService(inputs, call))
  const divided = dividedCalls(inputs, workload).filter(({ from }) => from !== id)
  const isBlamedOnServer = inputs.objects.workloads.some(
    (other) => other !== workload && dividedCalls(inputs, other).some(({ from }) => from === id),
  )
  const logged = inputs.complaints
    .filter(([about]) => about === id)
    .map(([, symptom]) => symptom)
    .filter(({ type }) => type !== 'serversDiffer' || !isBlamedOnServer)
    // A container that is starting may log a failure and then succeed.
    .filter(({ type }) => !LOG_SYMPTOMS.has(type) || workload.symptoms.length > 0)
    .filter(({ type }) => type !== 'logConnection' || calls.every(({ failure }) => !failure))
  const problems = [
    ...[...workload.symptoms, ...logged].map((symptom) => symptomText(symptom, strings)),
    ...divided.map(() => strings.podsShareNoData),
    ...failed.map(({ host, failure }) =>
      failureText(failure!.reason === 'unknown-host' ? host! : `${host}:${failure!.port}`, failure!, strings),
    ),
  ]
  const { kind, resource, key, name } = workload
  return {
    type: 'workload',
    id,
    kind,
    resource,
    key,
    name,
    workload,
    problems: [...new Set(problems)],
    failingCaller: workload.symptoms.length === 0 ? (divided[0] ?? failed[0] ?? calls[0])?.pod : undefined,
  }
}

/** A claim that a Pod uses is drawn with that Pod's workload. */
function unusedClaims({ objects, strings }: Inputs): readonly ObjectCard[] {
  const pods = objects.workloads.flatMap(podsOf)
  const used = new Set(pods.flatMap(({ namespace, claims }) => claims.map(({ name }) => `${namespace}/${name}`)))
  return objects.scene.claims
    .filter(({ key }) => !used.has(key))
    .map((claim) => {
      const name = nameIn(claim.key)
      const object = { kind: 'PersistentVolumeClaim', resource: 'persistentvolumeclaims', key: claim.key, name }
      const problems = claim.isUnhealthy ? [symptomText({ type: 'claimUnbound', detail: name }, strings)] : []
      return { type: 'object', id: objectId(object), ...object, presence: 'stored', state: claim.phase, problems }
    })
}

const MAX_ACCESS_WIRES = 6

/** Each Service lists all workloads. Wires between all of them would hide the calls, so only a few that serve nothing get one. */
function accessWires(inputs: Inputs): readonly Wire[] {
  const clients = inputs.objects.workloads.filter(({ services }) => services.length === 0).map(objectId)
  const wires = (inputs.access ?? [])
    .map(
      ({ client, to, isAllowed }): Wire => ({
        from: objectId(client),
        to,
        type: 'access',
        state: isAllowed ? 'ready' : 'blocked',
      }),
    )
    .filter(({ from, to }) => clients.includes(from) && !between(inputs, from, to))
  return wires.length > MAX_ACCESS_WIRES ? [] : wires
}

function callState(failure: Connection['failure']): Wire['state'] {
  if (!failure) return 'ready'
  return failure.reason === 'denied' ? 'blocked' : 'failing'
}

function wiresOf(inputs: Inputs): readonly Wire[] {
  const { scene, workloads } = inputs.objects
  const backends = scene.routes.flatMap((route) =>
    route.backends.map(({ key, problem }): Wire => {
      const ends = { from: objectId(route), to: serviceId(key) }
      return {
        ...ends,
        type: 'backend',
        state: problem ? 'failing' : callState(between(inputs, ends.from, ends.to)?.failure),
      }
    }),
  )
  const endpoints = scene.services.flatMap((service) =>
    workloadsBehind(inputs, service).map((workload): Wire => {
      const ends = { from: serviceId(service.key), to: objectId(workload) }
      const pods = new Set(podsOf(workload).map(({ key }) => key))
      const isReady = service.hasUnreadEndpoints
        ? workload.ready > 0
        : service.endpoints.some(({ pod, ready }) => ready && pods.has(pod))
      const isClosed = between(inputs, ends.from, ends.to) !== undefined || service.isUnhealthy
      return { ...ends, type: 'endpoints', state: isReady ? (isClosed ? 'failing' : 'ready') : 'unready' }
    }),
  )
  const calls = workloads.flatMap((workload) =>
    inputs.connections
      .filter(({ from }) => from === objectId(workload))
      .flatMap(({ from, to, failure }): readonly Wire[] => {
        const isOwnService = workload.services.some((key) => serviceId(key) === to)
        return to && !isOwnService ? [{ from, to, type: 'call', state: callState(failure) }] : []
      }),
  )
  const failingLast = calls.toSorted((a, b) => Number(a.state !== 'ready') - Number(b.state !== 'ready'))
  const references = (inputs.objects.details?.references ?? []).map(
    ({ from, to, isBroken }): Wire => ({ from, to, type: 'reference', state: isBroken ? 'failing' : 'ready' }),
  )
  return [
    ...backends,
    ...endpoints,
    ...references,
    ...accessWires(inputs),
    ...new Map(failingLast.map((wire) => [`${wire.from} ${wire.to}`, wire])).values(),
  ]
}

/** Requests flow towards the workloads that serve them. Of several Services, those carry them that a sender is known to use. */
function withFlows({ objects }: Inputs, wires: readonly Wire[]): readonly Wire[] {
  const { workloads, senders, scene } = objects
  const trafficHosts = senders.map(({ host }) => host)
  const serving = new Set(workloads.filter((one) => podsOf(one).some(({ isServing }) => isServing)).map(objectId))
  const served = new Set(workloads.filter(({ services }) => services.length > 0).map(objectId))
  const open = wires.filter(({ state }) => state === 'ready')
  const last = open.filter(({ type, to }) => type === 'endpoints' && serving.has(to))
  const sends = ({ type, from }: Wire): boolean => {
    if (type === 'call') return serving.has(from) || !served.has(from)
    const hosts = scene.routes.find((route) => objectId(route) === from)?.hosts ?? []
    return hosts.some((host) => trafficHosts.includes(host))
  }
  const first = open.filter((wire) => last.some(({ from }) => from === wire.to) && sends(wire))
  const isUsed = ({ from }: Wire): boolean =>
    first.some(({ to }) => to === from) || trafficHosts.some((host) => host.split('.')[0] === nameIn(from))
  const used = last.filter((wire) => isUsed(wire) || !last.some((other) => other.to === wire.to && isUsed(other)))
  return wires.map((wire) => (first.includes(wire) || used.includes(wire) ? { ...wire, isFlowing: true } : wire))
}

export function graphOf(objects: MapObjects, connections: MapConnections, strings: MapStrings): Graph {
  const inputs = { ...connections, objects, strings }
  const { routes, services } = objects.scene
  const missing = routes.flatMap(({ backends }) => backends).filter(({ problem }) => problem === 'serviceMissing')
  const cards: readonly Card[] = [
    ...routes.map((route) => routeCard(inputs, route)),
    ...services.map((service) => serviceCard(inputs, service)),
    ...[...new Set(missing.map(({ key }) => key))].map((key) => ({
      ...serviceName(key),
      service: undefined,
      reaches: '',
      problems: [],
    })),
    ...objects.workloads.map((workload) => workloadCard(inputs, workload)),
    ...unusedClaims(inputs),
    ...(objects.details?.objects ?? []).map(
      (one): Card => ({ ...one, type: 'object', id: objectId(one), problems: [] }),
    ),
  ]
  const ids = new Set(cards.map(({ id }) => id))
  const wires = wiresOf(inputs).filter(({ from, to }) => ids.has(from) && ids.has(to))
  return { cards: distinctBy(cards, ({ id }) => id), wires: withFlows(inputs, wires) }
}

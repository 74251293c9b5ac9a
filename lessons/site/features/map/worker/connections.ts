/**
 * Tries the connections that the map draws as wires, along the routes of the cluster's network. It needs the code of the network
 * and of the programs, so it is a part of its own, which loads only when there is a Service.
 */
import { keyOf } from '#engine/api/object.ts'
import type { EndpointSlice, Ingress, Pod, Service } from '#engine/api/types.generated.ts'
import { hasPolicies } from '#engine/cluster/network.ts'
import { currentView, ingressControllerOf } from '#engine/cluster/traffic/graph/entries.ts'
import { type Client, type ConnectionShare, connectionsOf } from '#engine/cluster/traffic/routes/connections.ts'
import type { World } from '#engine/cluster/world.ts'
import { INGRESSES } from '#engine/controllers/ingress/ingress-class.ts'
import { type Complaint, parseComplaint } from '#engine/diagnosis/applications/complaints.ts'
import { connectionChains, likelyPortOf } from '#engine/diagnosis/applications/connections.ts'
import { dataDirectoryCause } from '#engine/diagnosis/applications/data-directory.ts'
import { destinationsOf } from '#engine/diagnosis/applications/destinations.ts'
import { type Program, programOf, recentLog } from '#engine/diagnosis/applications/program.ts'
import { isNamedForWrites, replicaSelectedCause } from '#engine/diagnosis/applications/replicas.ts'
import { revealsOwnSecret } from '#engine/diagnosis/applications/settings.ts'
import { podsMatching } from '#engine/diagnosis/lookup/selected-pods.ts'
import type { Inquiry } from '#engine/diagnosis/model/chain.ts'
import { topWorkloadOf } from '#engine/diagnosis/model/pod-owner.ts'
import { isInNetwork } from '#engine/diagnosis/requests/pods.ts'
import { getObject, listObjects, objectsByIndex } from '#engine/etcd/store.ts'
import { isPodActive, isPodReady, uidOnMachine } from '#engine/kinds/core/pod/pod-state.ts'
import { serviceBackendsOf } from '#engine/links/backends.ts'
import { groupBy } from '#engine/std/group-by.ts'
import { distinctBy } from '#engine/std/lists.ts'
import { hasSorted } from '#engine/std/sorted.ts'
import { isSystemNamespace } from '../../../ui/cluster/system-namespaces.ts'
import {
  type Access,
  type Connection,
  type ConnectionFailure,
  type MapConnections,
  objectId,
  type Symptom,
  type SymptomType,
  serviceId,
} from '../model.ts'
import type { Topic } from '../topics.ts'
import { objectNameOf } from './workloads.ts'

/** The Pods of a workload differ in little but their node, or in being the primary. */
const PODS_PER_WORKLOAD = 3
const MAX_WORKLOADS = 30
const MAX_SERVICES = 30

const workloadIdOf = (world: World, pod: Pod): string => objectId(objectNameOf(topWorkloadOf(world, pod)))

const clientOf = (pod: Pod): Client => ({ type: 'pod', machine: pod.spec.nodeName!, pod: uidOnMachine(pod) })

const canSend = (world: World, pod: Pod): boolean =>
  isPodActive(pod) && !hasSorted(world.faults.down, pod.spec.nodeName ?? '') && isInNetwork(world, pod)

function failureAmong(shares: readonly ConnectionShare[], port: number): ConnectionFailure | undefined {
  const failures = shares.flatMap(({ failure }) => failure ?? [])
  return failures[0] && { reason: failures[0].reason, isPartial: failures.length < shares.length, port }
}

const programsOf = (world: World, pod: Pod): readonly Program[] =>
  [...(pod.spec.initContainers ?? []), ...pod.spec.containers].flatMap(({ name }) => programOf(world, pod, name) ?? [])

/** A connection to it can still show that the name is unknown, or that the host is out of reach. */
const GUESSED_PORT = 80

const dependsOnPort = ({ failure }: ConnectionShare): boolean =>
  failure?.reason === 'refused' || failure?.reason === 'denied'

/** A setting may name a host that the program never calls, so an unknown host counts only if the program is known to need it. */
function callsOf(world: World, from: string, programs: readonly Program[]): readonly Connection[] {
  const attempts = programs.flatMap((program) =>
    destinationsOf(program)
      .filter(({ service, isCertain, failsSilently }) => service || isCertain || (failsSilently && !program.isReady))
      .map(({ host, service, port: knownPort = service && likelyPortOf(program, service) }) => {
        const { pod } = program
        const port = knownPort ?? GUESSED_PORT
        const shares = canSend(world, pod) ? connectionsOf(world, clientOf(pod), host, port) : []
        return { host, port, service, pod, shares: shares.filter((share) => knownPort || !dependsOnPort(share)) }
      }),
  )
  return [...groupBy(attempts, ({ host, port }) => `${host}:${port}`).values()].map((same) => {
    const { host, port, service, pod } = same.find(({ shares }) => shares.some(({ failure }) => failure)) ?? same[0]!
    const shares = same.flatMap((attempt) => attempt.shares)
    return {
      from,
      to: service && serviceId(keyOf(service)),
      host,
      pod: keyOf(pod),
      failure: failureAmong(shares, port),
    }
  })
}

function symptomOfComplaint(program: Program, complaint: Complaint): Symptom | undefined {
  const shown = (name = ''): string => (revealsOwnSecret(program, name) ? '' : name)
  switch (complaint.type) {
    case 'connection':
      return { type: 'logConnection', detail: shown(complaint.host) }
    case 'forbidden':
      return { type: 'logForbidden' }
    case 'login':
      return { type: 'loginRefused' }
    case 'database':
      return { type: 'databaseMissing' }
    case 'no-token':
      return { type: 'logToken' }
    case 'file':
      return { type: 'logFile', detail: `${shown(complaint.path)} ${complaint.words}`.trim() }
    default:
      return undefined
  }
}

/** The log of a container that is ready may tell of a failure that has passed. */
function complaintOf(programs: readonly Program[]): Symptom | undefined {
  const symptoms = programs
    .filter(({ isReady }) => !isReady)
    .flatMap((program) =>
      recentLog(program)
        .flatMap((line) => parseComplaint(line) ?? [])
        .flatMap((complaint) => symptomOfComplaint(program, complaint) ?? []),
    )
  return symptoms[0]
}

const DATABASE_SYMPTOMS: Readonly<Record<string, SymptomType>> = {
  'app-credential-newline': 'loginRefused',
  'app-credential-differs': 'loginRefused',
  'app-credential-encoded': 'loginRefused',
  'observed-stray-characters': 'loginRefused',
  'observed-not-expanded': 'loginRefused',
  'observed-forward-reference': 'loginRefused',
  'observed-undefined-reference': 'loginRefused',
  'app-password-from-first-start': 'loginRefused',
  'app-database-missing': 'databaseMissing',
  'app-independent-servers': 'serversDiffer',
  'app-variable-overridden': 'messagesUnread',
}

/** What a program that is ready gets from a database that it can reach. The inquiry follows nothing, so it finds no deeper cause. */
function databaseSymptomOf(program: Program | undefined): Symptom | undefined {
  if (!program) return undefined
  if (dataDirectoryCause(program)?.cause.type === 'app-other-data-directory') return { type: 'databaseEmpty' }
  const inquiry: Inquiry = { world: program.world, asked: { type: 'cluster' }, follow: () => [] }
  const complaints = recentLog(program).flatMap((line) => parseComplaint(line) ?? [])
  const [chain] = connectionChains(inquiry, program, complaints)
  const type = chain && DATABASE_SYMPTOMS[chain[0]!.cause.type]
  return type && { type }
}

interface Target {
  readonly pod: Pod
  readonly ports: readonly number[]
}

/** One ready endpoint of each workload behind a Service, with its TCP ports. */
function targetsOf(world: World, serviceKey: string): readonly Target[] {
  const { store } = world.server
  const slices = objectsByIndex(store, 'endpointslices.discovery.k8s.io', 'service', serviceKey)
  const targets = (slices as readonly EndpointSlice[]).flatMap(({ endpoints, ports }) =>
    (endpoints ?? []).flatMap(({ targetRef, conditions }) => {
      const pod = getObject(store, 'pods', `${targetRef?.namespace}/${targetRef?.name}`)
      const numbers = (ports ?? []).flatMap(({ port, protocol }) => (protocol === 'TCP' && port ? port : []))
      return pod?.status?.podIP && conditions?.ready && numbers.length > 0 ? [{ pod, ports: numbers }] : []
    }),
  )
  return distinctBy(targets, ({ pod }) => workloadIdOf(world, pod))
}

/** Set if the connections to all of the target's ports fail for this reason. */
function failureAt(world: World, client: Client, { pod, ports }: Target, reason: ConnectionFailure['reason']) {
  const failures = ports.map((port) => failureAmong(connectionsOf(world, client, pod.status!.podIP!, port), port))
  return failures.every((failure) => failure?.reason === reason) ? failures[0] : undefined
}

/** No NetworkPolicy stands between a node and its own Pods. */
const closedPorts = (world: World, service: Service): readonly Connection[] =>
  targetsOf(world, keyOf(service)).flatMap((target) => {
    const failure = failureAt(world, { type: 'node', machine: target.pod.spec.nodeName! }, target, 'refused')
    return failure ? [{ from: serviceId(keyOf(service)), to: workloadIdOf(world, target.pod), failure }] : []
  })

function blockedBackends(world: World, ingress: Ingress): readonly Connection[] {
  const controller = ingressControllerOf(world, currentView(world), ingress)
  const labels = controller?.spec.selector.matchLabels ?? {}
  const proxy = podsMatching(world, controller?.metadata.namespace ?? '', labels).find(isPodReady)
  if (!proxy || !canSend(world, proxy)) return []
  const from = objectId({ resource: INGRESSES, key: keyOf(ingress) })
  return serviceBackendsOf(ingress).flatMap(({ namespace, name }) => {
    const [target] = targetsOf(world, `${namespace}/${name}`)
    const failure = target && failureAt(world, clientOf(proxy), target, 'denied')
    return failure ? [{ from, to: serviceId(`${namespace}/${name}`), failure }] : []
  })
}

/** The only client may be a workload that has no Pod to try at the moment. */
const hasAbsentClients = ({ server: { store } }: World, namespace: string | undefined): boolean =>
  listObjects(store, 'cronjobs.batch', namespace).length > 0 ||
  listObjects(store, 'deployments.apps', namespace).some(({ spec, status }) => spec.replicas && !status?.readyReplicas)

function isIsolated(world: World, service: Service, clients: readonly Pod[]): boolean {
  const [target] = targetsOf(world, keyOf(service))
  if (!target || hasAbsentClients(world, service.metadata.namespace)) return false
  const others = clients.filter((pod) => workloadIdOf(world, pod) !== workloadIdOf(world, target.pod))
  return others.length > 0 && others.every((pod) => failureAt(world, clientOf(pod), target, 'denied'))
}

/** A workload is allowed if it gets through to one of the ports. If it fails for another reason than a policy, nothing is known. */
function accessOf(world: World, services: readonly Service[], pods: readonly Pod[]): readonly Access[] {
  const senders = pods.filter((pod) => !pod.spec.hostNetwork && canSend(world, pod))
  const clients = distinctBy(senders, (pod) => workloadIdOf(world, pod)).slice(0, MAX_WORKLOADS)
  return services.flatMap((service) => {
    const targets = targetsOf(world, keyOf(service))
    const own = targets.map(({ pod }) => workloadIdOf(world, pod))
    return clients.flatMap((sender) => {
      const client = objectNameOf(topWorkloadOf(world, sender))
      if (own.includes(objectId(client))) return []
      const reasons = targets
        .flatMap(({ pod, ports }) =>
          ports.flatMap((port) => connectionsOf(world, clientOf(sender), pod.status!.podIP!, port)),
        )
        .map(({ failure }) => failure?.reason)
      const isAllowed = reasons.some((reason) => reason === undefined || reason === 'refused')
      return isAllowed || reasons.includes('denied') ? [{ client, to: serviceId(keyOf(service)), isAllowed }] : []
    })
  })
}

export function mapConnectionsOf(world: World, topic?: Topic): MapConnections {
  const { store } = world.server
  const isOwn = ({ metadata }: Pod | Service): boolean => !isSystemNamespace(metadata.namespace)
  const pods = listObjects(store, 'pods').filter(({ metadata }) => !metadata.deletionTimestamp)
  const services = listObjects(store, 'services').filter(isOwn).slice(0, MAX_SERVICES)
  const workloads = [...groupBy(pods.filter(isOwn), (pod) => workloadIdOf(world, pod))]
    .slice(0, MAX_WORKLOADS)
    .map(([id, all]) => {
      const tried = all.toSorted((a, b) => Number(isPodReady(a)) - Number(isPodReady(b))).slice(0, PODS_PER_WORKLOAD)
      return { id, programs: tried.flatMap((pod) => programsOf(world, pod)) }
    })
  const ingresses = hasPolicies(world) ? (listObjects(store, INGRESSES) as readonly Ingress[]) : []
  const connections = [
    ...workloads.flatMap(({ id, programs }) => callsOf(world, id, programs)),
    ...services.flatMap((service) => closedPorts(world, service)),
    ...ingresses.flatMap((ingress) => blockedBackends(world, ingress)),
  ]
  const senders = hasPolicies(world) ? pods.filter((pod) => !pod.spec.hostNetwork && canSend(world, pod)) : []
  const clients = distinctBy(senders, (pod) => workloadIdOf(world, pod))
  const uncalled = services.filter((service) => connections.every(({ to }) => to !== serviceId(keyOf(service))))
  const ofWorkloads = workloads.flatMap(({ id, programs }) => {
    const symptom = complaintOf(programs) ?? databaseSymptomOf(programs.find(({ isReady }) => isReady))
    return symptom ? [[id, symptom] as const] : []
  })
  const ofServices = services
    .filter((service) => isNamedForWrites(service) && replicaSelectedCause(world, service))
    .map((service) => [serviceId(keyOf(service)), { type: 'writesRefused' }] as const)
  return {
    connections,
    ...(topic === 'policies' && { access: accessOf(world, services, pods.filter(isOwn)) }),
    isolated: uncalled.filter((service) => clients.length > 0 && isIsolated(world, service, clients)).map(keyOf),
    complaints: [...ofWorkloads, ...ofServices],
  }
}

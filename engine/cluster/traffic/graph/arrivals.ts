/** Where the connections of users and of assumed proxies arrive. */
import { matchesLabels, matchesSelector, selectorOfLabels } from '../../../api/selector.ts'
import { isSelectorError, parseSelector } from '../../../api/selector-parser.ts'
import type { Node, Pod, Service } from '../../../api/types.generated.ts'
import type { View } from '../../../client/controller.ts'
import type { UpstreamServer } from '../../../controllers/ingress/backends.ts'
import { isNodeReady } from '../../../kinds/core/node/node.ts'
import { isPodReady } from '../../../kinds/core/pod/pod-state.ts'
import { workloadOf } from '../../../kinds/core/pod/workload-title.ts'
import { UNREACHABLE_AFTER_MILLIS } from '../../../node/network/trace.ts'
import { readySandbox } from '../../../node/runtime/cri.ts'
import { getSorted, hasSorted, sortedValues } from '../../../std/sorted.ts'
import { networkDelayOf } from '../../faults/network-delay.ts'
import { CONNECT_TIMEOUT, isAddress } from '../../network.ts'
import { isJoiningOrLeaving } from '../../node-pools/joining.ts'
import { linkName, type World } from '../../world.ts'
import { allFail, type ConnectionShare, delayedBy, mixEvenly } from '../routes/connection-share.ts'
import { connectionsOf } from '../routes/connections.ts'
import { serviceNamed } from '../routes/host-names.ts'
import { storedPodOf } from '../routes/inputs.ts'
import type { GraphBuilder } from './builder.ts'
import { type AssumedProxy, currentView, type Entry, objectTitle, type ProxyWorkload } from './entries.ts'
import { type Caller, expandedRecord, listenerIn, runningMachines } from './listeners.ts'
import { isolatedBackendOf, type PodEndpoint } from './proxy-policies.ts'

type Connections = readonly ConnectionShare[]

/** A connection that has found its way to the node of a Pod. `owner` names a Pod that is gone. */
export function connectionAtNode(
  world: World,
  { address, port, pod, node }: UpstreamServer & { readonly pod: string; readonly node: string },
  owner: string,
): ConnectionShare {
  const machine = getSorted(world.machines, node)
  const stored = machine && getSorted(machine.pods, pod)
  const subject = stored ? workloadOf(stored.pod) : owner
  const unreachable = { share: 1, pod, failure: { reason: 'unreachable', subject } } as const
  if (!machine || hasSorted(world.faults.down, node)) return { ...unreachable, delay: CONNECT_TIMEOUT }
  const record = stored && expandedRecord(stored)
  if (!record || !readySandbox(record.runtime)) return { ...unreachable, delay: UNREACHABLE_AFTER_MILLIS }
  if (!listenerIn(machine, record, port, address))
    return { share: 1, delay: 0, pod, failure: { reason: 'refused', subject } }
  return { share: 1, delay: 0, pod, reached: { machine: node, pod, port, remote: '', local: `${address}:${port}` } }
}

/** A connection from outside straight to a Pod, before any NetworkPolicy is applied. */
function directConnection(world: World, server: UpstreamServer, owner: string): ConnectionShare {
  const { pod, node } = server
  if (pod === undefined || node === undefined) return { share: 1, delay: 0, isExternal: true }
  const stored = storedPodOf(world, node, pod)
  const subject = stored ? workloadOf(stored.pod) : owner
  if (hasSorted(world.faults.cutLinks, linkName(['outside', node])))
    return { share: 1, delay: CONNECT_TIMEOUT, pod, failure: { reason: 'unreachable', subject } }
  const connection = connectionAtNode(world, { ...server, pod, node }, owner)
  if (connection.failure) return connection
  return delayedBy(connection, networkDelayOf(world, undefined, connection.reached), {
    reason: 'slow-network',
    subject,
  })
}

function connectionsFromNodes(world: World, host: string, port: number): Connections {
  const machines = runningMachines(world)
  if (machines.length === 0) return allFail({ reason: 'unreachable', subject: host })
  // A node that is still joining has no routes to the Pods.
  const view = currentView(world)
  const ready = machines.filter(({ name }) => {
    const node = view.get<Node>('nodes', name)
    return node && isNodeReady(node) && !isJoiningOrLeaving(world, name)
  })
  const clients = ready.length > 0 ? ready : machines
  return mixEvenly(clients.map(({ name }) => connectionsOf(world, { type: 'node', machine: name }, host, port)))
}

/** A proxy that sends to a cluster IP reaches the same Pods as a node does, but the policies that keep a node out need not apply to it. */
function endpointBehind(world: World, { pod, sent }: ConnectionShare): PodEndpoint | undefined {
  const node = runningMachines(world).find(({ pods }) => pod !== undefined && hasSorted(pods, pod))?.name
  if (pod === undefined || node === undefined || !sent) return undefined
  return { node, pod, address: sent.packet.destination, port: sent.packet.destinationPort }
}

export function connectionsOfAssumedProxy(
  { world, onHop }: GraphBuilder,
  proxy: AssumedProxy,
  server: UpstreamServer,
  owner: string,
): Connections {
  const withPolicies = (endpoint: PodEndpoint | undefined, otherwise: ConnectionShare): ConnectionShare => {
    const backend = endpoint && isolatedBackendOf(world, proxy, endpoint)
    if (!backend) return otherwise
    onHop?.({ type: 'isolated-backend', backend })
    const { share } = otherwise
    if (backend.decision.admits === 'none')
      return {
        share,
        delay: CONNECT_TIMEOUT,
        pod: endpoint.pod,
        failure: { reason: 'denied', subject: backend.workload },
      }
    return otherwise.failure?.reason === 'denied' ? { ...directConnection(world, endpoint, owner), share } : otherwise
  }
  const { address, port, pod, node } = server
  if (server.isClusterIp || address.includes('.svc'))
    return connectionsFromNodes(world, address, port).map((one) => withPolicies(endpointBehind(world, one), one))
  const endpoint = pod === undefined || node === undefined ? undefined : { address, port, pod, node }
  return [withPolicies(endpoint, directConnection(world, server, owner))]
}

const hostOfService = ({ metadata }: Service): string => `${metadata.name}.${metadata.namespace}.svc`

const isExposed = ({ spec }: Service): boolean => spec.type === 'LoadBalancer' || spec.type === 'NodePort'

export const isReadyEndpoint = (pod: Pod): boolean => isPodReady(pod) && !pod.metadata.deletionTimestamp

/** The Service through which users reach a controller. */
export function exposingServiceOf(view: View, workload: ProxyWorkload, port: number): Service | undefined {
  const { template } = workload.spec
  const isInFront = ({ spec }: Service) =>
    spec.selector &&
    matchesLabels(selectorOfLabels(spec.selector), template.metadata?.labels) &&
    spec.ports?.some((servicePort) => servicePort.port === port || servicePort.nodePort === port)
  return view.list<Service>('services', workload.metadata.namespace).filter(isExposed).find(isInFront)
}

/** Without a Service that is exposed, users are assumed to be spread over the ready Pods, as over host ports. */
function connectionsToController(world: World, workload: ProxyWorkload, port: number): Connections {
  const view = currentView(world)
  const { namespace } = workload.metadata
  const { selector } = workload.spec
  const service = exposingServiceOf(view, workload, port)
  if (service) return connectionsOf(world, { type: 'outside' }, hostOfService(service), port)
  const subject = objectTitle(workload)
  const endpoints = view
    .list<Pod>('pods', namespace)
    .filter((pod) => matchesSelector(selector, pod.metadata.labels) && isReadyEndpoint(pod))
    .map(({ metadata, spec, status }) => ({ address: status!.podIP!, port, pod: metadata.uid, node: spec.nodeName }))
  if (endpoints.length === 0) return allFail({ reason: 'no-endpoints', subject })
  return mixEvenly(endpoints.map((endpoint) => [directConnection(world, endpoint, subject)]))
}

/** A name that nothing in the cluster has is never assumed to answer: the Ingress that had it may have been deleted. */
export function connectionsOfUsers(
  world: World,
  entry: Exclude<Entry, AssumedProxy> | undefined,
  host: string,
  port: number,
): Connections {
  if (entry?.type === 'controller') return connectionsToController(world, entry.workload, port)
  if (!entry) {
    const isInCluster = isAddress(host) || serviceNamed(world, 'default', host)
    return isInCluster ? connectionsFromNodes(world, host, port) : allFail({ reason: 'unknown-host', subject: host })
  }
  const { type, ports } = entry.service.spec
  const name = hostOfService(entry.service)
  const isFromOutside = type === 'LoadBalancer' || ports?.some(({ nodePort }) => nodePort === port)
  return isFromOutside ? connectionsOf(world, { type: 'outside' }, name, port) : connectionsFromNodes(world, name, port)
}

/** For each Pod that matches, a regular container that runs and is not its mesh proxy. */
export function callersMatching(world: World, labelSelector: string): readonly Caller[] {
  const selector = parseSelector(labelSelector)
  if (isSelectorError(selector)) return []
  return runningMachines(world).flatMap((machine) =>
    sortedValues(machine.pods).flatMap((stored) => {
      if (!matchesLabels(selector, stored.pod.metadata.labels)) return []
      const record = expandedRecord(stored)
      const container = record.runtime.containers.find(
        ({ state, kind, standIn }) => state === 'running' && kind !== 'init' && !standIn?.rule?.meshProxy,
      )
      return container ? { machine, record, container } : []
    }),
  )
}

/**
 * Finds the connections that no NetworkPolicy prevents, among those that cannot be tried. A client that has no Pod, or that cannot resolve
 * the name of the destination, fails to connect, but that proves no isolation. Neither does an error from the server.
 *
 * A ban on `db:5432` therefore also means that Service for clients in other namespaces, and a stand-in may listen on
 * any port unless its image rule has `listens`. The connections of a Pod to itself, and those from the cluster's agents
 * on its node, do not count, because no policy can prevent them.
 *
 * A ban on a `HOST:PORT` outside the cluster is broken if no egress rule stops the connection. If the host is a name,
 * and a rule allows only some public addresses, the verdict is `undecided`.
 */

import type { NetworkPolicy, Pod } from '../../api/types.generated.ts'
import { isAddress } from '../../cluster/network.ts'
import { hostAddresses } from '../../cluster/traffic/routes/host-names.ts'
import { lookUpOnce } from '../../cluster/traffic/routes/lookups.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { labelsText } from '../../diagnosis/requests/pods.ts'
import {
  ANY_POD_ADDRESS,
  denialsOf,
  POLICIES,
  type PolicyConnection,
} from '../../diagnosis/requests/policies/denials.ts'
import { connectionIn } from '../../diagnosis/requests/policies/in-cluster.ts'
import { listObjects } from '../../etcd/store.ts'
import { workloadOf } from '../../kinds/core/pod/workload-title.ts'
import type { Packet } from '../../node/network/packet.ts'
import { lazyTable } from '../../std/cache.ts'
import { distinctBy } from '../../std/lists.ts'
import { type ClusterView, isVisible } from '../functions/objects.ts'
import type { UnknownInput } from '../problems/unknown-input.ts'
import { type Matcher, matcherFor, onlyExcludes, type Selection } from '../selection.ts'
import { hasNetwork, isNodeAgent, isUrl, parseDestination } from './connections.ts'
import { distinctionsOf } from './ends.ts'
import { knownClientsIn, newClientsOf, type PossibleClient } from './possible-clients.ts'
import { intendedTargetsOf, isOutsideHost, type Target, targetsOf } from './targets.ts'

export interface OpenPath {
  readonly client: PossibleClient
  /** Undefined outside the cluster. */
  readonly server: Pod | undefined
  readonly connection: PolicyConnection
}

export interface OpenPaths {
  readonly paths: readonly OpenPath[]
  /** Why there may be others. */
  readonly unknown?: UnknownInput | undefined
  /** The title of a workload to which a path would be open if it were ready and listened. */
  readonly failingServer?: string
}

function pathTo(world: World, client: PossibleClient, { server, address, port }: Target): OpenPath | undefined {
  const { pod, newNamespaceLabels } = client
  if (pod === server) return undefined
  const packet = {
    protocol: 'tcp',
    source: pod.status?.podIP ?? ANY_POD_ADDRESS,
    destination: address,
    destinationPort: port,
  } as Packet
  const stored = connectionIn(world, { packet, source: pod, target: server, dialedPort: port })
  const connection = newNamespaceLabels
    ? { ...stored, source: { ...stored.source!, namespaceLabels: newNamespaceLabels } }
    : stored
  // A Pod always accepts connections from the network of its own node.
  const mayShareNode = pod.spec.hostNetwork && [undefined, server?.spec.nodeName].includes(pod.spec.nodeName)
  return mayShareNode || denialsOf(connection).length === 0 ? { client, server, connection } : undefined
}

/** The simulated network has tried this client. A request, unlike a connection, is not tried again by address if its lookup fails. */
function wasTried(world: World, pod: Pod, text: string, { server, isClosedByGuess }: Target): boolean {
  const { host } = parseDestination(text)
  if (!server || isClosedByGuess || isNodeAgent(pod) || !hasNetwork(world, pod)) return false
  if (!isUrl(text)) return hostAddresses(world, pod.metadata.namespace!, host).length > 0
  return Boolean(lookUpOnce(world, { type: 'pod', machine: pod.spec.nodeName!, pod: pod.metadata.uid }, host)?.length)
}

const PRIVATE_ADDRESS = /^(10|172\.(1[6-9]|2\d|3[01])|192\.168|169\.254)\./

/** The address of an outside host is unknown, so it may lie in any public range that a policy allows. */
function mayBeInAllowedRange(world: World, clients: readonly PossibleClient[], port: number): boolean {
  const rules = (listObjects(storeOf(world), POLICIES) as readonly NetworkPolicy[]).flatMap(
    ({ spec }) => spec.egress ?? [],
  )
  return distinctionsOf(rules.flatMap(({ to = [] }) => to))
    .cidrs.map((cidr) => cidr.split('/')[0]!)
    .some(
      (address) =>
        isAddress(address) &&
        !PRIVATE_ADDRESS.test(address) &&
        clients.some((client) => pathTo(world, client, { address, port })),
    )
}

function pathsOfNewClients(world: World, selection: Selection, targets: readonly Target[]): OpenPaths {
  // A new namespace has no egress rules, so only a ban for one namespace can keep new Pods from leaving the cluster.
  const distinctTargets = distinctBy(
    targets.filter(({ server }) => server || selection.namespace !== undefined),
    ({ server, port }) => `${port} ${server?.metadata.namespace} ${labelsText(server?.metadata.labels)}`,
  )
  for (const target of distinctTargets) {
    const clients = newClientsOf(world, selection, target.server)
    if (!clients) return { paths: [], unknown: { type: 'too-many-clients', selector: selection.selector } }
    for (const client of clients) {
      const path = pathTo(world, client, target)
      if (path) return { paths: [path] }
    }
  }
  return { paths: [] }
}

function selectedClientsIn(view: ClusterView, selection: Selection): readonly PossibleClient[] {
  const isSelected = matcherFor(selection) as Matcher
  // The cluster's own components count only if the selector names them.
  const namesClients = !onlyExcludes(selection)
  return knownClientsIn(view.world).filter(
    ({ pod, object }) => isSelected(pod) && (namesClients || isVisible(view, object!)),
  )
}

/**
 * One path for each client that the policies let through to a target. A Pod that no workload describes is given only if there is no other
 * example. `findTargets` takes the namespace of a client.
 */
export function pathsToTargets(
  view: ClusterView,
  selection: Selection,
  findTargets: (namespace: string) => readonly Target[],
  isExcused: (pod: Pod, target: Target) => boolean = () => false,
): OpenPaths {
  const { world } = view
  const targetsFrom = lazyTable(findTargets)
  const paths = selectedClientsIn(view, selection).flatMap((client) =>
    targetsFrom(client.pod.metadata.namespace!)
      .filter((target) => !isExcused(client.pod, target))
      .flatMap((target) => pathTo(world, client, target) ?? [])
      .slice(0, 1),
  )
  return paths.length > 0
    ? { paths }
    : pathsOfNewClients(world, selection, targetsFrom(selection.namespace ?? 'default'))
}

/** `hasAnswered`: the requests that were tried got an error from the server, so their failure shows nothing. */
export function openPathsIn(view: ClusterView, text: string, selection: Selection, hasAnswered = false): OpenPaths {
  const { world } = view
  const destination = parseDestination(text)
  const targetsFrom = lazyTable((namespace: string) => targetsOf(world, namespace, destination))
  const wasKeptOut = (pod: Pod, target: Target): boolean => !hasAnswered && wasTried(world, pod, text, target)
  const open = pathsToTargets(view, selection, targetsFrom, wasKeptOut)
  if (open.paths.length > 0 || open.unknown) return open
  if (
    isOutsideHost(world, destination.host) &&
    mayBeInAllowedRange(world, selectedClientsIn(view, selection), destination.port)
  )
    return { paths: [], unknown: { type: 'external-host', destination: text } }
  const [ifServing] = pathsToTargets(view, selection, (namespace) =>
    targetsFrom(namespace).length > 0 ? [] : intendedTargetsOf(world, namespace, destination),
  ).paths
  return ifServing ? { paths: [], failingServer: workloadOf(ifServing.server!) } : open
}

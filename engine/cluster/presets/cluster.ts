/**
 * Builds a cluster in the state after `kubeadm init` and `kubeadm join`. The control plane runs outside the nodes, as
 * in a managed cluster; kubeadm.ts builds clusters that run it in static Pods.
 *
 * Left out: kube-proxy and Flannel as DaemonSets (they are built into each machine).
 */

import type { Draft } from '../../api/object.ts'
import { isFailure } from '../../api/status.ts'
import { SERVICE_NAME_LABEL, SKIP_MIRROR_LABEL } from '../../api/well-known-names.ts'
import { SERVER_HOST, SERVER_PORT } from '../../apiserver/address.ts'
import type { User } from '../../apiserver/request.ts'
import { type ApiServer, newApiServer } from '../../apiserver/server.ts'
import { newControllerState } from '../../client/informer.ts'
import { CONTROLLER_SETTINGS, type ControllerSettings } from '../../client/rate-limit.ts'
import type { Cloud } from '../../controllers/cloud/provider.ts'
import { controllers } from '../../controllers/index.ts'
import { emptyStore } from '../../etcd/store.ts'
import { componentVersionsOf } from '../../images/registry/releases.ts'
import { corednsObjects } from '../../node/kubeadm/coredns.ts'
import { type MachineSpecification, newMachine } from '../../node/machine-state.ts'
import { newScheduler } from '../../scheduler/scheduler.ts'
import { emptyAgenda } from '../../std/agenda.ts'
import { drawForSeed } from '../../std/draw.ts'
import { parseIpv4 } from '../../std/ipv4.ts'
import { KUBERNETES_VERSION, minorOf, UNSTATED_VERSION } from '../../std/kubernetes-version.ts'
import { inOneLeaf, setSorted, sortedFrom, sortedKeys } from '../../std/sorted.ts'
import type { Millis } from '../../std/time.ts'
import { send } from '../send.ts'
import { newTerminal } from '../terminal/terminal.ts'
import { dispatchWatchEvents, SHARED_INFORMERS, sendWatchEvents } from '../watch-dispatch.ts'
import { NO_FAULTS, scheduleFact, type World } from '../world.ts'

export interface ClusterOptions {
  readonly seed?: number
  /** See `World`. Defaults to the simulated version. */
  readonly kubernetesVersion?: string | undefined
  /** The release that kubeadm has installed, which decides the version of CoreDNS. Defaults to `kubernetesVersion`. */
  readonly installedVersion?: string
  readonly machines?: readonly MachineSpecification[]
  /** Whether to install CoreDNS. Defaults to true. */
  readonly addons?: boolean
  readonly controllerSettings?: ControllerSettings
  /** Files in the user's home directory. */
  readonly files?: Readonly<Record<string, string>>
  /** The start time. Defaults to 0, which is `EPOCH`. */
  readonly now?: Millis
  /** The cloud provider. */
  readonly cloud?: Cloud
  /** The controllers and other components that never start. */
  readonly disabled?: readonly string[]
}

/** The host number of the first node IP. The API server has the one before it. */
const FIRST_ADDRESS = 3

export const nodeAddress = (index: number): string =>
  `172.18.${(index + FIRST_ADDRESS) >> 8}.${(index + FIRST_ADDRESS) & 255}`

/** The inverse of `nodeAddress`. */
export const nodeIndex = (address: string): number => (parseIpv4(address)! & 0xffff) - FIRST_ADDRESS

/** `node-1`, `node-2`, …, with 2 CPUs and 4 GiB each by default. */
export const nodes = (count: number, each: Partial<MachineSpecification> = {}): readonly MachineSpecification[] =>
  Array.from({ length: count }, (_, index) => ({
    memoryBytes: 4 * 1024 ** 3,
    ...each,
    name: `node-${index + 1}`,
    address: nodeAddress(index),
  }))

/** Revisions reserved for bootstrap objects, which are created lazily. */
const RESERVED_REVISIONS = 250

/** A new API server with an empty store. */
export const firstServer = (now: Millis, disabled: readonly string[] = []): ApiServer =>
  newApiServer(
    { ...emptyStore(), revision: RESERVED_REVISIONS },
    { at: now, materialized: [], ...(disabled.length > 0 && { disabled }) },
  )

export function emptyWorld({
  seed = 1,
  kubernetesVersion = KUBERNETES_VERSION,
  machines = nodes(3),
  files = {},
  now = 0,
  controllerSettings = CONTROLLER_SETTINGS,
  cloud,
  disabled = [],
}: ClusterOptions): World {
  const draw = drawForSeed(seed)
  const server = firstServer(now, disabled)
  const { store } = server
  return {
    seed,
    kubernetesVersion,
    now,
    factCount: 0,
    agenda: emptyAgenda(),
    server,
    controllers: inOneLeaf(
      controllers.flatMap(({ name, inCloud }) =>
        inCloud && !cloud ? [] : [[name, newControllerState(store)] as const],
      ),
    ),
    controllerSettings,
    sharedInformers: sortedFrom(SHARED_INFORMERS.map((name) => [name, { seen: store, delivering: false }] as const)),
    scheduler: newScheduler(),
    machines: sortedFrom(
      machines.map((machine) => [machine.name, newMachine(machine, draw, kubernetesVersion)] as const),
    ),
    terminals: sortedFrom([['main', newTerminal(files)] as const]),
    faults: { ...NO_FAULTS, down: disabled.reduce((down, name) => setSorted(down, name, 'permanent'), NO_FAULTS.down) },
    ...(cloud && { cloud }),
  }
}

/** The API server's loopback identity, which creates objects before RBAC is set up. */
const API_SERVER: User = { name: 'system:apiserver', groups: ['system:masters'] }

const RESOURCES: Readonly<Record<string, string>> = {
  Endpoints: 'endpoints',
  EndpointSlice: 'endpointslices.discovery.k8s.io',
  Namespace: 'namespaces',
  PriorityClass: 'priorityclasses.scheduling.k8s.io',
  Service: 'services',
  ServiceAccount: 'serviceaccounts',
  ConfigMap: 'configmaps',
  Deployment: 'deployments.apps',
}

function create(world: World, object: Draft, namespace?: string): World {
  const resource = RESOURCES[String(object.kind)]!
  const [next, response] = send(world, {
    verb: 'create',
    resource,
    ...(namespace !== undefined && { namespace }),
    body: object,
    user: API_SERVER,
    userAgent: 'kube-apiserver',
    trusted: true,
  })
  if (isFailure(response.body)) throw new Error(`cluster bootstrap failed: ${response.body.message}`)
  return next
}

const namespace = (name: string): Draft => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } })

const priorityClass = (name: string, value: number): Draft => ({
  apiVersion: 'scheduling.k8s.io/v1',
  kind: 'PriorityClass',
  metadata: { name },
  value,
  description: `Used for system critical pods that must ${value > 2_000_000_000 ? 'not be moved from their current node' : 'run in the cluster, but can be moved to another node if necessary'}.`,
})

/** The Service through which Pods reach the API server. */
const kubernetesService = (clusterIP: string): Draft => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'kubernetes', labels: { component: 'apiserver', provider: 'kubernetes' } },
  spec: {
    clusterIP,
    type: 'ClusterIP',
    ports: [{ name: 'https', port: 443, protocol: 'TCP', targetPort: SERVER_PORT }],
    sessionAffinity: 'None',
    ipFamilyPolicy: 'SingleStack',
    internalTrafficPolicy: 'Cluster',
  },
})

const SERVER_PORTS = [{ name: 'https', port: SERVER_PORT, protocol: 'TCP' }]

/** The API server maintains these endpoints itself; no controller does. */
const kubernetesEndpoints: Draft = {
  apiVersion: 'v1',
  kind: 'Endpoints',
  metadata: { name: 'kubernetes', labels: { [SKIP_MIRROR_LABEL]: 'true' } },
  subsets: [{ addresses: [{ ip: SERVER_HOST }], ports: SERVER_PORTS }],
}

const kubernetesSlice: Draft = {
  apiVersion: 'discovery.k8s.io/v1',
  kind: 'EndpointSlice',
  metadata: { name: 'kubernetes', labels: { [SERVICE_NAME_LABEL]: 'kubernetes' } },
  addressType: 'IPv4',
  endpoints: [{ addresses: [SERVER_HOST], conditions: { ready: true } }],
  ports: SERVER_PORTS,
}

/** Creates the system namespaces, PriorityClasses and `kubernetes` Service, and CoreDNS if it has a version. */
export function bootstrap(world: World, corednsVersion: string | undefined, clusterIP = '10.96.0.1'): World {
  const { server } = world
  const hasCoredns = corednsVersion !== undefined
  let next: World = { ...world, server: { ...server, bootstrap: { ...server.bootstrap!, hasCoredns } } }
  for (const name of ['kube-system', 'kube-public', 'default', 'kube-node-lease']) next = create(next, namespace(name))
  next = create(next, priorityClass('system-node-critical', 2_000_001_000))
  next = create(next, priorityClass('system-cluster-critical', 2_000_000_000))
  for (const object of [kubernetesService(clusterIP), kubernetesEndpoints, kubernetesSlice])
    next = create(next, object, 'default')
  if (!hasCoredns) return next
  return corednsObjects(corednsVersion).reduce((reached, object) => create(reached, object, 'kube-system'), next)
}

/** Worlds of v1.36 and earlier all run this CoreDNS. Its tag is part of the Pod names that their stored sessions contain. */
const EARLIER_COREDNS = 'v1.13.1'

function corednsVersionOf({ kubernetesVersion }: World, installedVersion = kubernetesVersion): string {
  if (minorOf(kubernetesVersion) <= minorOf(UNSTATED_VERSION)) return EARLIER_COREDNS
  return componentVersionsOf(installedVersion).coredns
}

/** A cluster whose machines are about to start. */
export function newCluster(options: ClusterOptions = {}): World {
  const empty = emptyWorld(options)
  const { addons = true, installedVersion } = options
  const corednsVersion = addons ? corednsVersionOf(empty, installedVersion) : undefined
  let world = dispatchWatchEvents(empty, bootstrap(empty, corednsVersion))
  for (const { name, sinceMinor = 0 } of controllers)
    if (sinceMinor <= minorOf(world.kubernetesVersion)) world = sendWatchEvents(world, name)
  for (const machine of sortedKeys(world.machines)) world = scheduleFact(world, 0, { type: 'kubelet/started', machine })
  return world
}

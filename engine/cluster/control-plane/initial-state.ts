/**
 * Creates the initial state of a control plane that runs as static Pods. This happens either when the first etcd member
 * starts, or when a predefined cluster (a preset) is built as if kubeadm had already run.
 */

import { SERVER_HOST } from '../../apiserver/address.ts'
import { withBootstrapObjects } from '../../apiserver/bootstrap/materialize.ts'
import { sessionUpgradesOf } from '../../apiserver/session-upgrades.ts'
import type { Members } from '../../etcd/raft/group.ts'
import { newMember } from '../../etcd/raft/member.ts'
import { fileOn } from '../../node/host/files.ts'
import { nth, parseCidr } from '../../std/ipv4.ts'
import { emptySorted, sortedFrom } from '../../std/sorted.ts'
import { bootstrap, firstServer } from '../presets/cluster.ts'
import { machineOf, simulationContextOf, storeOf, type World } from '../world.ts'
import { customServiceCidr } from './address-ranges.ts'
import { kubeconfigExpiry } from './certificates.ts'
import { controlPlaneOf } from './connectivity.ts'
import { withData } from './etcd-data-directory.ts'
import type { ControlPlane, Leadership } from './state.ts'

/** Raft entries that create no revision, such as membership and version changes. */
const OTHER_ENTRIES = 12

function membersOf(machines: readonly string[], revision: number): Members {
  const membership = { voters: machines, learners: [] }
  const snapshot = { index: revision + OTHER_ENTRIES, term: machines.length + 1 }
  const onDisk = {
    committed: snapshot.index,
    term: snapshot.term,
    log: { snapshot, entries: emptySorted<never, number>() },
  }
  return sortedFrom(machines.map((name) => [name, { ...newMember(name, membership), ...onDisk }] as const))
}

/** The state before any control plane component runs. */
export const NO_CONTROL_PLANE: ControlPlane = {
  etcd: emptySorted(),
  running: emptySorted(),
  leaders: { 'kube-controller-manager': { freeSince: 0 }, 'kube-scheduler': { freeSince: 0 } },
  loggedRevision: 0,
  endpoints: [],
  endpointsDue: -1,
}

/** Starts from an empty store, in which the API server creates its bootstrap objects. */
export function initCluster(world: World, name: string): World {
  const { controlPlane: _none, ...plain } = world
  const written = withData(plain, name)
  const server = firstServer(world.now)
  // Advances the revision so that clients of an earlier cluster see its objects as deleted.
  const revision = storeOf(world).revision + Number(controlPlaneOf(world).etcd.size > 0)
  const store = { ...server.store, revision }
  const range = customServiceCidr(machineOf(world, name))
  const empty = { ...server, ...sessionUpgradesOf(world.server), store }
  const first = range
    ? withBootstrapObjects(empty, 'servicecidrs.networking.k8s.io', simulationContextOf(world), range)
    : empty
  return newControlPlane(bootstrap({ ...written, server: first }, undefined, range && nth(parseCidr(range), 1)), [name])
}

/**
 * Creates the control plane state for the given machines. From then on, their static Pods determine which components
 * run.
 */
export function newControlPlane(world: World, machines: readonly string[]): World {
  const { revision } = storeOf(world)
  const free: Leadership = { freeSince: world.now }
  const first = machineOf(world, machines[0]!)
  return {
    ...world,
    controlPlane: {
      etcd: membersOf(machines, revision),
      running: sortedFrom(machines.map((name) => [name, {}] as const)),
      leaders: { 'kube-controller-manager': free, 'kube-scheduler': free },
      loggedRevision: revision,
      adminExpiry: kubeconfigExpiry(first, fileOn(first, '/etc/kubernetes/admin.conf')?.text),
      endpoints: [SERVER_HOST],
      endpointsDue: -1,
    },
  }
}

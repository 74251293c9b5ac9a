/**
 * Connectivity within the control plane. Control plane components use their local API server, other clients use any
 * healthy one, and each API server uses its local etcd member.
 *
 * Upstream: the kubeconfigs that kubeadm writes; a load balancer in front of several API servers
 */
import { SERVER_HOST } from '../../apiserver/address.ts'
import type { Request } from '../../apiserver/request.ts'
import { isAnswering, type Wires } from '../../etcd/raft/group.ts'
import { getSorted, hasSorted, sortedKeys } from '../../std/sorted.ts'
import { atOf, linkName, type World } from '../world.ts'
import type { Component, ControlPlane, Elected } from './slice.ts'

export const planeOf = (world: World): ControlPlane => world.controlPlane!

/** The instance ID of a running component. Checks `down` too, because `running` can lag behind a power failure. */
export const lifeOf = (world: World, machine: string, component: Component): string | undefined =>
  hasSorted(world.faults.down, machine) ? undefined : getSorted(planeOf(world).running, machine)?.[component]

export const wiresOf = (world: World): Wires => ({
  ...atOf(world),
  hears: (one, other) =>
    lifeOf(world, one, 'etcd') !== undefined &&
    lifeOf(world, other, 'etcd') !== undefined &&
    (one === other || !hasSorted(world.faults.cut, linkName([one, other]))),
})

/** The state of an API server: refusing connections, hanging (`silent`) or healthy (`well`). */
export type Health = 'refused' | 'silent' | 'well'

export function healthOf(world: World, machine: string): Health {
  if (!lifeOf(world, machine, 'kube-apiserver')) return 'refused'
  return isAnswering(planeOf(world).etcd, machine, wiresOf(world)) ? 'well' : 'silent'
}

/** Whether writes through this API server succeed. A leader that cannot write loses its Lease. */
export const canWrite = (world: World, machine: string): boolean =>
  healthOf(world, machine) === 'well' && planeOf(world).space?.alarm === undefined

/** The machine whose local API server this client uses; undefined if it uses any. */
function besideOf(world: World, { user, userAgent }: Pick<Request, 'user' | 'userAgent'>): string | undefined {
  const { leaders, etcd } = planeOf(world)
  const node = user.name.replace('system:node:', '')
  return leaders[userAgent as Elected]?.holder?.machine ?? (hasSorted(etcd, node) ? node : undefined)
}

const ORDER: readonly Health[] = ['well', 'silent', 'refused']

/** The machine that has the control plane endpoint's address; undefined if a load balancer has it. */
export const frontOf = (world: World): string | undefined =>
  sortedKeys(planeOf(world).etcd).find((name) => getSorted(world.machines, name)!.identity.address === SERVER_HOST)

/** The health of the API server that a client reaches. A load balancer prefers a healthy one. */
export function healthFor(world: World, client: Pick<Request, 'user' | 'userAgent'>): Health {
  const beside = besideOf(world, client) ?? frontOf(world)
  if (beside !== undefined) return healthOf(world, beside)
  const found = new Set(sortedKeys(planeOf(world).etcd).map((machine) => healthOf(world, machine)))
  return ORDER.find((health) => found.has(health)) ?? 'refused'
}

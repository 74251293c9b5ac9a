/**
 * Keeps the endpoints of the `kubernetes` Service in sync with the running API servers.
 *
 * Upstream: pkg/controlplane/reconcilers/lease.go
 */
import { SERVER_PORT } from '../../apiserver/address.ts'
import { getSorted, sortedKeys } from '../../std/sorted.ts'
import { type Millis, seconds } from '../../std/time.ts'
import { later } from '../control.ts'
import { ask, type Speaker } from '../send.ts'
import type { World } from '../world.ts'
import { healthFor, lifeOf, planeOf } from './reach.ts'

/** How long a stopped API server stays in the endpoints. */
const DURATION: Millis = seconds(15)

const API_SERVER: Speaker = {
  user: { name: 'system:apiserver', groups: ['system:masters'] },
  userAgent: 'kube-apiserver',
  source: { component: 'kube-apiserver' },
}

const addresses = (world: World): readonly string[] =>
  sortedKeys(planeOf(world).etcd)
    .filter((name) => lifeOf(world, name, 'kube-apiserver'))
    .map((name) => getSorted(world.machines, name)!.identity.address)

const isSame = (one: readonly string[], other: readonly string[]): boolean => one.join() === other.join()

const withDue = (world: World, endpointsDue: Millis): World => ({
  ...world,
  controlPlane: { ...planeOf(world), endpointsDue },
})

export function endpointsChanged(world: World): World {
  const { endpoints, endpointsDue } = planeOf(world)
  const now = addresses(world)
  if (endpointsDue >= world.now || now.length === 0 || isSame(now, endpoints)) return world
  const isGone = endpoints.some((address) => !now.includes(address))
  const delay = isGone ? DURATION : seconds(1)
  const due = later(world, delay, { type: 'control-plane/happened', event: { type: 'endpoints/due' } })
  return withDue(due, world.now + delay)
}

export function onEndpointsDue(world: World): World {
  const due = withDue(world, -1)
  const now = addresses(world)
  if (isSame(now, planeOf(world).endpoints) || healthFor(world, API_SERVER) !== 'well') return endpointsChanged(due)
  const ports = [{ name: 'https', port: SERVER_PORT, protocol: 'TCP' }]
  const patch = { verb: 'patch', patchType: 'merge', namespace: 'default', name: 'kubernetes' } as const
  const subsets = [{ addresses: now.map((ip) => ({ ip })), ports }]
  const endpoints = now.map((address) => ({ addresses: [address], conditions: { ready: true } }))
  const [old] = ask(due, API_SERVER, { ...patch, resource: 'endpoints', body: { subsets } })
  const [next] = ask(old, API_SERVER, { ...patch, resource: 'endpointslices.discovery.k8s.io', body: { endpoints } })
  return { ...next, controlPlane: { ...planeOf(next), endpoints: now } }
}

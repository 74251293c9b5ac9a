/**
 * Keeps the endpoints of the `kubernetes` Service in sync with the running API servers.
 *
 * Upstream: pkg/controlplane/reconcilers/lease.go
 */
import { SERVER_PORT } from '../../apiserver/address.ts'
import { getSorted, sortedKeys } from '../../std/sorted.ts'
import { type Millis, seconds } from '../../std/time.ts'
import { type ClientIdentity, sendAs } from '../send.ts'
import type { World } from '../world.ts'
import { scheduleFact } from '../world.ts'
import { controlPlaneOf, healthFor, instanceIdOf } from './connectivity.ts'

/** How long a stopped API server stays in the endpoints. */
const LEASE_TTL: Millis = seconds(15)

const API_SERVER: ClientIdentity = {
  user: { name: 'system:apiserver', groups: ['system:masters'] },
  userAgent: 'kube-apiserver',
  source: { component: 'kube-apiserver' },
}

const addresses = (world: World): readonly string[] =>
  sortedKeys(controlPlaneOf(world).etcd)
    .filter((name) => instanceIdOf(world, name, 'kube-apiserver'))
    .map((name) => getSorted(world.machines, name)!.identity.address)

const isSame = (one: readonly string[], other: readonly string[]): boolean => one.join() === other.join()

const withDue = (world: World, endpointsDue: Millis): World => ({
  ...world,
  controlPlane: { ...controlPlaneOf(world), endpointsDue },
})

export function scheduleEndpointSync(world: World): World {
  const { endpoints, endpointsDue } = controlPlaneOf(world)
  const runningAddresses = addresses(world)
  if (endpointsDue >= world.now || runningAddresses.length === 0 || isSame(runningAddresses, endpoints)) return world
  const isGone = endpoints.some((address) => !runningAddresses.includes(address))
  const delay = isGone ? LEASE_TTL : seconds(1)
  const due = scheduleFact(world, delay, { type: 'control-plane/event', event: { type: 'endpoints/due' } })
  return withDue(due, world.now + delay)
}

export function onEndpointsDue(world: World): World {
  const due = withDue(world, -1)
  const runningAddresses = addresses(world)
  if (isSame(runningAddresses, controlPlaneOf(world).endpoints) || healthFor(world, API_SERVER) !== 'well')
    return scheduleEndpointSync(due)
  const ports = [{ name: 'https', port: SERVER_PORT, protocol: 'TCP' }]
  const patch = { verb: 'patch', patchType: 'merge', namespace: 'default', name: 'kubernetes' } as const
  const subsets = [{ addresses: runningAddresses.map((ip) => ({ ip })), ports }]
  const endpoints = runningAddresses.map((address) => ({ addresses: [address], conditions: { ready: true } }))
  const [old] = sendAs(due, API_SERVER, { ...patch, resource: 'endpoints', body: { subsets } })
  const [next] = sendAs(old, API_SERVER, { ...patch, resource: 'endpointslices.discovery.k8s.io', body: { endpoints } })
  return { ...next, controlPlane: { ...controlPlaneOf(next), endpoints: runningAddresses } }
}

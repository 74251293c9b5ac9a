/**
 * Reads the state of leader election: which clients may run, and when a leader last renewed its Lease. A client is the
 * scheduler or one controller of kube-controller-manager.
 */

import type { Lease } from '../../api/types.generated.ts'
import { controllers } from '../../controllers/index.ts'
import { type Millis, microTimestamp, seconds } from '../../std/time.ts'
import type { World } from '../world.ts'
import { canAuthenticate, loadedExpiry } from './certificates.ts'
import { controlPlaneOf, instanceIdOf } from './connectivity.ts'
import type { ElectedComponent, Holder } from './state.ts'

export const ELECTED: readonly ElectedComponent[] = ['kube-controller-manager', 'kube-scheduler']

export const RETRY_PERIOD: Millis = seconds(2)

/** The clients that stop while a Lease has no holder. */
export const LEADER_CLIENTS: Readonly<Record<ElectedComponent, readonly string[]>> = {
  'kube-controller-manager': controllers.filter(({ runsInApiServer }) => !runsInApiServer).map(({ name }) => name),
  'kube-scheduler': ['kube-scheduler'],
}

/** Whether the component that hosts this client is running and is the leader. */
export function mayRun(world: World, client: string): boolean {
  const lease = ELECTED.find((name) => LEADER_CLIENTS[name].includes(client))
  if (lease === undefined) return true
  const { holder } = controlPlaneOf(world).leaders[lease]
  return isRunning(world, lease, holder) && canAuthenticate(world, holder.machine, lease)
}

export const isRunning = (world: World, lease: ElectedComponent, holder: Holder | undefined): holder is Holder =>
  holder !== undefined && instanceIdOf(world, holder.machine, lease) === holder.instanceId

/** The Lease with the `renewTime` that its holder would have written by now. */
export function withRenewTime(world: World, object: Lease): Lease {
  const { holder, freeSince } = controlPlaneOf(world).leaders[object.metadata.name as ElectedComponent] ?? {}
  if (!holder) return object
  const expiry = loadedExpiry(world, holder.machine, object.metadata.name as ElectedComponent)
  const until = Math.min(freeSince ?? world.now, expiry)
  const at = until - ((until - holder.since) % RETRY_PERIOD)
  return { ...object, spec: { ...object.spec, renewTime: microTimestamp(at) } }
}

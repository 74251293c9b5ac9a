/**
 * Node heartbeats. The kubelet renews its Lease every ten seconds and reports its Node status every five minutes. To
 * keep large clusters cheap these writes are not simulated; the timestamps are computed when the object is read.
 *
 * Upstream: pkg/kubelet/nodelease, component-helpers/apimachinery/lease
 * Left out: renewal jitter.
 */
import type { Lease, Node } from '../api/types.generated.ts'
import type { Change } from '../client/controller.ts'
import { LEASE_NAMESPACE, LEASES } from '../kinds/core/node/node.ts'
import { type Millis, microTimestamp, minutes, seconds, timestamp } from '../std/time.ts'
import type { Machine } from './machine-state.ts'

export const LEASE_RENEW_INTERVAL: Millis = seconds(10)
export const LEASE_SECONDS = 40
const STATUS_REPORT_INTERVAL: Millis = minutes(5)

/** Renewals are not written, so a kubelet learns from this change that its Lease is missing. */
export const isNodeLeaseDeletion = ({ resource, before, after }: Change): boolean =>
  resource === LEASES && !after && before?.metadata.namespace === LEASE_NAMESPACE

/** The time of the latest heartbeat up to `now`, or undefined before the first. */
function lastHeartbeat({ kubelet }: Machine, period: Millis, now: Millis): Millis | undefined {
  const until = kubelet.running ? now : (kubelet.stoppedAt ?? now)
  const since = kubelet.startedAt
  return until < since ? undefined : since + Math.floor((until - since) / period) * period
}

export const leaseRenewTime = (machine: Machine, now: Millis): Millis | undefined =>
  lastHeartbeat(machine, LEASE_RENEW_INTERVAL, now)

export const heartbeatTime = (machine: Machine, now: Millis): Millis | undefined =>
  lastHeartbeat(machine, STATUS_REPORT_INTERVAL, now)

/** Returns the Lease with its current renewTime, or the same object if it is up to date. */
export function leaseAsOf(lease: Lease, machine: Machine, now: Millis): Lease {
  const renewed = leaseRenewTime(machine, now)
  const renewTime = renewed === undefined ? undefined : microTimestamp(renewed)
  if (renewTime === undefined || !lease.spec || (lease.spec.renewTime ?? '') >= renewTime) return lease
  return { ...lease, spec: { ...lease.spec, renewTime } }
}

const KUBELET_CONDITIONS: ReadonlySet<string> = new Set(['MemoryPressure', 'DiskPressure', 'PIDPressure', 'Ready'])

/** Returns the Node with the current lastHeartbeatTime in its conditions. */
export function nodeAsOf(node: Node, machine: Machine, now: Millis): Node {
  const beat = heartbeatTime(machine, now)
  const conditions = node.status?.conditions
  if (beat === undefined || !conditions) return node
  const lastHeartbeatTime = timestamp(beat)
  const isStale = conditions.some(
    ({ type, lastHeartbeatTime: reported }) => KUBELET_CONDITIONS.has(type) && String(reported) < lastHeartbeatTime,
  )
  if (!isStale) return node
  const updated = conditions.map((condition) =>
    KUBELET_CONDITIONS.has(condition.type) && String(condition.lastHeartbeatTime) < lastHeartbeatTime
      ? { ...condition, lastHeartbeatTime }
      : condition,
  )
  return { ...node, status: { ...node.status, conditions: updated } } as Node
}

/** Pairs each call of a workload with its predicted outcome. */
import type { ContainerWithPath } from '../../../api/pod-template.ts'
import type { Service } from '../../../api/types.generated.ts'
import type { DecodedManifest, Workload } from '../../model/objects/workload.ts'
import { connectionsOfContainer, type ExpectedConnection, expectedConnectionsOf } from './calls.ts'
import type { Inventories } from './inventories.ts'
import { type ConnectionOutcome, predictOutcome } from './outcome.ts'

export interface PredictedConnection {
  readonly call: ExpectedConnection
  readonly outcome: ConnectionOutcome
}

export const predictConnections = (workload: Workload, inventories: Inventories): readonly PredictedConnection[] =>
  expectedConnectionsOf(workload, inventories).map((call) => ({ call, outcome: predictOutcome(call, inventories) }))

/** The same for one container, with every mention of an address. */
export const predictContainerConnections = (
  workload: Workload,
  placed: ContainerWithPath,
  inventories: Inventories,
): readonly PredictedConnection[] =>
  connectionsOfContainer(workload, placed, inventories).map((call) => ({
    call,
    outcome: predictOutcome(call, inventories),
  }))

/** The Service that the host resolves to, whether or not the connection succeeds. `alias` is an ExternalName Service to an unknown host. */
export const calledService = ({ outcome }: PredictedConnection): DecodedManifest<Service> | undefined =>
  outcome.type === 'unknown' ? outcome.alias : outcome.service

/** A workload that names its own Service is usually advertising that address, and not calling it. */
export function isOwnService(attempt: PredictedConnection): boolean {
  const selector = Object.entries(calledService(attempt)?.object.spec?.selector ?? {})
  return selector.length > 0 && selector.every(([key, value]) => attempt.call.from.labels[key] === value)
}

/**
 * Whether another workload that loads the same ConfigMap can reach this address. Such workloads get all of its
 * addresses, but each uses only some, so a blocked address is reported only if none of them reaches it.
 */
export function isUsedByOtherWorkload(
  { call }: PredictedConnection,
  attempts: readonly PredictedConnection[],
): boolean {
  const { configValue, host, port } = call
  const isSame = (other: ExpectedConnection): boolean =>
    other.configValue.manifest === configValue.manifest && other.host === host && other.port === port
  const sharing = configValue.isLoadedInBulk
    ? attempts.filter((attempt) => attempt.call.from !== call.from && isSame(attempt.call))
    : []
  return sharing.some((attempt) => attempt.outcome.type === 'open' && !isOwnService(attempt))
}

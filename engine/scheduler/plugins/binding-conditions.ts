/**
 * Device binding conditions. Some devices must be attached or prepared after allocation, and their driver reports
 * success or failure in the claim's status.
 *
 * Upstream: pkg/scheduler/framework/plugins/dynamicresources/dynamicresources.go (isClaimReadyForBinding)
 */
import type { ResourceClaim } from '../../api/types.generated.ts'
import { instantOf, type Millis, minutes } from '../../std/time.ts'

const BINDING_TIMEOUT: Millis = minutes(10)

const allocatedDevices = ({ status }: ResourceClaim) => status?.allocation?.devices?.results ?? []

/**
 * For each device with binding conditions: the conditions that are true, and the required and failure condition types.
 */
const bindingStates = (claim: ResourceClaim) =>
  allocatedDevices(claim).flatMap(
    ({ driver, pool, device, shareID, bindingConditions, bindingFailureConditions = [] }) => {
      const isSameDevice = (entry: { driver: string; pool: string; device: string; shareID?: string }) =>
        entry.driver === driver && entry.pool === pool && entry.device === device && entry.shareID === shareID
      const conditions = claim.status?.devices?.find(isSameDevice)?.conditions ?? []
      const holding = conditions.filter(({ status }) => status === 'True')
      return bindingConditions ? [{ holding, bindingConditions, bindingFailureConditions }] : []
    },
  )

export const isClaimReadyForBinding = (claim: ResourceClaim): boolean =>
  bindingStates(claim).every(({ holding, bindingConditions }) =>
    bindingConditions.every((type) => holding.some((condition) => condition.type === type)),
  )

/** Returns the error if binding failed or timed out. */
export function bindingErrorOf(claim: ResourceClaim, now: Millis): string | undefined {
  for (const { holding, bindingFailureConditions } of bindingStates(claim)) {
    const failure = holding.find(({ type }) => bindingFailureConditions.includes(type))
    if (failure)
      return `device binding failed: claim=${claim.metadata.name}, reason=${failure.reason}, message=${JSON.stringify(failure.message)}`
  }
  const since = instantOf(claim.status?.allocation?.allocationTimestamp ?? '') ?? now
  const hasTimedOut = now - since > BINDING_TIMEOUT
  return hasTimedOut && !isClaimReadyForBinding(claim) ? 'device binding timeout' : undefined
}

/**
 * Device binding conditions. Some devices must be attached or prepared after allocation, and their driver reports
 * success or failure in the claim's status.
 *
 * Upstream: pkg/scheduler/framework/plugins/dynamicresources/dynamicresources.go (isClaimReadyForBinding)
 */
import type { ResourceClaim } from '../../api/types.generated.ts'
import { instantOf, type Millis, minutes } from '../../std/time.ts'

const LONGEST: Millis = minutes(10)

const given = ({ status }: ResourceClaim) => status?.allocation?.devices?.results ?? []

/**
 * For each device with binding conditions: the conditions that are true, and the required and failure condition types.
 */
const reports = (claim: ResourceClaim) =>
  given(claim).flatMap(({ driver, pool, device, shareID, bindingConditions, bindingFailureConditions = [] }) => {
    const isIt = (one: { driver: string; pool: string; device: string; shareID?: string }) =>
      one.driver === driver && one.pool === pool && one.device === device && one.shareID === shareID
    const said = claim.status?.devices?.find(isIt)?.conditions ?? []
    const holding = said.filter(({ status }) => status === 'True')
    return bindingConditions ? [{ holding, bindingConditions, bindingFailureConditions }] : []
  })

export const isReady = (claim: ResourceClaim): boolean =>
  reports(claim).every(({ holding, bindingConditions }) =>
    bindingConditions.every((type) => holding.some((condition) => condition.type === type)),
  )

/** Returns the error if binding failed or timed out. */
export function whyNeverReady(claim: ResourceClaim, now: Millis): string | undefined {
  for (const { holding, bindingFailureConditions } of reports(claim)) {
    const failure = holding.find(({ type }) => bindingFailureConditions.includes(type))
    if (failure)
      return `device binding failed: claim=${claim.metadata.name}, reason=${failure.reason}, message=${JSON.stringify(failure.message)}`
  }
  const since = instantOf(claim.status?.allocation?.allocationTimestamp ?? '') ?? now
  const isLate = now - since > LONGEST
  return isLate && !isReady(claim) ? 'device binding timeout' : undefined
}

/**
 * The finalizer that keeps an allocated ResourceClaim from being deleted while it is in use.
 *
 * Upstream: staging/src/k8s.io/api/resource/v1/types.go (Finalizer)
 */
import type { ResourceClaim } from '../../api/types.generated.ts'

export const PROTECTION = 'resource.kubernetes.io/delete-protection'

export const isProtected = ({ metadata }: Pick<ResourceClaim, 'metadata'>): boolean =>
  metadata.finalizers?.includes(PROTECTION) === true

/** Returns the claim with the finalizer added. */
export const protectedClaim = (claim: ResourceClaim): ResourceClaim =>
  isProtected(claim)
    ? claim
    : { ...claim, metadata: { ...claim.metadata, finalizers: [...(claim.metadata.finalizers ?? []), PROTECTION] } }

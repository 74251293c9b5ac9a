/**
 * The permissions that a change of a ResourceClaim's status needs beyond `resourceclaims/status`. An allocation or a
 * reservation needs `resourceclaims/binding`, and the status of a device needs `resourceclaims/driver` for its driver.
 * A missing permission is a validation error, and not a 403.
 *
 * Upstream: pkg/registry/resource/utils.go (AuthorizedForBinding, AuthorizedForDeviceStatus)
 */

import type { FieldError } from '../api/field-error.ts'
import type { AllocationResult, ResourceClaim, ResourceClaimStatus } from '../api/types.generated.ts'
import { forbidden } from '../api/validate/field-errors.ts'
import { NODE_NAME_KEY } from '../api/well-known-names.ts'
import type { Store } from '../etcd/store.ts'
import { jsonEquals } from '../std/json-value.ts'
import { getOwn } from '../std/own.ts'
import { denialReasonFor } from './authorizer.ts'
import type { User } from './request.ts'
import type { RequestContext } from './request-context.ts'
import { attributesOf, authorizationError } from './stages/authorization-filter.ts'
import { skipsAuthorization } from './stages/authorize.ts'

type Attributes = ReturnType<typeof attributesOf>

/** The message of the authorizer's denial. Undefined if it allows the request. */
function denialMessage(store: Store, attributes: Attributes): string | undefined {
  const reason = denialReasonFor(store, attributes)
  return reason === undefined ? undefined : authorizationError(attributes, reason).message
}

/** The permission to bind must hold for all claims of the cluster. */
function authorizeBinding(store: Store, request: Attributes): readonly FieldError[] {
  const denial = denialMessage(store, { ...request, subresource: 'binding', namespace: '', name: '' })
  if (denial === undefined) return []
  const permission = `resource="resourceclaims/binding", verb="${request.verb}" permission`
  const detail = `changing status.allocation or status.reservedFor requires ${permission}: ${denial}`
  return [forbidden('status.allocation', detail)]
}

/** Undefined unless the allocation names exactly one node. */
function allocatedNodeName({ nodeSelector }: AllocationResult): string | undefined {
  const [term, ...otherTerms] = nodeSelector?.nodeSelectorTerms ?? []
  if (!term || otherTerms.length > 0 || term.matchExpressions?.length || term.matchFields?.length !== 1)
    return undefined
  const { key, operator, values = [] } = term.matchFields[0]!
  return key === 'metadata.name' && operator === 'In' && values.length === 1 ? values[0] : undefined
}

/** Whether the user is a ServiceAccount whose token belongs to the node of the allocation. */
function isOnAllocatedNode(user: User, allocation: AllocationResult): boolean {
  const nodeNames = getOwn(user.extra, NODE_NAME_KEY) ?? []
  const isServiceAccount = user.name.startsWith('system:serviceaccount:')
  return isServiceAccount && nodeNames.length === 1 && nodeNames[0] === allocatedNodeName(allocation)
}

/** The drivers of the device statuses that were added, changed or removed, in alphabetical order. */
function changedDrivers(
  { devices: after = [] }: ResourceClaimStatus,
  { devices: before = [] }: ResourceClaimStatus,
): readonly string[] {
  const added = after.filter((device) => !before.some((old) => jsonEquals(device, old)))
  const removed = before.filter((old) => !after.some((device) => jsonEquals(device, old)))
  return [...new Set([...added, ...removed].map(({ driver }) => driver))].sort()
}

function authorizeDriver(
  store: Store,
  request: Attributes,
  driver: string,
  allocation: AllocationResult,
): readonly FieldError[] {
  const scopes = isOnAllocatedNode(request.user, allocation)
    ? ['associated-node', 'arbitrary-node']
    : ['arbitrary-node']
  const verbs = scopes.map((scope) => `${scope}:${request.verb}`)
  const denials = verbs.map((verb) => denialMessage(store, { ...request, verb, subresource: 'driver', name: driver }))
  if (denials.includes(undefined)) return []
  const permission = `resource="resourceclaims/driver", verb="[${verbs.join(' ')}]" permission`
  return [forbidden('status.devices', `changing status.devices requires ${permission}: ${denials[0]}`)]
}

export function authorizeClaimStatus(ctx: RequestContext, store: Store): readonly FieldError[] {
  if (skipsAuthorization(ctx.request, store)) return []
  const request = attributesOf(ctx)
  const after: ResourceClaimStatus = (ctx.object as ResourceClaim).status ?? {}
  const before: ResourceClaimStatus = (ctx.old as ResourceClaim).status ?? {}
  const hasSameBinding =
    jsonEquals(after.allocation, before.allocation) && jsonEquals(after.reservedFor ?? [], before.reservedFor ?? [])
  const errors: FieldError[] = hasSameBinding ? [] : [...authorizeBinding(store, request)]
  // A deallocation drops the statuses of all devices, which needs no permission of their drivers.
  if (!after.allocation) return errors
  for (const driver of changedDrivers(after, before))
    errors.push(...authorizeDriver(store, request, driver, after.allocation))
  return errors
}

/**
 * The doors that lead to something else than an object of the kind: a part of it, an action on it, or a question to the server.
 * `status`, `finalize`, `resize` and the like are not here, because they take and give the object itself.
 */

import type { Plan } from '../plans.ts'
import type { Request } from '../request.ts'
import { accessReviews } from './access-reviews.ts'
import { binding } from './binding.ts'
import { bindings } from './bindings.ts'
import { componentStatus } from './component-status.ts'
import type { Door } from './door.ts'
import { eviction } from './eviction.ts'
import { kubeletDoors } from './kubelet.ts'
import { proxyDoors } from './proxy.ts'
import { saying } from './saying.ts'
import { scale } from './scale.ts'
import { selfSubjectReview } from './self-subject-review.ts'
import { serviceAccountToken, tokenReview } from './service-account-token.ts'

const DOORS: readonly Door[] = [
  scale,
  eviction,
  serviceAccountToken,
  tokenReview,
  selfSubjectReview,
  binding,
  bindings,
  ...accessReviews,
  ...kubeletDoors,
  ...proxyDoors,
  componentStatus,
]

/** Doors that the cluster's own parts use. */
const OWN: readonly Door[] = [saying]

const isMeant = ({ resources, subresource, isOwn }: Door, request: Request): boolean =>
  subresource === request.subresource &&
  (!resources || resources.includes(request.resource)) &&
  (!isOwn || request.trusted === true)

/** What has a door of its own without being asked for a part. */
const WHOLE: ReadonlySet<string> = new Set(
  OWN.flatMap(({ subresource, resources = [] }) => (subresource === undefined ? resources : [])),
)

const WITHOUT_DOOR: readonly (string | undefined)[] = ['status', 'finalize']

/** Neither are `tokenreviews.authentication.k8s.io`, `selfsubjectaccessreviews.authorization.k8s.io` and the like. */
const isNeverStored = (resource: string): boolean =>
  resource === 'bindings' || resource === 'componentstatuses' || resource.includes('reviews.')

/** The plan of a request that goes to a special door; undefined for all others. The cluster's own parts ask no questions. */
export function doorFor(request: Request): Plan | undefined {
  const { subresource, resource, verb } = request
  const isPlain = subresource === undefined && request.trusted && !WHOLE.has(resource)
  if (isPlain || WITHOUT_DOOR.includes(subresource)) return undefined
  const own = OWN.find((door) => isMeant(door, request))
  if (own || (subresource === undefined && !isNeverStored(resource))) return own?.plans[verb]
  return DOORS.find((door) => isMeant(door, request))?.plans[verb]
}

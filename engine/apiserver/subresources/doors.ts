/**
 * Routes requests to subresource and virtual resource handlers. Subresources that take the object itself, such as
 * `status`, `finalize` and `resize`, use the standard pipelines.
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

/** Handlers for built-in components. */
const OWN: readonly Door[] = [saying]

const isMeant = ({ resources, subresource, isOwn }: Door, request: Request): boolean =>
  subresource === request.subresource &&
  (!resources || resources.includes(request.resource)) &&
  (!isOwn || request.trusted === true)

/** Resources whose main endpoint has an internal handler. */
const WHOLE: ReadonlySet<string> = new Set(
  OWN.flatMap(({ subresource, resources = [] }) => (subresource === undefined ? resources : [])),
)

const WITHOUT_DOOR: readonly (string | undefined)[] = ['status', 'finalize']

/** Virtual resources, including all token and access reviews. */
const isNeverStored = (resource: string): boolean =>
  resource === 'bindings' || resource === 'componentstatuses' || resource.includes('reviews.')

/** The pipeline of a special handler, or undefined if the standard one applies. */
export function doorFor(request: Request): Plan | undefined {
  const { subresource, resource, verb } = request
  const isPlain = subresource === undefined && request.trusted && !WHOLE.has(resource)
  if (isPlain || WITHOUT_DOOR.includes(subresource)) return undefined
  const own = OWN.find((door) => isMeant(door, request))
  if (own || (subresource === undefined && !isNeverStored(resource))) return own?.plans[verb]
  return DOORS.find((door) => isMeant(door, request))?.plans[verb]
}

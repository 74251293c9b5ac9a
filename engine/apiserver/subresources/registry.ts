/**
 * Routes requests to subresource and virtual resource handlers. Subresources that take the object itself, such as
 * `status`, `finalize` and `resize`, use the standard pipelines. A virtual resource, such as TokenReview, is never
 * stored, and a trusted request is one from a built-in component.
 */

import type { Pipeline } from '../pipelines.ts'
import type { Request } from '../request.ts'
import { accessReviews } from './access-reviews.ts'
import { binding } from './binding.ts'
import { compactEventHandler } from './compact-events.ts'
import { componentStatus } from './component-status.ts'
import { eviction } from './eviction.ts'
import type { SubresourceHandler } from './handler.ts'
import { kubeletHandlers } from './kubelet.ts'
import { bindings } from './legacy-bindings.ts'
import { proxyHandlers } from './proxy.ts'
import { scale } from './scale.ts'
import { selfSubjectReview } from './self-subject-review.ts'
import { serviceAccountToken, tokenReview } from './service-account-token.ts'

const SUBRESOURCE_HANDLERS: readonly SubresourceHandler[] = [
  scale,
  eviction,
  serviceAccountToken,
  tokenReview,
  selfSubjectReview,
  binding,
  bindings,
  ...accessReviews,
  ...kubeletHandlers,
  ...proxyHandlers,
  componentStatus,
]

/** Handlers for built-in components. */
const INTERNAL_HANDLERS: readonly SubresourceHandler[] = [compactEventHandler]

const handlesRequest = ({ resources, subresource, isTrustedOnly }: SubresourceHandler, request: Request): boolean =>
  subresource === request.subresource &&
  (!resources || resources.includes(request.resource)) &&
  (!isTrustedOnly || request.trusted === true)

/** Resources whose main endpoint has an internal handler. */
const INTERNALLY_HANDLED: ReadonlySet<string> = new Set(
  INTERNAL_HANDLERS.flatMap(({ subresource, resources = [] }) => (subresource === undefined ? resources : [])),
)

const STANDARD_SUBRESOURCES: readonly (string | undefined)[] = ['status', 'finalize']

/** Virtual resources, including all token and access reviews. */
const isVirtualResource = (resource: string): boolean =>
  resource === 'bindings' || resource === 'componentstatuses' || resource.includes('reviews.')

/** The pipeline of a special handler, or undefined if the standard one applies. */
export function handlerPipelineFor(request: Request): Pipeline | undefined {
  const { subresource, resource, verb } = request
  const isPlain = subresource === undefined && request.trusted && !INTERNALLY_HANDLED.has(resource)
  if (isPlain || STANDARD_SUBRESOURCES.includes(subresource)) return undefined
  const internal = INTERNAL_HANDLERS.find((handler) => handlesRequest(handler, request))
  if (internal || (subresource === undefined && !isVirtualResource(resource))) return internal?.pipelines[verb]
  return SUBRESOURCE_HANDLERS.find((handler) => handlesRequest(handler, request))?.pipelines[verb]
}

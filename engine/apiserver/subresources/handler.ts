/**
 * The handler of a subresource or virtual resource: a pipeline for each verb. A virtual resource, such as TokenReview,
 * is never stored. A pipeline is the list of steps that serve a request.
 */
import type { ResourceName } from '../../api/object.ts'
import type { Pipeline } from '../pipelines.ts'
import type { Verb } from '../request.ts'

export interface SubresourceHandler {
  /** Applies to all resources when absent. */
  readonly resources?: readonly ResourceName[]
  /** Absent for a virtual resource. */
  readonly subresource?: string
  /** Handles only requests from built-in components. */
  readonly isTrustedOnly?: true
  readonly pipelines: Readonly<Partial<Record<Verb, Pipeline>>>
}

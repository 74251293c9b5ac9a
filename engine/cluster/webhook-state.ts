/**
 * The state of API requests that wait for webhooks outside the simulation, which the real process that runs it (the
 * host) calls. A request is attempted repeatedly, until all responses are known. host-webhooks.ts implements this.
 */

import type { Request } from '../apiserver/request.ts'
import type { Sorted } from '../std/sorted.ts'
import type { Fact } from './fact.ts'
import type { HostCall, WebhookProgress } from './webhook-call.ts'

/** One attempt of a request. `used` has the keys of the calls that it has reached, and `missing` the unanswered calls. */
export interface Attempt {
  /** Absent until the request is known to need a webhook. */
  readonly progress?: WebhookProgress
  readonly used: readonly string[]
  readonly missing: readonly HostCall[]
}

/**
 * A fact (an input event of the simulation), or the write of a Kubernetes Event, that waits for the responses to
 * `calls`.
 */
export interface WaitingWork {
  readonly work: { readonly fact: Fact } | { readonly event: Request }
  readonly progress: WebhookProgress
  readonly calls: readonly HostCall[]
}

export interface HostWebhooks {
  readonly waiting: Sorted<WaitingWork>
  /** The attempt in progress. It exists only while a fact is being handled. */
  readonly attempt?: Attempt | undefined
}

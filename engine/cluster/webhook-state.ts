/** The work that waits for webhooks on the host. `host-webhooks.ts` describes how it proceeds. */

import type { Request } from '../apiserver/request.ts'
import type { Sorted } from '../std/sorted.ts'
import type { Fact } from './fact.ts'
import type { HostCall, WebhookProgress } from './webhook-call.ts'

export interface Attempt {
  /** Absent until the request is known to need a webhook. */
  readonly progress?: WebhookProgress
  readonly used: readonly string[]
  readonly missing: readonly HostCall[]
}

/** A fact of a simulated component, or the write of an Event, that waits for the answers to `calls`. */
export interface WaitingWork {
  readonly work: { readonly fact: Fact } | { readonly event: Request }
  readonly progress: WebhookProgress
  readonly calls: readonly HostCall[]
}

export interface HostWebhooks {
  readonly waiting: Sorted<WaitingWork>
  /** Exists only while a fact is reduced. */
  readonly attempt?: Attempt | undefined
}

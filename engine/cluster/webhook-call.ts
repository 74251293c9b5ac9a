/** The calls to webhooks on the host that a request needs, and their answers. */

import type { WebhookCall, WebhookResult } from '../apiserver/admission/policies/webhooks.ts'
import type { Millis } from '../std/time.ts'

/** A call that the host application is to make. */
export type HostCall = Pick<
  WebhookCall,
  'key' | 'phase' | 'url' | 'externalName' | 'body' | 'timeoutSeconds' | 'caBundle'
>

/** The results of calls, by their keys. */
export type WebhookAnswers = Readonly<Record<string, WebhookResult>>

/** What all attempts of one request share. */
export interface WebhookProgress {
  /** Unique to the request. Generated names and UIDs are drawn from it, so that every attempt has the same. */
  readonly id: string
  /** The time in the request's timestamps. */
  readonly startedAt: Millis
  readonly answers: WebhookAnswers
}

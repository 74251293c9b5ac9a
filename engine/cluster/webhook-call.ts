/**
 * The types for calls to webhooks outside the simulation, which the real process that runs it (the host application)
 * makes. An API request that needs such calls is attempted repeatedly, until all their responses (answers) are known.
 */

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
  /** Unique to the request. It seeds generated names and UIDs, so that they are the same in every attempt. */
  readonly id: string
  /** The time in the request's timestamps. */
  readonly startedAt: Millis
  readonly answers: WebhookAnswers
}

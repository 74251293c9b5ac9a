/**
 * Calls real admission and conversion webhooks for the simulated API server. The simulation is synchronous, so a request that needs a
 * webhook is attempted again once the answer has arrived.
 *
 * These calls differ from those of a real API server:
 * - While a user advances the clock, the simulation does not wait for answers.
 * - The patch of a mutating webhook is not applied to a Scale, an Eviction or a Binding, nor to an Event that a
 *   simulated component records.
 * - Timestamps such as `creationTimestamp` show when the request started, however long the webhook takes.
 * - Only webhooks can run on the host. An APIService cannot forward requests to an extension API server there.
 */

import { randomUUID } from 'node:crypto'
import type { Watch, WatchStep } from '../../engine/apiserver/watch.ts'
import { attemptWatch } from '../../engine/cluster/api-endpoint.ts'
import type { HttpFact } from '../../engine/cluster/fact.ts'
import { type Attempted, withHostWebhooks, withoutHostWebhooks } from '../../engine/cluster/host-webhooks.ts'
import type { HostCall, WebhookAnswers, WebhookProgress } from '../../engine/cluster/webhook-call.ts'
import type { World } from '../../engine/cluster/world.ts'
import { sortedEntries } from '../../engine/std/sorted.ts'
import type { Millis } from '../../engine/std/time.ts'
import type { LiveWorld } from '../simulation/live-world.ts'
import { newWebhookClient, type WebhookOptions } from './webhooks-client.ts'

export interface Webhooks {
  /** Makes the calls in parallel. */
  readonly answer: (calls: readonly HostCall[]) => Promise<WebhookAnswers>
  /** The number of calls in flight. */
  readonly pending: () => number
  readonly stop: () => void
}

/** Calls the webhooks for the requests of simulated components, until it is stopped. */
export function startWebhooks(live: LiveWorld, options: WebhookOptions): Webhooks {
  const client = newWebhookClient(options)
  const reported = new Set<string>()
  const started = new WeakSet<object>()
  let isStopped = false
  let pending = 0

  async function answerOne(call: HostCall) {
    pending++
    const result = await client.call(call).finally(() => pending--)
    // A simulated controller shows no warnings, so the refusal is also printed.
    if ('problem' in result && result.isNotCalled && !reported.has(call.url)) {
      reported.add(call.url)
      process.stderr.write(`kubefold: warning: did not call the webhook at ${call.url}: ${result.problem}.\n`)
    }
    return [call.key, result] as const
  }

  const answer: Webhooks['answer'] = async (calls) => Object.fromEntries(await Promise.all(calls.map(answerOne)))

  function startCalls(): void {
    const { hostWebhooks } = live.now()
    // A world that was restored from a snapshot may come from a cluster without a host.
    if (!hostWebhooks) return live.change((world) => [withHostWebhooks(world), undefined])
    if (hostWebhooks.waiting.size === 0) return
    for (const [id, held] of sortedEntries(hostWebhooks.waiting)) {
      if (started.has(held)) continue
      started.add(held)
      void answer(held.calls).then((answers) => {
        started.delete(held)
        if (!isStopped) live.act({ type: 'webhook/answered', id, answers })
      })
    }
  }

  const unsubscribe = live.listen(startCalls)
  startCalls()
  const stop = (): void => {
    isStopped = true
    unsubscribe()
    client.close()
    live.change((world) => [withoutHostWebhooks(world), undefined])
  }
  return { answer, pending: () => pending, stop }
}

/** Repeats `attempt` with more and more answers until it lacks none. */
async function withAnswers<Result>(
  webhooks: Webhooks,
  startedAt: Millis,
  attempt: (progress: WebhookProgress) => Attempted<Result>,
): Promise<Result> {
  let progress: WebhookProgress = { id: randomUUID(), startedAt, answers: {} }
  for (;;) {
    const attempted = attempt(progress)
    if ('result' in attempted) return attempted.result
    progress = { ...progress, answers: { ...progress.answers, ...(await webhooks.answer(attempted.calls)) } }
  }
}

/** Serves a client's request. If it needs webhooks, other requests are served while it waits for them. */
export function serveWithWebhooks<Result>(
  { live, webhooks }: { readonly live: LiveWorld; readonly webhooks?: Webhooks | undefined },
  fact: HttpFact,
  attempt: (world: World, fact: HttpFact) => Attempted<Result>,
): Result | Promise<Result> {
  const attemptNow = (next: HttpFact): Attempted<Result> =>
    live.change((world) => {
      const attempted = attempt(world, next)
      return ['world' in attempted ? attempted.world : world, attempted]
    })
  const first = attemptNow(fact)
  if ('result' in first) return first.result
  const world = live.now()
  // A read stays with one revision, so that writes during the conversion cannot keep it from ending.
  const isRead = fact.request.method === 'GET' && first.calls[0]!.phase === 'conversion'
  return withAnswers(webhooks!, world.now, (progress) =>
    isRead ? attempt(world, { ...fact, webhooks: progress }) : attemptNow({ ...fact, webhooks: progress }),
  )
}

/** The next events of a watch, once its conversion webhook has answered. */
export const convertedEvents = (webhooks: Webhooks, world: World, watch: Watch): Promise<WatchStep> =>
  withAnswers(webhooks, world.now, (progress) => attemptWatch(world, watch, progress))

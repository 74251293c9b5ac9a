/**
 * Holds back work that needs a response from a webhook outside the simulation, which only the real process that runs it
 * (the host) can call. The work is a fact or the write of a Kubernetes Event. It is attempted again when the responses
 * (`answers`) arrive.
 */

import type { Request } from '../apiserver/request.ts'
import { deleteSorted, getSorted, setSorted } from '../std/sorted.ts'
import type { Fact, WebhookFact } from './fact.ts'
import { attemptWith, HOST_TERMINAL, withoutHostCalls } from './host-webhooks.ts'
import type { WebhookProgress } from './webhook-call.ts'
import type { WaitingWork } from './webhook-state.ts'
import type { World } from './world.ts'

type Work = WaitingWork['work']

type Perform = (world: World, work: Work) => World

function attemptWork(world: World, work: Work, progress: WebhookProgress, perform: Perform): World {
  const attempted = attemptWith(world, progress, (start) => [perform(start, work), undefined])
  if ('world' in attempted) return attempted.world
  const waiting = setSorted(world.hostWebhooks!.waiting, progress.id, { work, progress, calls: attempted.calls })
  return { ...world, hostWebhooks: { ...world.hostWebhooks, waiting } }
}

const newProgress = ({ factCount, now, hostWebhooks }: World): WebhookProgress => ({
  id: `${factCount}.${hostWebhooks!.waiting.size}`,
  startedAt: now,
  answers: {},
})

/** The input of other terminals and of sessions cannot be held back, because its caller expects the output in the returned state. */
const canWait = (fact: Fact): boolean => ('terminal' in fact ? fact.terminal === HOST_TERMINAL : !('session' in fact))

/** Holds back a fact that needs an answer from the host. */
export function holdFact(world: World, fact: Fact, reduce: (world: World, fact: Fact) => World): World {
  if (!canWait(fact)) return withoutHostCalls(world, (start) => [reduce(start, fact), undefined])[0]
  const counted = { ...world, factCount: world.factCount + 1 }
  return attemptWork(counted, { fact }, newProgress(world), (start) => reduce(start, fact))
}

/** Holds back only the write of an Event, because its component does not wait for it. */
export const holdEvent = (world: World, event: Request, send: (world: World) => World): World =>
  attemptWork(world, { event }, newProgress(world), send)

export function resumeWork(world: World, { id, answers }: WebhookFact, perform: Perform): World {
  const counted = { ...world, factCount: world.factCount + 1 }
  const held = world.hostWebhooks && getSorted(world.hostWebhooks.waiting, id)
  if (!held) return counted
  const resumed = { ...counted, hostWebhooks: { waiting: deleteSorted(world.hostWebhooks!.waiting, id) } }
  const progress = { ...held.progress, answers: { ...held.progress.answers, ...answers } }
  return attemptWork(resumed, held.work, progress, perform)
}

/**
 * Wraps the default scheduler with extender calls and keeps the batching state between Pods.
 *
 * Upstream: pkg/scheduler/schedule_one.go (extendersBinding), pkg/scheduler/framework/preemption/preemption.go
 * (callExtenders)
 * Left out: requeueing a Pod that an extender rejected when another Pod's status changes.
 */

import type { AtClient, ClientFact } from '../../client/component.ts'
import { getSorted } from '../../std/sorted.ts'
import type { Advice, AtScheduler, Failed } from '../advice.ts'
import type { Situation } from '../attempt.ts'
import type { Configuration, Extender, ProfileConfiguration } from '../configuration.ts'
import type { SchedulerFact } from '../fact.ts'
import { bindingFailed } from '../failure.ts'
import type { Incoming } from '../incoming.ts'
import type { Pod } from '../objects.ts'
import { type Orders, recordScheduled } from '../orders.ts'
import type { Candidate } from '../preemption.ts'
import { noVictims, podsOn } from '../preemption.ts'
import { DEFAULT_SCHEDULER } from '../profile.ts'
import { scheduler, withAlarms } from '../scheduler.ts'
import type { Scheduler } from '../slice.ts'
import { askToBind, askToPreempt, type Call, hasFailed, isInterested, type Spared } from './asking-extenders.ts'
import { type Consulted, type ConsultedFit, consult } from './consulting.ts'

type Step = readonly [Scheduler, Orders]

/** Ignorable extenders run last. */
export const inTheirOrder = ({ extenders = [] }: Configuration): readonly Extender[] => [
  ...extenders.filter(({ ignorable }) => !ignorable),
  ...extenders.filter(({ ignorable }) => ignorable),
]

const NO_SETTINGS: ProfileConfiguration = {}

export function consultedFor({ configuration = {}, ranking }: Scheduler, { spec }: Pod, call: Call): Consulted {
  const name = spec.schedulerName ?? DEFAULT_SCHEDULER
  const settings = configuration.profiles?.find(({ schedulerName = DEFAULT_SCHEDULER }) => schedulerName === name)
  return { extenders: inTheirOrder(configuration), call, configuration: settings ?? NO_SETTINGS, ranking }
}

/** Converts an extender's MetaVictims to a preemption candidate. */
function candidateFor(
  { snapshot, view }: Situation,
  extender: Extender,
  node: string,
  { uids, violations }: Spared,
): Candidate | Failed {
  const slot = getSorted(snapshot.slots, node)
  if (slot === undefined) return { error: `nodeinfo not found for node name ${JSON.stringify(node)}` }
  const there = podsOn(snapshot, slot, { view })
  const victims = uids.map((uid) => there.find(({ pod }) => pod.metadata.uid === uid))
  const lost = uids[victims.indexOf(undefined)]
  if (lost !== undefined) {
    const claims = `extender: ${extender.urlPrefix} claims to preempt pod (UID: &{${lost}}) on node: ${node}`
    return { error: `${claims}, but the pod is not found on that node` }
  }
  if (victims.length === 0) return { error: noVictims(node) }
  return { slot, node, victims: victims.flatMap((victim) => victim ?? []), violations }
}

function sparedBy(
  extender: Extender,
  situation: Situation,
  { pod }: Incoming,
  candidates: readonly Candidate[],
  call: Call,
): readonly Candidate[] | Failed {
  const told = candidates.map(({ node, victims, violations }) => {
    const pods = victims.map((victim) => victim.pod)
    return [node, { pods, violations }] as const
  })
  const answer = askToPreempt(extender, pod, new Map(told), call)
  if (hasFailed(answer)) return answer
  const left = [...answer].map(([node, spared]) => candidateFor(situation, extender, node, spared))
  const good = left.filter((one): one is Candidate => !hasFailed(one))
  return (extender.ignorable ? undefined : left.find(hasFailed)) ?? good
}

const spare =
  ({ extenders, call }: Pick<Consulted, 'extenders' | 'call'>): Advice['spare'] =>
  (situation, incoming, candidates) => {
    let left = candidates
    for (const extender of extenders) {
      if (!extender.preemptVerb || !isInterested(extender, incoming.pod) || left.length === 0) continue
      const spared = sparedBy(extender, situation, incoming, left, call)
      if (!hasFailed(spared)) left = spared
      else if (!extender.ignorable) return spared
    }
    return left
  }

type Binding = { readonly target: { readonly name: string } }

/** Returns undefined if no extender binds the Pod. */
function bindThrough(slice: Scheduler, key: string, node: string, at: AtClient, call: Call): Step | undefined {
  const pod = at.view.get<Pod>('pods', key)
  if (!pod) return undefined
  for (const extender of inTheirOrder(slice.configuration ?? {})) {
    if (!extender.bindVerb || !isInterested(extender, pod)) continue
    const error = askToBind(extender, pod, node, call)
    if (error === undefined) return [slice, [recordScheduled(pod, node)]]
    if (!extender.ignorable) return bindingFailed(slice, key, error, at.view)
  }
  return undefined
}

/** Replaces each binding request that an extender handles with the effects of its result. */
export function throughBinders([slice, orders]: Step, at: AtClient, call: Call): Step {
  let next = slice
  const left = orders.flatMap((order) => {
    if (order.do !== 'ask' || order.ask.subresource !== 'binding') return order
    const { target } = order.ask.body as Binding
    const bound = bindThrough(next, order.tag!, target.name, at, call)
    if (!bound) return order
    next = bound[0]
    return bound[1]
  })
  return next.queue === slice.queue ? [next, left] : withAlarms([next, left], '', at.now)
}

function withRanking({ ranking: _, ...slice }: Scheduler, ranking: ConsultedFit['ranking']): Scheduler {
  return ranking ? { ...slice, ranking } : slice
}

export function configuredScheduler(
  slice: Scheduler,
  fact: SchedulerFact | ClientFact,
  at: AtClient,
  call: Call,
): Step {
  let { ranking } = slice
  const advice: Advice = {
    attempt(situation, incoming) {
      const outcome = consult(situation, incoming, consultedFor(slice, incoming.pod, call))
      ranking = 'ranking' in outcome ? outcome.ranking : undefined
      return outcome
    },
    spare: spare({ extenders: inTheirOrder(slice.configuration ?? {}), call }),
  }
  const advised: AtScheduler = { ...at, advice }
  const [after, orders] = scheduler(slice, fact, advised)
  return [ranking === after.ranking ? after : withRanking(after, ranking), orders]
}

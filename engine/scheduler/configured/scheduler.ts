/**
 * Wraps the default scheduler with extender calls and keeps the batching state between Pods.
 *
 * Upstream: pkg/scheduler/schedule_one.go (extendersBinding), pkg/scheduler/framework/preemption/preemption.go
 * (callExtenders)
 * Left out: requeueing a Pod that an extender rejected when another Pod's status changes.
 */

import type { Pod } from '../../api/types.generated.ts'
import type { ClientContext, ClientFact } from '../../client/component.ts'
import { getSorted } from '../../std/sorted.ts'
import type { Configuration, Extender, ProfileConfiguration } from '../configuration.ts'
import type { CycleState } from '../cycle-state.ts'
import { type Effects, recordScheduled } from '../effects.ts'
import type { SchedulerFact } from '../fact.ts'
import { handleBindingFailure } from '../failure.ts'
import type { Failed, SchedulerContext, SchedulerHooks } from '../hooks.ts'
import type { PodInfo } from '../pod-info.ts'
import { noVictims, podsOn } from '../preemption.ts'
import type { Candidate } from '../preemption-candidate.ts'
import { DEFAULT_SCHEDULER } from '../profile.ts'
import { scheduler, withTimers } from '../scheduler.ts'
import type { Scheduler } from '../slice.ts'
import { type Call, callBind, callPreempt, hasFailed, isInterested, type MetaVictims } from './extender.ts'
import { type ExtendedResult, type ExtenderContext, schedulePodWithExtenders } from './schedule-pod.ts'

type Step = readonly [Scheduler, Effects]

/** Ignorable extenders run last. */
export const orderedExtenders = ({ extenders = [] }: Configuration): readonly Extender[] => [
  ...extenders.filter(({ ignorable }) => !ignorable),
  ...extenders.filter(({ ignorable }) => ignorable),
]

const NO_SETTINGS: ProfileConfiguration = {}

export function extenderContextFor(
  { configuration = {}, ranking }: Scheduler,
  { spec }: Pod,
  call: Call,
): ExtenderContext {
  const name = spec.schedulerName ?? DEFAULT_SCHEDULER
  const settings = configuration.profiles?.find(({ schedulerName = DEFAULT_SCHEDULER }) => schedulerName === name)
  return { extenders: orderedExtenders(configuration), call, configuration: settings ?? NO_SETTINGS, ranking }
}

/** Converts an extender's MetaVictims to a preemption candidate. */
function candidateFor(
  { snapshot, view }: CycleState,
  extender: Extender,
  node: string,
  { uids, violations }: MetaVictims,
): Candidate | Failed {
  const slot = getSorted(snapshot.slots, node)
  if (slot === undefined) return { error: `nodeinfo not found for node name ${JSON.stringify(node)}` }
  const podsOnNode = podsOn(snapshot, slot, { view })
  const victims = uids.map((uid) => podsOnNode.find(({ pod }) => pod.metadata.uid === uid))
  const missingUid = uids[victims.indexOf(undefined)]
  if (missingUid !== undefined) {
    const claims = `extender: ${extender.urlPrefix} claims to preempt pod (UID: &{${missingUid}}) on node: ${node}`
    return { error: `${claims}, but the pod is not found on that node` }
  }
  if (victims.length === 0) return { error: noVictims(node) }
  return { slot, node, victims: victims.flatMap((victim) => victim ?? []), violations }
}

function processPreemption(
  extender: Extender,
  state: CycleState,
  { pod }: PodInfo,
  candidates: readonly Candidate[],
  call: Call,
): readonly Candidate[] | Failed {
  const entries = candidates.map(({ node, victims, violations }) => {
    const pods = victims.map((victim) => victim.pod)
    return [node, { pods, violations }] as const
  })
  const response = callPreempt(extender, pod, new Map(entries), call)
  if (hasFailed(response)) return response
  const remaining = [...response].map(([node, accepted]) => candidateFor(state, extender, node, accepted))
  const valid = remaining.filter((one): one is Candidate => !hasFailed(one))
  return (extender.ignorable ? undefined : remaining.find(hasFailed)) ?? valid
}

const callExtenders =
  ({ extenders, call }: Pick<ExtenderContext, 'extenders' | 'call'>): SchedulerHooks['filterCandidates'] =>
  (state, podInfo, candidates) => {
    let remaining = candidates
    for (const extender of extenders) {
      if (!extender.preemptVerb || !isInterested(extender, podInfo.pod) || remaining.length === 0) continue
      const accepted = processPreemption(extender, state, podInfo, remaining, call)
      if (!hasFailed(accepted)) remaining = accepted
      else if (!extender.ignorable) return accepted
    }
    return remaining
  }

type Binding = { readonly target: { readonly name: string } }

/** Returns undefined if no extender binds the Pod. */
function extendersBinding(
  slice: Scheduler,
  key: string,
  node: string,
  at: ClientContext,
  call: Call,
): Step | undefined {
  const pod = at.view.get<Pod>('pods', key)
  if (!pod) return undefined
  for (const extender of orderedExtenders(slice.configuration ?? {})) {
    if (!extender.bindVerb || !isInterested(extender, pod)) continue
    const error = callBind(extender, pod, node, call)
    if (error === undefined) return [slice, [recordScheduled(pod, node)]]
    if (!extender.ignorable) return handleBindingFailure(slice, key, error, at.view)
  }
  return undefined
}

/** Replaces each binding request that an extender handles with the effects of its result. */
export function applyExtenderBindings([slice, effects]: Step, at: ClientContext, call: Call): Step {
  let next = slice
  const remaining = effects.flatMap((effect) => {
    if (effect.kind !== 'request' || effect.request.subresource !== 'binding') return effect
    const { target } = effect.request.body as Binding
    const bound = extendersBinding(next, effect.tag!, target.name, at, call)
    if (!bound) return effect
    next = bound[0]
    return bound[1]
  })
  return next.queue === slice.queue ? [next, remaining] : withTimers([next, remaining], '', at.now)
}

function withRanking({ ranking: _, ...slice }: Scheduler, ranking: ExtendedResult['ranking']): Scheduler {
  return ranking ? { ...slice, ranking } : slice
}

export function configuredScheduler(
  slice: Scheduler,
  fact: SchedulerFact | ClientFact,
  at: ClientContext,
  call: Call,
): Step {
  let { ranking } = slice
  const hooks: SchedulerHooks = {
    schedulePod(state, podInfo) {
      const outcome = schedulePodWithExtenders(state, podInfo, extenderContextFor(slice, podInfo.pod, call))
      ranking = 'ranking' in outcome ? outcome.ranking : undefined
      return outcome
    },
    filterCandidates: callExtenders({ extenders: orderedExtenders(slice.configuration ?? {}), call }),
  }
  const ctx: SchedulerContext = { ...at, hooks }
  const [after, effects] = scheduler(slice, fact, ctx)
  return [ranking === after.ranking ? after : withRanking(after, ranking), effects]
}

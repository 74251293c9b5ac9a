/**
 * The PostFilter entry point of DefaultPreemption. It returns early if every node's status is unresolvable, and
 * otherwise runs preemption.ts.
 *
 * Upstream: pkg/scheduler/framework/preemption/preemption.go
 */

import type { AtScheduler } from './advice.ts'
import { remembering, type Situation, type Unfit } from './attempt.ts'
import type { Incoming } from './incoming.ts'
import type { Budget, Preemption } from './preemption.ts'
import { preempt, whyInVain } from './preemption.ts'

const isPlainlyInVain = ({ spec, status }: Incoming['pod'], { verdicts }: Unfit): boolean =>
  spec.preemptionPolicy !== 'Never' &&
  !status?.nominatedNodeName &&
  [...verdicts.values()].every(({ refusal }) => refusal.unresolvable)

export function makeRoom(situation: Situation, incoming: Incoming, unfit: Unfit, at: AtScheduler): Preemption {
  if (isPlainlyInVain(incoming.pod, unfit)) return { says: whyInVain(situation.snapshot.facts.size), eligible: true }
  const budgets = situation.view.list<Budget>('poddisruptionbudgets.policy')
  return preempt(situation, incoming, unfit, remembering, budgets, at)
}

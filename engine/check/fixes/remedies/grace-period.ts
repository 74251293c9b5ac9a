/**
 * The remedy that gives a terminating Pod time for its preStop hook and its open requests. It proposes each period that
 * is longer than the current one and than the hook's sleep. A failed scenario tries only the default period,
 * and a Check tries them in the order of `rank`.
 */

import { DEFAULT_GRACE_SECONDS, gracePeriodOf, hasPreStop } from '../../../kinds/core/pod/lifecycle.ts'
import type { Proposal, Target } from './remedy.ts'
import { longestSleepOf, setGracePeriod } from './shutdown.ts'

export function gracePeriod({ workload }: Target): readonly Proposal[] {
  const current = gracePeriodOf(workload)
  const hasHook = workload.spec.containers.some(hasPreStop)
  const periods = [DEFAULT_GRACE_SECONDS, 60, 120].filter(
    (period) => period > Math.max(current, longestSleepOf(workload)),
  )
  return periods.map((period, index) => ({
    remedy: 'grace-period',
    summary: `set terminationGracePeriodSeconds: ${period}`,
    changes: [setGracePeriod(workload, period)],
    parameters: { seconds: period, coversHook: hasHook },
    rank: index + 1,
  }))
}

/** Says why the catalogue withholds a remedy from a workload. */

import { preStopDoesWork } from '../../../kinds/core/pod/lifecycle.ts'
import type { RemedyName } from '../../model/results/fix-result.ts'
import { budget } from './budget.ts'
import { skippedRemediesFor } from './catalogue.ts'
import { probePortsOf } from './readiness-probe.ts'
import { budgetsOf, servesRequests } from './related-objects.ts'
import { type Target, titleOfTarget } from './remedy.ts'
import { whyLeftAlone, whyNoMoreReplicas } from './single-instance.ts'
import { whyStrategyIsKept } from './strategy.ts'
import { remedyNamesOf } from './treatments.ts'

export interface Declined {
  /** Absent if the workload gets no remedy at all. */
  readonly remedy?: RemedyName
  readonly message: string
}

function whyBudgetIsKept(target: Target): string | undefined {
  const budgets = budgetsOf(target)
  if (budgets.length > 1) return 'several PodDisruptionBudgets select it'
  const isKept = budgets.some(({ object }) => object.spec?.maxUnavailable !== 1) && budget(target).length === 0
  return isKept && target.workload.kind !== 'DaemonSet'
    ? 'that protects a workload with data of its own and too few replicas to spare one'
    : undefined
}

export function declinedFor(target: Target): readonly Declined[] {
  const title = titleOfTarget(target)
  const leftAlone = whyLeftAlone(target)
  if (leftAlone) return [{ message: `${title} stays a single instance, because ${leftAlone}` }]
  const { kind, spec } = target.workload
  const declined = (remedy: RemedyName, outcome: string, reason: string | false | undefined): readonly Declined[] =>
    reason ? [{ remedy, message: `${title} ${outcome}, because ${reason}` }] : []
  const servers = servesRequests(target) ? spec.containers : []
  return [
    ...declined('replicas', 'gets no more replicas', kind !== 'DaemonSet' && whyNoMoreReplicas(target)),
    ...declined('strategy', 'keeps its strategy', kind === 'Deployment' && whyStrategyIsKept(target)),
    ...declined('budget', 'keeps its PodDisruptionBudget', whyBudgetIsKept(target)),
    ...remedyNamesOf(skippedRemediesFor(target)).flatMap((remedy) =>
      declined(remedy, `does not get the remedy "${remedy}"`, '--skip-remedy leaves it out'),
    ),
    ...servers.flatMap((container) => {
      const { name, readinessProbe } = container
      const lacksPort = !readinessProbe && probePortsOf(target, container).length === 0
      return [
        ...declined(
          'pre-stop-sleep',
          'gets no preStop sleep',
          preStopDoesWork(container) && `container "${name}" has a hook that a sleep would replace`,
        ),
        ...declined(
          'readiness-probe',
          'gets no readinessProbe',
          lacksPort && `container "${name}" declares no TCP port`,
        ),
      ]
    }),
  ]
}

/** Says what the remedies of an application achieve in its scenarios, and why the other failures remain. */

import { groupBy } from '../../../std/group-by.ts'
import { unique } from '../../../std/lists.ts'
import type { ScenarioCause } from '../../findings/scenarios/disruption-cause.ts'
import { type Finding, placeText } from '../../model/findings/finding.ts'
import { isScenarioRule } from '../../model/findings/scenario-rule.ts'
import type { Disruption, FixEffect, Unfixed } from '../../model/results/fix-result.ts'
import type { ApplicationResult } from '../../model/results/report.ts'
import type { WorkloadOutcome } from '../../model/runs/scenario-result.ts'
import { skippedRemediesFor } from '../remedies/catalogue.ts'
import { servesRequests } from '../remedies/related-objects.ts'
import { type Remedy, type Target, titleOfTarget } from '../remedies/remedy.ts'
import { whyLeftAlone, whyNoMoreReplicas } from '../remedies/single-instance.ts'
import { addresses } from '../remedies/treatments.ts'
import { causeSummaryOf, failedScenariosOf, problemKeyOf } from './problems.ts'

const disruptionOf = ({ workload: _workload, cause: _cause, ...disruption }: WorkloadOutcome): Disruption => disruption

const isImproved = (before: Disruption, after: Disruption): boolean =>
  (before.staysAvailable === false && after.staysAvailable === true) ||
  (before.finishes === false && after.finishes === true)

const stillFails = ({ scenarios }: ApplicationResult, title: string): boolean =>
  scenarios
    .flatMap(({ workloads }) => workloads)
    .some(
      ({ workload, staysAvailable, finishes }) =>
        workload === title && (staysAvailable === false || finishes === false),
    )

/** If a workload has no remedy and still fails, a difference in its outcome is chance, and is left out. */
export function effectsOf(
  before: ApplicationResult,
  after: ApplicationResult,
  targets: readonly Target[],
  remedies: readonly Remedy[],
): readonly FixEffect[] {
  const served = new Set(targets.filter(servesRequests).map(titleOfTarget))
  return before.scenarios.flatMap(({ scenario, workloads }) =>
    workloads.flatMap((old): readonly FixEffect[] => {
      const { workload } = old
      const outcomes = after.scenarios.find((one) => one.scenario === scenario)?.workloads
      const outcome = outcomes?.find((one) => one.workload === workload)
      if (!outcome || !isImproved(old, outcome)) return []
      if (remedies.every((remedy) => remedy.workload !== workload) && stillFails(after, workload)) return []
      const disruptions = { before: disruptionOf(old), after: disruptionOf(outcome) }
      return [{ type: 'scenario', scenario, workload, hasRequests: served.has(workload), ...disruptions }]
    }),
  )
}

/** The scenarios create a missing object, so that they can test a workload that would not start without it. */
export const missingObjectCaveats = ({ findings }: ApplicationResult): readonly string[] =>
  findings
    .filter(({ rule, severity }) => rule === 'missing-object' && severity === 'error')
    .map(
      ({ object, place }) =>
        `${object} needs a missing object (${placeText(place)}). The scenarios assumed that it exists, and this fix does not add it.`,
    )

interface Remainder {
  readonly after: ApplicationResult
  readonly targets: readonly Target[]
  readonly accepted: ReadonlySet<string>
  readonly tried: readonly Remedy[]
  /** For each workload whose remedies were taken back, the reason. */
  readonly harms: ReadonlyMap<string, string>
}

const RECREATE_ADVICE =
  'The Recreate strategy would let its rollout finish, but with downtime, so the scenario would still fail. Set it yourself if that is acceptable'

function reasonOf(workload: string, findings: readonly Finding[], { targets, tried, harms }: Remainder): string {
  const causes = findings.map(({ cause }) => cause as ScenarioCause)
  const target = targets.find((one) => titleOfTarget(one) === workload)
  const isSingle = causes.some((cause) => cause.type === 'single-replica')
  const refusal = target && (whyLeftAlone(target) ?? (isSingle ? whyNoMoreReplicas(target) : undefined))
  if (refusal) return `it stays a single instance, because ${refusal}`
  const skipped = (target ? skippedRemediesFor(target) : []).filter((remedy) =>
    causes.some((cause) => addresses(remedy, cause)),
  )
  if (skipped.length > 0) return `--skip-remedy leaves out ${unique(skipped.map(({ remedy }) => remedy)).join(', ')}`
  const harm = harms.get(workload)
  if (harm) return harm
  const summaries = unique(findings.map(causeSummaryOf)).join('; ')
  const wasTried = tried.some((remedy) => remedy.workload === workload)
  return `${wasTried ? 'no remedy passes' : 'the catalogue has no remedy for the cause'} (${summaries})`
}

export function unfixedOf(remainder: Remainder): readonly Unfixed[] {
  const { after, accepted, tried } = remainder
  const open = after.findings.filter((one) => isScenarioRule(one.rule) && !accepted.has(problemKeyOf(one)))
  return [...groupBy(open, ({ object }) => object ?? after.name)].map(([object, findings]) => {
    const reason = reasonOf(object, findings, remainder)
    const isDeadlocked = findings
      .map(({ cause }) => cause as ScenarioCause)
      .some((cause) => cause.type === 'exclusive-volume' && cause.isRollout)
    return {
      object,
      failing: failedScenariosOf(after, object),
      reason: isDeadlocked ? `${reason}. ${RECREATE_ADVICE}` : reason,
      tried: tried.filter(({ workload }) => workload === object).map(({ summary }) => summary),
    }
  })
}

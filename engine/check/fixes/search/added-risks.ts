/** Compares the risks of an application before and after a patch. */

import { type Finding, headline } from '../../model/findings/finding.ts'
import type { Risk, RiskInstance, RiskReport } from '../../model/risks/risk-report.ts'
import { isClearlyWorse } from '../../risks/run/harm.ts'
import type { Objection } from './fixed-point.ts'

type Compared = Pick<RiskReport, 'risks' | 'findings' | 'untested'>

/** A patch must not pass by keeping a workload from starting, or from being tested. */
const problemsOf = ({ findings, untested = [] }: Compared): readonly Finding[] => [...findings, ...untested]

/** The object had this kind of risk already, with no less certainty, and its harm has not become clearly worse. */
const isKnown = ({ risks }: Compared, { type, condition }: Risk, instance: RiskInstance): boolean =>
  risks
    .filter((old) => old.type === type && (condition || !old.condition))
    .some(({ instances }) =>
      instances.some((old) => old.object === instance.object && !isClearlyWorse(instance.harm, old.harm)),
    )

/** A condition without evidence is a guess, which holds no patch back. */
export function addedRisks(before: Compared, after: Compared): readonly Objection[] {
  const problems = problemsOf(after)
    .filter(({ rule, object }) => !problemsOf(before).some((old) => old.rule === rule && old.object === object))
    .map((one) => ({ reason: `its patch adds a problem: ${headline(one)}`, workloads: one.object ? [one.object] : [] }))
  const risks = after.risks.flatMap((risk) => {
    const { condition, instances } = risk
    if (condition && !condition.evidence) return []
    const premise = condition ? `if ${condition.clause}, ` : ''
    return instances
      .filter((instance) => !isKnown(before, risk, instance))
      .map((instance) => ({ ...instance, ...instance.worst }))
      .map(({ object, effect, trigger, cause }) => ({
        reason: `its patch adds a risk: ${premise}${effect} when ${trigger} (${cause})`,
        workloads: [object],
      }))
  })
  return [...problems, ...risks]
}

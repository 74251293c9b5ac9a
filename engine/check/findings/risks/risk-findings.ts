/** Makes the findings by which risks are accepted. Reports word a risk themselves, with its measurements. */
import type { Finding, FindingLocation } from '../../model/findings/finding.ts'
import { NOT_TESTED_RULE, riskRuleName } from '../../model/findings/risk-rule.ts'
import { harmIdOf } from '../../model/risks/harm-id.ts'
import type { Harm } from '../../model/risks/risk-report.ts'
import { lintsPredictingRisk } from './risk-rules.ts'

type Location = FindingLocation & { readonly object: string }

/** The message has the length of an outage, so that two overlays with different ones each get an entry in a baseline. */
export const riskFinding = (type: string, { object, place }: Location, harm: Harm, hasCondition: boolean): Finding => ({
  rule: riskRuleName(type),
  severity: 'warning',
  object,
  place,
  message: `${hasCondition ? 'may do' : 'does'} harm of the kind ${harmIdOf(harm, false)}`,
  baselineId: harmIdOf(harm, hasCondition),
  predictedBy: lintsPredictingRisk(type),
  cause: { type },
})

/** @param lostOperation The phrase of an operation that was tested in the base. Without it, no operation was tested. */
export function notTestedFinding({ object, place }: Location, reason: string, lostOperation?: string): Finding {
  const type = lostOperation ? 'no-longer-tested' : 'never-tested'
  const statement = lostOperation
    ? `since the change, it is not known whether it survives ${lostOperation}`
    : 'no experiment tested it'
  return {
    rule: NOT_TESTED_RULE,
    severity: 'warning',
    object,
    place,
    message: `${statement}: ${reason}`,
    baselineId: type,
    cause: { type },
  }
}

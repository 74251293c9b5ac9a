/** Searches one group of applications for risks, and sets aside those that the user has accepted or that the base has too. */

import { distinctBy } from '../../std/lists.ts'
import { riskFinding } from '../findings/risks/risk-findings.ts'
import type { Application } from '../model/applications/application.ts'
import type { Finding } from '../model/findings/finding.ts'
import { findingKey } from '../model/findings/finding-level.ts'
import { riskRuleName } from '../model/findings/risk-rule.ts'
import type { AcceptedFinding } from '../model/results/report.ts'
import type { Risk } from '../model/risks/risk-report.ts'
import { maskResult } from '../report/mask/mask-results.ts'
import { canonicalRule } from '../rules/registry.ts'
import { applicationFlagValue } from './choose.ts'
import type { ApplyExceptions, GroupFindings } from './gate/exceptions.ts'
import { untestedFindings } from './gate/untested.ts'
import { oldRevisionOf, seenHarmOf } from './old-revision.ts'
import { type Blamed, groupsOf, shownGroups } from './rank/groups.ts'
import { blamedIn, riskOf } from './rank/risks.ts'
import { type FoundRisks, performAll, planWithinLimits, type RiskSearch, rankAndFix } from './search-risks.ts'
import { tabulate } from './table.ts'

export interface Examination {
  readonly examined: readonly Application[]
  readonly search: RiskSearch
  /** The search of the old revision, if that has the application. */
  readonly oldSearch: RiskSearch | undefined
}

type Accept = (findings: readonly Finding[]) => readonly AcceptedFinding[]

const instanceKey = ({ rule, object }: Pick<Finding, 'rule' | 'object'>): string => `${rule} ${object}`

const keyOfBlamed = ({ suspect: { type, object } }: Blamed): string => instanceKey({ rule: riskRuleName(type), object })

/** One for each kind of cause and object. */
const findingsOf = (blamed: readonly Blamed[]): readonly Finding[] =>
  groupsOf(blamed)
    .flat()
    .map((one) =>
      riskFinding(one.suspect.type, one.suspect, (one.worst ?? one).symptom.harm, one.condition !== undefined),
    )

function triage(blamed: readonly Blamed[], accept: Accept, isOld: (one: Blamed) => boolean) {
  const findings = findingsOf(blamed)
  const byUser = accept(findings)
  const acceptedKeys = new Set(byUser.map(instanceKey))
  const open = blamed.filter((one) => !acceptedKeys.has(keyOfBlamed(one)) && !isOld(one))
  const settled = new Set([...acceptedKeys, ...open.map(keyOfBlamed)])
  const old = findings.filter((one) => !settled.has(instanceKey(one)))
  return {
    open,
    findings,
    accepted: [...byUser, ...old.map((one): AcceptedFinding => ({ ...one, acceptedBy: 'base' }))],
  }
}

function withSeverity(risk: Risk, { environment }: RiskSearch): Risk {
  const { severity } =
    environment.config.severity?.find(({ rule }) => canonicalRule(rule) === riskRuleName(risk.type)) ?? {}
  return severity && severity !== 'off' && severity !== 'default' ? { ...risk, severity } : risk
}

function announcerOf({ onRisk }: RiskSearch, accept: Accept): RiskSearch['onRisk'] {
  return (risk) => {
    const first = risk.instances[0]!
    if (onRisk && accept([riskFinding(risk.type, first, first.harm, false)]).length === 0) onRisk(risk)
  }
}

/**
 * Performs the experiments. The result tries the fixes, which can wait until other applications have had their
 * experiments. An accepted risk gets no trial and no fix, but the table still shows its harm.
 */
export function examine(
  { examined, search, oldSearch }: Examination,
  applyExceptions: ApplyExceptions,
): () => FoundRisks & GroupFindings {
  const accept: Accept = (findings) =>
    applyExceptions([{ examined, findings }]).applications.flatMap(({ accepted = [] }) => accepted)
  const { model, plan } = planWithinLimits(search)
  const outcomes = performAll({ ...search, onRisk: announcerOf(search, accept) }, plan)
  const performed = { model, plan, outcomes }
  const old = oldSearch && oldRevisionOf(oldSearch, search, model)
  const isOld = ({ experiment, symptom, suspect }: Blamed): boolean =>
    old?.hasHarm(seenHarmOf(outcomes.get(experiment)!.result, symptom, suspect)) === true
  let risks = triage(blamedIn(model, outcomes), accept, isOld)
  // As in the report, a group of applications is named after its first application.
  const [name = search.path] = examined.map(applicationFlagValue)
  search.onRanked?.(
    maskResult(name, search.secrets),
    shownGroups(groupsOf(risks.open), search.showsAll).map((group) => riskOf(group, outcomes)),
  )
  // A search that the time has cut short says so itself.
  const isCutShort = outcomes.size < plan.experiments.length
  const gaps = isCutShort
    ? []
    : untestedFindings(search.inputs.manifests, tabulate(model, plan, outcomes).table, old?.verdictOf)
  const untested = maskResult(gaps, search.secrets)
  return () => {
    // A trial can move a symptom to another cause, which may be accepted.
    const openAmong = (blamed: readonly Blamed[]): readonly Blamed[] => {
      risks = triage(blamed, accept, isOld)
      return risks.open
    }
    const found = rankAndFix(search, performed, openAmong)
    const { report } = found
    const obstacles = [...untested, ...report.findings.filter(({ object }) => object !== undefined)]
    const waived = distinctBy(accept(obstacles), findingKey)
    const waivedKeys = new Set(waived.map(findingKey))
    const isOpen = (finding: Finding): boolean => !waivedKeys.has(findingKey(finding))
    return {
      ...found,
      examined,
      findings: [...risks.findings, ...obstacles],
      report: {
        ...report,
        risks: report.risks.map((risk) => withSeverity(risk, search)),
        findings: report.findings.filter(isOpen),
        untested: untested.filter(isOpen),
        accepted: maskResult([...risks.accepted, ...waived], search.secrets),
        ...(old?.isIncomplete() && { isBaseIncomplete: true }),
      },
    }
  }
}

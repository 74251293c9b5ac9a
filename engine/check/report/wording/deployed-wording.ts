/**
 * Writes the line of a report that says which applications kubefold takes to be deployed, and why. For example: "Deployed: k8s (kubectl
 * apply at Makefile:2:2)."
 *
 * The **standing** of an application says how sure kubefold is that it is deployed as it was checked. `TITLES` has the four standings, and
 * the line has a sentence for each that occurs.
 */

import { groupBy } from '../../../std/group-by.ts'
import { counted } from '../../../std/plural.ts'
import { evidenceText, isDeployed } from '../../model/findings/deployment-evidence.ts'
import type { Doubt } from '../../model/findings/doubt.ts'
import type { ApplicationResult, Report } from '../../model/results/report.ts'
import { byImportance } from '../results/importance.ts'
import { withoutUnchanged } from './plan-wording.ts'
import { shortList } from './wording.ts'

function namesOf(applications: readonly ApplicationResult[], width: number): string {
  const names = applications.map(({ name }) => name).join(', ')
  return applications.length === 1 || names.length <= width ? names : counted(applications.length, 'application')
}

const LIST_WIDTH = 90
const NAMES_WIDTH = 40

const TITLES = {
  deployed: 'Deployed',
  doubted: 'Checked, but may be deployed differently',
  defaults: 'Checked with default values',
  unused: 'Perhaps not in use',
} as const

type Standing = keyof typeof TITLES

/** What kubefold does not know about an application, and about what is done to its files on their way to the cluster. */
const doubtsOf = ({ doubts = [], findings }: ApplicationResult): readonly Doubt[] => [
  ...doubts,
  ...findings.flatMap((finding) => finding.doubts ?? []).filter(({ about }) => about === 'content'),
]

/** Only an application without doubts is said to be deployed, because it may otherwise get values that the check did not use. */
function standingOf(application: ApplicationResult): Standing {
  const evidence = application.evidence!
  if (!isDeployed(evidence)) return 'unused'
  if (evidence.type === 'chart-defaults') return 'defaults'
  return doubtsOf(application).length > 0 ? 'doubted' : 'deployed'
}

/**
 * The reason of a doubt, as a clause. If the doubt comes from a guess, its reason is the message of an assumption. That message does not
 * say what it is about, and may go on to give advice, so this puts the subject in front, and cuts it at the first full stop or semicolon.
 */
function doubtClause({ reason }: Doubt, { assumptions }: ApplicationResult): string {
  const guess = assumptions.find(({ message }) => message === reason)
  return guess ? `${guess.subject}: ${reason.replace(/[.;](\s.*)?$/s, '')}` : reason
}

/** Why the application has its standing. A short report names only the first doubt. */
function reasonOf(application: ApplicationResult, verbose: boolean): string {
  const evidence = evidenceText(application.evidence!)
  if (standingOf(application) !== 'doubted') return evidence
  const doubts = [...new Set(doubtsOf(application).map((doubt) => doubtClause(doubt, application)))]
  return verbose ? [evidence, ...doubts].join('; ') : doubts[0]!
}

/** `k8s (kubectl apply at Makefile:2:2)`, for each reason. Without `verbose`, they form one list, which ends with a count of applications. */
function listsOf(standing: Standing, applications: readonly ApplicationResult[], verbose: boolean): readonly string[] {
  const width = verbose ? Number.POSITIVE_INFINITY : NAMES_WIDTH
  if (standing === 'defaults') return [namesOf(applications, width)]
  const groups = [...groupBy(applications, (application) => reasonOf(application, verbose))]
  const items = groups.map(([reason, same]) => `${namesOf(same, width)} (${reason})`)
  const countRest = (shown: number): number => groups.slice(shown).flatMap(([, same]) => same).length
  return verbose ? items : [shortList(items, LIST_WIDTH, countRest)]
}

/** One line, or with `verbose` one for each reason. There is none if the input has only charts that were checked with their own values. */
export function deployedLines(report: Report, verbose = false): readonly string[] {
  const known = byImportance(withoutUnchanged(report).applications).filter(
    ({ evidence }) => evidence && evidence.type !== 'ci-values',
  )
  if (known.every(({ evidence }) => evidence!.type === 'chart-defaults')) return []
  const byStanding = groupBy(known, (application): string => standingOf(application))
  const parts = (Object.keys(TITLES) as Standing[]).flatMap((standing) => {
    const applications = byStanding.get(standing) ?? []
    if (applications.length === 0) return []
    return listsOf(standing, applications, verbose).map((list) => `${TITLES[standing]}: ${list}.`)
  })
  return verbose ? parts : [parts.join(' ')]
}

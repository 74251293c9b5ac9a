/** Says what a check took to be deployed, and why. */
import { evidenceText, isDeployed } from '../../../engine/check/model/deployment-evidence.ts'
import type { ApplicationResult, Report } from '../../../engine/check/model/report.ts'
import { byImportance } from '../../../engine/check/report/results/importance.ts'
import { groupBy } from '../../../engine/std/group-by.ts'
import { counted } from '../../../engine/std/plural.ts'
import { withoutUnchanged } from './plan-wording.ts'
import { shortList } from './wording.ts'

function namesOf(applications: readonly ApplicationResult[], width: number): string {
  const names = applications.map(({ name }) => name).join(', ')
  return applications.length === 1 || names.length <= width ? names : counted(applications.length, 'application')
}

/** `k8s (kubectl apply at Makefile:2:2)`, for each reason. */
const withReasons = (applications: readonly ApplicationResult[], namesWidth: number): readonly string[] =>
  [...groupBy(applications, ({ evidence }) => evidenceText(evidence!))].map(
    ([reason, same]) => `${namesOf(same, namesWidth)} (${reason})`,
  )

const LIST_WIDTH = 90
const NAMES_WIDTH = 40

const TITLES = {
  deployed: 'Deployed',
  doubted: 'Perhaps deployed otherwise than checked',
  defaults: 'Checked with default values',
  unused: 'Perhaps not in use',
} as const

/** Only an application without doubts is said to be deployed, because it may otherwise get values that the check did not use. */
function standingOf({ evidence, doubts = [], findings }: ApplicationResult): keyof typeof TITLES {
  if (!isDeployed(evidence!)) return 'unused'
  if (evidence!.type === 'chart-defaults') return 'defaults'
  const all = [
    ...doubts,
    ...findings.flatMap((finding) => finding.doubts ?? []).filter(({ about }) => about === 'content'),
  ]
  return all.length > 0 ? 'doubted' : 'deployed'
}

/** One line, or with `verbose` one for each reason. A chart on its own needs none. */
export function deployedLines(report: Report, verbose = false): readonly string[] {
  const known = byImportance(withoutUnchanged(report).applications).filter(
    ({ evidence }) => evidence && evidence.type !== 'ci-values',
  )
  if (known.every(({ evidence }) => evidence!.type === 'chart-defaults')) return []
  const byStanding = groupBy(known, (application): string => standingOf(application))
  const parts = Object.entries(TITLES).flatMap(([standing, title]) => {
    const applications = byStanding.get(standing) ?? []
    if (applications.length === 0) return []
    const namesWidth = verbose ? Number.POSITIVE_INFINITY : NAMES_WIDTH
    const items = standing === 'defaults' ? [namesOf(applications, namesWidth)] : withReasons(applications, namesWidth)
    return verbose ? items.map((item) => `${title}: ${item}.`) : [`${title}: ${shortList(items, LIST_WIDTH)}.`]
  })
  return verbose ? parts : [parts.join(' ')]
}

/**
 * Groups the findings that have one explanation, so that a report explains it once, and gives the other findings a line each. The report
 * calls such a group a cause. It is found by comparing findings, and has nothing to do with the typed causes of the diagnosis.
 *
 * `groupedByCause` takes three steps:
 * 1. Findings with the same message belong together, wherever they are. Ten Deployments that use the tag `latest` form one group.
 * 2. Groups that point at the same line are merged, although their messages name different objects. A mistake in a kustomize base shows
 *    in every overlay.
 * 3. Groups about things that are missing together are merged, such as three files that one kustomization lists in vain.
 */

import { groupBy } from '../../../std/group-by.ts'
import { counted } from '../../../std/plural.ts'
import { REQUIRED_FIELD_PATTERN } from '../../findings/manifests/invalid-manifest.ts'
import { kustomizeBuildRule } from '../../findings/sources/kustomize-build.ts'
import { parentOf } from '../../model/files/paths.ts'
import { type Finding, placeText } from '../../model/findings/finding.ts'
import { bySeverity, findingKey, levelOf } from '../../model/findings/finding-level.ts'
import { isScenarioRule } from '../../model/findings/scenario-rule.ts'
import { stableMessage, stableText, withoutValues } from '../../model/findings/stable-text.ts'
import { kindInTitle } from '../../model/objects/identity.ts'
import type { Report } from '../../model/results/report.ts'
import { isGapNote } from '../results/coverage.ts'
import { allFindings, type ReportedFinding } from '../results/findings.ts'
import { byImportance, importanceRank } from '../results/importance.ts'
import { applicationLabel } from './application-label.ts'
import { foldKey, shortList } from './wording.ts'

/** Findings that have one cause, and where they occur. */
export interface CauseGroup {
  /** The first one is explained. */
  readonly findings: readonly Finding[]
  readonly applications: readonly string[]
  readonly environments: readonly string[]
}

/** A text of the finding without what only says where the mistake is: its file and folder, the namespace, the container and list items. */
function withoutLocation(text: string, { place, object = '' }: Finding): string {
  // This takes `shop/` from `Deployment shop/web`.
  const namespace = / ([^\s/]+\/)/.exec(object)?.[1]
  const locations = [place.file, parentOf(place.file)].filter((path) => path !== '.' && path !== '')
  return text
    .split(' ')
    .filter((word) => !locations.includes(word))
    .map((word) => (namespace && word.startsWith(namespace) ? word.slice(namespace.length) : word))
    .join(' ')
    .replace(/(?<=\w)\[[^[\]\s]*\]/g, '[]')
    .replace(/\bcontainer "[^"]*"/g, 'container')
}

/**
 * The key for step 1, which is the same for the same complaint, wherever it is. It includes the details under `because`, so two workloads
 * that are not ready have one cause only if they are not ready for the same reason.
 */
function problemKey(finding: Finding): string {
  // Sources that are left out for one reason have one remedy.
  if (finding.isInconclusive && finding.gap) return [finding.rule, finding.gap.reason].join('\0')
  const evidence = isScenarioRule(finding.rule) ? [] : (finding.because ?? [])
  const comparable = (text: string): string => withoutLocation(text, finding)
  const message = stableMessage({ ...finding, message: comparable(finding.message) })
  const check = kindInTitle(finding.object) === 'Check' ? finding.object : ''
  return (
    foldKey(finding) ??
    [levelOf(finding), finding.rule, check, message, ...evidence.map(comparable).map(stableText)].join('\0')
  )
}

/** A key that is the same for the findings that one source line causes, such as a line of a base that several overlays use. */
export const lineKey = (finding: Finding): string =>
  [levelOf(finding), finding.rule, placeText(finding.place), withoutValues(stableMessage(finding))].join('\0')

/**
 * Step 2. Groups about the same object stay apart, because one object may have several problems at one place, such as two missing fields.
 */
function mergedByLine(groups: readonly (readonly Finding[])[]): readonly (readonly Finding[])[] {
  const merged: Finding[][] = []
  const byLine = new Map<string, Finding[]>()
  // An overlay may also rename the objects that the line refers to, so a name as in `Secret shop/db` is removed from the message.
  const keyOf = (finding: Finding): string =>
    lineKey({ ...finding, message: finding.message.replace(/(?<=\b[A-Z]\w+ )[\w.-]+\/[\w.-]+/g, '') })
  for (const group of groups) {
    const [first] = group as [Finding]
    const earlier = byLine.get(keyOf(first))
    if (earlier && earlier[0]!.object !== first.object) {
      earlier.push(...group)
      continue
    }
    const copy = [...group]
    merged.push(copy)
    byLine.set(keyOf(first), copy)
  }
  return merged
}

/**
 * All findings, sorted by severity, and then by the most important application that has them. Those that belong to the input as a whole
 * come before those of any application. A note that only says what was not checked is left out, because the lines about coverage say that.
 */
export function rankedFindings(report: Report): readonly ReportedFinding[] {
  const ranks = new Map<string, number>()
  for (const application of byImportance(report.applications).toReversed()) {
    const rank = importanceRank(application)
    for (const finding of application.findings) ranks.set(findingKey(finding), rank)
  }
  const lowest = Math.max(0, ...new Set(ranks.values()))
  const ofInput = new Set(report.findings.map(findingKey))
  const rankOf = (key: string): number => (ofInput.has(key) ? -1 : (ranks.get(key) ?? lowest))
  const ranked = allFindings(report)
    .filter((finding) => !isGapNote(finding))
    .map((finding) => ({ finding, rank: rankOf(findingKey(finding)) }))
    .sort((one, other) => one.rank - other.rank)
  return bySeverity(ranked.map(({ finding }) => finding))
}

/**
 * The key for step 3. The required fields that a template leaves empty in one object share a key, and so do the files that one
 * kustomization lacks. Undefined for any other finding.
 */
function missingTogetherKey(finding: Finding): string | undefined {
  const { rule, place, object, foldPattern, cause } = finding
  const lacksValues = foldPattern === REQUIRED_FIELD_PATTERN && /(?:^|\/)templates\//.test(place.file)
  const lacksFiles = rule === kustomizeBuildRule.name && cause?.type === 'missing-entry'
  return lacksValues || lacksFiles ? [levelOf(finding), rule, place.file, object].join('\0') : undefined
}

function mergedIfMissingTogether(groups: readonly (readonly Finding[])[]): readonly (readonly Finding[])[] {
  const keyed = groups.map((group, index) => ({ group, key: missingTogetherKey(group[0]!) ?? String(index) }))
  return [...groupBy(keyed, ({ key }) => key).values()].map((same) => same.flatMap(({ group }) => group))
}

/** Each group has one cause, and its first finding is explained for all. */
export const groupedByCause = (findings: readonly Finding[]): readonly (readonly Finding[])[] =>
  mergedIfMissingTogether(mergedByLine([...groupBy(findings, problemKey).values()]))

export function causesOf(report: Report): readonly CauseGroup[] {
  const sightings = groupBy(
    report.applications.flatMap((application) => application.findings.map((finding) => ({ finding, application }))),
    ({ finding }) => findingKey(finding),
  )
  return groupedByCause(rankedFindings(report)).map((group) => {
    const owners = group.flatMap((one) => sightings.get(findingKey(one)) ?? []).map(({ application }) => application)
    return {
      findings: group,
      applications: [...new Set(owners.map(applicationLabel))],
      environments: [...new Set(owners.flatMap(({ environment }) => environment ?? []))].sort(),
    }
  })
}

/** `12 findings in 3 applications (web, db, +1) of production, staging` */
export function reachText({ findings, applications, environments }: CauseGroup): string {
  const count = findings.length > 1 ? `${findings.length} findings` : 'Found'
  if (applications.length === 0) return findings.length > 1 ? count : ''
  const names = shortList(
    applications.map((name) => (name === '.' ? 'the root folder' : name)),
    60,
  )
  const where = applications.length > 1 ? `${counted(applications.length, 'application')} (${names})` : names
  const ofEnvironments = environments.length > 1 ? ` of ${shortList(environments, 40)}` : ''
  return `${count} in ${where}${ofEnvironments}`
}

/** The heading under which a cause is shown, if the report has environments. */
export function sectionOf({ environments }: CauseGroup): string {
  if (environments.length === 0) return 'Outside any environment'
  return environments.length === 1 ? `Environment ${environments[0]}` : 'In several environments'
}

/** `latest-tag (12), one-node (3)` */
export function ruleCounts(findings: readonly Finding[], width = 150): string {
  const groups = [...groupBy(findings, ({ rule }) => rule)].sort(([, a], [, b]) => b.length - a.length)
  return shortList(
    groups.map(([rule, same]) => `${rule} (${same.length})`),
    width,
  )
}

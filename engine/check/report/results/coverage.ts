/**
 * Counts what a run of `kubefold check` validated and simulated, and lists its gaps, each with a reason and a remedy.
 * "Search" means `--search-values`, which tries many Helm values on a chart.
 */
import { groupBy } from '../../../std/group-by.ts'
import { changeNotCheckedRule } from '../../findings/changes/change-not-checked.ts'
import { upgradeRejectedRule } from '../../findings/changes/upgrade-rejected.ts'
import { type Finding, type Gap, placeText } from '../../model/findings/finding.ts'
import { levelOf } from '../../model/findings/finding-level.ts'
import type { ValuesSearch } from '../../model/findings/values-result.ts'
import type { ExpectationResult } from '../../model/results/check-result.ts'
import type { ApplicationResult, ObjectResult, Report } from '../../model/results/report.ts'
import { allAccepted, allFindings } from './findings.ts'

export interface LeftOut extends Gap {
  readonly count: number
  /** The objects, files, Checks or charts. One that several environments leave out is named once. */
  readonly names: readonly string[]
  /** What is counted, in the singular. */
  readonly unit: 'source' | 'file' | 'object' | 'workload' | 'scenario' | 'Check' | 'chart' | 'cluster fact'
  /** The user has accepted it, so `--require-coverage` allows it. */
  readonly accepted?: true
}

export interface Coverage {
  readonly objects: number
  readonly objectsValidated: number
  readonly workloads: number
  /** The workloads for which Pods were simulated, or whose failure to create any was. */
  readonly workloadsSimulated: number
  readonly scenariosRun: number
  readonly leftOut: readonly LeftOut[]
}

/** The title of a workload, such as `Deployment shop/web`. */
const WORKLOAD = /^(Deployment|StatefulSet|DaemonSet|ReplicaSet|ReplicationController|Job|Pod) /

export const isWorkload = ({ object, isValidated }: ObjectResult): boolean =>
  isValidated !== false && WORKLOAD.test(object)

export const wasSimulated = (one: ObjectResult): boolean =>
  isWorkload(one) && (one.verdict === 'not ready' || (one.verdict === 'ready' && !one.hasNoPods))

/** The objects of the application, apart from those that an accepted error stopped. */
export function checkedObjectsOf({ objects, unchecked }: ApplicationResult): readonly ObjectResult[] {
  if (!unchecked) return objects
  const titles = new Set(unchecked)
  return objects.filter(({ object, verdict }) => verdict !== 'not ready' || !titles.has(object))
}

export const simulatedWorkloadsOf = (application: ApplicationResult): readonly ObjectResult[] =>
  checkedObjectsOf(application).filter(wasSimulated)

/** The titles of the workloads that an accepted error stopped. */
export const uncheckedWorkloadsOf = ({ unchecked = [] }: ApplicationResult): readonly string[] =>
  unchecked.filter((title) => WORKLOAD.test(title))

const UNDECIDED: Gap = { reason: 'its readiness was not decided in time', remedy: 'raise --timeout' }
const NO_SCHEMA: Gap = {
  reason: 'there is no schema for the kind',
  remedy: 'add its CRD to cluster.crds in kubefold.yaml',
}
const NO_PODS: Gap = {
  reason: 'it is paused, suspended or needs what is not modelled',
  remedy: '--verbose lists the assumptions',
}
const BEHIND_ACCEPTED_ERROR: Gap = {
  reason: 'an accepted or lowered error stops it, and may hide other failures',
  remedy: 'correct that error; --verbose lists what was accepted',
}
const OPEN_CHECK: Gap = { reason: 'an expectation was not decided', remedy: 'follow the fix of its finding' }

/** A finding without a remedy of its own shows the first line of its fix. */
const remedyFrom = (fix = 'correct it'): string => fix.split('\n')[0]!.replace(/\.$/, '')

/** An inconclusive finding is a gap, even if it does not describe one. Those of a Check are counted by its verdicts. */
export function gapOf({ gap, isInconclusive, rule, fix }: Finding): Gap | undefined {
  if (gap || !isInconclusive || rule.startsWith('check-')) return gap
  if (rule === 'not-ready') return UNDECIDED
  return { reason: `it could not be checked [${rule}]`, remedy: remedyFrom(fix) }
}

/** True for a note that only describes a gap. Reports count these instead of printing them. */
export const isGapNote = (finding: Finding): boolean => finding.gap !== undefined && levelOf(finding) === 'note'

type GapItem = Omit<LeftOut, 'count' | 'names'> & { readonly name: string }

const UNBUILT_RULES = [
  'invalid-yaml',
  'helm-render',
  'kustomize-build',
  'flux-build',
  'source-not-found',
  'path-not-found',
  'missing-chart',
]

/** True if a source could not be read or built. A failure under values that a search tried (`trigger`) does not count. */
export function isBuildFailure({ rule, severity, trigger, predictedBy = [] }: Finding): boolean {
  // With `--base`, a chart that no longer renders is reported as a rejected upgrade.
  const rules = rule === upgradeRejectedRule.name ? predictedBy : [rule]
  return severity === 'error' && !trigger && rules.some((one) => UNBUILT_RULES.includes(one))
}

const unbuiltGap = ({ place }: Finding): Gap => ({
  reason: 'it could not be read or built',
  remedy: `correct the error at ${placeText(place)}`,
})

/** The gap that the coverage lists for a finding. */
export const coverageGapOf = (finding: Finding): Gap | undefined =>
  gapOf(finding) ?? (isBuildFailure(finding) ? unbuiltGap(finding) : undefined)

/** What the gap of each rule counts. For any other rule, it is a source, such as a chart or a kustomization. */
const UNIT_BY_RULE = new Map<string, LeftOut['unit']>([
  ['not-ready', 'object'],
  ['policy-not-evaluated', 'object'],
  ['image-not-checked', 'workload'],
  ['check-not-run', 'Check'],
  ['cluster-not-read', 'cluster fact'],
  ['unchecked-values', 'file'],
])

function findingItem(finding: Finding): readonly GapItem[] {
  const { rule } = finding
  const gap = coverageGapOf(finding)
  const unit = UNIT_BY_RULE.get(rule) ?? 'source'
  return gap ? [{ reason: gap.reason, remedy: gap.remedy, unit, name: finding.object ?? finding.place.file }] : []
}

const isUncheckedChange = ({ rule }: Finding): boolean => rule === changeNotCheckedRule.name

const sourceKey = ({ place }: Finding): string => placeText(place)

/**
 * The findings that leave something out. `change-not-checked` is at the place of the finding that says why its source was not rendered,
 * and only one of the two counts: the one that is not accepted, or else the one that says why.
 */
function gapFindings(report: Report): Record<'reported' | 'accepted', readonly Finding[]> {
  const isGap = (finding: Finding): boolean => findingItem(finding).length > 0
  const withoutRepeats = (gaps: readonly Finding[]): readonly Finding[] => {
    const explained = new Set(gaps.filter((gap) => !isUncheckedChange(gap)).map(sourceKey))
    return gaps.filter((gap) => !isUncheckedChange(gap) || !explained.has(sourceKey(gap)))
  }
  const reported = withoutRepeats(allFindings(report).filter(isGap))
  const listed = new Set(reported.map(sourceKey))
  const unchecked = new Set(reported.filter(isUncheckedChange).map(sourceKey))
  // An accepted gap is dropped if the other one of such a pair is reported.
  const isListed = (gap: Finding): boolean => (isUncheckedChange(gap) ? listed : unchecked).has(sourceKey(gap))
  const accepted = withoutRepeats(allAccepted(report).filter(isGap)).filter((gap) => !isListed(gap))
  return { reported, accepted }
}

function scenarioItems({ name, scenarios, objects }: ApplicationResult): readonly GapItem[] {
  const hasLongRunningWorkload = objects.some(({ object }) => /^(Deployment|StatefulSet|DaemonSet) /.test(object))
  return scenarios.flatMap(({ scenario, skipped, gap }): readonly GapItem[] => {
    if (!skipped || !hasLongRunningWorkload || scenario === 'rollback') return []
    return [
      {
        ...(gap ?? { reason: skipped, remedy: 'make the workloads ready' }),
        unit: 'scenario',
        name: `${scenario} for ${name}`,
      },
    ]
  })
}

/** Without the objects that have a gap of their own. The gap counts as accepted if the user accepted an error, and did not only lower it. */
function uncheckedItems({ unchecked = [], findings, accepted = [] }: ApplicationResult): readonly GapItem[] {
  const withOwnGap = new Set([...findings, ...accepted].filter(gapOf).map(({ object }) => object))
  const isAccepted = accepted.some(({ severity }) => severity === 'error')
  return unchecked
    .filter((name) => !withOwnGap.has(name))
    .map((name) => ({
      ...BEHIND_ACCEPTED_ERROR,
      unit: WORKLOAD.test(name) ? 'workload' : 'object',
      name,
      ...(isAccepted && { accepted: true }),
    }))
}

function searchItem({ name, problem, unexamined }: ValuesSearch): readonly GapItem[] {
  const gap: Gap = problem
    ? { reason: `its values were not searched, because ${problem}`, remedy: 'supply values with which it renders' }
    : { reason: 'some failures of its search were not examined', remedy: 'fix the others, or raise --runs' }
  return problem || unexamined > 0 ? [{ ...gap, unit: 'chart', name }] : []
}

export const isOpenExpectation = ({ verdict }: ExpectationResult): boolean =>
  verdict === 'not reached' || verdict === 'undecided'

function itemsOf(report: Report, objects: readonly ObjectResult[]): readonly GapItem[] {
  const open = report.checks.filter(({ expectations }) => expectations.some(isOpenExpectation))
  const { reported, accepted } = gapFindings(report)
  return [
    ...reported.flatMap(findingItem),
    ...objects
      .filter(({ isValidated }) => isValidated === false)
      .map(({ object }): GapItem => ({ ...NO_SCHEMA, unit: 'object', name: object })),
    ...objects
      // `unjudged` means that its readiness is not simulated.
      .filter((one) => isWorkload(one) && one.verdict === 'unjudged')
      .map(({ object }): GapItem => ({ ...NO_PODS, unit: 'workload', name: object })),
    ...report.applications.flatMap(uncheckedItems),
    ...report.applications.flatMap(scenarioItems),
    ...(report.searches ?? []).flatMap(searchItem),
    ...open.map(
      ({ name, isWaived }): GapItem => ({ ...OPEN_CHECK, unit: 'Check', name, ...(isWaived && { accepted: true }) }),
    ),
    ...accepted.flatMap(findingItem).map((item): GapItem => ({ ...item, accepted: true })),
  ]
}

/** If the remedies differ, such as commands that name a path, the first is an example. */
function leftOutOf(items: readonly GapItem[]): LeftOut {
  const { name: _, ...first } = items[0]!
  const isShared = items.every(({ remedy }) => remedy === first.remedy)
  return {
    ...first,
    remedy: isShared ? first.remedy : `for example, ${first.remedy}`,
    count: items.length,
    names: [...new Set(items.map(({ name }) => name))],
  }
}

/** `--static` is no gap, because the user asked for it. A Check that it skips is one. */
export function coverageOf(report: Report): Coverage {
  const objects = report.applications.flatMap((application) => application.objects)
  const groups = groupBy(itemsOf(report, objects), ({ unit, reason, accepted }) => `${unit} ${accepted} ${reason}`)
  return {
    objects: objects.length,
    objectsValidated: objects.filter(({ isValidated }) => isValidated !== false).length,
    workloads: objects.filter(isWorkload).length,
    workloadsSimulated: report.applications.flatMap(simulatedWorkloadsOf).length,
    scenariosRun: report.applications.flatMap(({ scenarios }) => scenarios).filter(({ skipped }) => !skipped).length,
    leftOut: [...groups.values()].map(leftOutOf).sort((a, b) => b.count - a.count),
  }
}

/**
 * The entry point of `kubefold check --search-values`. It selects the Helm charts of the input, searches each for values with which
 * it fails, and adds the bugs to the report.
 */

import { lazy } from '../../std/cache.ts'
import { groupBy } from '../../std/group-by.ts'
import { jsonEquals } from '../../std/json-value.ts'
import { pairApplications } from '../changes/select/pairs.ts'
import type { ApplicationOptions } from '../deploy/cluster/installation.ts'
import { selectEnvironment } from '../load/environments.ts'
import { startOf } from '../load/files/positions.ts'
import type { Revision } from '../load/revision.ts'
import { secretsOf } from '../load/secrets/secrets.ts'
import { maskHelmError } from '../load/secrets/tool-errors.ts'
import type { Application, SourceLoadResult } from '../model/applications/application.ts'
import type { RenderedRelease } from '../model/applications/helm-revision.ts'
import { BATCH_IDS, type Executor } from '../model/executor.ts'
import { join } from '../model/files/paths.ts'
import type { Finding } from '../model/findings/finding.ts'
import type { ValuesSearch } from '../model/findings/values-result.ts'
import type { AcceptedFinding, ApplicationResult, Report } from '../model/results/report.ts'
import { checkApplication } from '../plain-check/application.ts'
import { otherApplicationsFinder } from '../plain-check/other-applications.ts'
import { withFindings } from '../report/accept/accept.ts'
import { annotationFinder } from '../report/accept/ignores.ts'
import { findingsAlsoInBase } from '../report/accept/known-findings.ts'
import { maskResult } from '../report/mask/mask-results.ts'
import { ruleRequires } from '../rules/rule-names.ts'
import { type CommandContext, withCommands } from './commands.ts'
import { evaluatorOf } from './evaluate/evaluator.ts'
import { gradedFinding, mergedBugs } from './merge.ts'
import { type ChartSearchResult, notSearched, type SearchOptions, searchChart } from './search.ts'
import type { Bug } from './triage.ts'
import { candidateOf, type TrialRunner, trialsOf } from './trials.ts'

export interface ValuesSearchOptions
  extends Pick<SearchOptions, 'executor' | 'isStatic' | 'seed' | 'runs' | 'stopAfter'> {
  /** The user's flags, which the command that reproduces a finding repeats. */
  readonly repeatedInCommands: CommandContext['options']
  readonly onProgress?: ((text: string) => void) | undefined
}

/** A chart to search. */
export interface ChartToSearch {
  readonly application: Application
  readonly options: () => ApplicationOptions
  /** With `--base`, its old revision. */
  readonly before?: ChartToSearch | undefined
}

/**
 * An application with `ciValues` is a chart rendered with a file of its `ci/` folder, and is not searched.
 * `emptyCharts` render no objects with their own values, but may with others.
 */
function searchableCharts(revision: Revision, options: ApplicationOptions): readonly ChartToSearch[] {
  const applications = [...new Set([...revision.applications, ...revision.sources.emptyCharts])]
  const otherApplicationsOf = lazy(() => otherApplicationsFinder(applications))
  return applications
    .filter(({ type, release, ciValues }) => (type === 'helm' || release) && !ciValues)
    .map((application) => ({ application, options: () => ({ ...options, ...otherApplicationsOf()(application) }) }))
}

/** A change behind a switch leaves the rendered objects as they were, so the inputs of the chart are compared. */
function hasSameInputsAsBase({ application: { release }, before }: ChartToSearch): boolean {
  const old = before?.application.release
  if (!old || !release) return before !== undefined && old === release
  const inputsOf = ({ name, namespace, helmOptions, inputs }: RenderedRelease): readonly unknown[] => [
    name,
    namespace,
    helmOptions.kubeVersion ?? null,
    inputs,
  ]
  return jsonEquals(inputsOf(old), inputsOf(release))
}

/** @param base The old revision, if it has sources. Then only the charts that differ from it are searched. */
export function selectChartsToSearch(
  revision: Revision,
  base: Revision | undefined,
  environmentName: string | undefined,
  optionsOf: (revision: Revision) => ApplicationOptions,
): readonly ChartToSearch[] {
  const { files, applications } = revision
  const all = [...applications, ...(base?.applications ?? [])]
  const environmentToSearch = environmentName === undefined ? undefined : selectEnvironment(files, all, environmentName)
  const charts = searchableCharts(revision, optionsOf(revision))
  const old = base ? searchableCharts(base, optionsOf(base)) : []
  const pairs = pairApplications(
    old.map(({ application }) => application),
    charts.map(({ application }) => application),
  )
  return charts
    .map((chart, index) => ({ ...chart, before: old.find(({ application }) => application === pairs[index]!.before) }))
    .filter(
      (chart) =>
        (environmentToSearch === undefined || chart.application.environment === environmentToSearch) &&
        !hasSameInputsAsBase(chart),
    )
}

/** Reserves a share of the time budget for each chart that is still to be searched. */
export const withTimeReservedFor = (executor: Executor, targets: readonly ChartToSearch[]): Executor => ({
  ...executor,
  results: (batch) =>
    executor.results(batch.timeShares ? { ...batch, timeShares: batch.timeShares + targets.length } : batch),
})

/** A trial renders and validates one candidate. Unless `isStatic`, it also simulates new workloads. */
function trialsFor({ application, options }: ChartToSearch, isStatic: boolean): TrialRunner {
  const renderer = application.release!.renderer()
  return trialsOf(renderer, evaluatorOf(application, renderer, { ...options(), isStatic }))
}

/** Whether a plain check of these manifests has the finding too. */
function isPlainFinding({ application, options }: ChartToSearch, loaded: SourceLoadResult, finding: Finding): boolean {
  const { manifests, findings } = loaded
  const { rule } = finding
  // A plain check also validates and simulates, so these need no second run. The static run below could not confirm a simulated finding.
  if (rule === 'invalid-manifest' || ruleRequires(rule, 'simulation')) return true
  // These come from the code of a plain check, and need the delivery that the run below lacks.
  if (rule === 'hook-failed' || rule === 'not-upgradable') return true
  const plain = checkApplication(
    { ...application, manifests, findings, delivery: undefined },
    { ...options(), isStatic: true },
  )
  return plain.findings.some((plainFinding) => plainFinding.object === finding.object && plainFinding.rule === rule)
}

type Acceptance = Pick<AcceptedFinding, 'acceptedBy' | 'reason'> | undefined

/**
 * Turns bugs into findings, and marks those that an annotation or the `--base` revision accepts. Only bugs that are
 * accepted in the same way are merged, so that an accepted bug does not hide a new one.
 */
function findingsForBugs(
  target: ChartToSearch,
  bugs: readonly Bug[],
  options: ValuesSearchOptions,
): readonly Finding[] {
  const { application, before } = target
  if (bugs.length === 0) return []
  const old = before?.application.release && trialsFor(before, options.isStatic)
  const renderer = application.release!.renderer()
  const acceptanceOf = ({ changes, failure: { finding } }: Bug): Acceptance => {
    const [annotation] = annotationFinder(renderer.render(candidateOf(changes)).manifests, [])(finding)
    if (annotation) return { acceptedBy: 'annotation', reason: annotation.reason }
    const inBase = old?.trialOf(changes).failures.map((baseFailure) => baseFailure.finding) ?? []
    return findingsAlsoInBase([finding], inBase).length > 0 ? { acceptedBy: 'base' } : undefined
  }
  const groups = groupBy(bugs, (bug) => acceptanceOf(bug)?.acceptedBy ?? '')
  return [...groups.values()].flatMap(mergedBugs).map((bug): Finding | AcceptedFinding => {
    const { changes, failure } = bug
    const candidate = candidateOf(changes)
    const rendered = renderer.render(candidate)
    const { chart, values } = application.release!
    const { manifests } = rendered
    const secrets = secretsOf({ manifests, releases: () => [{ chart, values, manifests }] }, target.options().secrets)
    const finding = maskResult(maskHelmError(gradedFinding(bug), { chart, values }), secrets)
    const context = {
      application,
      release: application.release!,
      options: options.repeatedInCommands,
      secrets,
      needsSearch: !isPlainFinding(target, rendered, failure.finding),
    }
    return { ...withCommands(context, candidate, finding), ...acceptanceOf(bug) }
  })
}

type ReportSection = Pick<Report, 'findings' | 'accepted'>

/** These rules predict from a template's text that it fails. The failure itself, with values that cause it, replaces the prediction. */
const PREDICTING_RULES: ReadonlySet<string> = new Set(['undefined-field', 'undefined-template'])

function withMoreFindings<Section extends ReportSection>(section: Section, found: readonly Finding[]): Section {
  const failures = found.filter(({ rule, severity }) => rule === 'helm-render' && severity === 'error')
  const isReplaced = ({ rule, place: { file, line } }: Finding): boolean =>
    PREDICTING_RULES.has(rule) && failures.some(({ place }) => place.file === file && place.line === line)
  return withFindings(section, [...section.findings.filter((finding) => !isReplaced(finding)), ...found])
}

/**
 * Adds the result of one search to the report. If the report has no entry for the application, because it is unchanged
 * or renders nothing, the findings go to the top level.
 */
function withSearch(
  report: Report,
  application: Application,
  { summary }: ChartSearchResult,
  found: readonly Finding[],
): Report {
  const { name, environment, path, deployedBy } = application
  const place = deployedBy?.place ?? startOf(path.endsWith('.tgz') ? path : join(path, 'Chart.yaml'))
  const isThisApplication = (result: ApplicationResult): boolean =>
    result.name === name && result.environment === environment && result.change?.status !== 'unchanged'
  const index = report.applications.findIndex(isThisApplication)
  const search: ValuesSearch = { name, ...(environment !== undefined && { environment }), place, ...summary }
  const searches = [...(report.searches ?? []), search]
  if (index < 0) return { ...withMoreFindings(report, found), searches }
  const applications = report.applications.with(index, withMoreFindings(report.applications[index]!, found))
  return { ...report, applications, searches }
}

export function withValuesSearches(
  report: Report,
  targets: readonly ChartToSearch[],
  options: ValuesSearchOptions,
): Report {
  const { executor, isStatic, seed, runs, stopAfter } = options
  let searchedReport: Report = { ...report, searches: [] }
  for (const [index, target] of targets.entries()) {
    const { application } = target
    const id = BATCH_IDS.firstChart + index
    // The executor may no longer need any result for this chart.
    if (executor.isDone?.(id)) continue
    const searched = application.release
      ? searchChart({
          executor,
          isStatic,
          seed,
          runs,
          stopAfter,
          id,
          timeShares: targets.length - index,
          onProgress: (text) => options.onProgress?.(`${application.name}: ${text}`),
          trialsOf: (isStaticTrial) => trialsFor(target, isStaticTrial),
        })
      : notSearched('the chart could not be loaded or rendered')
    searchedReport = withSearch(searchedReport, application, searched, findingsForBugs(target, searched.bugs, options))
  }
  return searchedReport
}

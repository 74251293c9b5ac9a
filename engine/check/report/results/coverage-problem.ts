/**
 * Decides whether a run of `kubefold check` has examined too little to pass, even without a finding. A gap (an entry of `leftOut`) is
 * something that was not checked. A search is a run of `--search-values` on one chart.
 */
import type { Finding } from '../../model/findings/finding.ts'
import type { ObjectResult, Report } from '../../model/results/report.ts'
import { type Coverage, coverageOf } from './coverage.ts'
import { allAccepted, allFindings } from './findings.ts'

const hasSearched = ({ searches = [] }: Report): boolean => searches.some(({ problem }) => !problem)

/** Whether `--search-values` examined no chart although it should have. With a base, only the charts that changed are searched. */
function lacksSearch(report: Report): boolean {
  const { searches, base, allowsEmpty } = report
  return searches !== undefined && !hasSearched(report) && (searches.length > 0 || !(base || allowsEmpty))
}

/** The titles of objects that only say what to deploy, and where, such as `HelmRelease shop/web`. */
const GITOPS_KINDS =
  /^(HelmRelease|Kustomization|(Helm|OCI|Git)Repository|HelmChart|Bucket|Application|ApplicationSet|AppProject|Namespace) /

/** Whether anything that would be deployed was checked. A valid HelmRelease does not count if its chart was left out. */
function hasCheckedAnything(report: Report, { leftOut }: Coverage): boolean {
  const lacksSources = leftOut.some(({ unit }) => unit === 'source')
  const countsAsChecked = ({ object, isValidated }: Pick<ObjectResult, 'object' | 'isValidated'>): boolean =>
    isValidated !== false && !(lacksSources && GITOPS_KINDS.test(object))
  // An object that the API server rejected was checked too.
  const isRejection = ({ object, rule }: Finding): boolean => object !== undefined && rule === 'invalid-manifest'
  return (
    report.checks.length > 0 ||
    hasSearched(report) ||
    report.applications.some(({ objects }) => objects.some(countsAsChecked)) ||
    [...allFindings(report), ...allAccepted(report)].some(isRejection)
  )
}

/** A rollback needs an application that was deployed before, so it is no gap if none runs. */
const requestsScenarioOtherThanRollback = ({ scenarios = [] }: Report): boolean =>
  scenarios.some((name) => name !== 'rollback')

const NO_SCENARIO_RAN = 'none of the requested scenarios could run'

/** `--require-coverage` allows only the gaps that the user has accepted. */
function gapProblem({ requiresCoverage }: Report, { leftOut }: Coverage): string | undefined {
  const hasGap = leftOut.some(({ accepted }) => !accepted)
  return requiresCoverage && hasGap ? 'something was left out, and --require-coverage was given' : undefined
}

/**
 * `coverageProblem` for a run with `--base`, in which only changed applications are checked. A removed application leaves nothing to
 * validate.
 */
function changeProblem(report: Report, coverage: Coverage): string | undefined {
  const { objects, objectsValidated, workloads, scenariosRun } = coverage
  const isRemoval = report.applications.some(({ change }) => change?.status === 'removed')
  if (objects > 0 && objectsValidated + report.checks.length === 0 && !isRemoval)
    return 'nothing in the changed applications was validated or simulated'
  if (requestsScenarioOtherThanRollback(report) && scenariosRun === 0 && workloads > 0) return NO_SCENARIO_RAN
  return gapProblem(report, coverage)
}

/**
 * Why the run cannot pass, whatever its findings are. That is the case if no object was validated and no Check ran, if
 * none of the requested scenarios could run, or if `--search-values` examined no chart. If a source was left out,
 * Namespaces and the objects of Flux and Argo CD do not count as validated. With `--base`, a run in which no
 * application differs can pass without scenarios or searches.
 */
export function coverageProblem(report: Report): string | undefined {
  const coverage = coverageOf(report)
  if (lacksSearch(report)) return '--search-values examined no chart'
  if (report.base) return changeProblem(report, coverage)
  // A values file that no check used (the unit `file`) counts only with --require-coverage.
  const gaps = coverage.leftOut.filter(({ unit }) => unit !== 'file' || report.requiresCoverage)
  // --allow-empty lets a run pass only if there was nothing to check.
  if (report.allowsEmpty && coverage.objects + gaps.length + report.checks.length === 0) return undefined
  if (!hasCheckedAnything(report, coverage)) return 'nothing that would be deployed was validated or simulated'
  const hasChecksButNoWorkloads = report.checks.length > 0 && coverage.workloads === 0
  if (requestsScenarioOtherThanRollback(report) && coverage.scenariosRun === 0 && !hasChecksButNoWorkloads)
    return NO_SCENARIO_RAN
  return gapProblem(report, coverage)
}

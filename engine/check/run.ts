/** Reads the input of `kubefold check` or of the library's `check`, checks its applications, and runs its Checks. */

import type { Millis } from '../std/time.ts'
import { acceptFindings } from './accept/accept.ts'
import { loadBaseline } from './accept/baseline.ts'
import { assumptionError, checkApplications } from './applications.ts'
import type { Base } from './changes/base.ts'
import type { Environment } from './cluster/environment.ts'
import type { Config } from './config/config.ts'
import { bundledKinds } from './custom-resources/bundled.ts'
import { loadConfigured } from './custom-resources/configured.ts'
import { schemaSourceFinder } from './custom-resources/sources.ts'
import { selectEnvironment } from './environments.ts'
import type { Executor } from './executor.ts'
import { withGraphs } from './graph/graph.ts'
import type { Choice } from './lints/lints.ts'
import { type Finding, placeText } from './manifests/finding.ts'
import { readManifests } from './manifests/manifest.ts'
import type { ApplicationResult, Report } from './report.ts'
import type { ScenarioName } from './scenarios/result.ts'
import type { Application } from './sources/application.ts'
import { coverageGap } from './sources/application.ts'
import { builtImages } from './sources/built-images.ts'
import { loadManifests, loadSources, type SourceOptions, type Sources } from './sources/discover.ts'
import type { FileTree } from './sources/file-tree.ts'
import { NOT_EVALUATED } from './sources/other-tools.ts'
import { isCheck } from './spec/check-file.ts'
import type { CheckResult } from './spec/result.ts'
import { runChecks } from './spec/run-checks.ts'

export interface RunOptions extends SourceOptions {
  readonly config: Config
  /** `--base` */
  readonly base?: Base | undefined
  readonly controllers?: Environment['controllers']
  readonly seed: number
  readonly timeout: Millis
  readonly nodeCount: number | undefined
  readonly runs: number | undefined
  /** Ends the search of each Check after this many of its runs. */
  readonly stopAfter?: number | undefined
  readonly executor?: Executor
  readonly lints: Choice
  readonly scenarios: readonly ScenarioName[] | undefined
  readonly isStatic: boolean
  /** `--environment`: only its applications are checked, and no Check is run. */
  readonly environmentName?: string | undefined
  readonly forbidsAssumptions: boolean
  /** Input without Kubernetes objects passes instead of being a usage error. */
  readonly allowsEmpty?: boolean
  /** Any gap in the coverage makes the run inconclusive. */
  readonly requiresCoverage?: boolean
  /** The path of a baseline, whose findings are accepted. */
  readonly baseline?: string | undefined
  /** Accepts all findings, and returns them as a baseline. */
  readonly writesBaseline?: boolean
  /** The executor computes only a part of the results. */
  readonly isShard?: boolean
  /** Each application gets its `graph`. */
  readonly buildsGraphs?: boolean
  /** The page that the link to a counterexample opens. */
  readonly page: string
  readonly onProgress?: (text: string) => void
}

function requireInput(
  files: FileTree,
  { applications, checkFiles, findings, skipped }: Sources,
  paths: readonly string[],
): void {
  const hasContent = applications.some((one) => one.manifests.length + one.findings.length > 0)
  const tools = findings.filter(({ rule }) => rule === NOT_EVALUATED)
  if (hasContent || checkFiles.length + findings.length > tools.length) return
  const commands = tools.map(({ message, fix }) => `\n  ${message}\n    ${fix}`)
  const reasons = skipped.slice(0, 5).map(({ file, reason }) => `\n  skipped ${file}: ${reason}`)
  const more = skipped.length > reasons.length ? `\n  and ${skipped.length - reasons.length} more` : ''
  const where = paths.map((path) => (path === '-' ? 'standard input' : path)).join(', ') || 'the sources of the Config'
  files.reject(
    `nothing to check: found no Kubernetes objects in ${where}${commands.join('')}${reasons.join('')}${more}`,
  )
}

const STATIC_GAP = { reason: 'Checks need the simulation', remedy: 'run without --static' }

/** Without a simulation, the manifests beside a Check are validated like any others. */
function besideCheck({ path, text }: Sources['checkFiles'][number]): Application {
  const { manifests } = readManifests(text, path)
  const findings = manifests
    .filter(({ object }) => isCheck(object))
    .map(({ place }) => coverageGap('check-not-run', place, 'this Check was not run, because of --static', STATIC_GAP))
  const others = manifests.filter(({ object }) => !isCheck(object))
  return { name: path, type: 'manifests', path, manifests: others, findings, assumptions: [] }
}

const keyOf = ({ place, message }: Finding): string => `${placeText(place)} ${message}`

/** A Check reports the problems of the manifests that it names, and chooses their lints. */
function withoutRepeats(files: FileTree, result: ApplicationResult, checks: readonly CheckResult[]): ApplicationResult {
  if (checks.length === 0) return result
  const reported = new Set(checks.flatMap(({ findings }) => findings).map(keyOf))
  const linted = new Set(checks.flatMap((check) => check.linted).map(files.realPath))
  const isLinted = ({ lint, place }: Finding): boolean => lint !== undefined && linted.has(files.realPath(place.file))
  return { ...result, findings: result.findings.filter((one) => !isLinted(one) && !reported.has(keyOf(one))) }
}

/** Reads `cluster.existing`. The findings are its problems. */
export function loadEnvironment(
  files: FileTree,
  config: Config,
  nodeCount: number | undefined,
): { readonly environment: Environment; readonly findings: readonly Finding[] } {
  const { manifests, findings } = loadManifests(files, config.existing ?? [], { config })
  return { environment: { config, existing: manifests, ...(nodeCount && { nodeCount }) }, findings }
}

export function checkSources(files: FileTree, options: RunOptions): Report {
  const { config, seed, timeout, nodeCount, isStatic, onProgress = () => {} } = options
  const { environment, findings } = loadEnvironment(files, config, nodeCount)
  const baseline = options.baseline === undefined ? undefined : loadBaseline(files, options.baseline)
  const scenarios = isStatic ? [] : (options.scenarios ?? config.scenarios)
  const sources = loadSources(files, { ...options, existing: environment.existing })
  if (!options.allowsEmpty) requireInput(files, sources, options.paths)
  const applications = [...sources.applications, ...(isStatic ? sources.checkFiles.map(besideCheck) : [])].map(
    (one) => ({ ...one, builtImages: builtImages(files, one.path) }),
  )
  const only =
    options.environmentName === undefined ? undefined : selectEnvironment(files, applications, options.environmentName)
  const crds = loadConfigured(
    files,
    config,
    applications.flatMap(({ manifests }) => manifests),
  )
  const schemasOf = schemaSourceFinder(applications, environment.existing, crds, bundledKinds)
  const results = checkApplications(
    applications,
    {
      ...{ environment, seed, timeout, isStatic, onProgress, schemasOf },
      lints: [options.lints, config.lints],
      scenarios,
      keepsIgnored: true,
    },
    options.executor,
    (application) => only === undefined || application.environment === only,
  )
  const flags = { ...options, environment: { ...environment, controllers: options.controllers } }
  const checks = isStatic || only !== undefined ? [] : runChecks(files, sources.checkFiles, flags)
  const assumptions = [...results, ...checks].flatMap((one) => ('assumptions' in one ? one.assumptions : []))
  const forbidden = options.forbidsAssumptions ? assumptions.map(assumptionError) : []
  const report: Report = {
    files: sources.fileCount,
    ...(config.file && { configFile: config.file }),
    ...(nodeCount && { nodes: nodeCount }),
    ...{ seed, timeout, isStatic, checks },
    applications: results.map((result) => withoutRepeats(files, result, checks)),
    findings: [
      ...sources.findings,
      ...findings,
      ...crds.findings,
      ...new Map(forbidden.map((one) => [keyOf(one), one])).values(),
    ],
    skipped: sources.skipped,
    scenarios,
    allowsEmpty: options.allowsEmpty === true,
    requiresCoverage: options.requiresCoverage === true,
  }
  const accepted = acceptFindings(report, { files, options, applications, checkFiles: sources.checkFiles, baseline })
  return options.buildsGraphs ? withGraphs(accepted, applications, environment.existing) : accepted
}

/** Reads the input of `kubefold check`, checks its applications, and runs its Checks. */
import { assumptionError, checkApplications } from '../../engine/check/applications.ts'
import type { Environment } from '../../engine/check/cluster/environment.ts'
import type { Config } from '../../engine/check/config/config.ts'
import type { Choice } from '../../engine/check/lints/lints.ts'
import { type Finding, placeText } from '../../engine/check/manifests/finding.ts'
import { readManifests } from '../../engine/check/manifests/manifest.ts'
import type { ApplicationResult, Report } from '../../engine/check/report.ts'
import type { ScenarioName } from '../../engine/check/scenarios/result.ts'
import type { Application } from '../../engine/check/sources/application.ts'
import { builtImages } from '../../engine/check/sources/built-images.ts'
import { loadManifests, loadSources, type SourceOptions, type Sources } from '../../engine/check/sources/discover.ts'
import { isCheck } from '../../engine/check/spec/check-file.ts'
import type { CheckResult } from '../../engine/check/spec/result.ts'
import type { Millis } from '../../engine/std/time.ts'
import { UsageError } from '../command.ts'
import { startProgress } from '../progress.ts'
import { runChecks } from './checks.ts'
import { diskFiles } from './files.ts'
import { withoutLinted } from './lints.ts'

export interface RunOptions extends SourceOptions {
  readonly config: Config
  readonly seed: number
  readonly timeout: Millis
  readonly nodeCount: number | undefined
  readonly runs: number | undefined
  readonly lints: Choice
  readonly scenarios: readonly ScenarioName[] | undefined
  readonly isStatic: boolean
  readonly forbidsAssumptions: boolean
  /** Input without Kubernetes objects passes instead of being a usage error. */
  readonly allowsEmpty?: boolean
  /** The page that the link to a counterexample opens. */
  readonly page: string
}

function requireInput({ applications, checkFiles, findings, skipped }: Sources, paths: readonly string[]): void {
  const hasContent = applications.some((one) => one.manifests.length + one.findings.length > 0)
  if (hasContent || checkFiles.length + findings.length > 0) return
  const reasons = skipped.slice(0, 5).map(({ file, reason }) => `\n  skipped ${file}: ${reason}`)
  const more = skipped.length > reasons.length ? `\n  and ${skipped.length - reasons.length} more` : ''
  const where = paths.map((path) => (path === '-' ? 'standard input' : path)).join(', ') || 'the sources of the Config'
  throw new UsageError(`nothing to check: found no Kubernetes objects in ${where}${reasons.join('')}${more}`)
}

/** Without a simulation, the manifests beside a Check are validated like any others. */
function besideCheck({ path, text }: Sources['checkFiles'][number]): Application {
  const { manifests } = readManifests(text, path)
  const findings = manifests
    .filter(({ object }) => isCheck(object))
    .map(({ place }): Finding => ({ severity: 'note', place, message: 'this Check was not run, because of --static' }))
  const others = manifests.filter(({ object }) => !isCheck(object))
  return { name: path, type: 'manifests', path, manifests: others, findings, assumptions: [] }
}

const keyOf = ({ place, message }: Finding): string => `${placeText(place)} ${message}`

/** A Check reports the problems of the manifests that it names, and chooses their lints. */
function withoutRepeats(result: ApplicationResult, checks: readonly CheckResult[]): ApplicationResult {
  if (checks.length === 0) return result
  const reported = new Set(checks.flatMap(({ findings }) => findings).map(keyOf))
  return { ...result, findings: withoutLinted(result.findings, checks).filter((one) => !reported.has(keyOf(one))) }
}

/** Reads `cluster.existing`. The findings are its problems. */
export function loadEnvironment(
  config: Config,
  nodeCount: number | undefined,
): { readonly environment: Environment; readonly findings: readonly Finding[] } {
  const { manifests, findings } = loadManifests(diskFiles, config.existing ?? [], { config })
  return { environment: { config, existing: manifests, ...(nodeCount && { nodeCount }) }, findings }
}

export async function runCheckCommand(options: RunOptions): Promise<Report> {
  const { config, seed, timeout, nodeCount, isStatic } = options
  const progress = startProgress()
  const onProgress = (text: string): void => progress.update(() => text)
  const sources = loadSources(diskFiles, options)
  if (!options.allowsEmpty) requireInput(sources, options.paths)
  const { environment, findings } = loadEnvironment(config, nodeCount)
  const applications = [...sources.applications, ...(isStatic ? sources.checkFiles.map(besideCheck) : [])].map(
    (one) => ({ ...one, builtImages: builtImages(diskFiles, one.path) }),
  )
  const results = checkApplications(applications, {
    ...{ environment, seed, timeout, isStatic, onProgress },
    lints: [options.lints, config.lints],
    scenarios: isStatic ? [] : (options.scenarios ?? config.scenarios),
  })
  progress.end()
  const checks = isStatic ? [] : await runChecks(sources.checkFiles, { ...options, environment })
  const assumptions = [...results, ...checks].flatMap((one) => ('assumptions' in one ? one.assumptions : []))
  const forbidden = options.forbidsAssumptions ? assumptions.map(assumptionError) : []
  return {
    files: sources.fileCount,
    ...(config.file && { configFile: config.file }),
    ...(nodeCount && { nodes: nodeCount }),
    ...{ seed, timeout, isStatic, checks },
    applications: results.map((result) => withoutRepeats(result, checks)),
    findings: [...sources.findings, ...findings, ...new Map(forbidden.map((one) => [keyOf(one), one])).values()],
    skipped: sources.skipped,
  }
}

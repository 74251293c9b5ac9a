/**
 * The top level of `kubefold check`. It loads the input, runs a plain check or a change, the Checks and the search of values,
 * and turns their results into the report.
 */

import { optimizationsEnabled } from '../std/cache.ts'
import { distinctBy } from '../std/lists.ts'
import { type CheckedRevision, checkRevisions } from './changes/check-revisions.ts'
import { changeFromSnapshot, changeWithSnapshot, loadChange, type Revisions } from './changes/load-base.ts'
import {
  type ChartToSearch,
  selectChartsToSearch,
  withTimeReservedFor,
  withValuesSearches,
} from './chart-values/search-charts.ts'
import { runChecks, withSecretsOfChecks } from './checks/run-checks.ts'
import { unusedByChecks } from './checks/unused-by-checks.ts'
import { validateChecks } from './checks/validate-checks.ts'
import type { ApplicationOptions } from './deploy/cluster/installation.ts'
import { selectImages } from './deploy/setup/images-to-fetch.ts'
import { withKubernetesVersion } from './deploy/versions/with-target.ts'
import { knownPresenceIn } from './load/absence/presence.ts'
import { requireInput } from './load/discovery/require-input.ts'
import { defaultsFrom } from './load/dump/defaults.ts'
import { selectEnvironment } from './load/environments.ts'
import { versionOfDump } from './load/files/dump-origin.ts'
import { secretsOfInput } from './load/input-secrets.ts'
import { loadRevision, type Revision } from './load/revision.ts'
import { NO_SECRETS } from './load/secrets/secrets.ts'
import { baseOfSnapshot } from './load/snapshot/base.ts'
import { loadSnapshot } from './load/snapshot/file.ts'
import { liveHealthOf } from './load/snapshot/health.ts'
import { type SnapshotNeeds, snapshotNeedsOf } from './load/snapshot/needs.ts'
import { ofOneCluster } from './load/snapshot/revision.ts'
import { installationIn, type LoadFacts } from './load/snapshot/settings.ts'
import type { Application } from './model/applications/application.ts'
import { withSelfContained } from './model/applications/config.ts'
import type { ImageFacts, ImageToFetch } from './model/applications/image-facts.ts'
import { type Executor, IN_ORDER } from './model/executor.ts'
import type { FileTree } from './model/files/file-tree.ts'
import { isPartialFile } from './model/files/template-files.ts'
import { type Finding, placeText } from './model/findings/finding.ts'
import type { Secrets } from './model/objects/secrets.ts'
import type { Base } from './model/results/base.ts'
import type { CheckResult } from './model/results/check-result.ts'
import type { ApplicationResult, Report } from './model/results/report.ts'
import { nearestKnownVersion, newestVersionAmong } from './model/versions/kubernetes-version.ts'
import {
  acceptOptionsOf,
  applicationOptionsOf,
  checkFlagsOf,
  type RunOptions,
  revisionOptionsOf,
  scenariosToRun,
  valuesSearchOptionsOf,
} from './options.ts'
import { assumptionError, checkApplications } from './plain-check/applications.ts'
import { storePending } from './queries/recording.ts'
import { type AcceptInput, acceptFindings } from './report/accept/accept.ts'
import { loadBaseline } from './report/accept/baseline.ts'
import { withGraphs } from './report/graph/graph.ts'
import { maskingExecutor, maskResult } from './report/mask/mask-results.ts'
import { withCircumstances } from './report/results/circumstances.ts'
import { environmentFindingsFinder } from './rules/environment/environment-findings.ts'

interface LoadedInput {
  readonly revision: Revision
  /** Present with `--base`, and with a snapshot, whose live objects are the base if none is named. */
  readonly change?: Revisions & { readonly base: Base }
  readonly secrets: Secrets
}

/** Puts `--self-contained`, and the stage for the requested Kubernetes version, into the Config. */
const withClusterFlags = (options: RunOptions): RunOptions => ({
  ...options,
  config: withKubernetesVersion(withSelfContained(options.config, options.isSelfContained), options.kubernetesVersion),
})

/** The input is loaded as for this cluster. A version that the user gives wins, and a chart's values for CI are not deployed there. */
const withLoadFacts = (options: RunOptions, facts: LoadFacts): RunOptions =>
  withClusterFlags({
    ...options,
    kubernetesVersion: options.kubernetesVersion ?? options.config.version ?? nearestKnownVersion(facts.version),
    installed: installationIn(facts),
    skipsCiValues: true,
    // The real cluster decides what exists.
    isSelfContained: false,
  })

/** A version that the user gives wins over that of a dump. */
function withVersionOfDump(options: RunOptions, reported: string | undefined): RunOptions {
  if (reported === undefined || (options.kubernetesVersion ?? options.config.version)) return options
  return { ...options, kubernetesVersion: nearestKnownVersion(reported) }
}

/** The version of the cluster from which all of the input was read. A dump beside other manifests says nothing about their cluster. */
function versionOfDumpedInput({ applications }: Revision): string | undefined {
  const manifests = applications.flatMap((application) => application.manifests)
  if (!manifests.every(({ origin }) => origin)) return undefined
  return newestVersionAmong(manifests.flatMap(({ origin }) => origin?.version ?? []))
}

/** Reads the snapshot, if a file is named, and puts the stage for the cluster's Kubernetes version into the Config. */
export function withTargetCluster(files: FileTree, options: RunOptions): RunOptions {
  const file = options.snapshotFile ?? options.config.snapshot
  if (options.isSelfContained && file !== undefined)
    files.reject(
      '--self-contained cannot be combined with a snapshot, because both describe the cluster. Remove one of the two',
    )
  const snapshot = options.snapshot ?? (file === undefined ? undefined : loadSnapshot(files, files.normalize(file)))
  if (snapshot) return withLoadFacts({ ...options, snapshot }, snapshot)
  const { base } = options
  return withClusterFlags(withVersionOfDump(options, base && 'dump' in base ? versionOfDump(base.dump) : undefined))
}

/** Loads the input, and lists what must be read from the cluster for it. The answers go into `snapshot`. */
export function snapshotNeeds(files: FileTree, requested: RunOptions, facts: LoadFacts): SnapshotNeeds {
  const options = withReadingOfBaseline(files, withLoadFacts(requested, facts))
  const revision = loadRevision(files, revisionOptionsOf(options))
  if (!options.allowsEmpty && !options.base) requireInput(files, revision.sources, options.paths)
  return snapshotNeedsOf(
    ofOneCluster(revision, options.environmentName, '--context or a snapshot'),
    secretsOfInput([revision], undefined),
  )
}

/** A baseline keeps matching only if the input is read as it was when the baseline was written. */
function withReadingOfBaseline(files: FileTree, options: RunOptions): RunOptions {
  if (options.baseline === undefined || options.writesBaseline) return options
  const { ignoresPipelineSettings, keepsFormerNames } = loadBaseline(files, options.baseline)
  return {
    ...options,
    ...(ignoresPipelineSettings && { ignoresPipelineSettings }),
    ...(keepsFormerNames && { keepsFormerNames }),
  }
}

/** Completes the options with what follows from them. */
export const resolvedOptions = (files: FileTree, options: RunOptions): RunOptions =>
  withReadingOfBaseline(files, withTargetCluster(files, options))

function loadInput(files: FileTree, options: RunOptions): LoadedInput {
  const { base, environmentName, kubernetesVersion, snapshot } = options
  if (!base) {
    const loaded = loadRevision(files, revisionOptionsOf(options))
    if (!snapshot) return { revision: loaded, secrets: secretsOfInput([loaded], undefined) }
    const { revision, before, after } = changeFromSnapshot(loaded, snapshot, environmentName)
    const change = { base: baseOfSnapshot(snapshot), before, after }
    return { revision, change, secrets: secretsOfInput([before, revision], undefined) }
  }
  if (options.writesBaseline) files.reject('a baseline needs all findings, so it cannot be written with a base')
  const installed = 'dump' in base ? { ...options.installed, ...defaultsFrom(base.dump) } : options.installed
  const revisionOptions = { ...revisionOptionsOf(options), installed }
  const loaded = loadChange(files, revisionOptions, {
    base,
    environmentName,
    kubernetesVersion,
    isSelfContained: options.isSelfContained,
    // A chart is searched if its files have changed, even if no application is affected.
    rendersAll: Boolean(options.rendersAll || options.searchesValues || snapshot),
    applicationOptionsOf: (either) => applicationOptionsOf(either, options, NO_SECRETS),
  })
  const { revision, before, after } = snapshot ? changeWithSnapshot(loaded, snapshot, environmentName) : loaded
  return { revision, change: { base, before, after }, secrets: secretsOfInput([before, after], base) }
}

/** The base gets the answers too, so that an old problem is not reported as new. It gets no gaps, which would hide those of the change. */
function withImageFacts(input: LoadedInput, facts: ImageFacts | undefined): LoadedInput {
  if (!facts) return input
  const { revision, change } = input
  const informed = (one: Revision, imageFacts: ImageFacts): Revision => ({
    ...one,
    environment: { ...one.environment, imageFacts },
  })
  const answered = Object.fromEntries(Object.entries(facts).filter(([, { type }]) => type !== 'unknown'))
  return {
    ...input,
    revision: informed(revision, facts),
    ...(change && {
      change: { ...change, before: informed(change.before, answered), after: informed(change.after, facts) },
    }),
  }
}

/** A Check needs the simulation, and belongs to no environment. */
const runsChecks = ({ isStatic, environmentName }: RunOptions): boolean => !isStatic && environmentName === undefined

const validatesChecks = ({ isStatic, environmentName }: RunOptions): boolean =>
  isStatic && environmentName === undefined

function checkWithoutBase(
  { revision, secrets }: LoadedInput,
  options: RunOptions,
  executor: Executor,
): CheckedRevision {
  const { files, applications, sources } = revision
  const { environmentName } = options
  const hasChartToSearch = options.searchesValues && sources.emptyCharts.length > 0
  if (!options.allowsEmpty && !hasChartToSearch) requireInput(files, sources, options.paths)
  const selected = environmentName === undefined ? undefined : selectEnvironment(files, applications, environmentName)
  const isSelected = ({ environment }: Application): boolean => selected === undefined || environment === selected
  const checkFlags = checkFlagsOf(revision, options, secrets, executor)
  return {
    applications: checkApplications(
      applications,
      applicationOptionsOf(revision, options, secrets),
      executor,
      isSelected,
    ),
    checks: runsChecks(options) ? runChecks(files, sources.checkFiles, checkFlags) : [],
    validatedChecks: validatesChecks(options) ? validateChecks(files, sources.checkFiles, checkFlags) : [],
    skipped: [],
  }
}

function checkInput(input: LoadedInput, options: RunOptions, executor: Executor): CheckedRevision {
  const { change, secrets } = input
  if (!change) return checkWithoutBase(input, options, executor)
  const { base, before, after } = change
  // A change that removes everything is not a usage error.
  const hadInput = before.applications.length + before.sources.checkFiles.length + before.sources.emptyCharts.length > 0
  if (!options.allowsEmpty && !hadInput) requireInput(after.files, after.sources, options.paths)
  return checkRevisions(change, {
    base,
    executor,
    environmentName: options.environmentName,
    forbidsAssumptions: options.forbidsAssumptions,
    runsChecks: runsChecks(options),
    validatesChecks: validatesChecks(options),
    applicationOptionsOf: (revision) => applicationOptionsOf(revision, options, secrets),
    checkFlagsOf: (revision) => checkFlagsOf(revision, options, secrets, executor),
  })
}

/** These findings do not depend on a simulation, so an application that a change leaves alone can get them too. */
function withEnvironmentFindings(checked: CheckedRevision, { revision, change }: LoadedInput): CheckedRevision {
  const findingsOf = environmentFindingsFinder(revision.applications)
  const applications = checked.applications.map((result) => ({
    ...result,
    findings: [...result.findings, ...findingsOf(result)],
  }))
  const { baseFindings } = checked
  if (!change || !baseFindings) return { ...checked, applications }
  const oldFindingsOf = environmentFindingsFinder(change.before.applications)
  const inBase = applications.map((result, index) => [...baseFindings.applications[index]!, ...oldFindingsOf(result)])
  return { ...checked, applications, baseFindings: { ...baseFindings, applications: inBase } }
}

function chartsToSearch({ revision, change, secrets }: LoadedInput, options: RunOptions): readonly ChartToSearch[] {
  if (!options.searchesValues) return []
  // A dump has no charts to compare with.
  const before = change && !('dump' in change.base) ? change.before : undefined
  const optionsOf = (either: Revision): ApplicationOptions => applicationOptionsOf(either, options, secrets)
  return selectChartsToSearch(revision, before, options.environmentName, optionsOf)
}

const placeAndMessage = ({ place, message }: Finding): string => `${placeText(place)} ${message}`

/** Drops the findings that a Check reports too, and the lints of files that a Check lints with its own settings. */
function withoutRepeats(files: FileTree, result: ApplicationResult, checks: readonly CheckResult[]): ApplicationResult {
  if (checks.length === 0) return result
  const reported = new Set(checks.flatMap(({ findings }) => findings).map(placeAndMessage))
  const linted = new Set(checks.flatMap((check) => check.linted).map(files.realPath))
  // A named template is linted with the file that includes it.
  const fileOf = ({ place, object }: Finding): string =>
    (isPartialFile(place.file) && result.objects.find((one) => one.object === object)?.place.file) || place.file
  const isLinted = (finding: Finding): boolean => finding.isLint === true && linted.has(files.realPath(fileOf(finding)))
  // The lints of a Check know neither the base nor the other applications, so they may lack the evidence for an error.
  const failed = new Set(
    checks.flatMap(({ findings }) => findings.filter(({ severity }) => severity === 'error')).map(placeAndMessage),
  )
  const isRepeat = (finding: Finding): boolean =>
    finding.isLint && finding.severity === 'error'
      ? failed.has(placeAndMessage(finding))
      : isLinted(finding) || reported.has(placeAndMessage(finding))
  return { ...result, findings: result.findings.filter((finding) => !isRepeat(finding)) }
}

/** The findings of the validated Checks, each once. An application reports the errors of the manifests that it shares with a Check. */
function validationFindingsOf({ applications, validatedChecks }: CheckedRevision): readonly Finding[] {
  const findings = validatedChecks.flatMap((check) => check.findings)
  if (findings.length === 0) return []
  const reported = new Set(applications.flatMap((result) => result.findings).map(placeAndMessage))
  return distinctBy(findings, placeAndMessage).filter((finding) => !reported.has(placeAndMessage(finding)))
}

/** The errors of `--no-assumptions`, each once. */
function assumptionErrorsOf({ applications, checks }: CheckedRevision): readonly Finding[] {
  const errors = [...applications, ...checks].flatMap(({ assumptions }) => assumptions).map(assumptionError)
  return [...new Map(errors.map((error) => [placeAndMessage(error), error])).values()]
}

export function emptyReport(options: RunOptions): Report {
  const { config, nodeCount, snapshot } = options
  const base = options.base ?? (snapshot && baseOfSnapshot(snapshot))
  const liveSources = [options.base, snapshot && baseOfSnapshot(snapshot)].flatMap((one) =>
    one && 'dump' in one ? one.info.name : [],
  )
  return {
    files: 0,
    ...(config.file && { configFile: config.file }),
    ...(config.version && { kubernetesVersion: config.version }),
    ...(nodeCount && { nodes: nodeCount }),
    ...(base && { base: base.info }),
    ...(liveSources.length > 0 && { liveSources }),
    seed: options.seed,
    timeout: options.timeout,
    isStatic: options.isStatic,
    checks: [],
    applications: [],
    findings: [],
    skipped: [],
    scenarios: scenariosToRun(options, config),
    allowsEmpty: options.allowsEmpty === true,
    requiresCoverage: options.requiresCoverage === true,
  }
}

function assembleReport(
  { revision, change, secrets }: LoadedInput,
  checked: CheckedRevision,
  options: RunOptions,
): Report {
  const { files, sources } = revision
  const { skipped, uncheckedValues } = unusedByChecks(revision, checkFlagsOf(revision, options, secrets, IN_ORDER))
  const notRendered = revision.applications.filter(({ outline }) => outline).length
  const deployed = change?.after.applications.flatMap(({ liveCluster, manifests }) => (liveCluster ? manifests : []))
  const liveHealth = options.snapshot && liveHealthOf(options.snapshot, deployed ?? [])
  return {
    ...emptyReport(options),
    ...(liveHealth && { liveHealth }),
    ...(notRendered > 0 && { notRendered }),
    ...(!options.snapshot && !knownPresenceIn(revision.environment).isClosed && { isClusterUnknown: true }),
    files: sources.fileCount,
    checks: checked.checks,
    applications: checked.applications.map((result) => withoutRepeats(files, result, checked.checks)),
    findings: [
      ...revision.findings,
      ...validationFindingsOf(checked),
      ...uncheckedValues,
      ...(options.forbidsAssumptions ? assumptionErrorsOf(checked) : []),
    ],
    skipped: [...skipped, ...checked.skipped],
  }
}

/** Loads the input, and lists each image to ask a registry about once. The answers go into `imageFacts`, under the reference's `name`. */
export function imagesToFetch(files: FileTree, requested: RunOptions): readonly ImageToFetch[] {
  const options = resolvedOptions(files, requested)
  const { revision, change, secrets } = loadInput(files, options)
  const { applications, environment } = change?.after ?? revision
  const base = change?.before.applications ?? []
  const { environmentName } = options
  const only =
    environmentName === undefined ? undefined : selectEnvironment(files, [...applications, ...base], environmentName)
  const selected = applications.filter((application) => only === undefined || application.environment === only)
  return selectImages(selected, environment, secrets, base)
}

/**
 * Whether the change is known to touch no input, so that nothing has to be loaded. A JSON report lists every
 * application, and so rules this shortcut out. The GitHub Action writes such a report, so only a `paths` filter makes
 * its workflow skip these changes.
 */
export function touchesNoInput(files: FileTree, options: RunOptions): boolean {
  const { base, paths, values, set, config, controllers } = options
  if (!base || 'dump' in base || !base.touchesNoInput || options.writesJson || options.rendersAll) return false
  // Only the loaded input can validate Helm values, an environment's name, a baseline, or the files of a shard.
  const validatesInput =
    Boolean(values?.length || set?.length) ||
    options.environmentName !== undefined ||
    options.baseline !== undefined ||
    options.writesBaseline ||
    files.outsideShardInputs !== undefined
  // The code of a controller may import any file.
  const hasOwnController = controllers?.names.some((name) => !controllers.bundled.includes(name))
  return !validatesInput && !hasOwnController && base.touchesNoInput(JSON.stringify([paths, config]))
}

const showsNoChange = ({ applications, checks, findings, searches = [] }: Report): boolean =>
  checks.length + findings.length + searches.length === 0 &&
  applications.every((one) => one.change?.status === 'unchanged' && one.findings.length === 0)

export function checkSources(files: FileTree, requested: RunOptions): Report {
  const options = resolvedOptions(files, requested)
  if (!touchesNoInput(files, requested)) return loadAndCheck(files, options)
  // The reference path does all the work, so that a test sees what the shortcut would lose.
  const reference = optimizationsEnabled() ? undefined : loadAndCheck(files, options)
  if (reference && !showsNoChange(reference)) return reference
  return { ...emptyReport(options), ...(options.searchesValues && { searches: [] }), touchesNoInput: true }
}

function loadAndCheck(files: FileTree, options: RunOptions): Report {
  const baseline = options.baseline === undefined ? undefined : loadBaseline(files, options.baseline)
  const input = withImageFacts(loadInput(files, options), options.imageFacts)
  const { revision, secrets } = input
  storePending(files.queries?.recording, secrets)
  const forDump = options.base ? options : withVersionOfDump(options, versionOfDumpedInput(revision))
  if (forDump !== options) return loadAndCheck(files, withClusterFlags(forDump))

  const charts = chartsToSearch(input, options)
  const executor = maskingExecutor(withTimeReservedFor(options.executor ?? IN_ORDER, charts), secrets)
  const checked = withEnvironmentFindings(checkInput(input, options, executor), input)
  const report = assembleReport(input, checked, options)
  const searched = options.searchesValues ? withValuesSearches(report, charts, valuesSearchOptionsOf(options)) : report

  const checkFlags = { ...checkFlagsOf(revision, options, secrets, IN_ORDER), secrets }
  const allChecks = [...checked.checks, ...checked.validatedChecks]
  const allSecrets = withSecretsOfChecks(revision.files, revision.sources.checkFiles, allChecks, checkFlags)
  const acceptInput: AcceptInput = {
    files,
    options: acceptOptionsOf(options),
    applications: revision.applications,
    checkFiles: revision.sources.checkFiles,
    templates: revision.sources.templates,
    hasIgnoredSettings: options.keepsFormerNames && revision.sources.hasIgnoredSettings,
    baseline,
    // A problem is old only by the standard of a base that the user has named.
    base: options.base && maskResult(checked.baseFindings, allSecrets),
  }
  const accepted = acceptFindings(maskResult(searched, allSecrets), acceptInput)
  const result = { ...withCircumstances(accepted, files, options.paths), secrets: allSecrets }
  if (!options.buildsGraphs) return result
  const live = (input.change?.after ?? revision).applications.flatMap(({ liveCluster }) => liveCluster?.existing ?? [])
  return withGraphs(result, revision.applications, [...revision.environment.existing, ...live])
}

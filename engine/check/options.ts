/** All options of `kubefold check`, and the part of them that each stage gets. No stage sees `RunOptions`. */

import type { Millis } from '../std/time.ts'
import type { ValuesSearchOptions } from './chart-values/search-charts.ts'
import { runLinkOf } from './checks/playback/portable-source.ts'
import type { CheckFlags } from './checks/run-checks.ts'
import type { ApplicationOptions } from './deploy/cluster/installation.ts'
import type { RemedySettings } from './fixes/remedies/remedy.ts'
import type { SourceOptions } from './load/files/discovery-context.ts'
import type { Revision, RevisionOptions } from './load/revision.ts'
import type { ClusterSnapshot } from './model/applications/cluster-snapshot.ts'
import type { Config, LintSelection } from './model/applications/config.ts'
import type { Environment } from './model/applications/environment.ts'
import type { ImageFacts } from './model/applications/image-facts.ts'
import { type Executor, IN_ORDER } from './model/executor.ts'
import type { FileTree } from './model/files/file-tree.ts'
import { parentOf } from './model/files/paths.ts'
import type { Secrets } from './model/objects/secrets.ts'
import type { Base } from './model/results/base.ts'
import type { RemedyName } from './model/results/fix-result.ts'
import type { ScenarioName } from './model/runs/scenario-result.ts'
import type { KubernetesVersion } from './model/versions/kubernetes-version.ts'
import type { AcceptOptions } from './report/accept/accept-options.ts'

export interface RunOptions
  extends Omit<SourceOptions, 'choices' | 'existing' | 'createdByPipeline' | 'hiddenSources'> {
  readonly config: Config
  /** `--kubernetes-version` */
  readonly kubernetesVersion?: KubernetesVersion | undefined
  /** `--self-contained`. If defined, it overrides `cluster.selfContained`. */
  readonly isSelfContained?: boolean | undefined
  /** `--skip-remedy` */
  readonly skippedRemedies?: readonly RemedyName[] | undefined
  /** `--base` */
  readonly base?: Base | undefined
  /** `--fetch-images`: the answers about the images that `imagesToFetch` lists. */
  readonly imageFacts?: ImageFacts | undefined
  /** `--snapshot`, which overrides `cluster.snapshot`. */
  readonly snapshotFile?: string | undefined
  /** `--context`: what was read from the cluster for the `snapshotNeeds`. It overrides a file. */
  readonly snapshot?: ClusterSnapshot | undefined
  /** The controllers that a Check may name. */
  readonly controllers?: Environment['controllers']
  readonly seed: number
  /** `--timeout`, in simulated time. */
  readonly timeout: Millis
  readonly nodeCount: number | undefined
  /** `--runs` */
  readonly runs: number | undefined
  /** Stops each Check after this many simulated runs. */
  readonly stopAfter?: number | undefined
  /** `--exhaustive` */
  readonly isExhaustive?: boolean
  /**
   * `--search-values` looks for Helm values that break a chart. `runs` and `stopAfter` then also limit how many sets of values are
   * tried.
   */
  readonly searchesValues?: boolean
  /** Command-line flags to repeat in the commands that reproduce a finding, in addition to the flags for Helm values. */
  readonly otherFlags?: readonly string[]
  /** Computes the independent results, for example in worker threads. By default they are computed one after another. */
  readonly executor?: Executor
  readonly lints: LintSelection
  readonly scenarios: readonly ScenarioName[] | undefined
  /** `--static`: validate and lint without simulating. */
  readonly isStatic: boolean
  /** `--environment`: only its applications are checked, and no Check is run. */
  readonly environmentName?: string | undefined
  /** `--no-assumptions`: an assumption is an error. */
  readonly forbidsAssumptions: boolean
  /** Input without Kubernetes objects passes instead of being a usage error. */
  readonly allowsEmpty?: boolean
  /** Any gap in the coverage makes the run inconclusive. */
  readonly requiresCoverage?: boolean
  /** The path of a baseline, whose findings are accepted. */
  readonly baseline?: string | undefined
  /** Accepts all findings, and returns them as a baseline. */
  readonly writesBaseline?: boolean
  /** The report becomes JSON, in which programs expect every application, even if the change touches none. */
  readonly writesJson?: boolean
  /** `--render-all` */
  readonly rendersAll?: boolean
  /** The executor computes only a part of the results. */
  readonly isShard?: boolean
  /** Each application gets its `graph`, and each broken Check its `playbacks`. */
  readonly buildsGraphs?: boolean
  /** Asks for the `playbacks` alone, as a worker thread does for the report of the main thread. */
  readonly recordsPlaybacks?: boolean
  /** The files and folders that a fix may edit, if they are not the checked `paths`. */
  readonly editablePaths?: readonly string[]
  /** The page that the link to a counterexample opens. Without one, the report has no link. */
  readonly page: string | undefined
  /** `--link-secrets`: that link is printed even if it contains a Secret. */
  readonly linksSecrets?: boolean
  readonly onProgress?: NonNullable<CheckFlags['onProgress']>
  /** For a caller that shows the search of each Check. */
  readonly observe?: CheckFlags['observe']
  /** Gets the best result so far of a search for fixes, whenever that improves. */
  readonly onBestFix?: (text: string) => void
  /** Gets what the user should know before a long search begins. */
  readonly onNotice?: (text: string) => void
}

const sourceOptionsOf = (options: RunOptions): SourceOptions => ({
  paths: options.paths,
  config: options.config,
  exclude: options.exclude,
  values: options.values,
  set: options.set,
  skipsCiValues: options.skipsCiValues,
  readsTestData: options.readsTestData,
  release: options.release,
  apiVersions: options.apiVersions,
  namespace: options.namespace,
  ignoresPipelineSettings: options.ignoresPipelineSettings,
  keepsFormerNames: options.keepsFormerNames,
  stdin: options.stdin,
  installed: options.installed,
})

export const revisionOptionsOf = (options: RunOptions): RevisionOptions => ({
  ...sourceOptionsOf(options),
  config: options.config,
  nodeCount: options.nodeCount,
  isStatic: options.isStatic,
  baseline: options.baseline,
  skipsCiValues: options.skipsCiValues || options.base !== undefined,
  fallsBackToTestData: options.base === undefined && !options.allowsEmpty,
})

/** The flag overrides the Config. */
export const scenariosToRun = ({ isStatic, scenarios }: RunOptions, config: Config): readonly ScenarioName[] =>
  isStatic ? [] : (scenarios ?? config.scenarios)

/** Each revision has its own Config. */
export function applicationOptionsOf(revision: Revision, options: RunOptions, secrets: Secrets): ApplicationOptions {
  const { environment, schemasOf } = revision
  return {
    environment,
    schemasOf,
    secrets,
    inputFiles: revision.files,
    seed: options.seed,
    timeout: options.timeout,
    isStatic: options.isStatic,
    lints: [options.lints, environment.config.lints],
    scenarios: scenariosToRun(options, environment.config),
    // Ignore annotations are applied later, when findings are accepted.
    keepsIgnored: true,
    onProgress: options.onProgress ?? (() => {}),
  }
}

export const checkFlagsOf = (
  revision: Revision,
  options: RunOptions,
  secrets: Secrets,
  executor: Executor,
): CheckFlags => ({
  environment: { ...revision.environment, controllers: options.controllers },
  secrets,
  executor,
  paths: options.paths,
  values: options.values,
  set: options.set,
  namespace: options.namespace,
  release: options.release,
  apiVersions: options.apiVersions,
  seed: options.seed,
  timeout: options.timeout,
  runs: options.runs,
  stopAfter: options.stopAfter,
  isExhaustive: options.isExhaustive,
  onNotice: options.onNotice,
  observe: options.observe,
  lints: options.lints,
  page: options.page,
  runLinkOf,
  linksSecrets: options.linksSecrets === true,
  skippedRemedies: options.skippedRemedies,
  recordsPlaybacks: options.buildsGraphs || options.recordsPlaybacks,
  ...(options.onProgress && { onProgress: options.onProgress }),
})

export const valuesSearchOptionsOf = (options: RunOptions): ValuesSearchOptions => ({
  executor: options.executor ?? IN_ORDER,
  isStatic: options.isStatic,
  seed: options.seed,
  runs: options.runs,
  stopAfter: options.stopAfter,
  repeatedInCommands: { ...sourceOptionsOf(options), otherFlags: options.otherFlags },
  onProgress: options.onProgress,
})

export const remedySettingsOf = ({ skippedRemedies, config }: RunOptions): RemedySettings => ({
  skipped: skippedRemedies,
  hasVersion: config.version !== undefined,
  images: config.images,
})

/** The files and folders that a fix may edit. Without paths, the Config names the sources. */
export function editablePathsOf(files: FileTree, { paths, config, editablePaths }: RunOptions): readonly string[] {
  if (editablePaths) return editablePaths
  return paths.length > 0 ? paths.filter((path) => path !== '-') : [parentOf(files.normalize(config.file ?? './'))]
}

/** Whether a flag selects a part of the input, or changes how it is rendered. */
function isNarrowed(options: RunOptions): boolean {
  const lists = [options.exclude, options.values, options.set, options.apiVersions]
  const settings = [
    options.skipsCiValues,
    options.release,
    options.namespace,
    options.isShard,
    options.environmentName,
    options.base,
    options.kubernetesVersion,
    options.snapshot,
  ]
  return lists.some((list) => list?.length) || settings.some(Boolean) || options.paths.includes('-')
}

export function acceptOptionsOf(options: RunOptions): AcceptOptions {
  const limitsRuns = options.runs !== undefined || options.stopAfter !== undefined
  return {
    config: options.config,
    paths: options.paths,
    lints: options.lints,
    fetchesImages: options.imageFacts !== undefined,
    hasBase: options.base !== undefined,
    forbidsAssumptions: options.forbidsAssumptions,
    writesBaseline: options.writesBaseline === true,
    limitsRuns,
    isNarrowed: isNarrowed(options) || (options.searchesValues === true && limitsRuns),
  }
}

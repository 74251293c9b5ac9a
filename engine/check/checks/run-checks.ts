/**
 * Finds and runs the Checks in a set of files, and adds a link that replays each failure in the browser. An `Executor`
 * can spread the work over threads or shards.
 */

import type { Millis } from '../../std/time.ts'
import { checkBrokenRule } from '../findings/checks/check-broken.ts'
import { checkStepFailedRule } from '../findings/checks/check-step-failed.ts'
import type { Sources } from '../load/discovery/discover.ts'
import type { SourceOptions } from '../load/files/discovery-context.ts'
import { readManifests } from '../load/files/read-manifests.ts'
import type { LintSelection } from '../model/applications/config.ts'
import type { Environment } from '../model/applications/environment.ts'
import { BATCH_IDS, type Executor, IN_ORDER, mapWith } from '../model/executor.ts'
import type { FileTree } from '../model/files/file-tree.ts'
import { type Finding, placeText } from '../model/findings/finding.ts'
import { isCheck } from '../model/objects/kinds.ts'
import type { Manifest } from '../model/objects/manifest.ts'
import type { Secrets } from '../model/objects/secrets.ts'
import type { CheckResult } from '../model/results/check-result.ts'
import type { Limit } from '../model/results/limit.ts'
import type { RunLink } from '../model/runs/run-link.ts'
import { withReadListener } from '../queries/reads.ts'
import { maskResult } from '../report/mask/mask-results.ts'
import { limitOfCheck, variesNumber, withLimit } from './check-limit.ts'
import type { CheckOptions } from './check-options.ts'
import { MAX_RUNS } from './file/max-runs.ts'
import { readCheckFile } from './file/read-check.ts'
import { withoutFailureByGuess } from './guessed-values.ts'
import { type CheckSecrets, secretsOfCheck } from './inputs/check-secrets.ts'
import { inputSource } from './inputs/input-source.ts'
import { type InputSource, inputsFor, type LoadedInputs } from './inputs/inputs.ts'
import { disclosesSecret } from './inputs/source-secrets.ts'
import type { LimitScheduling } from './limit/find-limit.ts'
import { EXPLORER_HINT, needsLocalCourse, replayLink } from './link.ts'
import { runCheck } from './run-check.ts'
import type { Scheduling } from './search/task.ts'

/** Lets a caller show the search of one Check while it runs. */
export interface CheckObserver {
  /** They override the options of the search. */
  readonly options: Partial<CheckOptions>
  /** The result is not masked. */
  readonly onResult: (result: CheckResult) => void
}

export interface CheckFlags
  extends Pick<SourceOptions, 'paths' | 'values' | 'set' | 'namespace' | 'release' | 'apiVersions'> {
  readonly seed: number
  /** Overrides the `runs` of every Check. */
  readonly runs: number | undefined
  /** Ends each search after this many runs, without changing which runs these are. */
  readonly stopAfter?: number | undefined
  /** `--exhaustive` */
  readonly isExhaustive?: boolean | undefined
  readonly executor?: Executor
  /** Leaves out the search of `spec.vary`, for callers that need only the findings. */
  readonly skipsLimits?: boolean
  /** See `CheckOptions`. */
  readonly skipsFixTrials?: boolean
  readonly recordsPlaybacks?: boolean | undefined
  readonly skippedRemedies?: CheckOptions['skippedRemedies']
  readonly lints: LintSelection
  /** The address of the playground, for links. Without one, there are none. */
  readonly page: string | undefined
  /** Makes the contents of a link to the player. Without them, a link has the recording of the run. */
  readonly runLinkOf?: (
    files: FileTree,
    options: CheckOptions,
    inputs: LoadedInputs,
    result: CheckResult,
  ) => RunLink | undefined
  /** `--link-secrets`: a link is printed even if it contains a Secret. */
  readonly linksSecrets?: boolean
  /** The secrets of the whole input. */
  readonly secrets?: Secrets
  /** The Config, the objects that the cluster already has, and the controllers that may run. */
  readonly environment?: Environment
  /** How long the manifests may take to become ready. */
  readonly timeout: Millis
  readonly onProgress?: (text: string, options?: { readonly isUrgent: boolean }) => void
  /** Gets what the user should know before a long search begins. */
  readonly onNotice?: ((text: string) => void) | undefined
  /** Called before a Check runs. */
  readonly observe?: ((found: FoundCheck) => CheckObserver) | undefined
}

const REPLAYABLE_RULES = [checkBrokenRule.name, checkStepFailedRule.name]

const isOfFailedRun = ({ rule }: Finding): boolean => REPLAYABLE_RULES.includes(rule)

export const hasCounterexample = ({ findings }: CheckResult): boolean => findings.some(isOfFailedRun)

function withReplayDetails(result: CheckResult, details: readonly string[]): CheckResult {
  // The recording and the frames are those of the first failure.
  const first = result.findings.find(isOfFailedRun)
  const extended = (finding: Finding): Finding =>
    finding === first
      ? {
          ...finding,
          because: [...(finding.because ?? []), ...details],
          replayHelp: [...(finding.replayHelp ?? []), ...details],
        }
      : finding
  return { ...result, findings: result.findings.map(extended) }
}

const withExplorerHint = (result: CheckResult): CheckResult =>
  result.counterexample ? withReplayDetails(result, [EXPLORER_HINT]) : result

const LINK_WITHHELD =
  'The link that replays this in the browser would contain a Secret or a credential. Add --link-secrets to print it.'

/**
 * The link has the recording, for the playground, if the player cannot show the run or would need a further secret.
 * @param embedded The files that the Check has read.
 */
function withLink(
  result: CheckResult,
  flags: CheckFlags,
  embedded: readonly string[],
  own: CheckSecrets,
  runLink: () => RunLink | undefined,
): CheckResult {
  const { shared: recording, ...withoutRecording } = result
  if (!recording) return result
  if (flags.page === undefined) return withoutRecording
  const hasSecret = own.areIn(recording)
  if (hasSecret && !flags.linksSecrets) return withReplayDetails(withoutRecording, [LINK_WITHHELD])
  const portable = runLink()
  const needsSecret = portable !== undefined && disclosesSecret(portable.source, own)
  const played = needsSecret && !flags.linksSecrets ? undefined : portable
  const link = replayLink(played ?? recording, flags.page)
  const config =
    played && flags.environment?.config.file ? ', and what the Config says about the cluster and its images' : ''
  const secrets = hasSecret || (played && needsSecret) ? ', including Secrets' : ''
  return withReplayDetails({ ...result, ...(played && { playerLink: link }) }, [
    `Replay it in the browser: ${link}`,
    `The link contains the objects and files from ${embedded.join(', ')}${config}${secrets}.`,
    ...(needsLocalCourse(flags.page) ? ['It opens only while `kubefold course` is running.'] : []),
  ])
}

export interface FoundCheck {
  readonly path: string
  readonly manifest: Manifest
  /** All documents of its file. */
  readonly documents: readonly Manifest[]
}

export function inputSourceOfCheck(
  files: FileTree,
  { manifest, documents }: FoundCheck,
  flags: CheckFlags,
): InputSource {
  const { environment, values, set, namespace, release, apiVersions } = flags
  return inputSource(files, manifest, documents, {
    config: environment?.config,
    values,
    set,
    namespace,
    release,
    apiVersions,
  })
}

const MISSING = Symbol('an input of the Check cannot be used')

/** Undefined if the Check is invalid. */
function loadInputs(files: FileTree, found: FoundCheck, flags: CheckFlags): LoadedInputs | typeof MISSING | undefined {
  const { check } = readCheckFile(found.manifest.object)
  const reject = (): never => {
    throw MISSING
  }
  try {
    return check && inputsFor(check, inputSourceOfCheck({ ...files, reject }, found, flags))
  } catch (thrown) {
    if (thrown !== MISSING) throw thrown
    return MISSING
  }
}

/** Reads every file that a run of the Check would read. Returns false if one of them is missing. */
export const readInputs = (files: FileTree, found: FoundCheck, flags: CheckFlags): boolean =>
  loadInputs(files, found, flags) !== MISSING

/**
 * Adds the secrets of the Checks that have findings to those of the input, because a report quotes the source around each finding. They
 * are found again here, since a Check may have run on another thread or in another shard, and its result has no secret.
 */
export function withSecretsOfChecks(
  files: FileTree,
  checkFiles: Sources['checkFiles'],
  results: readonly Pick<CheckResult, 'place' | 'findings'>[],
  flags: CheckFlags & { readonly secrets: Secrets },
): Secrets {
  const quoted = new Set(results.filter(({ findings }) => findings.length > 0).map(({ place }) => place.file))
  const checks = quoted.size === 0 ? [] : checksIn(checkFiles).filter(({ manifest }) => quoted.has(manifest.place.file))
  return checks.reduce((known, found) => {
    const inputs = loadInputs(files, found, flags)
    return secretsOfCheck(found.documents, inputs === MISSING ? undefined : inputs, [], known).secrets
  }, flags.secrets)
}

interface ResultWithInputs {
  readonly result: CheckResult
  /** Undefined if the Check is invalid. */
  readonly inputs: LoadedInputs | undefined
}

export function checkOptionsOf(files: FileTree, found: FoundCheck, flags: CheckFlags): CheckOptions {
  const { seed, runs, lints, timeout, environment, skipsFixTrials, skippedRemedies } = flags
  const source = inputSourceOfCheck(files, found, flags)
  return {
    manifest: found.manifest,
    inputsOf: (check) => inputsFor(check, source),
    seed,
    timeout,
    lints,
    installNamespace: flags.namespace,
    suppliesMissingObjects: true,
    skipsFixTrials,
    recordsPlaybacks: flags.recordsPlaybacks,
    skippedRemedies,
    ...(environment && { environment }),
    ...(runs !== undefined && { runs }),
  }
}

function runFoundCheck(
  files: FileTree,
  found: FoundCheck,
  flags: CheckFlags,
  scheduling: Scheduling,
): ResultWithInputs {
  const { onProgress } = flags
  const options = checkOptionsOf(files, found, flags)
  const { file } = found.manifest.place
  let inputs: LoadedInputs | undefined
  let subject = file
  const observer = flags.observe?.(found)
  const searched = runCheck({
    ...options,
    validatesVary: true,
    inputsOf(check) {
      const loaded = options.inputsOf(check)
      // Later calls render a chart with the values of `spec.vary`.
      inputs ??= loaded
      return loaded
    },
    scheduling,
    beforeFixTrials({ findings: [broken] }) {
      onProgress?.(`${placeText(broken!.place)} is broken. Trying fixes…`, { isUrgent: true })
    },
    onFirstViolation({ findings }) {
      const { place } = findings.find(isOfFailedRun) ?? found.manifest
      subject = `${placeText(place)} is broken. Judging the other expectations`
    },
    onRun(done, total) {
      // `--time` lifts the limit on runs, so the total is not known.
      const run = total >= MAX_RUNS ? `run ${done}` : `run ${done} of ${total}`
      const progress = done <= total ? run : 'shrinking'
      onProgress?.(`${subject}: ${progress}…`)
    },
    ...observer?.options,
  })
  const result = inputs ? withoutFailureByGuess(searched, options, inputs) : searched
  observer?.onResult(result)
  return { result, inputs }
}

/** The files that are not below any of `paths` once symbolic links are resolved. */
function filesOutside(files: FileTree, read: readonly string[], paths: readonly string[]): readonly string[] {
  const roots = paths.map((path) => `${files.realPath(path).replace(/\/$/, '')}/`)
  return read.filter((path) => !roots.some((root) => `${files.realPath(path)}/`.startsWith(root)))
}

export const checksIn = (checkFiles: Sources['checkFiles']): readonly FoundCheck[] =>
  checkFiles.flatMap(({ path, text }) => {
    const documents = readManifests(text, path).manifests
    return documents.filter(({ object }) => isCheck(object)).map((manifest) => ({ path, manifest, documents }))
  })

export const runChecks = (
  files: FileTree,
  checkFiles: Sources['checkFiles'],
  flags: CheckFlags,
): readonly CheckResult[] => runFoundChecks(files, checksIn(checkFiles), flags)

function limitOfFoundCheck(
  files: FileTree,
  found: FoundCheck,
  flags: CheckFlags,
  scheduling: LimitScheduling,
): Limit | undefined {
  const { environment, secrets, stopAfter, isExhaustive, onProgress } = flags
  return limitOfCheck(
    { ...checkOptionsOf(files, found, flags), scheduling: { stopAfter, isExhaustive } },
    {
      ...scheduling,
      mask: (result, inputs) =>
        maskResult(result, secretsOfCheck(found.documents, inputs, environment?.existing ?? [], secrets).secrets),
      onValue: (text) => onProgress?.(`${found.manifest.place.file}: finding the limit, at ${text}…`),
    },
  )
}

/** The verdicts of all Checks come first, and then the limits. A limit does not depend on a verdict, which a worker does not get. */
export function runFoundChecks(
  files: FileTree,
  checks: readonly FoundCheck[],
  flags: CheckFlags,
): readonly CheckResult[] {
  const { executor = IN_ORDER, skipsLimits } = flags
  const varied = skipsLimits ? [] : checks.filter(({ manifest }) => variesNumber(manifest))
  const results = runWrittenChecks(files, checks, flags, varied.length)
  const limits = new Map<string, Limit | undefined>()
  for (const [index, check] of varied.entries()) {
    const scheduling = { executor, id: BATCH_IDS.firstLimit + index, timeShares: varied.length - index }
    if (!executor.isDone?.(scheduling.id))
      limits.set(placeText(check.manifest.place), limitOfFoundCheck(files, check, flags, scheduling))
  }
  return results.map((result) => withLimit(result, limits.get(placeText(result.place))))
}

/** @param laterSearches How many other searches need a share of the time budget. */
function runWrittenChecks(
  files: FileTree,
  checks: readonly FoundCheck[],
  flags: CheckFlags,
  laterSearches: number,
): readonly CheckResult[] {
  const { executor = IN_ORDER, stopAfter, isExhaustive, onNotice } = flags
  const run = (check: FoundCheck, scheduling: Scheduling): CheckResult => {
    const read = new Set([check.path])
    const { result, inputs } = runFoundCheck(
      withReadListener(files, ({ path }) => read.add(path)),
      check,
      flags,
      {
        ...scheduling,
        stopAfter,
        isExhaustive,
        onNotice,
      },
    )
    // The first entry is the Check's own file.
    const outsideFiles = filesOutside(files, [...read].slice(1), flags.paths)
    const own = secretsOfCheck(check.documents, inputs, flags.environment?.existing ?? [], flags.secrets)
    const masked = maskResult({ ...result, ...(outsideFiles.length > 0 && { outsideFiles }) }, own.secrets)
    const runLink = (): RunLink | undefined =>
      inputs &&
      flags.runLinkOf?.(files.outsideShardInputs ?? files, checkOptionsOf(files, check, flags), inputs, result)
    return withLink(withExplorerHint(masked), flags, [...read], own, runLink)
  }
  // With many Checks, the executor spreads whole Checks, each of which then runs on one thread. With few, it spreads
  // the runs of each Check, and the remaining Checks share the time budget.
  if (checks.length >= (executor.wholeChecksFrom ?? Number.POSITIVE_INFINITY))
    return mapWith(executor, BATCH_IDS.checks, checks, (check) => run(check, {}))
  return checks.flatMap((check, index) => {
    const id = BATCH_IDS.firstSearch + index
    // The executor may no longer need any run of this Check, which then need not be deployed.
    return executor.isDone?.(id) ? [] : run(check, { executor, id, timeShares: checks.length - index + laterSearches })
  })
}

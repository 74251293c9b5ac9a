/**
 * Runs one Check: parses it, deploys its manifests in a simulated cluster, searches for a run that violates an
 * expectation, and reports the result. `CheckResult.shared` is a recording that the browser can replay.
 */

import { memoize } from '../../std/cache.ts'
import { type DeployedCluster, isOnlyNodes, isReadyGivenMissingObjects } from '../deploy/cluster/deploy.ts'
import { rootCauseOfRun } from '../findings/checks/check-broken.ts'
import { checkInconclusiveRule, inconclusiveReason } from '../findings/checks/check-inconclusive.ts'
import { checkNotStartedRule, NOT_STARTED, type NotStartedCause } from '../findings/checks/check-not-started.ts'
import { invalidCheckRule } from '../findings/checks/invalid-check.ts'
import { createFinding } from '../findings/rule.ts'
import type { Environment } from '../model/applications/environment.ts'
import { type Finding, isError } from '../model/findings/finding.ts'
import type { Manifest } from '../model/objects/manifest.ts'
import { writtenMetadata } from '../model/objects/metadata.ts'
import type { CheckOutcome, CheckResult } from '../model/results/check-result.ts'
import type { RecordedRun } from '../model/runs/recorded-run.ts'
import { findLints } from '../rules/run-lints.ts'
import { inOrderOfLines } from '../schema/problems.ts'
import type { Advised } from './advice/advise.ts'
import { withTriedCure } from './advice/tried-cure.ts'
import { adviseOnRun } from './adviser.ts'
import { programsStatedByDockerfiles, withDockerfileFacts } from './built-program-rules.ts'
import { behaviorAssumptions, faultDefaultAssumptions } from './check-assumptions.ts'
import { type CheckOptions, DEFAULT_ENVIRONMENT, environmentOfCheck } from './check-options.ts'
import { searchWithAllPrograms } from './conditional-verdicts.ts'
import { controllerFailure, missingControllers, usesOnlyBundledControllers } from './controllers.ts'
import { programsOf } from './deployed-programs.ts'
import { requireFailingRules } from './failing-rules.ts'
import { allExpectationsOf, type CheckFile } from './file/check-file.ts'
import type { LocateInCheck } from './file/locate.ts'
import { readCheckFile } from './file/read-check.ts'
import { withGeneratedVerdicts } from './generate/generated-verdicts.ts'
import { generationContextOf } from './generation-context.ts'
import { cachedDeployBySeed, initialStateOf } from './initial-state.ts'
import { type LoadedInputs, manifestsInSteps } from './inputs/inputs.ts'
import { variationErrors } from './limit/resolve-target.ts'
import type { WrittenSetup } from './limit/target.ts'
import { lintChoicesOf, lintInputOf } from './lint-input.ts'
import { judgeEveryExpectation } from './other-expectations.ts'
import { recordPlan } from './playback/record/record-plan.ts'
import type { RunSetting } from './playback/record/run-verdicts.ts'
import { failingProgramsOf } from './programs/affected-programs.ts'
import { watchRoutes } from './routes/watch-routes.ts'
import type { InitialState } from './run/check-run.ts'
import { toleratedFailuresOf } from './search/result.ts'
import { search } from './search/search.ts'
import { withWaitingTime } from './search/waiting-time.ts'
import { searchEachValue } from './search-each-value.ts'
import { prepareTraffic } from './traffic/prepare.ts'
import { unusableInputFindings } from './unusable-inputs.ts'
import { requireUsedRules } from './used-rules.ts'
import { checkCoverageOf } from './verdicts/fault-coverage.ts'
import { judgeSearch, type VerdictContext, type Verdicts, verdictOf } from './verdicts/verdicts.ts'

export const preventsRun = (finding: Finding): boolean => isError(finding) || finding.isInconclusive === true

export function checkNameOf({ object }: Manifest): string {
  const { name } = writtenMetadata(object)
  return typeof name === 'string' ? name : '(unnamed)'
}

export const locatorFor =
  (manifest: Manifest): LocateInCheck =>
  (path = []) => ({ place: manifest.placeOf(path), object: `Check ${checkNameOf(manifest)}` })

export const isReadyToRun = (deployed: DeployedCluster, { suppliesMissingObjects }: CheckOptions): boolean =>
  isReadyGivenMissingObjects(deployed) && (suppliesMissingObjects || !deployed.findings.some(isError))

const undecidedVerdicts = (check: CheckFile, reason: string, findings: readonly Finding[]): Verdicts => ({
  expectations: allExpectationsOf(check).map((expectation) => verdictOf(expectation, 'undecided', reason)),
  findings,
})

/** The findings of the deployment give the root cause. `seed` is undefined if it is the one that the user asked for. */
function notStarted(
  check: CheckFile,
  deployed: DeployedCluster,
  seed: number | undefined,
  locate: LocateInCheck,
): Verdicts {
  const rootCauses = deployed.findings.filter(preventsRun)
  const [first] = rootCauses
  const cause: NotStartedCause = first
    ? { type: 'deployment-failed', seed, subject: first.object ?? first.place.file, quotedMessage: first.message }
    : { type: 'manifests-not-ready', seed }
  const finding = createFinding(checkNotStartedRule, locate(), cause)
  return undecidedVerdicts(check, NOT_STARTED, [...rootCauses, finding])
}

/** Nothing holds on other nodes than those that the Check describes. */
function withUnusedNodes(verdicts: Verdicts, { nodes, preset, expect }: CheckFile, locate: LocateInCheck): Verdicts {
  if (!nodes || isOnlyNodes(preset)) return verdicts
  const cause = { type: 'unused-nodes', preset } as const
  const { message } = inconclusiveReason(cause)
  return {
    ...verdicts,
    expectations: verdicts.expectations.map((result, index) =>
      result.verdict === 'held' ? verdictOf(expect[index]!, 'undecided', message) : result,
    ),
    findings: [createFinding(checkInconclusiveRule, locate(['spec', 'nodes']), cause), ...verdicts.findings],
  }
}

const hasAutoscaledPool = ({ config }: Environment): boolean => (config.nodes ?? []).some(({ autoscale }) => autoscale)

/** The `runs` of a Check that asks for a random search say nothing about the size of an exhaustive one. */
const ownRunsOf = ({ faults, runs }: CheckFile, { scheduling }: CheckOptions): number | undefined =>
  scheduling?.isExhaustive && faults && faults.search !== 'exhaustive' ? undefined : runs

export const manifestsOfRuns = (check: CheckFile, inputs: LoadedInputs, options: CheckOptions): readonly Manifest[] => [
  ...inputs.manifests,
  ...manifestsInSteps(check, inputs, options.manifest.place.file, locatorFor(options.manifest)),
  ...(options.environment?.existing ?? []),
]

function judgeAndRecord(
  context: VerdictContext,
  inputs: LoadedInputs,
  options: CheckOptions,
  initialState: (seed: number) => InitialState | undefined,
  deployWith: (seed: number) => DeployedCluster,
): Verdicts {
  const { check, locate, manifests, result } = context
  let advised: Advised | undefined
  let recorded: RecordedRun | undefined
  const withPlayback = (verdicts: Verdicts, shown: (run: RecordedRun) => RecordedRun): Verdicts => {
    const plan = verdicts.counterexample?.plan
    if (!plan || !options.recordsPlaybacks) return verdicts
    const setting: RunSetting = { check, locate, manifests, initial: initialState(plan.seed)!, titles: options.titles }
    recorded ??= recordPlan(setting, plan).recorded
    return { ...verdicts, playbacks: [{ plan, origin: result.failure!.origin!, run: shown(recorded) }] }
  }
  const { leftOutCause: _, ...verdicts } = judgeSearch({
    ...context,
    beforeAdvice(early) {
      if (check.alreadyBroken?.length || options.skipsFixTrials) return
      const withoutCure = withPlayback(early, ({ cure: _, ...run }) => run)
      options.beforeFixTrials?.({ ...withoutCure, runs: result.runs, assumptions: [], linted: [] })
    },
    advise(cause, failure, counterexample, finalWorld) {
      advised = adviseOnRun(check, inputs, options, { cause, failure, counterexample, finalWorld })
      options.onAdvice?.(advised)
      if (options.skipsFixTrials) return advised.advice
      const programs = programsOf({ check, inputs, options, deployed: deployWith(failure.seed) }, finalWorld)
      return {
        ...advised.advice,
        programs: failingProgramsOf(programs, failure.run, rootCauseOfRun(cause.root).object),
      }
    },
  })
  return withPlayback(verdicts, (run) => withTriedCure(run, advised, manifests))
}

const hasSeries = ({ traffic }: CheckFile, environment: Environment): boolean =>
  traffic !== undefined || hasAutoscaledPool(environment)

/** If the Check did not start, its verdicts have the errors, possibly from another seed. */
const findingsOfDeployment = (deployed: DeployedCluster, verdicts: Verdicts, hasStarted: boolean): readonly Finding[] =>
  deployed.findings.filter((finding) => (hasStarted || !isError(finding)) && !verdicts.findings.includes(finding))

/**
 * Deploys the manifests, searches for a violation, and returns the verdicts with all findings and assumptions. The verdicts are undecided
 * if the traffic of the Check is invalid. If the manifests do not become ready with some seed, that is reported instead of the search's
 * result.
 */
function searchAndJudge(
  check: CheckFile,
  inputs: LoadedInputs,
  options: CheckOptions,
  deployWith: (seed: number) => DeployedCluster,
): CheckOutcome {
  const { manifest, seed, onRun, environment = DEFAULT_ENVIRONMENT, isVerdictsOnly = false } = options
  const locate = locatorFor(manifest)
  const deployed = deployWith(seed)
  const traffic = prepareTraffic(check, inputs, deployed, environment, locate)
  if (traffic?.errors.length) return { ...NOT_RUN, ...undecidedVerdicts(check, 'the Check is invalid', traffic.errors) }
  const withGuesses = memoize(
    (state: InitialState): InitialState => ({ ...state, capacityGuesses: traffic?.capacityGuesses }),
  )
  const initialState = (runSeed: number) =>
    isReadyToRun(deployWith(runSeed), options) ? withGuesses(initialStateOf(deployWith(runSeed))) : undefined
  const recordsSeries = !isVerdictsOnly && hasSeries(check, environment)
  const manifests = manifestsOfRuns(check, inputs, options)
  const routes = watchRoutes(check, deployed.world, manifests)
  const result = search({
    ...options.scheduling,
    check: withWaitingTime(check, initialState(seed)),
    initialState,
    runs: options.runs ?? ownRunsOf(check, options),
    seed,
    hasOneSeed: options.start !== undefined,
    recordsSeries,
    ...(onRun && { onRun }),
    onSearchEvent: options.onSearchEvent,
    onFirstRunState: (world) => {
      routes.observe(world)
      options.onFirstRunState?.(world)
    },
    onCallGraph: (world) => {
      routes.observe(world)
      traffic?.observe(world)
    },
  })
  const laterErrors = traffic?.laterErrors()
  if (laterErrors?.length) return { ...NOT_RUN, ...undecidedVerdicts(check, 'the Check is invalid', laterErrors) }
  if (result.finalWorld && !result.failure) routes.finish(result.finalWorld)
  // The seed, if any, with which the manifests did not become ready, so that no run could start.
  const { unreadySeed } = result
  const context = { check, result, routes, locate, manifests, isVerdictsOnly, recordsSeries }
  const judged =
    unreadySeed === undefined
      ? judgeAndRecord({ ...context, initial: initialStateOf(deployed) }, inputs, options, initialState, deployWith)
      : notStarted(check, deployWith(unreadySeed), unreadySeed === seed ? undefined : unreadySeed, locate)
  const verdicts = withUnusedNodes(judged, check, locate)
  const fromDeployment = findingsOfDeployment(deployed, verdicts, unreadySeed === undefined)
  const deployment = { check, inputs, options, deployed }
  const lintFindings = isVerdictsOnly ? [] : findLints(lintInputOf(deployment), lintChoicesOf(deployment))
  const addedNamespaces = result.faultCoverage && initialStateOf(deployed).added?.namespaces
  const faultCoverage = checkCoverageOf(check, result, addedNamespaces)
  return {
    ...verdicts,
    runs: result.runs,
    ...toleratedFailuresOf(result),
    ...(faultCoverage && { faultCoverage }),
    findings: [...fromDeployment, ...lintFindings, ...verdicts.findings],
    assumptions: [
      ...(inputs.assumptions ?? []),
      ...deployed.assumptions,
      ...behaviorAssumptions(check, deployed, result, locate, manifest.place),
      ...(traffic?.assumptions.list() ?? []),
      ...faultDefaultAssumptions(check, locate),
    ],
    linted: [...new Set(inputs.manifests.map(({ place }) => place.file))],
  }
}

function deployAndSearch(check: CheckFile, inputs: LoadedInputs, options: CheckOptions): CheckOutcome {
  const deployWith = cachedDeployBySeed(check, inputs, options)
  const deployed = deployWith(options.seed)
  const locate = locatorFor(options.manifest)
  const searchOnce = (one: CheckFile, itsOptions: CheckOptions): CheckOutcome =>
    requireFailingRules(one, deployed, itsOptions, locate, (watching) =>
      searchAndJudge(one, inputs, watching, deployWith),
    )
  const run = (one: CheckFile, itsOptions: CheckOptions) => judgeEveryExpectation(one, itsOptions, searchOnce)
  const { generated, ...monitored } = check
  const isReady = isReadyToRun(deployed, options)
  const manifests = manifestsOfRuns(check, inputs, options)
  const searchWithStandIns = (given: CheckOptions): CheckOutcome =>
    requireUsedRules(check, { deployed, manifests, options: given, locate }, (watching) =>
      isReady && check.steps.some(({ forEach }) => forEach)
        ? searchEachValue({ check: monitored, deployed, options: watching, run, locate })
        : run(monitored, watching),
    )
  const outcome = options.keepsPlainStandIns
    ? searchWithStandIns(options)
    : searchWithAllPrograms({ check: monitored, inputs, options, deployed, manifests, locate }, searchWithStandIns)
  if (!generated) return outcome
  return withGeneratedVerdicts(
    outcome,
    check,
    isReady ? generationContextOf(check, deployed, options, locate) : NOT_STARTED,
  )
}

const NOT_RUN = { runs: 0, assumptions: [], linted: [] } as const

/** What `spec.vary` refers to. Undefined if the manifests could not be read. */
export function writtenSetupOf(
  check: CheckFile,
  inputs: LoadedInputs,
  options: CheckOptions,
): WrittenSetup | undefined {
  const { environment = DEFAULT_ENVIRONMENT, inputsOf, manifest } = options
  if (inputs.findings.some(preventsRun)) return undefined
  return { check, inputs, environment, inputsOf, file: manifest.place.file }
}

/**
 * What is wrong with the inputs of a Check, as far as that shows without a simulation.
 *
 * @param options Their environment is that of the Config, without the Check's own nodes and images.
 */
export function inputFindingsOf(check: CheckFile, inputs: LoadedInputs, options: CheckOptions): readonly Finding[] {
  const locate = locatorFor(options.manifest)
  // `spec.vary` names a number to vary in the Check, its manifests or the Config. It is an error if they have no such number.
  const varyTargets = options.validatesVary ? writtenSetupOf(check, inputs, options) : undefined
  return [
    ...inputs.findings,
    ...unusableInputFindings(check, inputs, environmentOfCheck(check, options.environment), locate),
    ...(varyTargets ? variationErrors(varyTargets, locate) : []),
  ]
}

export function runValidCheck(check: CheckFile, givenOptions: CheckOptions): CheckOutcome {
  const options = { ...givenOptions, environment: environmentOfCheck(check, givenOptions.environment) }
  const locate = locatorFor(options.manifest)
  const inputs = options.inputsOf(check)
  const findings = [
    ...inputFindingsOf(check, inputs, givenOptions),
    ...missingControllers(check, options.environment, locate),
  ]
  if (findings.some(preventsRun))
    return { ...NOT_RUN, ...undecidedVerdicts(check, 'its inputs could not be read', findings) }
  try {
    const searched = deployAndSearch(check, inputs, options)
    const stated = programsStatedByDockerfiles(options.environment.config.images, inputs.builtPrograms ?? [], check)
    const { shared, ...outcome } = withDockerfileFacts(searched, stated)
    // The browser has only the controllers that kubefold ships, so it cannot replay a run with the user's own.
    const replay = shared && usesOnlyBundledControllers(check, options.environment) && { shared }
    return { ...outcome, ...replay, findings: [...findings, ...outcome.findings] }
  } catch (error) {
    // `controllerFailure` rethrows any exception that does not come from a controller.
    return {
      ...NOT_RUN,
      ...undecidedVerdicts(check, 'a controller failed', [...findings, controllerFailure(error, locate)]),
    }
  }
}

/** `check` is undefined if the Check is invalid. */
export function readCheck(manifest: Manifest): {
  readonly check: CheckFile | undefined
  readonly findings: readonly Finding[]
} {
  const locate = locatorFor(manifest)
  const { check, errors, warnings } = readCheckFile(manifest.object)
  const findings = [errors, warnings].flatMap((problems) =>
    inOrderOfLines(problems.map(({ path, cause }) => createFinding(invalidCheckRule, locate(path), cause))),
  )
  return { check, findings }
}

export function runCheck(options: CheckOptions): CheckResult {
  const { place } = options.manifest
  const name = checkNameOf(options.manifest)
  const { check, findings } = readCheck(options.manifest)
  const outcome = check ? runValidCheck(check, options) : { ...NOT_RUN, expectations: [], findings: [] }
  return { name, place, ...outcome, findings: [...findings, ...outcome.findings] }
}

/** Deploys the manifests of a source for a plan. The latest sources are kept, so that an edited plan takes only its own run. */
import { boundedCache, getOrCompute } from '../../../std/cache.ts'
import { unique } from '../../../std/lists.ts'
import type { DeployedCluster } from '../../deploy/cluster/deploy.ts'
import type { CheckSource, RunPlan } from '../../model/runs/run-plan.ts'
import { maskResult } from '../../report/mask/mask-results.ts'
import { environmentOfCheck } from '../check-options.ts'
import { missingControllers } from '../controllers.ts'
import type { CheckFile } from '../file/check-file.ts'
import { readCheckFile } from '../file/read-check.ts'
import { checkWithValues, stepValuesOf } from '../for-each/values.ts'
import { cachedDeployBySeed, initialStateOf } from '../initial-state.ts'
import type { LoadedInputs } from '../inputs/inputs.ts'
import type { InitialState } from '../run/check-run.ts'
import { installationBefore } from '../run/run.ts'
import { inputFindingsOf, isReadyToRun, locatorFor, manifestsOfRuns, preventsRun, runCheck } from '../run-check.ts'
import { prepareTraffic } from '../traffic/prepare.ts'
import type { RunSetting } from './record/run-verdicts.ts'
import { type SourceHost, type SourceOptions, sourceOptionsOf, type Unplayable, unplayable } from './source.ts'

export interface DeployedSource extends RunSetting {
  readonly options: SourceOptions
  readonly inputs: LoadedInputs
  readonly deployed: DeployedCluster
}

/** A source, its fixed form, and a few other seeds. */
const CACHED_SOURCES = 6

const deployedSources = boundedCache<string, DeployedSource>(CACHED_SOURCES)

/** Manifests that never become ready still have their installation to play, if the API server has accepted them. */
const breaksInstallation = (check: CheckFile, { rejected }: DeployedCluster, initial: InitialState): boolean =>
  rejected.length === 0 && installationBefore(check, initial)?.run.violation !== undefined

/** Undefined if no run can start. */
function deployOptions(given: SourceOptions): DeployedSource | undefined {
  const { check } = readCheckFile(given.manifest.object)
  if (!check) return undefined
  const options = { ...given, environment: environmentOfCheck(check, given.environment) }
  const locate = locatorFor(options.manifest)
  const inputs = options.inputsOf(check)
  const findings = [...inputFindingsOf(check, inputs, given), ...missingControllers(check, options.environment, locate)]
  if (findings.some(preventsRun)) return undefined
  const deployed = cachedDeployBySeed(check, inputs, options)(options.seed)
  const traffic = prepareTraffic(check, inputs, deployed, options.environment, locate)
  if (traffic?.errors.length) return undefined
  const initial = { ...initialStateOf(deployed), capacityGuesses: traffic?.capacityGuesses }
  if (!isReadyToRun(deployed, options) && !breaksInstallation(check, deployed, initial)) return undefined
  return {
    check,
    options,
    inputs,
    deployed,
    initial,
    locate,
    titles: options.titles,
    manifests: manifestsOfRuns(check, inputs, options),
  }
}

function deployWithSeed(source: CheckSource, seed: number, host: SourceHost): DeployedSource | Unplayable {
  const key = JSON.stringify([source, seed, host.environment?.config])
  const cached = deployedSources.get(key)
  if (cached) return cached
  const read = sourceOptionsOf(source, host)
  if ('findings' in read) return read
  const options = { ...read, seed }
  const deployed = deployOptions(options)
  if (deployed) return getOrCompute(deployedSources, key, () => deployed)
  // The Check stops at the same point, and says why.
  return maskResult({ findings: runCheck({ ...options, isVerdictsOnly: true }).findings }, options.secrets)
}

function checkForPlan({ check, deployed, locate }: DeployedSource, plan: RunPlan): CheckFile | Unplayable {
  const subjects = unique(check.steps.flatMap(({ forEach }) => forEach ?? []))
  const values = subjects.flatMap(
    (subject) => stepValuesOf(subject, check, deployed).find(({ title }) => plan.values?.includes(title) ?? true) ?? [],
  )
  const subject = subjects.find((one) => !values.some((value) => value.subject === one))
  if (subject) return unplayable(locate(['spec', 'steps']).place, { type: 'unknown-plan-value', subject })
  return values.length > 0 ? checkWithValues(check, values) : check
}

/** The steps of the resulting Check have the values of the plan. */
export function deploySource(source: CheckSource, plan: RunPlan, host: SourceHost): DeployedSource | Unplayable {
  const deployed = deployWithSeed(source, plan.seed, host)
  if ('findings' in deployed) return deployed
  const check = checkForPlan(deployed, plan)
  return 'findings' in check ? check : { ...deployed, check }
}

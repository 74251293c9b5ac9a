/**
 * Connects the search in `programs/` to a deployed Check. That search asks for the cluster from which a run starts if
 * certain facts about the programs are assumed, such as that `web` takes five seconds to start.
 */
import type { World } from '../../cluster/world.ts'
import { secondsAllowedBy } from '../../kinds/core/pod/lifecycle.ts'
import { lazy } from '../../std/cache.ts'
import { seconds } from '../../std/time.ts'
import { type DeployedCluster, isReadyGivenMissingObjects } from '../deploy/cluster/deploy.ts'
import type { Manifest } from '../model/objects/manifest.ts'
import { ORDINARY_PROGRAM, type ProgramFact } from '../model/runs/ordinary-program.ts'
import { type CheckOptions, DEFAULT_ENVIRONMENT } from './check-options.ts'
import type { CheckFile } from './file/check-file.ts'
import type { LocateInCheck } from './file/locate.ts'
import { cachedDeployBySeed, initialStateOf } from './initial-state.ts'
import type { LoadedInputs } from './inputs/inputs.ts'
import { assumedProgramsFrom, withProgramFacts } from './programs/start-with.ts'
import type { Programs } from './programs/trials.ts'
import { programsIn } from './programs/unknown-facts.ts'
import type { InitialState } from './run/check-run.ts'
import { judgesInstallation } from './run/installation.ts'
import { prepareTraffic } from './traffic/prepare.ts'

export interface CheckDeployment {
  readonly check: CheckFile
  readonly inputs: LoadedInputs
  readonly options: CheckOptions
  readonly deployed: DeployedCluster
}

export interface SearchedCheck extends CheckDeployment {
  /** Those that are deployed, and then those of the steps. */
  readonly manifests: readonly Manifest[]
  readonly locate: LocateInCheck
}

/** Whether a probe may kill a container that starts as slowly as an ordinary program. */
const hasImpatientProbe = ({ setup }: DeployedCluster): boolean =>
  setup.input.workloads
    .flatMap(({ spec }) => spec.containers)
    .flatMap(({ startupProbe, livenessProbe }) => startupProbe ?? livenessProbe ?? [])
    .some((probe) => seconds(secondsAllowedBy(probe)) <= ORDINARY_PROGRAM.startup)

/**
 * Returns the initial state for runs with these facts. Undefined if the manifests then do not become ready.
 *
 * Usually, the facts are just added to the cluster that is deployed already. The manifests are installed again only if
 * the facts can change the installation itself: a slow start that a probe may not tolerate or that an expectation
 * watches, or a call that fails a Job or an init container.
 */
export function startWithFacts(
  { check, inputs, options, deployed }: CheckDeployment,
  facts: readonly ProgramFact[],
): InitialState | undefined {
  const startups = facts.filter(({ type }) => type === 'startup')
  const failingCalls = facts.filter((fact) => fact.type === 'call' && fact.failsInstallation)
  const isSlower = startups.length > 0 && (judgesInstallation(check) || hasImpatientProbe(deployed))
  const installsAgain = !options.start && (isSlower || failingCalls.length > 0)
  if (!installsAgain) return withProgramFacts(initialStateOf(deployed), facts)
  const reinstalled = cachedDeployBySeed(
    check,
    inputs,
    options,
    assumedProgramsFrom([...(isSlower ? startups : []), ...failingCalls]),
  )(deployed.replayRecording.seed)
  return isReadyGivenMissingObjects(reinstalled) ? withProgramFacts(initialStateOf(reinstalled), facts) : undefined
}

/**
 * Lists what is unknown about the programs of the Check, with the means to start a run from each assumption.
 * @param afterSteps A state after the steps of a run.
 */
export function programsOf(
  deployment: CheckDeployment,
  afterSteps: World,
  betweenSteps: readonly World[] = [],
): Programs {
  const { check, inputs, options, deployed } = deployment
  const { environment = DEFAULT_ENVIRONMENT, manifest } = options
  const initial = initialStateOf(deployed)
  const index = deployed.setup.knownObjects
  const withStandIns = lazy((): InitialState => {
    const traffic = prepareTraffic(check, inputs, deployed, environment, () => ({ place: manifest.place }))
    return { ...initial, capacityGuesses: traffic?.capacityGuesses }
  })
  const source = { check, initial, index, afterSteps, betweenSteps, rules: environment.config.images }
  return programsIn(source, (facts) => (facts.length === 0 ? withStandIns() : startWithFacts(deployment, facts)))
}

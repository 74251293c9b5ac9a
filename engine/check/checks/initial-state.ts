/**
 * Deploys the manifests of a Check in a simulated cluster, and makes the state from which each of its runs starts.
 *
 * A run starts when the manifests are ready. A HorizontalPodAutoscaler first gets up to `AUTOSCALER_DELAY` to bring the
 * replicas of its target between `minReplicas` and `maxReplicas`. With `traffic`, the start also waits for the
 * `startup` of a server that has a Service and no probe.
 */

import { keyOf } from '../../api/object.ts'
import { resourceNameOf } from '../../api/schema-table.ts'
import type { World } from '../../cluster/world.ts'
import { readinessAt, type StoredObjectRef } from '../../conditions/functions/objects.ts'
import type { AssumedProgram } from '../../images/registry/image-settings.ts'
import { lazy, memoize } from '../../std/cache.ts'
import { type DeployedCluster, deploy } from '../deploy/cluster/deploy.ts'
import { deployOnRunning } from '../deploy/cluster/running-cluster.ts'
import { withWebhookFailures } from '../deploy/cluster/webhook-failures.ts'
import type { Environment } from '../model/applications/environment.ts'
import type { AppliedManifest } from '../model/objects/applied-manifest.ts'
import { objectIdOf, titleOf } from '../model/objects/identity.ts'
import type { Manifest } from '../model/objects/manifest.ts'
import { addedObjectsOf } from './added-objects.ts'
import { assumedStateOf } from './assumed-state.ts'
import { guessedVolumeScopesOf, localStorageAssumptions } from './assumed-storage.ts'
import { rulesWithBuiltPrograms } from './built-program-rules.ts'
import { type CheckOptions, DEFAULT_ENVIRONMENT } from './check-options.ts'
import { type CheckFile, injectsFault } from './file/check-file.ts'
import { policyEnginesIn } from './generate/generated-verdicts.ts'
import { type LoadedInputs, manifestsInSteps } from './inputs/inputs.ts'
import { deliveryOfAll, type WithReleases, withStoredReleases } from './inputs/releases.ts'
import { commandsOf } from './inputs/step-paths.ts'
import type { InitialState } from './run/check-run.ts'

const storedRefOf = ({ served, object }: AppliedManifest): StoredObjectRef => ({
  resource: resourceNameOf(served),
  key: keyOf(object),
})

/** The manifests whose readiness is not modelled. */
export function manifestsWithUnknownReadiness({
  world,
  applied,
  readinessByObject,
  unvalidated,
}: DeployedCluster): readonly Manifest[] {
  const isUnjudged = (entry: AppliedManifest) =>
    readinessByObject.get(entry) === 'unjudged' || readinessAt(world, storedRefOf(entry)).status === 'unjudged'
  return [...applied.filter(isUnjudged).map(({ manifest }) => manifest), ...unvalidated]
}

/** The cluster from which each run starts, and the objects that the condition `ready` covers. */
export const initialStateOf = memoize((deployed: WithReleases): InitialState => {
  const { world, replayRecording, images, readinessByObject, released } = deployed
  const applied = deployed.applied
    .filter((entry) => readinessByObject.get(entry) !== 'unjudged')
    .map(
      (entry): StoredObjectRef => ({
        ...storedRefOf(entry),
        // A step may upgrade or uninstall a Helm release, so the absence of one of its objects is not a failure.
        ...(released?.has(objectIdOf(entry.manifest)) && { isRemovable: true }),
      }),
    )
  const { knownObjects } = deployed.setup
  const [unjudged] = manifestsWithUnknownReadiness(deployed)
  return {
    world,
    replayRecording,
    beforeInstall: deployed.beforeInstall,
    images,
    applied,
    intendedWorld: deployed.failedInstallation?.intendedWorld,
    policyEngine: policyEnginesIn(knownObjects.manifests).admitted,
    hasThirdPartyPolicies: knownObjects.workloads.some(({ namespace }) =>
      knownObjects.hasThirdPartyPolicies(namespace),
    ),
    added: addedObjectsOf(deployed),
    objectWithUnknownReadiness: unjudged && titleOf(unjudged),
    assumesLocalStorage: localStorageAssumptions(deployed).length > 0,
    guessedVolumeScopes: guessedVolumeScopesOf(deployed),
    hasInferredNodes: deployed.hasInferredNodes,
    leftOutFields: deployed.setup.leftOutFields,
    assumed: assumedStateOf(deployed.setup),
  }
})

function withBuiltPrograms(environment: Environment, { builtPrograms }: LoadedInputs, check: CheckFile): Environment {
  if (!builtPrograms) return environment
  const images = rulesWithBuiltPrograms(environment.config.images, builtPrograms, check)
  return { ...environment, config: { ...environment.config, images } }
}

/** Deploys once for each seed. A cluster that is given as `start` keeps its own. */
export function cachedDeployBySeed(
  check: CheckFile,
  inputs: LoadedInputs,
  options: CheckOptions,
  assumedPrograms?: readonly AssumedProgram[],
): (seed: number) => WithReleases {
  const { manifest } = options
  const environment = withBuiltPrograms(options.environment ?? DEFAULT_ENVIRONMENT, inputs, check)
  const { preset, addOns, controllers } = check
  const { releases = [] } = inputs
  const deployOptions = {
    installNamespace: options.installNamespace,
    environment: assumedPrograms ? { ...environment, assumedPrograms } : environment,
    preset,
    removesNodes: injectsFault(check, 'NodeUpgrade') || injectsFault(check, 'SpotReclaim'),
    addOns,
    hasTraffic: check.traffic !== undefined,
    startControllers: controllers && ((world: World) => environment.controllers!.start(world, controllers)),
    ...(options.timeout !== undefined && { timeout: options.timeout }),
    delivery: deliveryOfAll(releases),
    // A step may update the objects, so they need the field manager and annotations that kubectl or Helm would leave.
    writesAsTool: commandsOf(check).length > 0,
    files: inputs.files,
    // The cluster is also prepared for the objects that steps apply.
    laterManifests: manifestsInSteps(check, inputs, manifest.place.file),
  }
  const { start } = options
  if (start) return lazy(() => deployOnRunning(start, inputs.manifests, { ...deployOptions, seed: start.seed }))
  // Without a step that needs them, the Secrets of releases would only make the link to a counterexample longer.
  const stored = commandsOf(check).some(({ run }) => /\bhelm\b/.test(run)) ? releases : []
  const deployments = new Map<number, WithReleases>()
  return (seed) => {
    if (!deployments.has(seed)) {
      const installed = withStoredReleases(deploy(inputs.manifests, { ...deployOptions, seed }), stored)
      deployments.set(seed, withWebhookFailures(installed, deployOptions.laterManifests))
    }
    return deployments.get(seed)!
  }
}

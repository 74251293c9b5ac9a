/**
 * Simulates an upgrade, a removal or a rollback as the deployment tool would perform it, and records what happens. If kubefold's model of
 * an image fails, the operation is repeated with a stand-in.
 *
 * Rejections, outages, stuck rollouts and the rollback are judged from the `SimulatedUpgrade`. Lost data, stale configuration and the plan
 * are judged from its `AppliedChange`, which is the steady cluster before and after.
 */

import type { Ingress } from '../../../api/types.generated.ts'
import { applyAction, type History } from '../../../cluster/history.ts'
import type { World } from '../../../cluster/world.ts'
import { serviceTitleOf } from '../../../diagnosis/lookup/service-ports.ts'
import { explainPods, isPodReady } from '../../../diagnosis/readiness/pod-problems.ts'
import type { ImageRule, ImageSettings } from '../../../images/registry/image-settings.ts'
import { BUNDLED_GROUPS } from '../../load/crds/bundled-crds.ts'
import type { ClusterSetup } from '../../model/applications/cluster-setup.ts'
import type { DeliveryStep } from '../../model/applications/delivery.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import { titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { NO_NODES, startCluster } from '../apply/start.ts'
import { imageFallbacksFor } from '../cluster/image-fallback.ts'
import type { Installation } from '../cluster/installation.ts'
import { withWebhooksForUpgrade } from '../cluster/webhook-failures.ts'
import { runSteps } from '../delivery/run-steps.ts'
import { stallTimeoutOf } from '../monitor/stall-timeout.ts'
import { deployedWorkloadsOf } from '../monitor/workload.ts'
import type { PodFailure } from '../readiness/diagnosis.ts'
import { imageSettingsFor } from '../setup/image-settings.ts'
import { planCluster } from '../setup/plan.ts'
import { watchAddresses } from './address-watch.ts'
import type { ClientAddress } from './endpoints.ts'
import { preparePrerequisites } from './prerequisites.ts'
import { failingObjectsIn, type InstalledRevision } from './revision.ts'
import { type UpgradeObservations, watchDelivery } from './watch.ts'

/** An upgrade, a removal or a rollback, as the steps of a deployment tool. `from` and `to` are the old and the new revision. */
export interface UpgradeRequest {
  readonly isRollback: boolean
  readonly from: InstalledRevision & { readonly installation: Installation }
  readonly to: InstalledRevision
  /** What performs it, for timelines and messages. */
  readonly action: string
  /** Of `to`, as rendered for this operation. */
  readonly manifests: readonly Manifest[]
  readonly steps: readonly DeliveryStep[]
  /** The objects of the environment's other applications. */
  readonly otherApplicationsObjects: readonly Manifest[]
}

/** An operation, and what happened while it ran. */
export interface SimulatedUpgrade extends UpgradeRequest, UpgradeObservations {
  /** The cluster just before the first write. */
  readonly worldAtStart: World
  readonly assumptions: readonly Assumption[]
}

const installationsOfBoth = ({ from, to }: UpgradeRequest): readonly Installation[] =>
  [from.installation, to.installation ?? []].flat()

/** The image rules of the new revision, and the stand-ins that either revision has needed. */
function imagesFor(operation: UpgradeRequest, more: readonly ImageRule[]): ImageSettings {
  // The rules of a deployed cluster start with those of the Config. The rest are the stand-ins that the checker added.
  const standIns = installationsOfBoth(operation).flatMap(
    ({ deployed, options }) => deployed?.images.rules.slice(options.environment.config.images.length) ?? [],
  )
  const manifests = [...operation.from.application.manifests, ...operation.manifests]
  return imageSettingsFor(operation.to.options.environment, manifests, [...standIns, ...more])
}

/** Skips the adoption of placeholders, because it is not known whether the real objects belong to the release. */
const withoutAdopting = (steps: readonly DeliveryStep[], titles: ReadonlySet<string>): readonly DeliveryStep[] =>
  steps.map((step) =>
    step.type === 'adopt'
      ? { ...step, manifests: step.manifests.filter((manifest) => !titles.has(titleOf(manifest))) }
      : step,
  )

/** Each retry can uncover one more layer: an init container, then the container behind it. */
const MAX_STAND_IN_RETRIES = 4

function simulateUpgradeOnce(
  history: History,
  operation: UpgradeRequest,
  setup: ClusterSetup,
): Omit<SimulatedUpgrade, 'assumptions'> {
  const { from, to, isRollback } = operation
  const { existing } = (to.installation?.options ?? to.options).environment
  const prepared = preparePrerequisites(history, from.installation, { setup, existing, isRollback })
  const { substitutes, restorePlaceholders, replacedPlaceholders } = prepared
  const worldAtStart = prepared.history.world
  const wasBroken = failingObjectsIn(from)
  const otherApplicationsIngresses = indexManifests(operation.otherApplicationsObjects).all<Ingress>('Ingress')
  const ingresses = otherApplicationsIngresses.map(({ object, namespace }) => ({
    ...object,
    metadata: { ...object.metadata, namespace },
  }))
  // A Service that already failed in the old revision cannot have an outage that the upgrade causes.
  const isWatched = ({ target }: ClientAddress): boolean => !wasBroken.has(serviceTitleOf(target))
  const timeouts = installationsOfBoth(operation).flatMap(({ deployed }) => (deployed ? stallTimeoutOf(deployed) : []))
  const isOnlyValidated = !from.installation.deployed
  const watching = {
    workloads: deployedWorkloadsOf(installationsOfBoth(operation).flatMap(({ applied }) => applied)),
    addresses: watchAddresses(worldAtStart, ingresses, isWatched),
    neverReady: failingObjectsIn(to),
    stallTimeout: isOnlyValidated ? undefined : Math.max(...timeouts),
    restorePlaceholders,
  }
  const options = {
    substitutes,
    assumedGroups: BUNDLED_GROUPS,
    ignoresUnknownFields: setup.ignoresUnknownFields,
    setup,
    timeout: to.options.timeout,
    hasInferredNodes: to.installation?.deployed?.hasInferredNodes,
    liveObjects: isRollback ? undefined : from.application.liveObjects,
  }
  const watched = watchDelivery(prepared.history, watching, (observer) =>
    runSteps(prepared.history, withoutAdopting(operation.steps, replacedPlaceholders), { ...options, observer }),
  )
  return { ...operation, ...watched, worldAtStart }
}

/** The workloads with Pods that are not ready. */
function podFailures({ unfinishedRollouts, monitor: { world } }: UpgradeObservations): readonly PodFailure[] {
  return unfinishedRollouts.flatMap((track) => {
    const pods = track.pods.filter((pod) => !isPodReady(pod))
    return pods.length > 0 ? { manifest: track.workload.manifest, explanation: explainPods(world, pods) } : []
  })
}

export const historyAfter = ({ deliveryResult, monitor }: SimulatedUpgrade): History => ({
  ...deliveryResult.history,
  world: monitor.world,
})

export function simulateUpgrade(history: History, operation: UpgradeRequest): SimulatedUpgrade {
  const options = operation.to.installation?.options ?? operation.to.options
  const isPreset = false
  const setup = planCluster(operation.manifests, options, startCluster(NO_NODES, options.seed).world, isPreset)
  const start = withWebhooksForUpgrade(history, operation.from.installation.setup, setup)
  const rules: ImageRule[] = []
  const assumptions: Assumption[] = []
  for (let retries = 0; ; retries++) {
    const settings = imagesFor(operation, rules)
    const done = simulateUpgradeOnce(applyAction(start, { type: 'images/configured', settings }), operation, setup)
    const failed = { failures: podFailures(done), world: done.monitor.world }
    const fallbacks = retries < MAX_STAND_IN_RETRIES ? imageFallbacksFor(failed, setup, settings) : []
    if (fallbacks.length === 0) return { ...done, assumptions }
    rules.push(...fallbacks.map(({ rule }) => rule))
    assumptions.push(...fallbacks.map(({ assumption }) => assumption))
  }
}

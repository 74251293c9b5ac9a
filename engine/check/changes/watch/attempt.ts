/**
 * Simulates an upgrade, a removal or a rollback as the deployment tool would perform it, and records what happens. If kubefold's model of
 * an image fails, the operation is repeated with a stand-in. A stand-in is a dummy container that starts at once and passes its probes.
 */
import type { Ingress } from '../../../api/types.generated.ts'
import { applyAction, type History } from '../../../cluster/history.ts'
import type { World } from '../../../cluster/world.ts'
import type { ImageRule, ImageSettings } from '../../../images/registry/image-settings.ts'
import type { Installation } from '../../application.ts'
import { BUNDLED_GROUPS } from '../../cluster/bundled-crds.ts'
import type { Failure } from '../../cluster/diagnosis.ts'
import { fallbacksFor } from '../../cluster/image-fallback.ts'
import { planCluster } from '../../cluster/plan.ts'
import type { Planning } from '../../cluster/planning.ts'
import { NO_NODES, startCluster } from '../../cluster/start.ts'
import type { Step } from '../../delivery/delivery.ts'
import { runSteps } from '../../delivery/run-steps.ts'
import type { Assumption } from '../../manifests/assumption.ts'
import { titleOf } from '../../manifests/identity.ts'
import { inventoryOf } from '../../manifests/inventory.ts'
import type { Manifest } from '../../manifests/manifest.ts'
import { explain, isPodReady } from '../../manifests/pod-problems.ts'
import { stallTimeoutOf } from '../../scenarios/baseline.ts'
import { workloadsOf } from '../../scenarios/workload.ts'
import { watchAddresses } from './address-watch.ts'
import { type Address, serviceTitleOf } from './endpoints.ts'
import { preparePrerequisites } from './prerequisites.ts'
import { brokenIn, type Revision } from './revision.ts'
import { type Watched, watchDelivery } from './watch.ts'

/** An upgrade, a removal or a rollback, as the steps of a deployment tool. */
export interface Operation {
  readonly isRollback: boolean
  readonly from: Revision & { readonly installation: Installation }
  readonly to: Revision
  /** What performs it, for timelines and messages. */
  readonly action: string
  /** Of `to`, as rendered for this operation. */
  readonly manifests: readonly Manifest[]
  readonly steps: readonly Step[]
  /** The objects of the environment's other applications. */
  readonly peers: readonly Manifest[]
}

/** An operation, and what happened while it ran. */
export interface Attempt extends Operation, Watched {
  /** The cluster just before the first write. */
  readonly start: World
  readonly assumptions: readonly Assumption[]
}

const installationsOf = ({ from, to }: Operation): readonly Installation[] =>
  [from.installation, to.installation ?? []].flat()

/** The image rules of the new revision, and the stand-ins that either revision has needed. */
function imagesFor(operation: Operation, more: readonly ImageRule[]): ImageSettings {
  const standIns = installationsOf(operation).flatMap(
    ({ deployed, options }) => deployed?.images.rules.slice(options.environment.config.images.length) ?? [],
  )
  return { unknownImages: 'stand-in', rules: [...operation.to.options.environment.config.images, ...standIns, ...more] }
}

/** Skips the adoption of placeholders, because it is not known whether the real objects belong to the release. */
const withoutAdopting = (steps: readonly Step[], titles: ReadonlySet<string>): readonly Step[] =>
  steps.map((step) =>
    step.type === 'adopt' ? { ...step, manifests: step.manifests.filter((one) => !titles.has(titleOf(one))) } : step,
  )

/** Each retry can uncover one more layer: an init container, then the container behind it. */
const MAX_RETRIES = 4

function attemptOnce(history: History, operation: Operation, planning: Planning): Omit<Attempt, 'assumptions'> {
  const { from, to, isRollback } = operation
  const { existing } = (to.installation?.options ?? to.options).environment
  const prepared = preparePrerequisites(history, from.installation, { planning, existing, isRollback })
  const { substitutes, restore, inherited } = prepared
  const start = prepared.history.world
  const wasBroken = brokenIn(from)
  const foreign = inventoryOf(operation.peers).all<Ingress>('Ingress')
  const ingresses = foreign.map(({ object, namespace }) => ({ ...object, metadata: { ...object.metadata, namespace } }))
  const isWatched = ({ target }: Address): boolean => !wasBroken.has(serviceTitleOf(target))
  const timeouts = installationsOf(operation).flatMap(({ deployed }) => (deployed ? stallTimeoutOf(deployed) : []))
  const isStatic = !from.installation.deployed
  const watching = {
    workloads: workloadsOf(installationsOf(operation).flatMap(({ applied }) => applied)),
    addresses: watchAddresses(start, ingresses, isWatched),
    neverReady: brokenIn(to),
    stallTimeout: isStatic ? undefined : Math.max(...timeouts),
    restore,
  }
  const options = {
    substitutes,
    assumedGroups: BUNDLED_GROUPS,
    ignoresUnknownFields: planning.ignoresUnknownFields,
    planning,
    timeout: to.options.timeout,
    hasInferredNodes: to.installation?.deployed?.hasInferredNodes,
  }
  const watched = watchDelivery(prepared.history, watching, (observer) =>
    runSteps(prepared.history, withoutAdopting(operation.steps, inherited), { ...options, observer }),
  )
  return { ...operation, ...watched, start }
}

/** The workloads with Pods that are not ready. */
function podFailures({ unfinished, monitor: { world } }: Watched): readonly Failure[] {
  return unfinished.flatMap((track) => {
    const pods = track.pods.filter((pod) => !isPodReady(pod))
    return pods.length > 0 ? { manifest: track.workload.applied.manifest, summary: '', why: explain(world, pods) } : []
  })
}

export const historyAfter = ({ delivered, monitor }: Attempt): History => ({
  ...delivered.history,
  world: monitor.world,
})

export function attempt(history: History, operation: Operation): Attempt {
  const options = operation.to.installation?.options ?? operation.to.options
  const planning = planCluster(operation.manifests, options, startCluster(NO_NODES, options.seed).world, false)
  const rules: ImageRule[] = []
  const assumptions: Assumption[] = []
  for (let retries = 0; ; retries++) {
    const settings = imagesFor(operation, rules)
    const done = attemptOnce(applyAction(history, { type: 'images/configured', settings }), operation, planning)
    const failed = { failures: podFailures(done), world: done.monitor.world }
    const fallbacks = retries < MAX_RETRIES ? fallbacksFor(failed, planning, settings) : []
    if (fallbacks.length === 0) return { ...done, assumptions }
    rules.push(...fallbacks.map(({ rule }) => rule))
    assumptions.push(...fallbacks.map(({ assumption }) => assumption))
  }
}

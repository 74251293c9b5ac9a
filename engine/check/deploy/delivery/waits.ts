/**
 * Runs the simulated cluster (the `World`) until a hook succeeds or a workload rolls out, as Helm, Flux and Argo CD
 * wait for them, and explains a failure.
 *
 * An image is untrusted if its model may fail where the real image works.
 *
 * Retries and Flux's remediation of a failed release are not simulated, and are listed among the report's assumptions.
 *
 * Left out: the health of other kinds, such as claims, Ingresses and custom resources. They count as ready. The one
 * exception is a `WaitForFirstConsumer` claim whose Pod comes in a later Argo CD sync wave. It is never bound, so
 * `load/argocd/pending-claims.ts` reports that it blocks the sync.
 */

import type { KubeObject } from '../../../api/object.ts'
import { resourceNameOf } from '../../../api/schema-table.ts'
import type { DaemonSet, Deployment, Job, Pod, StatefulSet } from '../../../api/types.generated.ts'
import { imageSettingsOf } from '../../../cluster/configure-images.ts'
import type { World } from '../../../cluster/world.ts'
import {
  type Explanation,
  explainPods,
  hasExitedWithError,
  isPodReady,
  statusesOf,
} from '../../../diagnosis/readiness/pod-problems.ts'
import { podsOf, readinessIn } from '../../../diagnosis/readiness/readiness.ts'
import { lacksCapacity, type Symptom } from '../../../diagnosis/reports/symptoms.ts'
import type { ImageSettings } from '../../../images/registry/image-settings.ts'
import { conditionOf } from '../../../kinds/core/pod/pod-state.ts'
import { limitMessage } from '../../../std/budget.ts'
import { type Millis, minutes, seconds } from '../../../std/time.ts'
import { classifyImage } from '../../load/prepare/image-class.ts'
import { isBuiltIn, kindOf, titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import { untrustedImages } from '../images/untrusted.ts'
import { findRootCause } from '../readiness/diagnosis.ts'
import { mayFollowFromStop } from '../readiness/pacing.ts'
import { JOB_DETAIL, jobFailureDetailLevel } from '../readiness/wait.ts'
import { advanceRun, type DeliveryRun, type ManifestWithKind, storedObjectOf, storeKeyOf, worldOf } from './run.ts'
import { type StalledStepFailure, stalledStepFailure } from './stalled-steps.ts'

/** An object whose completion or rollout the tool waits for. */
export interface AwaitedObject extends ManifestWithKind {
  /** For a hook, when it runs, such as `pre-upgrade` or `PreSync`. Undefined for an ordinary workload. */
  readonly hookPhase: string | undefined
}

const AWAITED_KINDS = ['Pod', 'Job', 'Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet']

export const isAwaited = ({ manifest }: ManifestWithKind): boolean =>
  AWAITED_KINDS.some((kind) => isBuiltIn(manifest, kind))

function hasUpdatedReplicas({ spec, status }: StatefulSet): boolean {
  const partition = spec?.updateStrategy?.rollingUpdate?.partition ?? 0
  return (
    spec?.updateStrategy?.type === 'OnDelete' || (status?.updatedReplicas ?? 0) >= (spec?.replicas ?? 1) - partition
  )
}

const hasUpdatedDaemons = ({ spec, status }: DaemonSet): boolean =>
  spec?.updateStrategy?.type === 'OnDelete' ||
  (status?.updatedNumberScheduled ?? 0) >= (status?.desiredNumberScheduled ?? 0)

/** Whether the controller has seen the current spec, and has no Pods of an older one left to replace. */
function isUpdated(object: KubeObject): boolean {
  if (object.kind === 'Pod' || object.kind === 'Job') return true
  const { metadata, status = {}, spec } = object as Deployment
  if ((status.observedGeneration ?? 0) < (metadata.generation ?? 0)) return false
  switch (object.kind) {
    case 'Deployment':
      return spec?.paused === true || (status.replicas ?? 0) <= (status.updatedReplicas ?? 0)
    case 'StatefulSet':
      return hasUpdatedReplicas(object as StatefulSet)
    case 'DaemonSet':
      return hasUpdatedDaemons(object as DaemonSet)
    default:
      return true
  }
}

const readinessOfItem = (world: World, item: ManifestWithKind) =>
  readinessIn(world, resourceNameOf(item.served), storeKeyOf(item))

export function isFinished(world: World, item: AwaitedObject): boolean {
  const object = storedObjectOf(world, item)
  if (!object) return true
  if (object.kind === 'Pod' && item.hookPhase) return (object as Pod).status?.phase === 'Succeeded'
  return isUpdated(object) && readinessOfItem(world, item).status !== 'not ready'
}

/** Whether Kubernetes itself reports the object as failed. */
function hasGivenUp(world: World, item: ManifestWithKind): boolean {
  const object = storedObjectOf(world, item)
  if (object?.kind === 'Job') return conditionOf(object as Job, 'Failed')?.status === 'True'
  if (object?.kind === 'Pod') return (object as Pod).status?.phase === 'Failed'
  if (object?.kind !== 'Deployment') return false
  const deployment = object as Deployment
  const isCurrent = deployment.status?.observedGeneration === deployment.metadata.generation
  return isCurrent && conditionOf(deployment, 'Progressing')?.reason === 'ProgressDeadlineExceeded'
}

const imageSettingsIn = (world: World): ImageSettings => world.imageSettings ?? { unknownImages: 'stand-in', rules: [] }

/** The snapshot of the cluster that explains a failure. A failed Job deletes its Pods, so it needs an earlier snapshot. */
const failureSnapshotOf = (run: DeliveryRun, item: ManifestWithKind): World =>
  (kindOf(item.manifest) === 'Job' && run.failedJobSnapshots.get(storeKeyOf(item))) || worldOf(run)

function explainFailure(run: DeliveryRun, item: ManifestWithKind): Explanation {
  const world = failureSnapshotOf(run, item)
  const verdict = readinessOfItem(world, item)
  if (verdict.status === 'not ready') return verdict.explain()
  const pods = podsOf(world, storedObjectOf(world, item)!)
  return explainPods(world, kindOf(item.manifest) === 'Pod' ? pods : pods.filter((pod) => !isPodReady(pod)))
}

/** Why the object may well succeed on a real cluster, although it does not here. */
function simulationLimitationOf(
  run: DeliveryRun,
  item: ManifestWithKind,
  explanation: Explanation,
): string | undefined {
  const { pods, symptoms } = explanation
  const { setup, hasInferredNodes, pacer } = run.options
  if (pacer && mayFollowFromStop(pacer, explanation)) return limitMessage(pacer.limit)
  const world = failureSnapshotOf(run, item)
  const [untrusted] = untrustedImages(world, pods)
  if (untrusted) return untrusted.reason
  const hasCrashed = pods.flatMap(statusesOf).some(hasExitedWithError)
  const readsPlaceholder = [...(setup?.usingPlaceholders ?? [])].some((one) => titleOf(one) === titleOf(item.manifest))
  if (hasCrashed && readsPlaceholder) return 'it reads a Secret or ConfigMap whose data is not in the input'
  if (hasInferredNodes && lacksCapacity(symptoms)) return 'the size of the nodes is not known'
  const runsOnlyStandIns = (pod: Pod): boolean =>
    isPodReady(pod) &&
    pod.spec.containers.every((one) => classifyImage(one.image ?? '', imageSettingsIn(world), one).type === 'stand-in')
  return kindOf(item.manifest) === 'Pod' && pods.every(runsOnlyStandIns) ? 'its image is a stand-in' : undefined
}

/** More waiting cannot resolve these. */
const PERMANENT_SYMPTOMS: readonly Symptom[] = [
  'pod-security',
  'missing-service-account',
  'image-not-pulled',
  'no-command',
]

function waitFailure(
  run: DeliveryRun,
  item: AwaitedObject,
  explanation: Explanation,
  timeout: Millis | undefined,
): StalledStepFailure {
  const { manifest, hookPhase } = item
  const world = worldOf(run)
  const [workload] = indexManifests([manifest]).workloads
  const images = imageSettingsOf(world) ?? imageSettingsIn(world)
  const failure = { manifest, explanation, world: failureSnapshotOf(run, item) }
  const { location, cause: rootCause } = findRootCause(failure, workload, {
    world,
    applied: run.session.applied,
    images,
  })
  return stalledStepFailure(manifest, location, {
    type: 'unfinished-step',
    tool: run.tool,
    hookPhase,
    hasFailed: hasGivenUp(world, item),
    timeout,
    rootCause,
  })
}

/**
 * A hook or workload that the tool waited for and that did not finish. Either a limitation of the simulation may be the cause, or it is a
 * real failure. `needsLaterObject` means that it needs an object which the tool applies only afterwards.
 */
export type UnfinishedWait = { readonly item: AwaitedObject } & (
  | { readonly simulationLimitation: string }
  | { readonly failure: StalledStepFailure; readonly needsLaterObject?: true }
)

/** How long to wait if neither the step nor the run has a timeout. */
const DEFAULT_LIMIT = minutes(15)

/** How often the wait looks for a reason to stop early. */
const EARLY_EXIT_CHECK_INTERVAL = seconds(30)

/** Keeps for each Job the latest world that tells at least as much about its failure as the one kept before. */
function keepFailedJobSnapshots(run: DeliveryRun, jobs: readonly ManifestWithKind[], world: World): void {
  for (const key of jobs.map(storeKeyOf)) {
    const earlier = run.failedJobSnapshots.get(key)
    const requiredLevel = earlier ? jobFailureDetailLevel(earlier, key) : JOB_DETAIL.unfinishedPods
    if (jobFailureDetailLevel(world, key) >= requiredLevel) run.failedJobSnapshots.set(key, world)
  }
}

/** Why to stop waiting for an item that has not finished. Undefined if it may still finish. */
function reasonToStopWaiting(
  run: DeliveryRun,
  item: AwaitedObject,
  timeout: Millis | undefined,
  isTimeUp: boolean,
): UnfinishedWait | undefined {
  const explanation = explainFailure(run, item)
  const simulationLimitation = simulationLimitationOf(run, item, explanation)
  if (simulationLimitation) return { item, simulationLimitation }
  const isHopeless =
    item.hookPhase !== undefined && PERMANENT_SYMPTOMS.some((symptom) => explanation.symptoms.has(symptom))
  const hasEnded = isTimeUp || isHopeless || hasGivenUp(worldOf(run), item)
  return hasEnded ? { item, failure: waitFailure(run, item, explanation, timeout) } : undefined
}

/** Waits until all items have finished or one has failed. Without nodes nothing runs, so there is nothing to wait for. */
export function waitFor(
  run: DeliveryRun,
  items: readonly AwaitedObject[],
  timeout: Millis | undefined,
): readonly UnfinishedWait[] {
  if (worldOf(run).machines.size === 0) return []
  const end = worldOf(run).now + (timeout ?? run.options.timeout ?? DEFAULT_LIMIT)
  const jobs = items.filter(({ manifest }) => kindOf(manifest) === 'Job')
  for (const job of jobs) run.failedJobSnapshots.delete(storeKeyOf(job))
  const unfinishedWaits: UnfinishedWait[] = []
  let pending = items
  const isOver = (world: World): boolean => {
    keepFailedJobSnapshots(run, jobs, world)
    return pending.every((one) => isFinished(world, one)) || pending.some((one) => hasGivenUp(world, one))
  }
  while (pending.length > 0 && !unfinishedWaits.some((unfinished) => 'failure' in unfinished)) {
    advanceRun(run, Math.min(EARLY_EXIT_CHECK_INTERVAL, end - worldOf(run).now), isOver)
    const world = worldOf(run)
    const unfinished = pending.filter((item) => !isFinished(world, item))
    const stopped = unfinished.flatMap((item) => reasonToStopWaiting(run, item, timeout, world.now >= end) ?? [])
    unfinishedWaits.push(...stopped)
    pending = unfinished.filter((item) => !stopped.some((wait) => wait.item === item))
  }
  return unfinishedWaits
}

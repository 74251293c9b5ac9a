/**
 * Runs the simulated cluster (the `World`) until a hook succeeds or a workload rolls out, as Helm, Flux and Argo CD wait for them, and
 * explains a failure. A stand-in is the generic program that the simulator runs for an image that it does not know.
 *
 * Left out: the health of other kinds, such as claims, Ingresses and custom resources. They count as ready.
 */
import type { KubeObject } from '../../api/object.ts'
import { resourceNameOf } from '../../api/schema-table.ts'
import type { DaemonSet, Deployment, Job, Pod, StatefulSet } from '../../api/types.generated.ts'
import type { World } from '../../cluster/world.ts'
import type { ImageSettings } from '../../images/registry/image-settings.ts'
import { formatDuration } from '../../std/duration.ts'
import { type Millis, minutes, seconds } from '../../std/time.ts'
import { diagnose } from '../cluster/diagnosis.ts'
import { evidenceRank } from '../cluster/wait.ts'
import { classifyImage } from '../images/classify.ts'
import { untrustedImages } from '../images/untrusted.ts'
import { isBuiltIn, kindOf, titleOf } from '../manifests/identity.ts'
import { inventoryOf } from '../manifests/inventory.ts'
import { conditionOf, type Explanation, explain, isPodReady, statusesOf } from '../manifests/pod-problems.ts'
import { podsOf, readinessIn } from '../manifests/readiness.ts'
import type { DeliveryFailure } from './delivered.ts'
import { advance, type Item, keyOfItem, type Run, storedIn, worldOf } from './run.ts'

export interface Awaited extends Item {
  /** The event, if it is a hook. */
  readonly event: string | undefined
}

const WORKLOADS = ['Pod', 'Job', 'Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet']

export const isWorkload = ({ manifest }: Item): boolean => WORKLOADS.some((kind) => isBuiltIn(manifest, kind))

/** Whether the controller has seen the current spec, and has no Pods of an older one left to replace. */
function isUpdated(object: KubeObject): boolean {
  if (object.kind === 'Pod' || object.kind === 'Job') return true
  const { metadata, status = {}, spec } = object as Deployment
  if ((status.observedGeneration ?? 0) < (metadata.generation ?? 0)) return false
  const updated = status.updatedReplicas ?? 0
  if (object.kind === 'Deployment') return spec?.paused === true || (status.replicas ?? 0) <= updated
  const strategy = (object as StatefulSet).spec?.updateStrategy
  if (object.kind === 'ReplicaSet' || strategy?.type === 'OnDelete') return true
  if (object.kind === 'StatefulSet') return updated >= (spec?.replicas ?? 1) - (strategy?.rollingUpdate?.partition ?? 0)
  const daemons = (object as DaemonSet).status
  return (daemons?.updatedNumberScheduled ?? 0) >= (daemons?.desiredNumberScheduled ?? 0)
}

const verdictOf = (world: World, item: Item) => readinessIn(world, resourceNameOf(item.served), keyOfItem(item))

export function isFinished(world: World, item: Awaited): boolean {
  const object = storedIn(world, item)
  if (!object) return true
  if (object.kind === 'Pod' && item.event) return (object as Pod).status?.phase === 'Succeeded'
  return isUpdated(object) && verdictOf(world, item).status !== 'not ready'
}

function hasFailed(world: World, item: Item): boolean {
  const object = storedIn(world, item)
  if (object?.kind === 'Job') return conditionOf(object as Job, 'Failed')?.status === 'True'
  if (object?.kind === 'Pod') return (object as Pod).status?.phase === 'Failed'
  if (object?.kind !== 'Deployment') return false
  const deployment = object as Deployment
  const isCurrent = deployment.status?.observedGeneration === deployment.metadata.generation
  return isCurrent && conditionOf(deployment, 'Progressing')?.reason === 'ProgressDeadlineExceeded'
}

const imagesOf = (world: World): ImageSettings => world.imageSettings ?? { unknownImages: 'stand-in', rules: [] }

/** The snapshot of the cluster that explains a failure. A failed Job deletes its Pods, so it needs an earlier snapshot. */
const evidenceOf = (run: Run, item: Item): World =>
  (kindOf(item.manifest) === 'Job' && run.jobEvidence.get(keyOfItem(item))) || worldOf(run)

function explainFailure(run: Run, item: Item): Explanation {
  const world = evidenceOf(run, item)
  const verdict = verdictOf(world, item)
  if (verdict.status === 'not ready') return verdict.explain()
  const pods = podsOf(world, storedIn(world, item)!)
  return explain(world, kindOf(item.manifest) === 'Pod' ? pods : pods.filter((pod) => !isPodReady(pod)))
}

/** Why the object may well succeed on a real cluster, although it does not here. */
function doubtAbout(run: Run, item: Item, { pods, because }: Explanation): string | undefined {
  const { planning, hasInferredNodes } = run.options
  const world = evidenceOf(run, item)
  const [untrusted] = untrustedImages(world, pods)
  if (untrusted) return untrusted.reason
  const hasCrashed = pods
    .flatMap(statusesOf)
    .some(({ state, lastState }) => (state?.terminated ?? lastState?.terminated)?.exitCode)
  const readsPlaceholder = [...(planning?.usingPlaceholders ?? [])].some(
    (one) => titleOf(one) === titleOf(item.manifest),
  )
  if (hasCrashed && readsPlaceholder) return 'it reads a Secret or ConfigMap whose data is not in the input'
  if (hasInferredNodes && because.some((text) => /Insufficient |Too many pods/.test(text)))
    return 'the size of the nodes is not known'
  const runsOnlyStandIns = (pod: Pod): boolean =>
    isPodReady(pod) &&
    pod.spec.containers.every((one) => classifyImage(one.image ?? '', imagesOf(world), one).type === 'stand-in')
  return kindOf(item.manifest) === 'Pod' && pods.every(runsOnlyStandIns) ? 'its image is a stand-in' : undefined
}

/** Matches the causes that more waiting cannot resolve. */
const IS_PERMANENT =
  /violates PodSecurity|serviceaccount "[^"]*" not found|ImagePullBackOff|InvalidImageName|ErrImageNeverPull/

function stallFailure(run: Run, item: Awaited, why: Explanation, timeout: Millis | undefined): DeliveryFailure {
  const { manifest, event } = item
  const world = worldOf(run)
  const subject = event ? `the ${event} hook` : 'the object'
  const within = timeout === undefined ? '' : ` within ${formatDuration(timeout)}`
  const isFailed = hasFailed(world, item)
  const outcome = isFailed && event ? 'fails' : `does not ${event ? 'finish' : 'become ready'}${isFailed ? '' : within}`
  const summary = `${subject} ${outcome}, so ${run.tool} does not continue`
  const { isInconclusive, ...finding } = diagnose(
    { manifest, summary, why },
    inventoryOf([manifest]).workloads[0],
    imagesOf(world),
  )
  const isSlow = isInconclusive && !isFailed
  const slow = {
    severity: 'warning',
    fix: 'Nothing is known to be wrong. Make it faster, or raise the timeout of the tool.',
  } as const
  return { cause: event ? 'hook' : 'timeout', manifest, finding: { ...finding, ...(isSlow && slow) } }
}

/** The object did not finish. With `doubt`, that may be due to the simulation. A misordered one needs an object of a later step. */
export type Stall = { readonly item: Awaited } & (
  | { readonly doubt: string }
  | { readonly failure: DeliveryFailure; readonly isMisordered?: true }
)

const DEFAULT_LIMIT = minutes(15)

/** How often the wait looks for a reason to stop early. */
const REVIEW_INTERVAL = seconds(30)

function keepEvidence(run: Run, jobs: readonly Item[], world: World): void {
  for (const key of jobs.map(keyOfItem)) {
    const earlier = run.jobEvidence.get(key)
    if (evidenceRank(world, key) >= (earlier ? evidenceRank(earlier, key) : 1)) run.jobEvidence.set(key, world)
  }
}

/** Waits until all items have finished or one has failed. Without nodes nothing runs, so there is nothing to wait for. */
export function waitFor(run: Run, items: readonly Awaited[], timeout: Millis | undefined): readonly Stall[] {
  if (worldOf(run).machines.size === 0) return []
  const end = worldOf(run).now + (timeout ?? run.options.timeout ?? DEFAULT_LIMIT)
  const jobs = items.filter(({ manifest }) => kindOf(manifest) === 'Job')
  for (const job of jobs) run.jobEvidence.delete(keyOfItem(job))
  const stalls: Stall[] = []
  let pending = items
  const isOver = (world: World): boolean => {
    keepEvidence(run, jobs, world)
    return pending.every((one) => isFinished(world, one)) || pending.some((one) => hasFailed(world, one))
  }
  while (pending.length > 0 && !stalls.some((stall) => 'failure' in stall)) {
    advance(run, Math.min(REVIEW_INTERVAL, end - worldOf(run).now), isOver)
    const world = worldOf(run)
    pending = pending.filter((item) => {
      if (isFinished(world, item)) return false
      const why = explainFailure(run, item)
      const doubt = doubtAbout(run, item, why)
      const isHopeless = item.event !== undefined && why.because.some((text) => IS_PERMANENT.test(text))
      if (doubt) stalls.push({ item, doubt })
      else if (world.now >= end || isHopeless || hasFailed(world, item))
        stalls.push({ item, failure: stallFailure(run, item, why, timeout) })
      else return true
      return false
    })
  }
  return stalls
}

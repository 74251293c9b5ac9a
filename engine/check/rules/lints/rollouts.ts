/** Simulates a rolling update of the Deployments whose new Pods might not be able to start beside the old ones. */

import { type KubeObject, keyOf } from '../../../api/object.ts'
import { allContainers } from '../../../api/pod-template.ts'
import type { Deployment, PersistentVolumeClaim, Pod, PodSpec } from '../../../api/types.generated.ts'
import type { World } from '../../../cluster/world.ts'
import type { StallCause } from '../../../diagnosis/causes/outages/catalogue.ts'
import type { WorkloadOutage } from '../../../diagnosis/outages/outage.ts'
import { creationRefusalOf, stallCause } from '../../../diagnosis/outages/replacements.ts'
import { parseAttachFailure, parsePodRefusal, parseSchedulerMessage } from '../../../diagnosis/reports/symptoms.ts'
import { isForOneNode } from '../../../kinds/core/persistentvolume/access-modes.ts'
import { specWithStorageClass } from '../../../kinds/core/persistentvolume/storage-class.ts'
import { memoize } from '../../../std/cache.ts'
import { scaledIntOrString } from '../../../std/int-or-string.ts'
import { hasSorted } from '../../../std/sorted.ts'
import { minutes } from '../../../std/time.ts'
import { unseen, WHICH_NODES } from '../../findings/doubts.ts'
import { isMultiAttach } from '../../findings/lints/lint-cause.ts'
import { OPEN_STORAGE } from '../../knowledge/open-storage.ts'
import type { IndexedLintInput } from './input/indexed-input.ts'
import type { LintProblem } from './input/lint.ts'
import { storedObject } from './input/lint-input.ts'
import { podsOwnedBy } from './input/pods.ts'
import { type AppliedObject, isReplicated } from './input/subjects.ts'
import { storedClaim } from './mounted-claims.ts'
import { findStuck, mayExceedQuota, sendRequest } from './simulate.ts'

function hasFinishedRollout({ metadata, spec: { replicas = 1 }, status = {} }: Deployment): boolean {
  const counts = [status.replicas, status.updatedReplicas, status.availableReplicas]
  return status.observedGeneration === metadata.generation && counts.every((count = 0) => count === replicas)
}

/** Whether a new Pod must become ready before any old Pod is removed. */
function mustSurge({ spec: { strategy, replicas = 1, paused } }: Deployment): boolean {
  if (paused || replicas === 0 || strategy?.type === 'Recreate') return false
  const { maxUnavailable = '25%', maxSurge = '25%' } = strategy?.rollingUpdate ?? {}
  return scaledIntOrString(maxUnavailable, replicas, false) === 0 && scaledIntOrString(maxSurge, replicas, true) !== 0
}

const hasPlacementConstraints = (pod: Pod): boolean =>
  Boolean(pod.spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.length) ||
  (pod.spec.topologySpreadConstraints ?? []).some(({ whenUnsatisfiable }) => whenUnsatisfiable === 'DoNotSchedule') ||
  allContainers(pod).some(({ ports }) => ports?.some(({ hostPort }) => hostPort))

/** The claim of each volume that names one, or undefined for a claim that does not exist. */
const claimsOfVolumes = (
  world: World,
  namespace: string | undefined,
  spec: PodSpec | undefined,
): readonly (PersistentVolumeClaim | undefined)[] =>
  (spec?.volumes ?? [])
    .flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim ?? [])
    .map(({ claimName }) => storedClaim(world, namespace, claimName))

/** The access modes of a claim that was assumed to exist are a guess. */
const hasExclusiveVolume = ({ world, isApplied }: IndexedLintInput, { metadata, spec }: Pod): boolean =>
  claimsOfVolumes(world, metadata.namespace, spec).some(
    (claim) => claim?.spec?.accessModes && isApplied(claim) && isForOneNode(claim.spec.accessModes),
  )

function mayGetStuck(lintInput: IndexedLintInput, entry: AppliedObject): boolean {
  const { object, pod } = entry
  if (object.kind !== 'Deployment' || !isReplicated(object) || !pod) return false
  if (!mustSurge(object as Deployment) || !hasFinishedRollout(object as Deployment) || lintInput.hasError(entry))
    return false
  return (
    (!lintInput.hasInferredNodes && hasPlacementConstraints(pod)) ||
    hasExclusiveVolume(lintInput, pod) ||
    mayExceedQuota(lintInput.world, pod)
  )
}

const currentDeployment = (world: World, deployment: Deployment): Deployment =>
  storedObject(world, 'deployments.apps', deployment.metadata.namespace, deployment.metadata.name) ?? deployment

/** What keeps the new Pod of a rollout from starting. */
interface Stall {
  readonly cause: StallCause
  /** What the scheduler, the API server or the attach-detach controller says. */
  readonly detail: string
  /** The API server refuses the Pod because of a ResourceQuota, which it exceeds or whose required values it lacks. */
  readonly isAboutQuota?: boolean
}

const unschedulableCondition = ({ status }: Pod) =>
  status?.conditions?.find(({ type, status }) => type === 'PodScheduled' && status === 'False')

/** A lack of CPU or memory is never reported: it says more about the simulated nodes than about the manifests. */
function isRefusalCertain(world: World, pod: Pod, { hasInferredNodes }: IndexedLintInput): boolean {
  const schedulerMessage = unschedulableCondition(pod)?.message
  const awaitsNewNode = world.autoscaler && !hasSorted(world.autoscaler.refusals, pod.metadata.uid)
  if (!schedulerMessage || awaitsNewNode) return false
  const { symptoms } = parseSchedulerMessage(schedulerMessage)
  // If the checker chose the nodes, only a ReadWriteOncePod conflict counts, because it does not depend on their number or labels.
  return !symptoms.has('insufficient-resources') && (!hasInferredNodes || symptoms.has('read-write-once-pod'))
}

function outageOf(
  lintInput: IndexedLintInput,
  world: World,
  deployment: Deployment,
  pods: readonly Pod[],
): WorkloadOutage {
  const { namespace = '', name = '' } = deployment.metadata
  const identity = { kind: 'Deployment', resource: 'deployments.apps', namespace, name, key: keyOf(deployment) }
  return {
    workload: {
      ...identity,
      object: deployment,
      spec: deployment.spec.template.spec!,
      specPath: ['spec', 'template', 'spec'],
    },
    before: { world: lintInput.world, pods: podsOwnedBy(lintInput.world, deployment) },
    after: { world, pods },
    podUids: new Set(pods.map(({ metadata }) => metadata.uid)),
    images: { rules: lintInput.images?.rules ?? [] },
    inferredNodes: lintInput.hasInferredNodes ? world.machines.size : undefined,
  }
}

/** Undefined if the new Pod only needs time, or if the simulated nodes may be the reason. */
function stallOf(lintInput: IndexedLintInput, world: World, deployment: Deployment): Stall | undefined {
  const pods = podsOwnedBy(world, deployment).filter(
    (pod) => !unschedulableCondition(pod) || isRefusalCertain(world, pod, lintInput),
  )
  const outage = outageOf(lintInput, world, deployment, pods)
  const { cause } = stallCause(outage, { isRollout: true })
  if (cause.type === 'exclusive-volume') return { cause, detail: parseAttachFailure(cause.event.message ?? '').reason }
  if (cause.type === 'unschedulable-pod') return { cause, detail: cause.schedulerMessage }
  const refusal = creationRefusalOf(outage)
  if (!refusal) return undefined
  const { reason, isAboutQuota } = parsePodRefusal(refusal)
  return { cause, detail: reason, isAboutQuota }
}

function restartDeployment(world: World, { metadata: { namespace, name } }: Deployment, spec = {}): World {
  const patch = { spec: { template: { metadata: { annotations: { 'kubefold/restarted': 'true' } }, spec } } }
  return sendRequest(world, 'PATCH', `/apis/apps/v1/namespaces/${namespace}/deployments/${name}`, patch)
}

/** The scheduler is free to put the new Pod on another node, so a rollout that succeeded on the same node proves nothing. */
function restartOnAnotherNode(world: World, deployment: Deployment): World {
  const { nodeAffinity } = deployment.spec.template.spec?.affinity ?? {}
  const terms = nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [{}]
  const nodes = podsOwnedBy(world, deployment).flatMap(({ spec }) => spec.nodeName ?? [])
  const elsewhere = nodes.map((node) => ({ key: 'metadata.name', operator: 'NotIn', values: [node] }))
  const nodeSelectorTerms = terms.map((term) => ({ ...term, matchFields: [...(term.matchFields ?? []), ...elsewhere] }))
  return restartDeployment(world, deployment, {
    affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } },
  })
}

function stuckOnAnotherNode(
  lintInput: IndexedLintInput,
  deployments: readonly Deployment[],
): ReadonlyMap<string, Stall> {
  return findStuck(lintInput.world, lintInput.world.machines.size > 1 ? deployments : [], {
    start: restartOnAnotherNode,
    timeLimit: minutes(2),
    isDone: (world, deployment) =>
      hasFinishedRollout(currentDeployment(world, deployment)) ||
      podsOwnedBy(world, deployment).some(unschedulableCondition),
    blockerOf: (world, deployment) => {
      const stall = stallOf(lintInput, world, deployment)
      return stall && isMultiAttach(stall.cause) ? stall : undefined
    },
  })
}

const rolloutBlockersByUid = memoize((lintInput: IndexedLintInput) => {
  const candidates = lintInput.appliedObjects.filter((entry) => mayGetStuck(lintInput, entry))
  const deployments = candidates.map(({ object }) => object as Deployment)
  const stuck = findStuck(lintInput.world, deployments, {
    start: restartDeployment,
    // After six minutes, a volume is detached by force.
    timeLimit: minutes(5),
    isDone: (world, deployment) => hasFinishedRollout(currentDeployment(world, deployment)),
    blockerOf: (world, deployment) => stallOf(lintInput, world, deployment),
  })
  const succeededWithExclusiveVolume = candidates
    .filter(({ object, pod }) => !stuck.has(object.metadata.uid) && hasExclusiveVolume(lintInput, pod!))
    .map(({ object }) => object as Deployment)
  return new Map([...stuck, ...stuckOnAnotherNode(lintInput, succeededWithExclusiveVolume)])
})

/** A Multi-Attach error needs several nodes and a kind of volume that is attached. Whether the input declares the nodes and the storage. */
function declaresNodesAndStorage(lintInput: IndexedLintInput, { metadata, spec }: Deployment): boolean {
  const { world, isApplied, hasInferredNodes } = lintInput
  if (hasInferredNodes) return false
  return claimsOfVolumes(world, metadata.namespace, spec.template.spec).some((claim) => {
    const { storageClassName = '', volumeName = '' } = specWithStorageClass(claim) ?? {}
    return [
      storedObject<KubeObject>(world, 'storageclasses.storage.k8s.io', undefined, storageClassName),
      storedObject<KubeObject>(world, 'persistentvolumes', undefined, volumeName),
    ].some((storage) => storage && isApplied(storage))
  })
}

/** The stand-in for a StorageClass attaches its volumes, but a class such as `nfs-client` provides directories, which are not attached. */
const usesOnlyDirectories = ({ world }: IndexedLintInput, { metadata, spec }: Deployment): boolean =>
  claimsOfVolumes(world, metadata.namespace, spec.template.spec).every((claim) => {
    const { storageClassName = '', accessModes = [] } = specWithStorageClass(claim) ?? {}
    return (
      accessModes.includes('ReadWriteMany') || OPEN_STORAGE.some(({ namePart }) => storageClassName.includes(namePart))
    )
  })

export function rolloutBlocker(lintInput: IndexedLintInput, deployment: Deployment): LintProblem | undefined {
  const stall = rolloutBlockersByUid(lintInput).get(deployment.metadata.uid)
  if (!stall || (isMultiAttach(stall.cause) && usesOnlyDirectories(lintInput, deployment))) return undefined
  const { cause, detail, isAboutQuota } = stall
  const stuckBecause = (reason: string): LintProblem => ({
    message: `a simulated rolling update got stuck, because ${reason}`,
    details: [detail],
    cause,
  })
  if (cause.type === 'unschedulable-pod') return stuckBecause('the new Pod cannot be scheduled')
  if (cause.type !== 'exclusive-volume')
    return stuckBecause(`the new Pod cannot be created${isAboutQuota ? ' within the ResourceQuota' : ''}`)
  return {
    ...stuckBecause('the old Pod still holds its volume'),
    fix: 'Set spec.strategy.type: Recreate, or use a StatefulSet or a ReadWriteMany volume.',
    doubt:
      cause.isMultiAttach &&
      !declaresNodesAndStorage(lintInput, deployment) &&
      unseen(
        'the cluster may have one node, or volumes that need no attachment',
        lintInput.hasInferredNodes ? WHICH_NODES : undefined,
      ),
  }
}

/** Judges the fault-free run, which has no other run to be compared with: deletions finish, and Pods start. */

import { controllerOf, isDeleting, type KubeObject, keyFor, keyOf, type ResourceName } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import { PV_PROTECTION_FINALIZER, PVC_PROTECTION_FINALIZER } from '../../api/well-known-names.ts'
import { machineOf, storeOf, type World } from '../../cluster/world.ts'
import { explainPods, statusesOf } from '../../diagnosis/readiness/pod-problems.ts'
import { changesByListing, getObject, listObjects, type Store } from '../../etcd/store.ts'
import { isInvalidReference, parseImage } from '../../images/registry/image-reference.ts'
import { pullResultFromSettings } from '../../images/registry/registry.ts'
import { hasSorted } from '../../std/sorted.ts'
import type { KubernetesObject } from '../resource-types.ts'
import type { HealthChecks } from './types.ts'
import { isRemoval, type ObservedWrite, type Problem } from './writes.ts'

/** These keep an object for as long as it is in use, by design. */
const PROTECTIONS: readonly string[] = [PVC_PROTECTION_FINALIZER, PV_PROTECTION_FINALIZER]

const isBuiltInFinalizer = (name: string): boolean =>
  [...PROTECTIONS, 'foregroundDeletion', 'orphan'].includes(name) ||
  /^external-\w+(\.volume\.kubernetes\.io)?\//.test(name)

/** The objects that have become Terminating since `start`. Those that only wait for another one are left out. */
export function stuckDeletions(world: World, start: World): readonly Problem[] {
  const terminating = changesByListing(storeOf(start), storeOf(world)).flatMap(({ before, after }) =>
    after && isDeleting(after) && !(before && isDeleting(before)) ? [after] : [],
  )
  const finalizersOf = ({ metadata }: KubeObject): readonly string[] => metadata.finalizers ?? []
  const causes = terminating.filter((object) => !finalizersOf(object).every(isBuiltInFinalizer))
  const isInUse = terminating.some((object) => finalizersOf(object).some((name) => PROTECTIONS.includes(name)))
  return (causes.length > 0 || isInUse ? causes : terminating).map((object) => {
    const names = finalizersOf(object).filter((name) => causes.length === 0 || !isBuiltInFinalizer(name))
    const cause = names.length > 0 ? `: no controller removes the finalizer "${names.join('", "')}"` : ''
    return { text: `${object.kind} ${keyOf(object)} stays Terminating${cause}`, symptom: `${object.kind} Terminating` }
  })
}

const WORKLOADS: readonly ResourceName[] = [
  ...['deployments.apps', 'replicasets.apps', 'statefulsets.apps', 'daemonsets.apps'],
  ...['cronjobs.batch', 'jobs.batch', 'replicationcontrollers', 'pods'],
]

/** A controller answers for the Pods of a workload that it creates, or whose template it changes. */
const definesPods = (write: ObservedWrite): boolean =>
  WORKLOADS.includes(write.resource) &&
  write.hasEffect &&
  !write.subresource &&
  !isRemoval(write) &&
  (write.fields?.some((field) => /^spec\.(template\.spec|jobTemplate|containers)/.test(field)) ?? true)

/** A Pod that is gated waits by design, and one that runs without being ready has started. */
function hasNotStarted(pod: Pod): boolean {
  if (isDeleting(pod) || pod.spec.schedulingGates?.length) return false
  const keepsExiting = statusesOf(pod).some(({ restartCount, state }) => restartCount > 1 && !state?.running)
  return pod.status?.phase === 'Pending' || (pod.status?.phase === 'Running' && keepsExiting)
}

/** In a cluster without any StorageClass, no controller could get a volume for its Pods. */
const lacksStorage = (store: Store, { metadata, spec }: Pod): boolean =>
  listObjects(store, 'storageclasses.storage.k8s.io').length === 0 &&
  (spec.volumes ?? []).some(({ name, persistentVolumeClaim, ephemeral }) => {
    const claim = ephemeral ? `${metadata.name}-${name}` : persistentVolumeClaim?.claimName
    const key = keyFor(metadata.namespace, claim ?? '')
    return getObject(store, 'persistentvolumeclaims', key)?.status?.phase === 'Pending'
  })

const PULL_ERRORS: readonly (string | undefined)[] = ['ErrImagePull', 'ImagePullBackOff']

/** An image such as `ghcr.io/acme/db:1.0` may well exist, and fails here only because kubefold has no model of it. */
function lacksImageModel(world: World, pod: Pod): boolean {
  const { nodeName = '' } = pod.spec
  if (world.imageSettings || !hasSorted(world.machines, nodeName)) return false
  const { mirror } = machineOf(world, nodeName)
  const imageSettings = { unknownImages: 'stand-in', rules: [] } as const
  const wouldRunAsStandIn = (image: string): boolean => {
    const reference = parseImage(image)
    if (isInvalidReference(reference)) return false
    return pullResultFromSettings(reference, { mirror, imageSettings }, undefined) !== undefined
  }
  const failedPulls = statusesOf(pod).filter(({ state }) => PULL_ERRORS.includes(state?.waiting?.reason))
  return failedPulls.length > 0 && failedPulls.every(({ image }) => wouldRunAsStandIn(image))
}

function wantsPods({ kind, spec, status }: KubernetesObject): boolean {
  if (kind === 'DaemonSet') return status?.desiredNumberScheduled > 0
  if (kind === 'Job') return !spec.suspend && !status?.conditions?.length && spec.parallelism !== 0
  return spec.replicas > 0
}

function podProblem(
  world: World,
  workload: KubeObject,
  all: readonly KubeObject[],
  checks: HealthChecks,
): Problem | undefined {
  const withDependents = (owner: KubeObject): readonly KubeObject[] => [
    owner,
    ...all.filter((object) => controllerOf(object)?.uid === owner.metadata.uid).flatMap(withDependents),
  ]
  const family = withDependents(workload)
  const pods = family.filter((object): object is KubeObject & Pod => object.kind === 'Pod')
  const owners = family.filter(({ kind }) => kind !== 'Pod')
  const isExcused = (pod: Pod): boolean =>
    lacksStorage(storeOf(world), pod) || (checks.podsStart !== true && lacksImageModel(world, pod))
  const waiting = pods.filter((pod) => hasNotStarted(pod) && !isExcused(pod))
  if (waiting.length === 0 && (pods.length > 0 || !wantsPods(workload as KubernetesObject))) return undefined
  const { because } = explainPods(world, waiting, waiting.length > 0 ? [] : owners)
  const subject = `${workload.kind} ${keyOf(workload)}`
  const summary = workload.kind === 'Pod' ? `${subject} does not start` : `the Pods of ${subject} do not start`
  return { text: [summary, ...because].join('\n  '), symptom: `${workload.kind} does not start` }
}

/** For each workload of the controllers that exists, why its Pods have not started; undefined if they have. */
function podProblems(
  world: World,
  writes: readonly ObservedWrite[],
  checks: HealthChecks,
): ReadonlyMap<string, Problem | undefined> {
  const store = storeOf(world)
  const written = new Set(
    writes.filter(definesPods).flatMap(({ resource, key }) => getObject(store, resource, key) ?? []),
  )
  const all =
    written.size > 0 ? WORKLOADS.flatMap((resource): readonly KubeObject[] => listObjects(store, resource)) : []
  return new Map(
    [...written]
      .filter((workload) => !isDeleting(workload))
      .map((workload) => [`${workload.kind} ${keyOf(workload)}`, podProblem(world, workload, all, checks)]),
  )
}

export interface FaultFreeRun {
  /** The world before the first step. */
  readonly start: World
  /** The settled world after each step. */
  readonly worlds: readonly World[]
  /** The writes of the controllers under test, in all steps. */
  readonly writes: readonly ObservedWrite[]
  /** Returns a world after more time has passed, for what may only be slow. */
  readonly later?: (world: World) => World
}

/** A later step may supply what Pods wait for, so each workload is judged after the last step at which it exists. */
function stuckPods({ worlds, writes, later }: FaultFreeRun, checks: HealthChecks): readonly Problem[] {
  const judged = new Set<string>()
  return worlds.toReversed().flatMap((world) => {
    const found = [...podProblems(world, writes, checks)].filter(([title]) => !judged.has(title))
    for (const [title] of found) judged.add(title)
    const stuck = found.filter(([, problem]) => problem)
    const remaining = stuck.length > 0 && later ? podProblems(later(world), writes, checks) : new Map(stuck)
    return stuck.flatMap(([title]) => remaining.get(title) ?? [])
  })
}

/** Stuck deletions and Pods that do not start. Call `endlessWrites` during each step, because a hot loop never settles. */
export function faultFreeProblems(run: FaultFreeRun, checks: HealthChecks = {}): readonly Problem[] {
  const { start, later } = run
  const end = run.worlds.at(-1) ?? start
  const stuck = checks.deletionsFinish === false ? [] : stuckDeletions(end, start)
  const remaining = stuck.length > 0 && later ? stuckDeletions(later(end), start) : stuck
  return [
    ...remaining.filter(({ symptom }) => stuck.some((one) => one.symptom === symptom)),
    ...(checks.podsStart === false ? [] : stuckPods(run, checks)),
  ]
}

/**
 * Creates and deletes a Job's Pods, within `parallelism` and the remaining `completions`.
 *
 * Upstream: pkg/controller/job/job_controller.go (manageJob)
 */

import { controllerReference, isDeleting } from '../../api/object.ts'
import type { Container, Job, Pod, PodTemplateSpec } from '../../api/types.generated.ts'
import { JOB_COMPLETION_INDEX, JOB_TRACKING_FINALIZER } from '../../api/well-known-names.ts'
import { wasRecordedWith } from '../../apiserver/session-upgrades.ts'
import type { Command } from '../../client/controller.ts'
import { allIndexes, freeIndexes, withIndexes } from '../../kinds/batch/job/indexes.ts'
import type { Millis } from '../../std/time.ts'
import { inheritedMetadata } from '../pod-template.ts'
import { getPodsToDelete } from '../replicaset/scale-down.ts'
import { create, eventSpec, patch, remove, slowStartBatch } from '../requests.ts'
import { isNamespaceTerminating } from '../terminating-namespace.ts'
import { podFinishedTime, remainingBackoff } from './backoff.ts'
import { isIndexed, isSuspended, replacesOnlyFailed } from './job.ts'
import {
  failuresOf,
  indexFailureAnnotations,
  indexIn,
  isReady,
  isTerminating,
  type JobSyncState,
} from './sync-state.ts'

/** The Pod commands, and the Job's counts after they are applied. */
export interface ManageResult {
  readonly commands: readonly Command[]
  readonly active: number
  readonly ready: number
  readonly terminating: number
  /** The remaining backoff before Pods may be created. */
  readonly requeueAfter?: Millis
}

const REMOVALS = 0

/** The most Pods that one sync creates, or deletes as excess. */
const MAX_PODS_PER_SYNC = 500

const RELEASE = { metadata: { [`$deleteFromPrimitiveList/finalizers`]: [JOB_TRACKING_FINALIZER] } }

export const removeTrackingFinalizer = (pod: Pod, batch: number): Command =>
  patch('pods', pod, 'strategic', RELEASE, { batch, ignoredErrors: ['NotFound'] })

const deletion = (job: Job, pod: Pod): Command =>
  remove('pods', pod, undefined, {
    batch: REMOVALS,
    onSuccess: eventSpec(job, 'Normal', 'SuccessfulDelete', `Deleted pod: ${pod.metadata.name}`),
    onError: eventSpec(job, 'Warning', 'FailedDelete', 'Error deleting: %s'),
  })

function resultAfterDeleting(state: JobSyncState, pods: readonly Pod[], commands: readonly Command[]): ManageResult {
  return {
    commands,
    active: state.active.length - pods.length,
    ready: state.ready - pods.filter(isReady).length,
    terminating: state.terminating + pods.length,
  }
}

/** Deletes excess Pods, removing their finalizers first so that they are not counted. */
const deleteJobPods = (state: JobSyncState, pods: readonly Pod[]): ManageResult =>
  resultAfterDeleting(
    state,
    pods,
    pods.flatMap((pod) => [removeTrackingFinalizer(pod, REMOVALS), deletion(state.job, pod)]),
  )

/** Deletes all active Pods of a finishing Job. */
export const deleteActivePods = (state: JobSyncState): ManageResult =>
  resultAfterDeleting(
    state,
    state.active,
    state.active.map((pod) => deletion(state.job, pod)),
  )

const podsToDelete = ({ view }: JobSyncState, pods: readonly Pod[], count: number): readonly Pod[] =>
  getPodsToDelete(pods, [], count, view.now, view.draw)

/** Pods without a valid index, and duplicates of an index. */
function duplicatedIndexPods(state: JobSyncState): readonly Pod[] {
  const { job, active } = state
  if (!isIndexed(job)) return []
  const byIndex = new Map<number | undefined, Pod[]>()
  for (const pod of active) {
    const index = indexIn(job, pod)
    byIndex.set(index, [...(byIndex.get(index) ?? []), pod])
  }
  return [...byIndex].flatMap(([index, pods]) =>
    index === undefined ? pods : pods.length > 1 ? podsToDelete(state, pods, pods.length - 1) : [],
  )
}

function activePodsForRemoval(state: JobSyncState, desired: number): readonly Pod[] {
  const first = duplicatedIndexPods(state)
  const duplicates = new Set(first)
  const rest = state.active.filter((pod) => !duplicates.has(pod))
  const excess = state.active.length - desired - first.length
  return excess > 0 ? [...first, ...podsToDelete(state, rest, excess)] : first
}

const INDEX_ENV = 'JOB_COMPLETION_INDEX'

/** Injects JOB_COMPLETION_INDEX into a container of an Indexed Job. */
function withCompletionIndexEnv(container: Container): Container {
  if (container.env?.some(({ name }) => name === INDEX_ENV)) return container
  const valueFrom = { fieldRef: { fieldPath: `metadata.labels['${JOB_COMPLETION_INDEX}']` } }
  return { ...container, env: [...(container.env ?? []), { name: INDEX_ENV, valueFrom }] }
}

function indexedTemplate({ metadata, spec }: PodTemplateSpec, job: Job, index: number): PodTemplateSpec {
  const indexEntry = { [JOB_COMPLETION_INDEX]: String(index) }
  return {
    metadata: {
      ...metadata,
      labels: { ...metadata?.labels, ...indexEntry },
      annotations: { ...metadata?.annotations, ...indexEntry },
    },
    spec: {
      ...spec!,
      hostname: `${job.metadata.name}-${index}`,
      containers: spec!.containers.map(withCompletionIndexEnv),
      ...(spec!.initContainers && { initContainers: spec!.initContainers.map(withCompletionIndexEnv) }),
    },
  }
}

function buildPod({ job, podsWithDelayedDeletion }: JobSyncState, index: number | undefined): Record<string, unknown> {
  const { template, backoffLimitPerIndex } = job.spec
  const podTemplate = index === undefined ? template : indexedTemplate(template, job, index)
  const { metadata, spec } = podTemplate
  const failureAnnotations =
    index !== undefined && backoffLimitPerIndex !== undefined
      ? {
          annotations: {
            ...metadata?.annotations,
            ...indexFailureAnnotations(job, podsWithDelayedDeletion.get(index)),
          },
        }
      : {}
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...inheritedMetadata(podTemplate),
      ...failureAnnotations,
      generateName: index === undefined ? `${job.metadata.name}-` : `${job.metadata.name}-${index}-`,
      namespace: job.metadata.namespace,
      ownerReferences: [controllerReference(job)],
      finalizers: [...(metadata?.finalizers ?? []), JOB_TRACKING_FINALIZER],
    },
    spec,
  }
}

/** Creates Pods in slow-start batches. */
function creations(
  state: JobSyncState,
  indexes: readonly (number | undefined)[],
  fallback: readonly Command[],
): readonly Command[] {
  const { job } = state
  return indexes.map((index, position) =>
    create('pods', job.metadata.namespace, buildPod(state, index), {
      batch: 1 + slowStartBatch(position),
      onSuccess: eventSpec(job, 'Normal', 'SuccessfulCreate', 'Created pod: %s'),
      onError: eventSpec(job, 'Warning', 'FailedCreate', 'Error creating: %s'),
      fallback,
    }),
  )
}

/** The first pending indexes. */
function nextIndexes(
  { job, pods, active, succeededIndexes, failedIndexes }: JobSyncState,
  count: number,
): readonly number[] {
  const busy = replacesOnlyFailed(job) ? [...active, ...pods.filter(isTerminating)] : active
  const taken = withIndexes(
    [],
    busy.flatMap((pod) => indexIn(job, pod) ?? []),
  )
  return freeIndexes(allIndexes(succeededIndexes, failedIndexes ?? [], taken), count, job.spec.completions ?? 0)
}

/** The remaining per-index backoff. */
function indexBackoff({ podsWithDelayedDeletion, view }: JobSyncState, index: number): Millis {
  const pod = podsWithDelayedDeletion.get(index)
  return pod ? remainingBackoff({ count: failuresOf(pod) + 1, last: podFinishedTime(pod) }, view.now) : 0
}

const unchangedResult = ({ active, ready, terminating }: JobSyncState): ManageResult => ({
  commands: [],
  active: active.length,
  ready,
  terminating,
})

function createPods(state: JobSyncState, count: number, onFailure: CreateFailureHandler): ManageResult {
  const { job, backoff, view } = state
  const unchanged = unchangedResult(state)
  if (isNamespaceTerminating(view, job)) return unchanged
  const hasPerIndexBackoff = job.spec.backoffLimitPerIndex !== undefined
  const requeueAfter = hasPerIndexBackoff ? 0 : remainingBackoff(backoff, view.now)
  if (requeueAfter > 0) return { ...unchanged, requeueAfter }
  const desired = isIndexed(job) ? nextIndexes(state, count) : Array<undefined>(count).fill(undefined)
  const startable = desired.filter(
    (index) => index === undefined || !hasPerIndexBackoff || indexBackoff(state, index) === 0,
  )
  if (startable.length === 0 && desired.length > 0)
    return { ...unchanged, requeueAfter: Math.min(...desired.map((index) => indexBackoff(state, index!))) }
  return {
    ...unchanged,
    commands: creations(state, startable, onFailure(unchanged)),
    active: state.active.length + startable.length,
  }
}

/** The desired number of active Pods. */
function desiredActivePods({ job, succeeded, active }: JobSyncState): number {
  const { completions, parallelism = 1 } = job.spec
  if (completions === undefined) return succeeded > 0 ? active.length : parallelism
  return Math.max(0, Math.min(completions - succeeded, parallelism))
}

/** Builds the commands to run if Pod creation fails. */
export type CreateFailureHandler = (unchanged: ManageResult) => readonly Command[]

/** Creates or deletes Pods to reach the desired number. The Pods of a Job that is being deleted are left to the garbage collector. */
export function manageJob(state: JobSyncState, onFailure: CreateFailureHandler): ManageResult {
  const { job, view } = state
  if (isDeleting(job) && !wasRecordedWith(view, 'deleted-jobs-create-pods', view.now)) return unchangedResult(state)
  if (isSuspended(job)) return deleteJobPods(state, state.active)
  const desired = desiredActivePods(state)
  const excess = activePodsForRemoval(state, desired)
  if (excess.length > 0) return deleteJobPods(state, excess.slice(0, MAX_PODS_PER_SYNC))
  const awaitedTerminating = replacesOnlyFailed(job) ? state.terminating : 0
  const missing = desired - awaitedTerminating - state.active.length
  return missing > 0 ? createPods(state, Math.min(missing, MAX_PODS_PER_SYNC), onFailure) : unchangedResult(state)
}

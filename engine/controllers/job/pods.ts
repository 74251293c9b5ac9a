/**
 * Creates and deletes a Job's Pods, within `parallelism` and the remaining `completions`.
 *
 * Upstream: pkg/controller/job/job_controller.go (manageJob)
 */
import { controllerReference } from '../../api/object.ts'
import type { Container, Job, Pod, PodTemplateSpec } from '../../api/types.generated.ts'
import type { Command } from '../../client/controller.ts'
import { allIndexes, freeIndexes, INDEX, withIndexes } from '../../kinds/batch/job/indexes.ts'
import type { Pod as PodState } from '../../kinds/core/pod/pod-state.ts'
import type { Millis } from '../../std/time.ts'
import { create, doublingBatch, note, patch, remove } from '../ask.ts'
import { chooseVictims } from '../replicaset/victims.ts'
import { endOfPod, pauseLeft } from './backoff.ts'
import { isIndexed, isSuspended, replacesOnlyFailed, TRACKING } from './job.ts'
import { failureNotes, failuresOf, indexIn, isReady, isTerminating, type Tally } from './tally.ts'

/** The Pod commands, and the Job's counts after they are applied. */
export interface Management {
  readonly commands: readonly Command[]
  readonly active: number
  readonly ready: number
  readonly terminating: number
  /** The remaining backoff before Pods may be created. */
  readonly wait?: Millis
}

const REMOVALS = 0

const RELEASE = { metadata: { [`$deleteFromPrimitiveList/finalizers`]: [TRACKING] } }

export const release = (pod: Pod, batch: number): Command =>
  patch('pods', pod, 'strategic', RELEASE, { batch, tolerate: ['NotFound'] })

const deletion = (job: Job, pod: Pod): Command =>
  remove('pods', pod, undefined, {
    batch: REMOVALS,
    onSuccess: note(job, 'Normal', 'SuccessfulDelete', `Deleted pod: ${pod.metadata.name}`),
    onRefusal: note(job, 'Warning', 'FailedDelete', 'Error deleting: %s'),
  })

function without(tally: Tally, pods: readonly Pod[], commands: readonly Command[]): Management {
  return {
    commands,
    active: tally.active.length - pods.length,
    ready: tally.ready - pods.filter(isReady).length,
    terminating: tally.terminating + pods.length,
  }
}

/** Deletes excess Pods, removing their finalizers first so that they are not counted. */
const dismissed = (tally: Tally, pods: readonly Pod[]): Management =>
  without(
    tally,
    pods,
    pods.flatMap((pod) => [release(pod, REMOVALS), deletion(tally.job, pod)]),
  )

/** Deletes all active Pods of a finishing Job. */
export const endAll = (tally: Tally): Management =>
  without(
    tally,
    tally.active,
    tally.active.map((pod) => deletion(tally.job, pod)),
  )

const leastWorth = ({ view }: Tally, pods: readonly Pod[], count: number): readonly Pod[] =>
  chooseVictims(pods as readonly PodState[], [], count, view.now, view.draw) as readonly Pod[]

/** Pods without a valid index, and duplicates of an index. */
function redundant(tally: Tally): readonly Pod[] {
  const { job, active } = tally
  if (!isIndexed(job)) return []
  const byIndex = new Map<number | undefined, Pod[]>()
  for (const pod of active) {
    const index = indexIn(job, pod)
    byIndex.set(index, [...(byIndex.get(index) ?? []), pod])
  }
  return [...byIndex].flatMap(([index, pods]) =>
    index === undefined ? pods : pods.length > 1 ? leastWorth(tally, pods, pods.length - 1) : [],
  )
}

function superfluous(tally: Tally, wanted: number): readonly Pod[] {
  const first = redundant(tally)
  const rest = tally.active.filter((pod) => !first.includes(pod))
  const more = tally.active.length - wanted - first.length
  return more > 0 ? [...first, ...leastWorth(tally, rest, more)] : first
}

const OWN_INDEX = 'JOB_COMPLETION_INDEX'

/** Injects JOB_COMPLETION_INDEX into a container of an Indexed Job. */
function knowingIndex(container: Container): Container {
  if (container.env?.some(({ name }) => name === OWN_INDEX)) return container
  const valueFrom = { fieldRef: { fieldPath: `metadata.labels['${INDEX}']` } }
  return { ...container, env: [...(container.env ?? []), { name: OWN_INDEX, valueFrom }] }
}

function indexedTemplate({ metadata, spec }: PodTemplateSpec, job: Job, index: number): PodTemplateSpec {
  const mark = { [INDEX]: String(index) }
  return {
    metadata: {
      ...metadata,
      labels: { ...metadata?.labels, ...mark },
      annotations: { ...metadata?.annotations, ...mark },
    },
    spec: {
      ...spec!,
      hostname: `${job.metadata.name}-${index}`,
      containers: spec!.containers.map(knowingIndex),
      ...(spec!.initContainers && { initContainers: spec!.initContainers.map(knowingIndex) }),
    },
  }
}

function podOf({ job, kept }: Tally, index: number | undefined): Record<string, unknown> {
  const { template, backoffLimitPerIndex } = job.spec
  const { metadata, spec } = index === undefined ? template : indexedTemplate(template, job, index)
  const { name: _templates, ...unnamed } = metadata ?? {}
  const notes =
    index !== undefined && backoffLimitPerIndex !== undefined
      ? { annotations: { ...metadata?.annotations, ...failureNotes(job, kept.get(index)) } }
      : {}
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...unnamed,
      ...notes,
      generateName: index === undefined ? `${job.metadata.name}-` : `${job.metadata.name}-${index}-`,
      namespace: job.metadata.namespace,
      ownerReferences: [controllerReference(job)],
      finalizers: [...(metadata?.finalizers ?? []), TRACKING],
    },
    spec,
  }
}

/** Creates Pods in slow-start batches. */
function creations(
  tally: Tally,
  indexes: readonly (number | undefined)[],
  otherwise: readonly Command[],
): readonly Command[] {
  const { job } = tally
  return indexes.map((index, position) =>
    create('pods', job.metadata.namespace, podOf(tally, index), {
      batch: 1 + doublingBatch(position),
      onSuccess: note(job, 'Normal', 'SuccessfulCreate', 'Created pod: %s'),
      onRefusal: note(job, 'Warning', 'FailedCreate', 'Error creating: %s'),
      otherwise,
    }),
  )
}

/** The first pending indexes. */
function nextIndexes({ job, pods, active, succeededIndexes, failedIndexes }: Tally, count: number): readonly number[] {
  const busy = replacesOnlyFailed(job) ? [...active, ...pods.filter(isTerminating)] : active
  const taken = withIndexes(
    [],
    busy.flatMap((pod) => indexIn(job, pod) ?? []),
  )
  return freeIndexes(allIndexes(succeededIndexes, failedIndexes ?? [], taken), count, job.spec.completions ?? 0)
}

/** The remaining per-index backoff. */
function pauseOfIndex({ kept, view }: Tally, index: number): Millis {
  const pod = kept.get(index)
  return pod ? pauseLeft({ count: failuresOf(pod) + 1, last: endOfPod(pod) }, view.now) : 0
}

const asTheyAre = ({ active, ready, terminating }: Tally): Management => ({
  commands: [],
  active: active.length,
  ready,
  terminating,
})

function makeMore(tally: Tally, count: number, refused: Refused): Management {
  const { job, setbacks, view } = tally
  const unchanged = asTheyAre(tally)
  const isAlone = job.spec.backoffLimitPerIndex !== undefined
  const wait = isAlone ? 0 : pauseLeft(setbacks, view.now)
  if (wait > 0) return { ...unchanged, active: 0, wait }
  const wanted = isIndexed(job) ? nextIndexes(tally, count) : Array<undefined>(count).fill(undefined)
  const now = wanted.filter((index) => index === undefined || !isAlone || pauseOfIndex(tally, index) === 0)
  if (now.length === 0 && wanted.length > 0)
    return { ...unchanged, active: 0, wait: Math.min(...wanted.map((index) => pauseOfIndex(tally, index!))) }
  return { ...unchanged, commands: creations(tally, now, refused(unchanged)), active: tally.active.length + now.length }
}

/** The desired number of active Pods. */
function wantedPods({ job, succeeded, active }: Tally): number {
  const { completions, parallelism = 1 } = job.spec
  if (completions === undefined) return succeeded > 0 ? active.length : parallelism
  return Math.max(0, Math.min(completions - succeeded, parallelism))
}

/** Builds the commands to run if Pod creation fails. */
export type Refused = (unchanged: Management) => readonly Command[]

export function manage(tally: Tally, refused: Refused): Management {
  if (isSuspended(tally.job)) return dismissed(tally, tally.active)
  const wanted = wantedPods(tally)
  const tooMany = superfluous(tally, wanted)
  if (tooMany.length > 0) return dismissed(tally, tooMany)
  const leaving = replacesOnlyFailed(tally.job) ? tally.terminating : 0
  const missing = wanted - leaving - tally.active.length
  return missing > 0 ? makeMore(tally, missing, refused) : asTheyAre(tally)
}

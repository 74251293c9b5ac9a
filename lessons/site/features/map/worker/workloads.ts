/** Groups the Pods by the workload that a person manages, and within it by ReplicaSet, Job or revision. */

import { type KubeObject, keyOf } from '#engine/api/object.ts'
import type { CronJob, DaemonSet, Deployment, Job, Pod, ReplicaSet, StatefulSet } from '#engine/api/types.generated.ts'
import {
  POD_TEMPLATE_GENERATION_LABEL,
  REVISION_ANNOTATION,
  REVISION_HASH_LABEL,
} from '#engine/api/well-known-names.ts'
import type { World } from '#engine/cluster/world.ts'
import { WORKLOAD_RESOURCES } from '#engine/diagnosis/model/pod-owner.ts'
import { groupBy } from '#engine/std/group-by.ts'
import { instantOf, seconds } from '#engine/std/time.ts'
import { hasCondition } from '../../../ui/cluster/health.ts'
import { eventsAbout } from '../../../ui/cluster/object-events.ts'
import type { MapPod, ObjectName, PodGroup, Symptom, Workload } from '../model.ts'

export interface Owners {
  readonly world: World
  /** The Pods, ReplicaSets or Jobs that an object controls, oldest first. */
  readonly childrenOf: (owner: KubeObject) => readonly KubeObject[]
  readonly viewOf: (pod: KubeObject) => MapPod
}

export type Replicas = Pick<Workload, 'desired' | 'ready' | 'groups' | 'symptoms' | 'schedule' | 'isPaused'>

export const objectNameOf = (object: KubeObject): ObjectName => ({
  kind: object.kind ?? 'Pod',
  resource: WORKLOAD_RESOURCES.get(object.kind ?? 'Pod')!,
  key: keyOf(object),
  name: object.metadata.name,
})

const imageOf = (template: Pick<Pod, 'spec'> | ReplicaSet['spec']['template']): string =>
  template?.spec?.containers?.[0]?.image?.replace(/^.*\//, '') ?? ''

const isActive = (pod: KubeObject): boolean =>
  !pod.metadata.deletionTimestamp && !/^(Succeeded|Failed)$/.test((pod as Pod).status?.phase ?? '')

/** Each symptom once, with the number of Pods that show it. */
function podSymptoms({ viewOf }: Owners, pods: readonly KubeObject[]): readonly Symptom[] {
  const symptoms = pods.flatMap((pod) => viewOf(pod).symptom ?? [])
  const same = groupBy(symptoms, ({ type, detail }) => `${type} ${detail}`)
  return [...same.values()].map((all) => ({ ...all[0]!, count: all.length }))
}

const latestReason = ({ world }: Owners, object: KubeObject): string | undefined =>
  eventsAbout(world.server.store, object).at(-1)?.reason

const CREATION_TIME = seconds(12)

/** The symptoms of an object that keeps a number of Pods running. A Pod that has ended counts until it is replaced. */
function replicaSymptoms(owners: Owners, object: KubeObject, desired: number): readonly Symptom[] {
  const pods = owners.childrenOf(object)
  const active = pods.filter(isActive)
  const isComplete = active.filter((pod) => owners.viewOf(pod).health === 'ready').length >= desired
  const symptoms = podSymptoms(
    owners,
    isComplete ? pods.filter((pod) => isActive(pod) || pod.metadata.deletionTimestamp) : pods,
  )
  if (active.length >= desired) return symptoms
  if (latestReason(owners, object) === 'FailedCreate') return [{ type: 'cannotCreate' }, ...symptoms]
  return symptoms
}

function groupOf(owners: Owners, set: ReplicaSet): PodGroup {
  const pods = owners.childrenOf(set)
  return {
    id: set.metadata.uid,
    image: imageOf(set.spec.template),
    pods: pods.map(owners.viewOf),
    missing: Math.max(0, (set.spec.replicas ?? 0) - pods.filter(isActive).length),
  }
}

const ofReplicaSet = (owners: Owners, set: ReplicaSet): Replicas => ({
  desired: set.spec.replicas ?? 0,
  ready: set.status?.readyReplicas ?? 0,
  groups: [groupOf(owners, set)],
  symptoms: replicaSymptoms(owners, set, set.spec.replicas ?? 0),
  isPaused: false,
})

const revisionOf = ({ metadata }: KubeObject): number => Number(metadata.annotations?.[REVISION_ANNOTATION] ?? 0)

const ageAmong = (count: number, isNew: boolean): PodGroup['age'] => (count < 2 ? undefined : isNew ? 'new' : 'old')

function ofDeployment(owners: Owners, deployment: Deployment): Replicas {
  const all = (owners.childrenOf(deployment) as readonly ReplicaSet[]).toSorted((a, b) => revisionOf(a) - revisionOf(b))
  const sets = all.filter((set) => set === all.at(-1) || set.spec.replicas || owners.childrenOf(set).length > 0)
  const desired = deployment.spec.replicas ?? 0
  const symptoms = sets.flatMap((set) => replicaSymptoms(owners, set, set.spec.replicas ?? 0))
  const age = owners.world.now - (instantOf(deployment.metadata.creationTimestamp ?? '') ?? 0)
  if (hasCondition(deployment.status?.conditions, 'Progressing', 'False')) symptoms.push({ type: 'rolloutStalled' })
  if (sets.length === 0 && desired > 0 && !deployment.spec.paused && age >= CREATION_TIME)
    symptoms.push({ type: 'podsMissing' })
  return {
    desired,
    ready: deployment.status?.readyReplicas ?? 0,
    groups: sets.map((set) => ({
      ...groupOf(owners, set),
      owner: objectNameOf(set),
      version: owners.childrenOf(deployment).indexOf(set),
      age: ageAmong(sets.length, set === sets.at(-1)),
    })),
    symptoms,
    isPaused: deployment.spec.paused ?? false,
  }
}

/** A StatefulSet or a DaemonSet, whose Pods carry their revision as a label. */
function ofRevisions(owners: Owners, object: KubeObject, desired: number, isNew: (pod: KubeObject) => boolean) {
  const pods = owners.childrenOf(object).toSorted(byName)
  const revisions = [pods.filter((pod) => !isNew(pod)), pods.filter(isNew)].filter((some) => some.length > 0)
  const missing = Math.max(0, desired - pods.length)
  const groups = (revisions.length > 0 ? revisions : [[]]).map((some, at, all) => ({
    id: String(at),
    age: ageAmong(all.length, at === 1),
    image: imageOf(some[0] as Pod | undefined),
    pods: some.map(owners.viewOf),
    missing: at === all.length - 1 ? missing : 0,
  }))
  return { desired, groups, symptoms: replicaSymptoms(owners, object, desired), isPaused: false }
}

const byName = (a: KubeObject, b: KubeObject): number =>
  a.metadata.name.length - b.metadata.name.length || (a.metadata.name < b.metadata.name ? -1 : 1)

function ofStatefulSet(owners: Owners, set: StatefulSet): Replicas {
  const isNew = ({ metadata }: KubeObject): boolean =>
    metadata.labels?.[REVISION_HASH_LABEL] === set.status?.updateRevision
  return { ...ofRevisions(owners, set, set.spec.replicas ?? 0, isNew), ready: set.status?.readyReplicas ?? 0 }
}

function ofDaemonSet(owners: Owners, set: DaemonSet): Replicas {
  const generation = set.metadata.annotations?.['deprecated.daemonset.template.generation']
  const isNew = ({ metadata }: KubeObject): boolean => metadata.labels?.[POD_TEMPLATE_GENERATION_LABEL] === generation
  const desired = set.status?.desiredNumberScheduled ?? 0
  return { ...ofRevisions(owners, set, desired, isNew), ready: set.status?.numberReady ?? 0 }
}

function jobSymptoms(owners: Owners, job: Job): readonly Symptom[] {
  if (hasCondition(job.status?.conditions, 'Complete')) return []
  if (hasCondition(job.status?.conditions, 'Failed')) return [{ type: 'jobFailed', detail: job.metadata.name }]
  const symptoms = podSymptoms(owners, owners.childrenOf(job))
  return latestReason(owners, job) === 'FailedCreate' ? [{ type: 'cannotCreate' }, ...symptoms] : symptoms
}

const jobGroup = (owners: Owners, job: Job): PodGroup => ({
  id: job.metadata.uid,
  image: imageOf(job.spec.template),
  pods: owners.childrenOf(job).map(owners.viewOf),
  missing: 0,
})

const ofJob = (owners: Owners, job: Job): Replicas => ({
  desired: job.spec.completions ?? 1,
  ready: job.status?.succeeded ?? 0,
  groups: [jobGroup(owners, job)],
  symptoms: jobSymptoms(owners, job),
  isPaused: job.spec.suspend ?? false,
})

const hasFinished = ({ status }: Job): boolean =>
  hasCondition(status?.conditions, 'Complete') || hasCondition(status?.conditions, 'Failed')

/** A failure counts until a later Job has finished. */
function ofCronJob(owners: Owners, cronJob: CronJob): Replicas {
  const jobs = owners.childrenOf(cronJob) as readonly Job[]
  const current = jobs.filter((job) => !hasFinished(job) || job === jobs.findLast(hasFinished))
  const symptoms = current.flatMap((job) => jobSymptoms(owners, job))
  if (!jobs.every(hasFinished) && latestReason(owners, cronJob) === 'JobAlreadyActive')
    symptoms.push({ type: 'runSkipped' })
  return {
    desired: 1,
    ready: 0,
    groups: jobs.map((job) => ({ ...jobGroup(owners, job), owner: objectNameOf(job) })),
    symptoms,
    schedule: cronJob.spec.schedule,
    isPaused: cronJob.spec.suspend ?? false,
  }
}

function ofPod({ viewOf }: Owners, pod: Pod): Replicas {
  const view = viewOf(pod)
  return {
    desired: 1,
    ready: Number(view.health === 'ready'),
    groups: [{ id: '', image: imageOf(pod), pods: [view], missing: 0 }],
    symptoms: view.symptom ? [view.symptom] : [],
    isPaused: false,
  }
}

export function replicasOf(owners: Owners, object: KubeObject): Replicas {
  switch (object.kind) {
    case 'Deployment':
      return ofDeployment(owners, object as Deployment)
    case 'ReplicaSet':
    case 'ReplicationController':
      return ofReplicaSet(owners, object as ReplicaSet)
    case 'StatefulSet':
      return ofStatefulSet(owners, object as StatefulSet)
    case 'DaemonSet':
      return ofDaemonSet(owners, object as DaemonSet)
    case 'Job':
      return ofJob(owners, object as Job)
    case 'CronJob':
      return ofCronJob(owners, object as CronJob)
    default:
      return ofPod(owners, object as Pod)
  }
}

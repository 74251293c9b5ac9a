/**
 * Computes an object's readiness like kstatus, with the messages that `--wait` prints.
 *
 * Upstream: github.com/fluxcd/cli-utils/pkg/kstatus/status
 */
import { instantOf } from '../std/time.ts'
import { isList, type TreeMap, treeAt } from '../std/tree.ts'

export interface Readiness {
  readonly status: 'Current' | 'InProgress' | 'Failed' | 'Terminating' | 'NotFound'
  readonly message: string
}

const progress = (message: string): Readiness => ({ status: 'InProgress', message })
const ready = (message: string): Readiness => ({ status: 'Current', message })
const failed = (message: string): Readiness => ({ status: 'Failed', message })

interface Condition {
  readonly type: string
  readonly status: string
  readonly reason?: string
  readonly message?: string
}

function conditionsOf(object: TreeMap): readonly Condition[] {
  const conditions = treeAt(object, 'status', 'conditions')
  return isList(conditions) ? (conditions as unknown as readonly Condition[]) : []
}

const conditionOf = (object: TreeMap, type: string): Condition | undefined =>
  conditionsOf(object).find((condition) => condition.type === type)

const isTrue = (object: TreeMap, type: string): boolean => conditionOf(object, type)?.status === 'True'

const count = (object: TreeMap, part: 'spec' | 'status', field: string, otherwise = 0): number =>
  Number(treeAt(object, part, field) ?? otherwise)

/** Returns InProgress with the message of the first unmet check. */
const firstMissing = (steps: readonly (readonly [is: boolean, message: string])[]): Readiness | undefined => {
  const step = steps.find(([isMissing]) => isMissing)
  return step && progress(step[1])
}

function ofDeployment(object: TreeMap): Readiness {
  if (conditionOf(object, 'Progressing')?.reason === 'ProgressDeadlineExceeded')
    return failed('Progress deadline exceeded')
  const wanted = count(object, 'spec', 'replicas', 1)
  const is = (field: string): number => count(object, 'status', field)
  const [replicas, updated, available] = [is('replicas'), is('updatedReplicas'), is('availableReplicas')]
  const hasNewSet = conditionOf(object, 'Progressing')?.reason === 'NewReplicaSetAvailable'
  return (
    firstMissing([
      [wanted > replicas, `Replicas: ${replicas}/${wanted}`],
      [wanted > updated, `Updated: ${updated}/${wanted}`],
      [replicas > wanted, `Pending termination: ${replicas - wanted}`],
      [updated > available, `Available: ${available}/${updated}`],
      [wanted > is('readyReplicas'), `Ready: ${is('readyReplicas')}/${wanted}`],
      [!hasNewSet, 'ReplicaSet not Available'],
      [!isTrue(object, 'Available'), 'Deployment not Available'],
    ]) ?? ready(`Deployment is available. Replicas: ${replicas}`)
  )
}

function ofStatefulSet(object: TreeMap): Readiness {
  if (treeAt(object, 'spec', 'updateStrategy', 'type') === 'OnDelete')
    return ready('StatefulSet is using the ondelete update strategy')
  const wanted = count(object, 'spec', 'replicas', 1)
  const is = (field: string): number => count(object, 'status', field)
  const isMixed = treeAt(object, 'status', 'currentRevision') !== treeAt(object, 'status', 'updateRevision')
  return (
    firstMissing([
      [wanted > is('replicas'), `Replicas: ${is('replicas')}/${wanted}`],
      [wanted > is('readyReplicas'), `Ready: ${is('readyReplicas')}/${wanted}`],
      [is('replicas') > wanted, `Pending termination: ${is('replicas') - wanted}`],
      [wanted > is('currentReplicas'), `current: ${is('currentReplicas')}/${wanted}`],
      [isMixed, 'Waiting for updated revision to match current'],
    ]) ?? ready(`All replicas scheduled as expected. Replicas: ${is('replicas')}`)
  )
}

function ofDaemonSet(object: TreeMap): Readiness {
  const is = (field: string): number => count(object, 'status', field)
  const wanted = is('desiredNumberScheduled')
  const step = (name: string, field: string): readonly [boolean, string] => [
    wanted > is(field),
    `${name}: ${is(field)}/${wanted}`,
  ]
  return (
    firstMissing([
      [treeAt(object, 'status', 'observedGeneration') === undefined, 'DaemonSet status.observedGeneration not found'],
      step('Current', 'currentNumberScheduled'),
      step('Updated', 'updatedNumberScheduled'),
      step('Available', 'numberAvailable'),
      step('Ready', 'numberReady'),
    ]) ?? ready(`All replicas scheduled as expected. Replicas: ${wanted}`)
  )
}

function ofReplicaSet(object: TreeMap): Readiness {
  const wanted = count(object, 'spec', 'replicas', 1)
  const is = (field: string): number => count(object, 'status', field)
  return (
    firstMissing([
      [isTrue(object, 'ReplicaFailure'), 'Replica Failure condition. Check Pods'],
      [wanted > is('fullyLabeledReplicas'), `Labelled: ${is('fullyLabeledReplicas')}/${wanted}`],
      [wanted > is('availableReplicas'), `Available: ${is('availableReplicas')}/${wanted}`],
      [wanted > is('readyReplicas'), `Ready: ${is('readyReplicas')}/${wanted}`],
      [is('replicas') > wanted, `Pending termination: ${is('replicas') - wanted}`],
    ]) ?? ready(`ReplicaSet is available. Replicas: ${is('replicas')}`)
  )
}

/** How long a Pod can be unschedulable before it counts as failed. */
const SCHEDULING = 15_000

function ofPod(object: TreeMap, now: number): Readiness {
  const phase = treeAt(object, 'status', 'phase') ?? ''
  if (phase === 'Succeeded') return ready('Pod has completed successfully')
  if (phase === 'Failed') return ready('Pod has completed, but not successfully')
  if (phase === 'Running' && isTrue(object, 'Ready')) return ready('Pod is Ready')
  if (phase === 'Running') {
    const statuses = treeAt(object, 'status', 'containerStatuses')
    const looping = (isList(statuses) ? statuses : []).filter(
      (status) => treeAt(status, 'state', 'waiting', 'reason') === 'CrashLoopBackOff',
    )
    const names = looping.map((status) => treeAt(status, 'name')).join(',')
    return names ? failed(`Containers in CrashLoop state: ${names}`) : progress('Pod is running but is not Ready')
  }
  if (conditionOf(object, 'PodScheduled')?.reason !== 'Unschedulable') return progress('Pod is in the Pending phase')
  const age = now - (instantOf(String(treeAt(object, 'metadata', 'creationTimestamp'))) ?? now)
  return age < SCHEDULING ? progress('Pod has not been scheduled') : failed('Pod could not be scheduled')
}

function ofJob(object: TreeMap): Readiness {
  const wanted = count(object, 'spec', 'completions', count(object, 'spec', 'parallelism', 1))
  const is = (field: string): number => count(object, 'status', field)
  if (isTrue(object, 'Complete')) return ready(`Job Completed. succeeded: ${is('succeeded')}/${wanted}`)
  if (isTrue(object, 'Failed')) return failed(`Job Failed. failed: ${is('failed')}/${wanted}`)
  if (treeAt(object, 'status', 'startTime') === undefined) return progress('Job not started')
  return ready(`Job in progress. success:${is('succeeded')}, active: ${is('active')}, failed: ${is('failed')}`)
}

function ofClaim(object: TreeMap): Readiness {
  const phase = treeAt(object, 'status', 'phase') ?? 'unknown'
  return phase === 'Bound' ? ready('PVC is Bound') : progress(`PVC is not Bound. phase: ${phase}`)
}

const ofDefinition = (object: TreeMap): Readiness =>
  isTrue(object, 'Established') ? ready('CRD is established') : progress('Install in progress')

const BY_KIND: Readonly<Record<string, (object: TreeMap, now: number) => Readiness>> = {
  Deployment: ofDeployment,
  StatefulSet: ofStatefulSet,
  DaemonSet: ofDaemonSet,
  ReplicaSet: ofReplicaSet,
  Pod: ofPod,
  Job: ofJob,
  PersistentVolumeClaim: ofClaim,
  CustomResourceDefinition: ofDefinition,
}

export function readinessOf(object: TreeMap | undefined, now: number): Readiness {
  if (!object) return { status: 'NotFound', message: 'Resource not found' }
  const kind = String(object.kind)
  if (treeAt(object, 'metadata', 'deletionTimestamp') !== undefined)
    return { status: 'Terminating', message: 'Resource scheduled for deletion' }
  const [wanted, seen] = [treeAt(object, 'metadata', 'generation'), treeAt(object, 'status', 'observedGeneration')]
  if (wanted !== undefined && seen !== undefined && wanted !== seen)
    return progress(`${kind} generation is ${wanted}, but latest observed generation is ${seen}`)
  if (isTrue(object, 'Reconciling')) return progress(conditionOf(object, 'Reconciling')!.message ?? '')
  if (isTrue(object, 'Stalled')) return failed(conditionOf(object, 'Stalled')!.message ?? '')
  return Object.hasOwn(BY_KIND, kind) ? BY_KIND[kind]!(object, now) : ready('Resource is current')
}

/** The status of a hook's object. Pods and Jobs must run to completion. */
export function doneOf(object: TreeMap | undefined): Readiness {
  const [kind, phase] = [object?.kind, treeAt(object, 'status', 'phase')]
  if (object && kind === 'Job') {
    if (isTrue(object, 'Complete')) return ready('Job Completed')
    const done = ofJob(object)
    return done.status === 'Failed' ? done : progress('Job in progress')
  }
  if (kind !== 'Pod') return ready('Resource is current')
  if (phase === 'Succeeded') return ready('Pod succeeded')
  return phase === 'Failed' ? failed('Pod failed') : progress('Pod in progress')
}

/** Invariants and liveness properties of Jobs. */

import { matchesSelector } from '../api/selector.ts'
import type { Job, Pod } from '../api/types.generated.ts'
import { storeOf, type World } from '../cluster/world.ts'
import { isFinishedJob, isTracked } from '../controllers/job/job.ts'
import { listObjects, objectsByIndex } from '../etcd/store.ts'
import { isPodActive, isPodTerminal } from '../kinds/core/pod/pod-state.ts'
import { always, eachStep, eventually, type Property } from '../search/property.ts'
import { minutes } from '../std/time.ts'
import { hasNodes } from './preconditions.ts'
import { dependentsOf, eachReconcile, plannedCreations, type Reconcile } from './reconciles.ts'
import { forEach, violationBy } from './violations.ts'

function unfinished(job: Job, world: World): string | undefined {
  if (!hasNodes(world) || isFinishedJob(job) || job.spec.suspend || job.spec.parallelism === 0) return undefined
  return `it has ${job.status?.active ?? 0} active, ${job.status?.succeeded ?? 0} succeeded and ${job.status?.failed ?? 0} failed Pods`
}

const isUncounted = (pod: Pod): boolean => isTracked(pod) && isPodTerminal(pod)

/** Terminating Pods count only with `podReplacementPolicy: Failed`. */
function exceededParallelism(reconcile: Reconcile<Job>): string | undefined {
  const created = plannedCreations(reconcile, 'pods').length
  if (created === 0) return undefined
  const { parallelism = 1, podReplacementPolicy, selector } = reconcile.owner.spec
  const existing = dependentsOf<Pod>(reconcile, 'pods')
    .filter((pod) => (podReplacementPolicy === 'Failed' ? !isPodTerminal(pod) : isPodActive(pod)))
    .filter(({ metadata }) => matchesSelector(selector, metadata.labels ?? {})).length
  return existing + created > parallelism
    ? `it has ${existing} Pods and creates ${created} more, but its parallelism is ${parallelism}`
    : undefined
}

export const jobProperties: readonly Property[] = [
  eachReconcile<Job>('a Job creates no Pods beyond its parallelism', {
    because: 'parallelism limits the load on the cluster and on the services that the Pods use',
    of: 'jobs.batch',
    exercised: (reconcile) => plannedCreations(reconcile, 'pods').length > 0,
    check: exceededParallelism,
  }),
  always('status.succeeded of a Job never exceeds spec.completions', {
    because: 'each Pod is counted once, even if the controller crashes',
    appliesTo: hasNodes,
    of: 'jobs.batch',
    exercised: (object) =>
      (object as Job).spec.completions !== undefined && ((object as Job).status?.succeeded ?? 0) > 0,
    check: (object) => {
      const { spec, status } = object as Job
      const done = status?.succeeded ?? 0
      return spec.completions !== undefined && done > spec.completions
        ? `${done} of ${spec.completions} Pods have succeeded`
        : undefined
    },
  }),
  eachStep('a Job finishes only after all terminated Pods are counted', {
    because: 'clients read the final counts as soon as the Job finishes',
    of: 'jobs.batch',
    exercised: ({ before, after }) =>
      after !== undefined && isFinishedJob(after as Job) && !(before && isFinishedJob(before as Job)),
    check: ({ before, after }, world) => {
      const was = before as Job | undefined
      const is = after as Job | undefined
      if (!is || !isFinishedJob(is) || (was && isFinishedJob(was))) return undefined
      const pods = objectsByIndex(storeOf(world), 'pods', 'owner', is.metadata.uid) as readonly Pod[]
      const uncounted = pods.filter(isTracked).map(({ metadata }) => metadata.name)
      return uncounted.length > 0 ? `${uncounted.join(', ')} still waits to be counted` : undefined
    },
  }),
  eventually('every Job finishes, unless it is suspended', {
    because: 'lost Pods are replaced until the Job completes or reaches its backoffLimit',
    within: minutes(12),
    appliesTo: hasNodes,
    of: 'jobs.batch',
    exercised: ({ after }) => after !== undefined && !isFinishedJob(after as Job),
    check: forEach('jobs.batch', unfinished),
  }),
  eventually('no terminated Pod keeps the finalizer of its Job', {
    because: 'the Pod and its namespace could never be deleted',
    appliesTo: hasNodes,
    within: minutes(8),
    of: 'pods',
    exercised: ({ after }) => after !== undefined && isUncounted(after as Pod),
    check: (world) =>
      listObjects(storeOf(world), 'pods')
        .filter(isUncounted)
        .flatMap((pod) => violationBy(pod, 'it has terminated and is still tracked')),
  }),
]

/** Invariants of Jobs. */
import type { Job, Pod } from '../../api/types.generated.ts'
import { storeOf } from '../../cluster/world.ts'
import { isFinishedJob, isTracked } from '../../controllers/job/job.ts'
import { objectsByIndex } from '../../etcd/store.ts'
import { always, eachStep, type Property } from './property.ts'

export const jobProperties: readonly Property[] = [
  always('status.succeeded of a Job never exceeds spec.completions', {
    because: 'each Pod is counted once, even if the controller crashes',
    of: 'jobs.batch',
    exercised: (object) =>
      (object as Job).spec.completions !== undefined && ((object as Job).status?.succeeded ?? 0) > 0,
    broken: (object) => {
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
    broken: ({ before, after }, world) => {
      const [was, is] = [before as Job | undefined, after as Job | undefined]
      if (!is || !isFinishedJob(is) || (was && isFinishedJob(was))) return undefined
      const pods = objectsByIndex(storeOf(world), 'pods', 'owner', is.metadata.uid) as readonly Pod[]
      const uncounted = pods.filter(isTracked).map(({ metadata }) => metadata.name)
      return uncounted.length > 0 ? `${uncounted.join(', ')} still waits to be counted` : undefined
    },
  }),
]

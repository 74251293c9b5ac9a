/** What is true of Jobs in every cluster that works. */
import type { Job, Pod } from '../../api/types.generated.ts'
import { storeOf } from '../../cluster/world.ts'
import { isFinishedJob, isTracked } from '../../controllers/job/job.ts'
import { objectsByIndex } from '../../etcd/store.ts'
import { always, eachStep, type Property } from './property.ts'

export const jobProperties: readonly Property[] = [
  always('a Job that says how much there is to do never counts more than that', {
    because: 'each Pod is counted once, whatever crashes between its end and the count',
    of: 'jobs.batch',
    broken: (object) => {
      const { spec, status } = object as Job
      const done = status?.succeeded ?? 0
      return spec.completions !== undefined && done > spec.completions
        ? `${done} of ${spec.completions} Pods have succeeded`
        : undefined
    },
  }),
  eachStep('a Job is over only when every Pod that ended is counted', {
    because: 'whoever waits for the Job reads its counts then',
    of: 'jobs.batch',
    broken: ({ before, after }, world) => {
      const [was, is] = [before as Job | undefined, after as Job | undefined]
      if (!is || !isFinishedJob(is) || (was && isFinishedJob(was))) return undefined
      const pods = objectsByIndex(storeOf(world), 'pods', 'owner', is.metadata.uid) as readonly Pod[]
      const held = pods.filter(isTracked).map(({ metadata }) => metadata.name)
      return held.length > 0 ? `${held.join(', ')} still waits to be counted` : undefined
    },
  }),
]

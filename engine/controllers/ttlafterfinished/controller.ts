/**
 * The TTL-after-finished controller deletes a finished Job once its `ttlSecondsAfterFinished` has expired.
 *
 * Upstream: pkg/controller/ttlafterfinished/ttlafterfinished_controller.go
 */
import { isDeleting, type Key } from '../../api/object.ts'
import type { Job } from '../../api/types.generated.ts'
import type { Command, Controller, View } from '../../client/controller.ts'
import { instantOf, seconds } from '../../std/time.ts'
import { conditionIn, isFinishedJob, isTrue, JOBS } from '../job/job.ts'
import { remove } from '../requests.ts'

function reconcile(view: View, key: Key): readonly Command[] {
  const job = view.get<Job>(JOBS, key)
  const { ttlSecondsAfterFinished: ttl } = job?.spec ?? {}
  if (!job || ttl === undefined || isDeleting(job) || !isFinishedJob(job)) return []
  const end = conditionIn(job.status, isTrue(job.status, 'Complete') ? 'Complete' : 'Failed')!
  const remaining = instantOf(end.lastTransitionTime!)! + seconds(ttl) - view.now
  if (remaining > 0) return [{ kind: 'requeueAfter', after: remaining }]
  return [remove(JOBS, job, { propagationPolicy: 'Foreground', preconditions: { uid: job.metadata.uid } })]
}

export const ttlAfterFinishedController: Controller = {
  name: 'ttl-after-finished-controller',
  workers: 5,
  watches: { [JOBS]: ({ key }) => [key] },
  reconcile,
}

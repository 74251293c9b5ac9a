/**
 * The Job controller runs Pods until enough of them succeed or too many fail. It ignores Jobs whose `managedBy` names
 * another controller.
 *
 * Upstream: pkg/controller/job/job_controller.go
 * Left out: the limit of 500 Pods per sync. A Pod that has lost its job-name label keeps its finalizer after the Job is
 * deleted.
 */

import { controllerOf, type Key, keyFor } from '../../api/object.ts'
import type { Pod } from '../../api/types.generated.ts'
import { JOB_NAME_LABEL } from '../../api/well-known-names.ts'
import type { Change, Controller } from '../../client/controller.ts'
import { lazyFunction, lazyPart } from '../../std/part.ts'
import { isTracked, JOBS } from './job.ts'

const reconciler = lazyPart<typeof import('./reconcile.ts')>('programs')

function keysOfPod({ before, after }: Change): readonly Key[] {
  const pod = (after ?? before)!
  const owner = controllerOf(pod) ?? (before && controllerOf(before))
  const name = owner
    ? owner.kind === 'Job' && owner.name
    : isTracked(pod as Pod) && pod.metadata.labels?.[JOB_NAME_LABEL]
  return name ? [keyFor(pod.metadata.namespace, name)] : []
}

export const jobController: Controller = {
  name: 'job-controller',
  workers: 5,
  watches: {
    [JOBS]: ({ key }) => [key],
    pods: keysOfPod,
  },
  reconcile: lazyFunction(reconciler, 'reconcileJob'),
}

/**
 * Finds API writes which show that a simulated cluster has not converged. The routine writes that a healthy cluster
 * makes for ever, such as Lease renewals and the Jobs of a CronJob, are ignored.
 */
import type { KubeObject } from '../../../api/object.ts'
import type { World } from '../../../cluster/world.ts'
import { type ClusterView, isVisible } from '../../../conditions/functions/objects.ts'
import { getObject, type LoggedChange, objectChangesSince } from '../../../etcd/store.ts'

const ownerNameOfKind = ({ metadata }: KubeObject, kind: string): string | undefined =>
  metadata.ownerReferences?.find((owner) => owner.kind === kind)?.name

/**
 * A Job of a CronJob, or one of its Pods. The Pods of a finished Job are deleted after the Job. So a Pod whose Job is
 * gone counts too.
 */
function isScheduledWork(world: World, object: KubeObject): boolean {
  const jobName = ownerNameOfKind(object, 'Job')
  if (jobName === undefined) return ownerNameOfKind(object, 'CronJob') !== undefined
  const job = getObject(world.server.store, 'jobs.batch', `${object.metadata.namespace}/${jobName}`)
  return job === undefined || isScheduledWork(world, job)
}

/** Controllers keep writing the status of these kinds, so only a change of the spec counts. */
const PERIODIC_STATUS = ['Node', 'HorizontalPodAutoscaler', 'CronJob']

const specJson = (object: KubeObject | undefined): string => JSON.stringify((object as { spec?: unknown })?.spec)

function isRoutine(view: ClusterView, { before, after }: LoggedChange): boolean {
  const object = (after ?? before)!
  if (object.kind === 'Lease' || !isVisible(view, object)) return true
  return PERIODIC_STATUS.includes(object.kind)
    ? specJson(before) === specJson(after)
    : isScheduledWork(view.world, object)
}

/** An object that has changed since `revision`, apart from routine writes. */
export function changedObject(view: ClusterView, revision: number): KubeObject | undefined {
  const { world } = view
  if (revision === world.server.store.revision) return undefined
  const change = objectChangesSince(world.server.store, revision)?.find((logged) => !isRoutine(view, logged))
  return change?.after ?? change?.before
}

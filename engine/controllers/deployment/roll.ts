/** The state of one Deployment sync: the commands planned so far, and the ReplicaSets as they will be afterwards. */
import { equalJson } from '../../api/equal.ts'
import { keyOf } from '../../api/object.ts'
import type { Command, View } from '../../client/controller.ts'
import { type AskTerms, note, update, updateStatus } from '../ask.ts'
import type { ReplicaSet } from '../replicaset/replicaset.ts'
import { DEPLOYMENTS, type Deployment, type DeploymentStatus, isActive, REPLICA_SETS } from './deployment.ts'
import { sizeAnnotations, sizesAreTold } from './revision.ts'
import { countedStatus, deadlineIn, rolloutStatus } from './status.ts'

export interface Roll {
  readonly view: View
  readonly deployment: Deployment
  /** The new ReplicaSet, which has the Deployment's current template. */
  readonly current: ReplicaSet | undefined
  /** The old ReplicaSets. */
  readonly old: readonly ReplicaSet[]
  readonly commands: readonly Command[]
}

export const all = ({ current, old }: Roll): readonly ReplicaSet[] => (current ? [...old, current] : old)

export const activeOld = ({ old }: Roll): readonly ReplicaSet[] => old.filter(isActive)

export const doing = (roll: Roll, ...commands: readonly Command[]): Roll => ({
  ...roll,
  commands: [...roll.commands, ...commands],
})

/** Replaces one ReplicaSet in the sync state. */
export function withReplicaSet(roll: Roll, replicaSet: ReplicaSet): Roll {
  const is = (one: ReplicaSet | undefined) => one?.metadata.uid === replicaSet.metadata.uid
  if (is(roll.current)) return { ...roll, current: replicaSet }
  return { ...roll, old: roll.old.map((one) => (is(one) ? replicaSet : one)) }
}

/**
 * A second update in the same sync is unconditional, because the new resourceVersion is not known yet. Only this
 * controller writes the spec.
 */
function forWriting(replicaSet: ReplicaSet, roll: Roll): ReplicaSet {
  if (roll.view.get<ReplicaSet>(REPLICA_SETS, keyOf(replicaSet)) === replicaSet) return replicaSet
  const { resourceVersion: _, ...metadata } = replicaSet.metadata
  return { ...replicaSet, metadata } as ReplicaSet
}

function resized(replicaSet: ReplicaSet, replicas: number, deployment: Deployment): ReplicaSet {
  const annotations = sizesAreTold(replicaSet, deployment)
    ? replicaSet.metadata.annotations
    : { ...replicaSet.metadata.annotations, ...sizeAnnotations(deployment) }
  return {
    ...replicaSet,
    metadata: { ...replicaSet.metadata, ...(annotations && { annotations }) },
    spec: { ...replicaSet.spec, replicas },
  }
}

/** Sets a ReplicaSet's replicas and its desired-replicas and max-replicas annotations. */
export function scale(roll: Roll, replicaSet: ReplicaSet, replicas: number, terms: AskTerms = {}): Roll {
  const { deployment } = roll
  const before = replicaSet.spec.replicas
  if (before === replicas && sizesAreTold(replicaSet, deployment)) return roll
  const next = resized(forWriting(replicaSet, roll), replicas, deployment)
  const direction = replicas > before ? 'up' : 'down'
  const message = `Scaled ${direction} replica set ${next.metadata.name} from ${before} to ${replicas}`
  const event = before === replicas ? {} : { onSuccess: note(deployment, 'Normal', 'ScalingReplicaSet', message) }
  const command = update(REPLICA_SETS, next, { ...event, ...terms })
  return withReplicaSet(doing(roll, command), next)
}

/** Does nothing if the replica count is unchanged, even if the annotations are stale. */
export const scaleIfNeeded = (roll: Roll, replicaSet: ReplicaSet, replicas: number, terms?: AskTerms): Roll =>
  replicaSet.spec.replicas === replicas ? roll : scale(roll, replicaSet, replicas, terms)

export const writeStatus = (deployment: Deployment, status: DeploymentStatus): Command =>
  updateStatus(DEPLOYMENTS, { ...deployment, status } as Deployment)

/** Continues with this status, and writes it if it changed. */
function telling(roll: Roll, deployment: Deployment, status: DeploymentStatus): Roll {
  if (equalJson(status, deployment.status)) return roll
  const told = { ...deployment, status } as Deployment
  return doing({ ...roll, deployment: told }, updateStatus(DEPLOYMENTS, told))
}

/**
 * Updates the status and requeues for the progress deadline. The status reflects the ReplicaSets `before` this sync
 * scaled them.
 */
export function reportRollout(roll: Roll, before: Roll = roll): Roll {
  const { deployment, current, view } = before
  const status = rolloutStatus(deployment, all(before), current, view.now)
  const told = telling(roll, deployment, status)
  const after = deadlineIn(deployment, status, view.now)
  return after === undefined ? told : doing(told, { do: 'lookAgain', after })
}

/** Updates the status of a Deployment that is paused, being scaled or being deleted. */
export function reportCounts(roll: Roll, before: Roll = roll): Roll {
  const { deployment, current, view } = before
  const status = countedStatus(deployment, all(before), current, view.now)
  return telling(roll, deployment, status)
}

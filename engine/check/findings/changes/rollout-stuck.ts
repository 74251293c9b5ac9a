/** The rule `rollout-stuck`. */

import type { StallCause } from '../../../diagnosis/causes/outages/catalogue.ts'
import { unseen, WHICH_NODES, withEvidence } from '../doubts.ts'
import type { FindingText, Rule } from '../rule.ts'
import { type DisruptionText, describeDisruptionCause } from '../scenarios/disruption-cause.ts'

/** The new revision still refers to an object that the change deletes. */
export interface DeletedReference {
  readonly type: 'deleted-reference'
  readonly kind: string
  /** The title of the deleted object. */
  readonly deleted: string
}

/** What keeps the new Pods from becoming ready. */
export type RolloutObstacle = StallCause | DeletedReference

type ObservedStall = RolloutObstacle & {
  /** The titles of workloads that are no longer in the manifests but keep running, and may hold what the new Pods need. */
  readonly leftRunning: readonly string[]
  /** A Multi-Attach error on nodes that kubefold inferred. In the real cluster, the new Pod may get the node of the old one. */
  readonly mayShareNode: boolean
  readonly timeline: readonly string[]
}

/** `finished-on-same-node`: the simulated rollout finished, but only because the new Pod got the node of the old one. */
export type RolloutStuckCause = ObservedStall | { readonly type: 'finished-on-same-node' }

const SAME_NODE = 'The rollout finishes only if the scheduler happens to put the new Pod on the node of the old one.'

const MAY_STALL =
  'the rolling update can get stuck: a new Pod on another node cannot attach the ReadWriteOnce volume of the old one (Multi-Attach error), which runs until the new one is ready'

function describeObstacle(cause: ObservedStall): Omit<DisruptionText, 'summary'> {
  if (cause.type === 'deleted-reference')
    return {
      severity: 'error',
      message: `the rollout never finishes: its new Pods need ${cause.deleted}, which the change deletes`,
      fix: `Keep the ${cause.kind} in the manifests, or refer to one that exists.`,
    }
  if (cause.type === 'replacements-not-ready')
    return {
      severity: 'error',
      message:
        'the rollout never finishes: its Pods become ready in a first installation, but not in the running cluster',
      fix: 'Check what the new Pods find that the old revision has left, or no longer find.',
      notes: cause.evidence,
    }
  const text = describeDisruptionCause(cause)
  if (cause.leftRunning.length === 0) return text
  return { ...text, fix: `Delete ${cause.leftRunning.join(', ')} first: the change leaves it running.` }
}

function describeStuckRollout(cause: RolloutStuckCause): FindingText {
  if (cause.type === 'finished-on-same-node')
    return { severity: 'warning', message: MAY_STALL, because: [`${SAME_NODE} In this simulation it did.`] }
  const { severity, doubt, message, fix, notes = [] } = describeObstacle(cause)
  const because = [...cause.timeline, ...notes]
  if (!cause.mayShareNode) return { severity, doubt, message, because, fix }
  const isDeadlock = cause.type === 'exclusive-volume' && cause.isRollout
  return {
    severity,
    doubt: withEvidence(unseen('the new Pod may get the node of the old one', WHICH_NODES)),
    message: isDeadlock ? MAY_STALL : message,
    because: [...because, SAME_NODE],
    fix,
  }
}

export const rolloutStuckRule: Rule<RolloutStuckCause> = {
  name: 'rollout-stuck',
  severity: 'error',
  description: 'The new Pods of a change never become ready, although a first installation works.',
  why: 'The new Pods wait for something that the old Pods hold, such as a volume, a hostPort or quota, so the rollout never finishes.',
  fix: 'Make room for the new Pods, or let an old Pod stop first with maxUnavailable: 1 or the Recreate strategy.',
  requires: ['simulation', 'base'],
  describe: describeStuckRollout,
}

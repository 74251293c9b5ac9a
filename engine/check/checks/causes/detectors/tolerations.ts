/**
 * Finds the tolerations that decide when a Pod leaves its node. By default, a Pod tolerates an unreachable node for five minutes, and is
 * replaced only then. So a Check that expects a replacement within two minutes of a node failure breaks, with the cause `slow-failover`.
 */

import { type KubeObject, keyOf } from '../../../../api/object.ts'
import { podTemplatePathOf } from '../../../../api/pod-template.ts'
import type { Toleration } from '../../../../api/types.generated.ts'
import { UNREACHABLE_TAINT } from '../../../../api/well-known-names.ts'
import { clusterNodes } from '../../../../diagnosis/lookup/cluster-state.ts'
import { tolerates } from '../../../../scheduler/tolerations.ts'
import { jsonListAt } from '../../../../std/json-value.ts'
import { fieldOf, nameOf, podField } from '../words/causes.ts'
import { type DetectedCause, detected, reasonsOfBoth } from '../words/detected-cause.ts'
import { isOnLostNode } from '../words/pods.ts'
import type { Outage } from './pod-losses.ts'

/** Returns the tolerations in the Pod template of a workload. Its Pods also have the ones that admission adds. */
const tolerationsIn = (workload: KubeObject): readonly Toleration[] =>
  jsonListAt(
    workload,
    ...(podTemplatePathOf(workload.kind) ?? []),
    'spec',
    'tolerations',
  ) as unknown as readonly Toleration[]

/**
 * Returns the tolerations with which the evicted Pod would have stayed: those of its workload, and one for each `NoExecute` taint of its
 * node.
 */
export function tolerationsToStay({ workload, last: { before, pod } }: Outage): readonly unknown[] {
  const taints = clusterNodes(before).find((node) => keyOf(node) === pod.spec.nodeName)?.spec?.taints ?? []
  const added = taints
    .filter(({ effect }) => effect === 'NoExecute')
    .map(({ key, effect }) => ({ key, operator: 'Exists', effect }))
  const kept = tolerationsIn(workload).filter(({ key }) => !added.some((one) => one.key === key))
  return [...kept, ...added]
}

const SHORT_TOLERATION_SECONDS = 30

const UNREACHABLE = { key: UNREACHABLE_TAINT, effect: 'NoExecute' } as const

const toleratesUnreachable = (toleration: Toleration): boolean => tolerates(toleration, UNREACHABLE)

/**
 * Returns the tolerations with which a Pod leaves an unreachable node after `SHORT_TOLERATION_SECONDS`. All others that match that taint
 * are dropped. That includes one without a key, with which the scheduler may put the replacement on the same node.
 */
const tolerationsToLeave = (workload: KubeObject): readonly Toleration[] => [
  ...tolerationsIn(workload).filter((one) => !toleratesUnreachable(one)),
  { key: UNREACHABLE_TAINT, operator: 'Exists', effect: 'NoExecute', tolerationSeconds: SHORT_TOLERATION_SECONDS },
]

/** Blames a toleration without `tolerationSeconds`, with which a Pod stays on its unreachable node for ever, and is never replaced. */
function endlessTolerationCause({ workload, last: { before, pod }, past }: Outage): DetectedCause | undefined {
  // A bare Pod, or one of a DaemonSet or a StatefulSet, is not replaced while its node is unreachable, whatever its tolerations are.
  if (['Pod', 'DaemonSet', 'StatefulSet'].includes(workload.kind) || !isOnLostNode(past.world, pod)) return undefined
  const toleration = pod.spec.tolerations?.find(toleratesUnreachable)
  if (!toleration || toleration.tolerationSeconds !== undefined) return undefined
  return detected(
    { type: 'endless-toleration', workload: nameOf(workload), tolerationsToLeave: tolerationsToLeave(workload) },
    podField(before, pod, 'tolerations'),
  )
}

/**
 * Blames the wait for a failed node, if the last Pod was lost with one. That wait is the `tolerationSeconds` of the Pod. A StatefulSet
 * gets a cause of its own, because it replaces no Pod until the old one is known to be gone.
 */
function slowFailoverCause({ workload, last, past }: Outage): DetectedCause | undefined {
  if (last.type !== 'node') return undefined
  // The node may have come back just before the deadline.
  const wasLost = past.writes.some(({ world }) => world.now > last.before.now && isOnLostNode(world, last.pod))
  if (!wasLost && !isOnLostNode(past.world, last.pod)) return undefined
  if (workload.kind === 'StatefulSet') return detected({ type: 'stateful-pod-on-lost-node' }, fieldOf(workload))
  const toleration = last.pod.spec.tolerations?.find(toleratesUnreachable)
  if (!toleration?.tolerationSeconds) return undefined
  return detected(
    {
      type: 'slow-failover',
      tolerationSeconds: toleration.tolerationSeconds,
      tolerationsToLeave: tolerationsToLeave(workload),
    },
    podField(last.before, last.pod, 'tolerations'),
  )
}

/**
 * For a missed deadline, combines the wait for a failed node with `cause`, which says why the loss of the Pod did harm.
 *
 * 1. If the Pod tolerates the node for ever, that becomes the cause.
 * 2. If there was no such wait, or there is no `cause`, nothing changes.
 * 3. If the condition requires no particular number of Pods, the wait alone is the cause.
 * 4. Otherwise `cause` stays, and gets the sentences and the edits of the wait too. The wait is told first, unless `cause` blames a field
 *    that ties the Pod to its node.
 */
export function withSlowFailover(outage: Outage, cause: DetectedCause | undefined): DetectedCause | undefined {
  const endless = outage.last.type === 'node' && endlessTolerationCause(outage)
  // The remedies that `cause` selects are kept, because even a prompt replacement may miss the deadline.
  if (endless) return { ...cause, ...endless }
  const slow = slowFailoverCause(outage)
  if (!cause || !slow) return cause
  // If the replacement may run only on the failed node, a shorter wait alone would not help. This decides only the order of the sentences.
  const isPinned = cause.field?.some((key) => ['nodeSelector', 'nodeAffinity', 'nodeName'].includes(String(key)))
  if (outage.needed === 0) return slow
  const both = { ...cause, ...reasonsOfBoth(cause, slow), edits: [...(cause.edits ?? []), ...(slow.edits ?? [])] }
  return isPinned ? both : { ...both, stated: [...slow.stated, ...cause.stated] }
}

/**
 * Predicates for active, terminal, ready and available Pods.
 *
 * Upstream: pkg/api/v1/pod/util.go, pkg/controller/controller_utils.go
 */

import type { KubeObject } from '../../../api/object.ts'
import type { Pod, PodCondition } from '../../../api/types.generated.ts'
import { MIRROR_POD_ANNOTATION } from '../../../api/well-known-names.ts'
import { instantOf, type Millis, seconds } from '../../../std/time.ts'

interface WithConditions<Condition> {
  readonly status?: { readonly conditions?: readonly Condition[] }
}

export const conditionOf = <Condition extends { readonly type: string }>(
  pod: WithConditions<Condition>,
  type: string,
): Condition | undefined => pod.status?.conditions?.find((condition) => condition.type === type)

export const isPodReady = (pod: WithConditions<Pick<PodCondition, 'type' | 'status'>>): boolean =>
  conditionOf(pod, 'Ready')?.status === 'True'

interface WithPhase {
  readonly status?: { readonly phase?: string }
}

export const isTerminalPhase = (phase: string | undefined): boolean => phase === 'Succeeded' || phase === 'Failed'

export const isPodTerminal = ({ status }: WithPhase): boolean => isTerminalPhase(status?.phase)

/** The UID by which the kubelet knows the Pod: the static Pod's UID for a mirror Pod, and otherwise `metadata.uid`. */
export const uidOnMachine = ({ metadata }: KubeObject): string =>
  metadata.annotations?.[MIRROR_POD_ANNOTATION] ?? metadata.uid

/** Whether the Pod counts as a replica. */
export const isPodActive = (pod: WithPhase & Pick<KubeObject, 'metadata'>): boolean =>
  pod.metadata.deletionTimestamp === undefined && !isPodTerminal(pod)

/** Marked for deletion and still running. */
export const isPodTerminating = (pod: Pod): boolean =>
  pod.metadata.deletionTimestamp !== undefined && !isPodTerminal(pod)

/** When the Pod became ready, if it is. */
export function readySince(pod: Pod): Millis | undefined {
  const ready = conditionOf(pod, 'Ready')
  if (ready?.status !== 'True' || !ready.lastTransitionTime) return undefined
  return instantOf(ready.lastTransitionTime)
}

/** The time until the Pod has been ready for `minReadySeconds`: 0 if it is available, undefined if it is not ready. */
export function availableIn(pod: Pod, minReadySeconds: number, now: Millis): Millis | undefined {
  if (!isPodReady(pod)) return undefined
  if (minReadySeconds === 0) return 0
  const since = readySince(pod)
  return since === undefined ? undefined : Math.max(0, since + seconds(minReadySeconds) + 1 - now)
}

/** The annotation that lists the defaults that a LimitRange gave the Pod. */
export const LIMIT_RANGER = 'kubernetes.io/limit-ranger'

/** A binding leaves no field manager for `spec.nodeName`; a client that writes the field does. */
export const hasOwnNodeName = ({ metadata }: Pod): boolean =>
  metadata.managedFields?.some(({ fieldsV1 }) => fieldsV1?.['f:spec']?.['f:nodeName']) ?? false

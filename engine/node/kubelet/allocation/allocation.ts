/**
 * Detects in-place resizes and reports their conditions. resize.ts performs them.
 *
 * Upstream: pkg/kubelet/allocation
 */

import type { Container, Pod, ResourceRequirements } from '../../../api/types.generated.ts'
import { type NodeContext, scheduleAfter } from '../../node-context.ts'
import type { StoredPod } from '../compact-pod.ts'
import { isEmpty, type PodRecord } from '../pod-record.ts'
import type { ConditionDraft } from '../status/pod-conditions.ts'

/** Whether any container's actual resources differ from its allocated resources. */
export const isResizing = ({ actuatedResources }: PodRecord): boolean => !isEmpty(actuatedResources)

const NO_RESOURCES: ResourceRequirements = {}

export const resourcesOf = ({ resources }: Container): ResourceRequirements => resources ?? NO_RESOURCES

/** The latest Pod from the API server, including a deferred resize. */
export const latestPodOf = (stored: StoredPod): Pod =>
  ('deferredResize' in stored && stored.deferredResize?.pod) || stored.pod

/** Retries the deferred resizes after a Pod has released its resources. */
export function retryDeferredResizes(ctx: NodeContext): void {
  const { podsAwaitingResize } = ctx.machine
  if (podsAwaitingResize.length === 0) return
  for (const pod of podsAwaitingResize) scheduleAfter(ctx, 0, { type: 'resize/retried', pod })
  ctx.machine = { ...ctx.machine, podsAwaitingResize: [] }
}

/** The PodResizePending or PodResizeInProgress condition, if either applies. */
export function resizeConditions(record: PodRecord): readonly ConditionDraft[] {
  const { deferredResize } = record
  if (deferredResize)
    return [
      {
        type: 'PodResizePending',
        status: 'True',
        reason: 'Deferred',
        message: deferredResize.failure.message,
        probed: true,
      },
    ]
  return isResizing(record) ? [{ type: 'PodResizeInProgress', status: 'True', probed: true }] : []
}

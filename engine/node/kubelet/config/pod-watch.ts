/** Dispatches the events of the kubelet's Pod watch. */

import type { Pod } from '../../../api/types.generated.ts'
import { MIRROR_POD_ANNOTATION } from '../../../api/well-known-names.ts'
import type { Change } from '../../../client/controller.ts'
import { getSorted } from '../../../std/sorted.ts'
import { type NodeContext, storeRecord } from '../../node-context.ts'
import { latestPodOf } from '../allocation/allocation.ts'
import { recordFrom } from '../compact-pod.ts'
import { handlePodAddition, handlePodRemoval, handlePodUpdate } from '../pod-handlers.ts'
import { isRelevantUpdate } from './relevant-change.ts'
import { onMirrorChange } from './static-pods.ts'

/** Filters out events for unscheduled Pods and echoes of the kubelet's own status updates. */
export function isRelevantToKubelets({ before, after }: Change): boolean {
  const old = before as Pod | undefined
  const pod = after as Pod | undefined
  if (!pod?.spec.nodeName && !old?.spec.nodeName) return false
  return !old || old.metadata.uid !== pod?.metadata.uid || isRelevantUpdate(old, pod)
}

export function onPodChange(ctx: NodeContext, { before, after }: Change): void {
  const pod = after as Pod | undefined
  const old = before as Pod | undefined
  if ((pod ?? old)?.metadata.annotations?.[MIRROR_POD_ANNOTATION]) {
    onMirrorChange(ctx, (pod ?? old)!)
    return
  }
  if (old && old.metadata.uid !== pod?.metadata.uid) handlePodRemoval(ctx, old)
  if (!pod || pod.spec.nodeName !== ctx.machine.name) return
  const kept = getSorted(ctx.machine.pods, pod.metadata.uid)
  if (!kept) storeRecord(ctx, handlePodAddition(ctx, pod))
  else if (isRelevantUpdate(latestPodOf(kept), pod)) storeRecord(ctx, handlePodUpdate(ctx, recordFrom(kept), pod))
}

/** Dispatches the events of the kubelet's Pod watch. */

import type { Pod } from '../../api/types.generated.ts'
import type { Change } from '../../client/controller.ts'
import { MIRROR } from '../../kinds/core/pod/pod-state.ts'
import { getSorted } from '../../std/sorted.ts'
import { keepRecord, type Turn } from '../turn.ts'
import { added, removed, updated } from './pod-changes.ts'
import { concernsUs } from './relevant-change.ts'
import { recordFrom } from './resting-pod.ts'
import { deliveredPod } from './size.ts'
import { onMirrorChange } from './static-pods.ts'

/** Filters out events for unscheduled Pods and echoes of the kubelet's own status updates. */
export function isNewsToKubelets({ before, after }: Change): boolean {
  const old = before as Pod | undefined
  const pod = after as Pod | undefined
  if (!(pod ?? old)?.spec.nodeName) return false
  return !old || old.metadata.uid !== pod?.metadata.uid || concernsUs(old, pod)
}

export function onPodChange(turn: Turn, { before, after }: Change): void {
  const pod = after as Pod | undefined
  const old = before as Pod | undefined
  if ((pod ?? old)?.metadata.annotations?.[MIRROR]) {
    onMirrorChange(turn, (pod ?? old)!)
    return
  }
  if (old && old.metadata.uid !== pod?.metadata.uid) removed(turn, old)
  if (!pod || pod.spec.nodeName !== turn.machine.name) return
  const kept = getSorted(turn.machine.pods, pod.metadata.uid)
  if (!kept) keepRecord(turn, added(turn, pod))
  else if (concernsUs(deliveredPod(kept), pod)) keepRecord(turn, updated(turn, recordFrom(kept), pod))
}

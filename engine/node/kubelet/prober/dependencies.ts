/**
 * Tells whether a container is unready because it cannot reach a network dependency. This applies only to a stand-in,
 * which is a generic program that runs in place of an image that kubefold has no model of. The user lists its
 * dependencies under `needs` in the image settings.
 */
import { latestContainer, processById } from '../../runtime/cri.ts'
import type { PodRecord } from '../pod-record.ts'

/** The dependency that the container cannot reach, with the cause; '' if there is none. */
export function unmetNeedOf({ runtime, processes }: PodRecord, name: string): string {
  const container = latestContainer(runtime, name)
  return (container?.standIn && processById(processes, container.id)?.unmetNeed) || ''
}

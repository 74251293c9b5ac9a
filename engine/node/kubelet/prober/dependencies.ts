/**
 * A stand-in is a generic program that simulates an unknown image. It is not ready while it cannot reach a dependency
 * that its `needs` setting lists, with or without a readiness probe.
 */
import { latestContainer, processById } from '../../runtime/cri.ts'
import type { PodRecord } from '../pod-record.ts'

/** The dependency that the container cannot reach, with the cause; '' if there is none. */
export function unmetNeedOf({ runtime, processes }: PodRecord, name: string): string {
  const container = latestContainer(runtime, name)
  return (container?.standIn && processById(processes, container.id)?.unmetNeed) || ''
}

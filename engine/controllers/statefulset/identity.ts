/**
 * The stable identity of StatefulSet Pods: ordinals and names such as `db-0`.
 *
 * Upstream: pkg/controller/statefulset/stateful_set_utils.go
 */
import type { Pod, StatefulSet } from '../../api/types.generated.ts'

const ORDINAL_SUFFIX = /-(\d+)$/

/** Undefined if the Pod's name does not belong to the set. */
export function ordinalOf({ metadata }: StatefulSet, pod: Pod): number | undefined {
  const { name } = pod.metadata
  const [end, number] = ORDINAL_SUFFIX.exec(name) ?? []
  return end !== undefined && name.slice(0, -end.length) === metadata.name ? Number(number) : undefined
}

export const startOrdinal = ({ spec }: StatefulSet): number => spec.ordinals?.start ?? 0

export const isOrdinalInRange = (set: StatefulSet, ordinal: number): boolean =>
  ordinal >= startOrdinal(set) && ordinal < startOrdinal(set) + (set.spec.replicas ?? 1)

export const podName = ({ metadata }: StatefulSet, ordinal: number): string => `${metadata.name}-${ordinal}`

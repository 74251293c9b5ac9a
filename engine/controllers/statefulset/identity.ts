/**
 * The Pods of a StatefulSet have numbers, and with them names that stay: `db-0` is `db-0` again after it was replaced, on whatever node it runs.
 *
 * Upstream: pkg/controller/statefulset/stateful_set_utils.go
 */
import type { Pod, StatefulSet } from '../../api/types.generated.ts'

const NUMBER = /-(\d+)$/

/** The number of a Pod; undefined when its name is none of the set's. */
export function ordinalOf({ metadata }: StatefulSet, pod: Pod): number | undefined {
  const { name } = pod.metadata
  const [end, number] = NUMBER.exec(name) ?? []
  return end !== undefined && name.slice(0, -end.length) === metadata.name ? Number(number) : undefined
}

export const startOf = ({ spec }: StatefulSet): number => spec.ordinals?.start ?? 0

/** Whether the set wants a Pod of this number. */
export const isInRange = (set: StatefulSet, ordinal: number): boolean =>
  ordinal >= startOf(set) && ordinal < startOf(set) + (set.spec.replicas ?? 1)

export const podName = ({ metadata }: StatefulSet, ordinal: number): string => `${metadata.name}-${ordinal}`

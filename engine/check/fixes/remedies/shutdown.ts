/** The time that a workload's Pods have to shut down. */
import { type FieldChange, setField } from '../../model/remedy.ts'
import type { Workload } from '../../model/workload.ts'

export const DEFAULT_GRACE_SECONDS = 30

export const gracePeriodOf = ({ spec }: Workload): number =>
  Number(spec.terminationGracePeriodSeconds ?? DEFAULT_GRACE_SECONDS)

export const longestSleepOf = ({ spec }: Workload): number =>
  Math.max(0, ...spec.containers.map(({ lifecycle }) => Number(lifecycle?.preStop?.sleep?.seconds ?? 0)))

export const setGracePeriod = ({ manifest, specPath }: Workload, seconds: number): FieldChange =>
  setField(manifest, [...specPath, 'terminationGracePeriodSeconds'], seconds)

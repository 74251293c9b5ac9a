/** The time that a workload's Pods have to shut down. */

import { preStopSleepSeconds } from '../../../kinds/core/pod/lifecycle.ts'
import { type FieldChange, setField } from '../../model/applications/remedy.ts'
import type { Workload } from '../../model/objects/workload.ts'

export const longestSleepOf = ({ spec }: Workload): number => Math.max(0, ...spec.containers.map(preStopSleepSeconds))

export const setGracePeriod = ({ manifest, specPath }: Workload, seconds: number): FieldChange =>
  setField(manifest, [...specPath, 'terminationGracePeriodSeconds'], seconds)

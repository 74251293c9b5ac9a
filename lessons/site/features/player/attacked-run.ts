/** A run with the faults that a reader could add to it. */

import type { Playback, PossibleFault } from '#engine/check/checks/playback/play.ts'
import type { RecordedRun } from '#engine/check/model/runs/recorded-run.ts'
import { FAULT_DEFINITIONS } from '#engine/search/faults/definitions.ts'
import type { TargetType } from '#engine/search/faults/fault.ts'
import type { Millis } from '#engine/std/time.ts'

export type OfferedFault = PossibleFault & { readonly targetType: TargetType }

export interface AttackedRun {
  readonly run: RecordedRun
  /** For each frame of the period in which faults may start. */
  readonly offers: readonly (readonly OfferedFault[])[]
}

export function attackedRunOf({ untried: run, faultsAt }: Playback, period: Millis): AttackedRun {
  const offersAt = (frame: number): readonly OfferedFault[] =>
    faultsAt(frame).map((one) => ({ ...one, targetType: FAULT_DEFINITIONS[one.fault].targetType }))
  return { run, offers: run.frames.times.filter((time) => time <= period).map((_time, frame) => offersAt(frame)) }
}

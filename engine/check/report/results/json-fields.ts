/** Converts the values that occur in several parts of the JSON report. */

import type { Millis } from '../../../std/time.ts'
import type { PACKAGED_LINE, Place } from '../../model/findings/finding.ts'
import type { AssumedSubjects } from './rests-on.ts'

export type PlaceJson = Omit<Place, typeof PACKAGED_LINE>

/** Changes only the type: the symbol key of a place is dropped when the JSON is written. */
export const placeJson = (place: Place): PlaceJson => place

export const inSeconds = (time: Millis | undefined): number | null => (time === undefined ? null : time / 1000)

export interface RestsOnJson {
  /** For an expectation or a scenario that has passed, the assumptions on which that result depends, grouped by `topic`. */
  restsOn?: readonly AssumedSubjects[]
}

export const restsOnJson = (restsOn: readonly AssumedSubjects[]): RestsOnJson => (restsOn.length > 0 ? { restsOn } : {})

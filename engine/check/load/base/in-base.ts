/** Rewrites places so that they name the files of the old revision. */

import type { Application } from '../../model/applications/application.ts'
import type { Place } from '../../model/findings/finding.ts'
import type { SourceBase } from '../../model/results/base.ts'
import { withPlaces } from '../files/positions.ts'

/** Rewrites a source location so that it names the file of the old revision. */
export const placeInBase = ({ reportedName }: SourceBase, place: Place): Place => ({
  ...place,
  file: reportedName(place.file),
  pathInChange: place.file,
})

/** Returns the application with all its source locations rewritten by `placeInBase`. */
export function inBase(base: SourceBase, application: Application): Application {
  const mark = (place: Place): Place => placeInBase(base, place)
  const { delivery } = application
  const render = delivery?.render
  return {
    ...application,
    ...withPlaces(application, mark),
    ...(render && { delivery: { ...delivery, render: (...release) => withPlaces(render(...release), mark) } }),
  }
}

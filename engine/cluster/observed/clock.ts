/** The moment of an observation. */

import type { KubeObject } from '../../api/object.ts'
import { jsonListAt, jsonTextAt } from '../../std/json-value.ts'
import { instantOf, type Millis } from '../../std/time.ts'
import type { Observation } from './observation.ts'

/** These are never in the future, unlike a deletionTimestamp. */
const pastTimesIn = (object: KubeObject): readonly string[] => [
  jsonTextAt(object, 'metadata', 'creationTimestamp'),
  jsonTextAt(object, 'lastTimestamp'),
  jsonTextAt(object, 'series', 'lastObservedTime'),
  jsonTextAt(object, 'spec', 'renewTime'),
  ...jsonListAt(object, 'status', 'conditions').flatMap((condition) => [
    jsonTextAt(condition, 'lastTransitionTime'),
    jsonTextAt(condition, 'lastHeartbeatTime'),
  ]),
  ...jsonListAt(object, 'status', 'containerStatuses').map((status) =>
    jsonTextAt(status, 'lastState', 'terminated', 'finishedAt'),
  ),
]

/** The time of reading, or the latest time that the objects mention if that is later, as it is if the user's clock is slow. */
export function momentOf({ objects, readAt = '' }: Observation): Millis {
  let latest = instantOf(readAt) ?? -Infinity
  // The controller of a custom resource may write its times in any format and time zone.
  for (const { object } of objects)
    for (const time of pastTimesIn(object)) if (time) latest = Math.max(latest, instantOf(time) ?? latest)
  return Number.isFinite(latest) ? latest : 0
}

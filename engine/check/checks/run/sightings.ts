/** Counts the objects that the conditions of one expectation examine during a run. */

import type { KubeObject } from '../../../api/object.ts'
import type { ConditionValue } from '../../../conditions/evaluate.ts'
import type { CelCondition } from '../../../conditions/expression.ts'
import type { Snapshot } from '../../../conditions/functions/objects.ts'
import { objectsSeenBy } from '../../../conditions/seen-objects.ts'
import { SCHEDULED_TIMESTAMP } from '../../../kinds/batch/cronjob/annotations.ts'
import { groupBy } from '../../../std/group-by.ts'
import type { SeenCount } from '../../model/results/check-result.ts'

export interface Sightings {
  /** By UID. */
  readonly objects: Map<string, KubeObject>
  /** A condition returns the same value until something changes that it reads. */
  readonly lastValues: Map<CelCondition, ConditionValue>
}

export const noSightings = (): Sightings => ({ objects: new Map(), lastValues: new Map() })

export function addSightings(
  { objects, lastValues }: Sightings,
  condition: CelCondition,
  value: ConditionValue,
  snapshot: Snapshot,
): void {
  lastValues.set(condition, value)
  for (const object of objectsSeenBy(condition, snapshot)) objects.set(object.metadata.uid, object)
}

export function seenCountsOf({ objects }: Sightings): readonly SeenCount[] {
  const seen = [...objects.values()]
  const schedules = new Set(seen.flatMap(({ metadata }) => metadata.annotations?.[SCHEDULED_TIMESTAMP] ?? []))
  const counts = [...groupBy(seen, ({ kind }) => kind)].map(([kind, { length }]) => ({ kind, count: length }))
  return schedules.size > 0 ? [...counts, { kind: 'schedule', count: schedules.size }] : counts
}

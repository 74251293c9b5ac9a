/** Decides whether a message of a sequence, or a rule of a control loop, applies. */
import { failingPaths, isSubject, valueAt } from '#engine/grading/selection.ts'
import { jsonEquals } from '#engine/std/json-value.ts'
import { unmetConditions } from '../../file/conditions.ts'
import type { Conditions, Reading } from '../../file/figure.ts'
import type { Trigger } from '../../file/sequence-and-loop-schema.ts'
import type { Measures } from '../../protocol.ts'
import type { Occurrence } from './occurrences.ts'

export const isSetAndMet = (measures: Measures, conditions: Conditions | undefined): boolean =>
  conditions !== undefined && unmetConditions(measures, conditions).length === 0

/** A change must make `where` true or alter the value at `path`, if either is given. */
function concerns({ name, where, path, ...subject }: Reading, { resource, object, before }: Occurrence): boolean {
  if (!object) return true
  if (resource !== undefined && resource !== subject.resource) return false
  if (!isSubject(object, { ...subject, ...(name !== undefined && { name }) })) return false
  if (failingPaths(object, where).length > 0) return false
  if (!before || failingPaths(before, where).length > 0) return true
  if (path === undefined) return Object.keys(where).length === 0
  return !jsonEquals(valueAt(before, path), valueAt(object, path))
}

export const isTriggeredBy = ({ on, object, container, client }: Trigger, occurrence: Occurrence): boolean =>
  on === occurrence.type &&
  (container === undefined || container === occurrence.container) &&
  (client === undefined || client === occurrence.client) &&
  concerns(object, occurrence)

/** Spells the root of a diagnosis in the same way for every command. */

import { type FieldPath, pathText } from '../../../api/pod-template.ts'
import type { NamedCause } from './finding.ts'

/**
 * @param type For the cause of an outage, what `publicTypeOf` calls it.
 * @param object The title of the object to change.
 */
export const namedCause = (type: string, object: string | undefined, field: FieldPath = []): NamedCause => ({
  type,
  ...(object !== undefined && { object }),
  ...(field.length > 0 && { field: pathText(field) }),
})

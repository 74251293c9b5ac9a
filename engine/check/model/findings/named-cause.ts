/** Builds the short form of a root cause that all commands share: its type, and the object and the field to change. */

import { type FieldPath, pathText } from '../../../api/pod-template.ts'
import type { NamedCause } from './finding.ts'

/**
 * @param type The published name of the cause. For the cause of an outage, `publicTypeOf` gives it.
 * @param object The object to change, such as `Deployment shop/web`.
 */
export const namedCause = (type: string, object: string | undefined, field: FieldPath = []): NamedCause => ({
  type,
  ...(object !== undefined && { object }),
  ...(field.length > 0 && { field: pathText(field) }),
})

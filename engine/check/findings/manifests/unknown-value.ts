/** The rule `unknown-value`. */
import type { ApiError } from '../../model/findings/api-error.ts'
import type { Rule } from '../rule.ts'
import { NEWER_OPERATOR_FIX, validatedAgainst } from './schema-wording.ts'

export interface UnknownValueCause {
  readonly type: 'not-in-enum'
  readonly error: ApiError
  /** Where the schema comes from. */
  readonly origin: string
}

export const unknownValueRule: Rule<UnknownValueCause> = {
  name: 'unknown-value',
  severity: 'warning',
  description: 'A custom resource has a value that the enum of its schema does not list.',
  why: 'The API server rejects the object, unless your operator is newer than the schema that kubefold used.',
  fix: "Use one of the listed values, or add the CRD of your operator's version to cluster.crds in kubefold.yaml.",
  describe: ({ error, origin }) => ({
    message: error.text,
    because: [validatedAgainst(origin)],
    fix: NEWER_OPERATOR_FIX,
  }),
}

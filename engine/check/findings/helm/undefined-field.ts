/** The rule `undefined-field`: a template of a chart reads a field that cannot exist. */
import type { FindingText, Rule } from '../rule.ts'
import { quote } from '../wording.ts'

/** `expression` is the chain of fields as the template writes it: `.Release.name`. */
export type UndefinedFieldCause = { readonly expression: string } & (
  | {
      readonly type: 'not-in-built-in'
      readonly field: string
      /** `$` for the root context, or one of its fields, such as `.Release`. */
      readonly owner: string
      /** The expression that was probably meant. */
      readonly meant: string | undefined
    }
  | { readonly type: 'not-root-context' }
  | { readonly type: 'wrong-argument'; readonly callee: string; readonly needsDict: boolean }
  /** values.yaml lacks the key, and no template reads the similar key `meant`, which it has. */
  | { readonly type: 'misspelt-key'; readonly meant: string }
)

function describeUndefinedField(cause: UndefinedFieldCause): FindingText {
  const { expression } = cause
  switch (cause.type) {
    case 'not-in-built-in': {
      const isRoot = cause.owner === '$'
      const otherwise = isRoot ? 'Read a value through .Values, or remove the reference.' : 'Remove the reference.'
      return {
        message: `${expression} is never set: ${isRoot ? "Helm's root context" : cause.owner} has no field ${quote(cause.field)}`,
        fix: cause.meant ? `Did you mean ${cause.meant}?` : otherwise,
      }
    }
    case 'not-root-context':
      return {
        message: `${expression} is read from something other than Helm's root context, so it fails when this line is rendered`,
        fix: 'Inside "with" and "range", the dot is the current value. Start from $, which is the root context.',
      }
    case 'wrong-argument':
      return {
        message: `the template ${quote(cause.callee)} reads ${expression}, which the argument of this call does not have`,
        fix: cause.needsDict
          ? 'Pass a dict with the keys that the template reads.'
          : 'Pass the root context. Inside "with" and "range", that is $ and not the dot.',
      }
    case 'misspelt-key':
      return {
        message: `${expression} is not in values.yaml, which has ${cause.meant} instead, and no template reads that`,
        fix: 'Use the same key in the template and in values.yaml.',
      }
  }
}

export const undefinedFieldRule: Rule<UndefinedFieldCause> = {
  name: 'undefined-field',
  severity: 'warning',
  description: 'A template of a chart reads a field that does not exist.',
  why: 'If .Values.a is missing, Helm prints nothing for it, and fails if the template reads .Values.a.b. kubefold looks at every branch of the template, including those that your values do not reach.',
  fix: 'Correct the name. Read a value as .Values.NAME, or as $.Values.NAME inside a "with" or "range" block.',
  describe: describeUndefinedField,
}

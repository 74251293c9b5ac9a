/** The rule `invalid-config`: kubefold.yaml cannot be parsed, has a wrong field, or names a path that cannot be read. */

import { YAML_FIXES, type YamlMistake } from '../../../std/yaml/explain.ts'
import type { FindingText, Rule } from '../rule.ts'
import { describeInvalidField, dottedFieldPath, type InvalidField } from './invalid-field.ts'
import { describeTrafficMistake, type MisusedTrafficField } from './invalid-traffic.ts'

export type InvalidConfigCause =
  | InvalidField
  | { readonly type: 'invalid-yaml'; readonly parserError: string; readonly mistake: YamlMistake }
  | { readonly type: 'several-documents' }
  | ({ readonly type: 'misused-traffic-field' } & MisusedTrafficField)
  /** `refusal` is the reason why the path may not be read. It is undefined if the path does not exist. */
  | {
      readonly type: 'unreadable-path'
      readonly field: readonly string[]
      readonly path: string
      readonly refusal: string | undefined
    }

function describeInvalidConfig(cause: InvalidConfigCause): FindingText {
  switch (cause.type) {
    case 'invalid-field':
      return describeInvalidField(cause)
    case 'invalid-yaml':
      return { message: `invalid YAML: ${cause.parserError}`, fix: YAML_FIXES[cause.mistake] }
    case 'several-documents':
      return { message: 'a Config is a single YAML document', fix: 'Merge or remove this document.' }
    case 'misused-traffic-field':
      return describeTrafficMistake(cause)
    case 'unreadable-path':
      return {
        message: `${dottedFieldPath(cause.field)}: "${cause.path}" ${cause.refusal ?? 'does not exist'}`,
        fix: 'Correct the path. It is relative to the folder of this file.',
      }
  }
}

export const invalidConfigRule: Rule<InvalidConfigCause> = {
  name: 'invalid-config',
  severity: 'error',
  description: 'kubefold.yaml is invalid.',
  why: 'kubefold cannot tell which cluster and which settings you meant.',
  fix: 'Correct the field that the message names.',
  describe: describeInvalidConfig,
}

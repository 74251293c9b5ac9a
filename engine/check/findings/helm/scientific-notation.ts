/** The rule `scientific-notation`. Its text never has the number, which may be a secret. */

import { type FieldPath, pathText } from '../../model/objects/identity.ts'
import type { FindingText, Rule } from '../rule.ts'
import { joinNames } from '../wording.ts'

export interface ScientificNotationCause {
  readonly type: 'integer-printed-as-float'
  /** The first field that has such a number. */
  readonly field: FieldPath
  /** The paths of the values that equal a number that is printed in this way, in any object of the chart. */
  readonly values: readonly FieldPath[]
}

const describeScientificNotation = ({ field, values }: ScientificNotationCause): FindingText => ({
  message: `${pathText(field)} has an integer in scientific notation, which a program that expects an integer cannot parse`,
  because: [
    'Helm reads the numbers of a values file as floats, and prints those of a million or more like 1e+06.',
    `Values with such a number: ${joinNames(values.map(pathText))}.`,
  ],
  fix: 'Pipe the value to int64 or toJson in the template, or quote it in the values file.',
})

export const scientificNotationRule: Rule<ScientificNotationCause> = {
  name: 'scientific-notation',
  severity: 'warning',
  description:
    "A template prints a large integer from the chart's values in scientific notation, such as 1.048576e+06.",
  why: 'The API server accepts the text, but a program that expects an integer refuses or misreads it.',
  fix: 'Pipe the value to int64 or toJson, or quote it in the values file.',
  describe: describeScientificNotation,
}

/** The rule `values-not-known`. */
import type { FindingText, Rule } from '../rule.ts'

export interface ValuesNotKnownCause {
  readonly type: 'fails-without-values'
  /** The title of the HelmRelease. */
  readonly helmRelease: string
  /** The message of the finding that this note replaces, which can be of any rule. */
  readonly failure: string
}

const describeUnknownValues = ({ helmRelease, failure }: ValuesNotKnownCause): FindingText => ({
  message: `${helmRelease} was not rendered, because some of its values are encrypted or not in the input: ${failure}`,
  gap: {
    reason: 'the values of a release are not known',
    remedy: 'add dummy values to "variables", or a file with them to cluster.assume',
  },
})

export const valuesNotKnownRule: Rule<ValuesNotKnownCause> = {
  name: 'values-not-known',
  severity: 'note',
  description: 'A HelmRelease was not rendered, because some of its values are encrypted or not in the input.',
  why: 'The chart fails without these values, so its objects were not checked.',
  fix: 'In kubefold.yaml, give dummy values under "variables", or list a file with a dummy Secret or ConfigMap under cluster.assume.',
  describe: describeUnknownValues,
}

/** The rule `unused-values`. */
import type { FindingText, Rule } from '../rule.ts'

export type UnusedValuesCause =
  /** `hasValues`: the flags include `--values` or `--set`. Otherwise they only describe the release. */
  | { readonly type: 'flags-without-chart'; readonly hasValues: boolean }
  /** The Argo CD Application with this title has both `helm.values` and `helm.valuesObject`. */
  | { readonly type: 'replaced-by-values-object'; readonly application: string }

function describeUnusedValues(cause: UnusedValuesCause): FindingText {
  if (cause.type === 'replaced-by-values-object')
    return {
      message: `${cause.application}: Argo CD ignores helm.values, because helm.valuesObject is set`,
      fix: 'Move the values to valuesObject.',
    }
  const flags = cause.hasValues ? '--values and --set' : '--release and --api-versions'
  return {
    message: `${flags} have no effect, because no Helm chart was checked`,
    fix: 'Name the folder of a chart, or remove the flags.',
  }
}

export const unusedValuesRule: Rule<UnusedValuesCause> = {
  name: 'unused-values',
  severity: 'warning',
  description: 'You give Helm values, or flags for Helm, that are not used for any chart.',
  why: 'Flags such as --values have no effect if no chart is checked. Argo CD ignores helm.values if helm.valuesObject is set.',
  fix: 'Name the folder of a chart, or remove the flags. In an Application, move the values to valuesObject.',
  describe: describeUnusedValues,
}

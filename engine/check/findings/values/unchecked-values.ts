/**
 * The rule `unchecked-values`: the input has a values file for a Helm chart, and the chart was never rendered with it.
 */
import { pathArgument } from '../../../std/shell-word.ts'
import type { FindingText, Rule } from '../rule.ts'

export interface UncheckedValuesCause {
  readonly type: 'values-file-not-used'
  readonly file: string
  readonly chart: string
  /** Set if the Config has `sources`: both paths, relative to its folder. */
  readonly inConfig?: { readonly file: string; readonly chart: string }
}

export const UNCHECKED_VALUES_REASON = 'Helm values that no check used'

/** A path as a value inside `{…}` or `[…]` in YAML. It is quoted unless it is as plain as `charts/web`. */
const flowScalar = (text: string): string => (/^[\w./][\w./-]*$/.test(text) ? text : JSON.stringify(text))

/** The command or the entry of the Config that checks the chart with the file. */
export function valuesRemedy({ file, chart, inConfig }: UncheckedValuesCause): string {
  if (!inConfig) return `run kubefold check ${pathArgument(chart)} --values ${pathArgument(file)}`
  return `add {chart: ${flowScalar(inConfig.chart)}, values: [${flowScalar(inConfig.file)}]} to sources in kubefold.yaml`
}

const describeUncheckedValues = (cause: UncheckedValuesCause): FindingText => ({
  message: `${cause.file} holds values for the chart ${cause.chart}, and no check used it`,
  gap: { reason: UNCHECKED_VALUES_REASON, remedy: valuesRemedy(cause) },
  fix: `If it is deployed, ${valuesRemedy(cause)}. Otherwise exclude it.`,
})

export const uncheckedValuesRule: Rule<UncheckedValuesCause> = {
  name: 'unchecked-values',
  severity: 'note',
  description: 'A values file belongs to one of your charts, but the chart was not checked with it.',
  why: 'The chart was checked with other values, so the result says nothing about a release that is installed with this file.',
  fix: 'Pass the file with --values, or list it under "sources" in kubefold.yaml. Exclude a file that is not deployed.',
  describe: describeUncheckedValues,
}

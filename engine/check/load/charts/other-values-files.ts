/**
 * Tells which files in a chart's folder a release does not depend on.
 *
 * Many charts keep the values of all environments beside them, such as `values-prod.yaml` and `values-staging.yaml`. Helm gives those
 * files to the templates only through `.Files`. If nothing uses that, an edit to the values of one environment cannot change the release
 * of another, and `--base` need not check it.
 */
import { catchTemplateOrLimitError, isTemplateError } from '../../../lang/go-template/errors.ts'
import { toJson, type ValueMap } from '../../../lang/go-template/values.ts'
import { memoize } from '../../../std/cache.ts'
import { stringifyJson } from '../../../std/int64.ts'
import type { ReadChart } from './chart-cache.ts'
import type { ChartFiles } from './chart-files.ts'

const READ_BY_HELM = /^(?:templates|crds|charts)\/|^(?:Chart|values|requirements)\.yaml$/

/** Whether the file is YAML that Helm itself does not read. `name` is its path within the chart. */
export const isOtherValuesFile = (name: string): boolean => /\.ya?ml$/.test(name) && !READ_BY_HELM.test(name)

/** `.Files.Get "a"`, `index $ "Files"`, or a function that prints the whole context, as in `toJson $`. */
const USES_FILES = /\.Files\b|["`]Files\\?["`]|\bto\w+ +\$ *[|)}-]|\$ *\| *to[A-Z]/

/** Whether a template of the chart may read its other values files. One in a dependency that is not fetched may do anything. */
export const mayReadOtherValuesFiles: (chart: ReadChart) => boolean = memoize((chart: ReadChart): boolean => {
  const parsed = catchTemplateOrLimitError(chart.parsed)
  if (isTemplateError(parsed) || parsed.unfetched.size > 0) return true
  return [...chart.files].some(([name, { text }]) => READ_BY_HELM.test(name) && USES_FILES.test(text))
})

const withoutOtherValuesFiles = memoize(
  ({ files }: ReadChart): ChartFiles => new Map([...files].filter(([name]) => !isOtherValuesFile(name))),
)

/** The files of the chart that a release with these values may depend on. A value can read files too, if the chart passes it to `tpl`. */
export function filesOfRelease(chart: ReadChart, values: ValueMap): ChartFiles {
  const mayReadAll = mayReadOtherValuesFiles(chart) || USES_FILES.test(stringifyJson(toJson(values)))
  return mayReadAll ? chart.files : withoutOtherValuesFiles(chart)
}

/**
 * Leaves out of the inputs of a Helm release what its templates cannot read, so that `--base` does not take a change of that for a change
 * of the release. It judges by the text of the chart and of the values, which are templates too if the chart passes them to `tpl`.
 *
 * - Many charts keep the values of all environments beside them, such as `values-prod.yaml` and `values-staging.yaml`. Helm gives those
 *   files to the templates only through `.Files`. It also stores them in the release, so they do count in a chart that may get too large.
 * - The custom APIs of a cluster depend on all its other applications. Templates get them only through `.Capabilities`.
 */
import { catchTemplateOrLimitError, isTemplateError } from '../../../lang/go-template/errors.ts'
import { toJson, type ValueMap } from '../../../lang/go-template/values.ts'
import { memoize, memoizeByText } from '../../../std/cache.ts'
import { stringifyJson } from '../../../std/int64.ts'
import { sum } from '../../../std/lists.ts'
import type { Release } from '../../model/applications/helm-release.ts'
import type { ReadChart } from './chart-cache.ts'
import type { ChartFiles } from './chart-files.ts'
import { mayPrintContext } from './prints-context.ts'

const READ_BY_HELM = /^(?:templates|crds|charts)\/|^(?:Chart|values|requirements)\.yaml$/

/** Whether the file is YAML that Helm itself does not read. `name` is its path within the chart. */
export const isOtherValuesFile = (name: string): boolean => /\.ya?ml$/.test(name) && !READ_BY_HELM.test(name)

/** `.Files.Get "a"` or `index $ "Files"`. In a values file, the quotes may be escaped. */
const NAMES_FILES = /\.Files\b|["`]Files\\?["`]/

const NAMES_API_VERSIONS = /Capabilities(?!\.(?:Kube|Helm)Version)/

/** Each text is examined for files and for APIs, and many charts have the same helpers. */
const printsContext = memoizeByText(mayPrintContext)

const mayReadFiles = (text: string): boolean => NAMES_FILES.test(text) || printsContext(text)

const mayReadApiVersions = (text: string): boolean => NAMES_API_VERSIONS.test(text) || printsContext(text)

/** The values as JSON. */
export const textOfValues = memoize((values: ValueMap): string => stringifyJson(toJson(values)))

/** Undoes JSON's escapes of quotes and line breaks, so that the templates in the values can be parsed. */
const templatesInValues = memoize((values: ValueMap): string =>
  textOfValues(values).replaceAll('\\"', '"').replaceAll('\\n', '\n'),
)

/**
 * The Secret of a release holds 1 MiB (see `helm/release-size.ts`). Files or values below this size can tip it over that limit only if the
 * rendered objects already take most of it. `--base` overlooks that, as `docs/changes.md` says.
 */
const SMALL_TEXT_LENGTH = 250_000

const isLarge = ({ files }: ReadChart): boolean =>
  sum([...files.values()].map(({ text, binary }) => binary?.length ?? text.length)) > SMALL_TEXT_LENGTH

/** Whether the other values files of the chart may affect a release. A template in a dependency that is not fetched may do anything. */
export const mayDependOnOtherValuesFiles: (chart: ReadChart) => boolean = memoize((chart: ReadChart): boolean => {
  if (isLarge(chart)) return true
  const parsed = catchTemplateOrLimitError(chart.parsed)
  if (isTemplateError(parsed) || parsed.unfetched.size > 0) return true
  return [...chart.files].some(([name, { text }]) => READ_BY_HELM.test(name) && mayReadFiles(text))
})

const withoutOtherValuesFiles = memoize(
  ({ files }: ReadChart): ChartFiles => new Map([...files].filter(([name]) => !isOtherValuesFile(name))),
)

/** The files of the chart that a release with these values may depend on. */
export function filesOfRelease(chart: ReadChart, values: ValueMap): ChartFiles {
  const text = templatesInValues(values)
  const mayDependOnAll = mayDependOnOtherValuesFiles(chart) || text.length > SMALL_TEXT_LENGTH || mayReadFiles(text)
  return mayDependOnAll ? chart.files : withoutOtherValuesFiles(chart)
}

const filesMayReadApiVersions = memoize((files: ChartFiles): boolean =>
  [...files.values()].some(({ text }) => mayReadApiVersions(text)),
)

/** Turns `currentApiVersions` into `apiVersions`. */
export function withApiVersionsFor(chart: ReadChart, values: ValueMap, requested: Release): Release {
  const { currentApiVersions, ...release } = requested
  if (!currentApiVersions) return requested
  const mayRead =
    filesMayReadApiVersions(filesOfRelease(chart, values)) || mayReadApiVersions(templatesInValues(values))
  return { ...release, apiVersions: mayRead ? currentApiVersions() : [] }
}

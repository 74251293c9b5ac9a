/**
 * Decides which values of a Helm release can end up in a Secret. It follows each value through the templates without rendering them, so
 * it also works for a chart that fails, and for a value that is hashed or encoded on its way.
 *
 * The `target` of a use is the field of a manifest to which the value is written, if the analysis can tell.
 */
import { allCharts, type Chart } from '../../../helm/chart/chart.ts'
import { isPartial } from '../../../helm/chart/render.ts'
import { toJson } from '../../../lang/go-template/values.ts'
import { memoize } from '../../../std/cache.ts'
import { isMisspelling } from '../../../std/similar-name.ts'
import type { ChartInput } from '../../model/objects/secrets.ts'
import { ANY_KEY, type ValueUse } from '../template-analysis/use.ts'
import { analyzeChart } from '../template-analysis/uses.ts'
import { type ScalarAtPath, scalarsIn } from './scalars.ts'
import { entryOfScalar, holdsSecret, type SecretEntry, secretDataIn } from './secret-data.ts'

/** Where the values of some input go. A value that is in neither list, such as one under a misspelt key, is not quoted. */
export interface ValueDestinations {
  readonly secret: readonly SecretEntry[]
  /** The values that are used, but not in a Secret. */
  readonly public: readonly string[]
}

const defaultsOf = memoize((chart: Chart): readonly ScalarAtPath[] => [
  ...scalarsIn(toJson(chart.values)),
  ...chart.subcharts.flatMap((subchart) => {
    const { name } = subchart.metadata
    const aliases = (chart.metadata.dependencies ?? []).flatMap(
      (dependency) => (dependency.name === name && dependency.alias) || [],
    )
    return [name, ...aliases].flatMap((key) =>
      defaultsOf(subchart).map(({ path, text }) => ({ path: path[0] === 'global' ? path : [key, ...path], text })),
    )
  }),
])

export const defaultKeysOf = (chart: Chart): readonly string[] => defaultsOf(chart).flatMap(({ path }) => path)

export const userValuesOf = ({ values }: ChartInput): readonly ScalarAtPath[] => scalarsIn(toJson(values))

export const allValuesOf = (input: ChartInput): readonly ScalarAtPath[] => [
  ...userValuesOf(input),
  ...defaultsOf(input.chart),
]

const writesValue = ({ usage }: ValueUse): boolean => ['printed', 'whole', 'required'].includes(usage.type)

/** The error of a `range` over a scalar has that scalar. */
const mayPrintValue = (use: ValueUse): boolean => writesValue(use) || use.usage.type === 'ranged'

/** Whether the use reads the value at the path, or writes a collection that contains it. */
function readsValueAt(use: ValueUse, path: readonly string[]): boolean {
  const isAbove = use.path.length < path.length && writesValue(use)
  const isAt = use.path.length === path.length
  return (isAt || isAbove) && use.path.every((key, index) => key === ANY_KEY || key === path[index])
}

const LITERAL_KIND = /^kind:\s*["']?[A-Z]/m

/** The templates that write a Secret, or may call a named template that does, by the paths that Helm reports. */
const secretTemplatesOf = memoize((chart: Chart): ReadonlySet<string> => {
  const templates = analyzeChart(chart).scopes.flatMap(({ folder, chart: owner }) =>
    Object.entries(owner.templates).map(([name, text]) => ({ path: `${folder}/${name}`, text })),
  )
  const pathsOf = (test: (text: string) => boolean): ReadonlySet<string> =>
    new Set(templates.filter(({ text }) => test(text)).map(({ path }) => path))
  const direct = pathsOf(holdsSecret)
  const helperWritesSecret = [...direct].some(isPartial)
  // A template with no `kind:` of its own may get its whole object from that helper.
  const withoutKind = helperWritesSecret ? pathsOf((text) => !LITERAL_KIND.test(text)) : []
  return new Set([...direct, ...withoutKind].filter((path) => !path.endsWith('NOTES.txt')))
})

const isInSecretData = ({ target }: ValueUse): boolean =>
  target?.kind !== undefined &&
  (target.kind === 'Secret' || isMisspelling(target.kind, 'Secret')) &&
  target.keys[0] !== 'metadata'

/** The analysis cannot follow every value to its field. Then the template that reads it decides. */
function mayReachSecret(chart: Chart, use: ValueUse): boolean {
  if (use.target?.kind !== undefined) return isInSecretData(use)
  return secretTemplatesOf(chart).has(use.renderedTemplate)
}

/** Returns a test of whether one of the uses reads a value. */
function readerOf(uses: readonly ValueUse[]): (value: ScalarAtPath) => boolean {
  const distinct = [...new Map(uses.map((use) => [`${writesValue(use)} ${use.path}`, use])).values()]
  return ({ path }) => distinct.some((use) => readsValueAt(use, path))
}

/** The values that the chart writes to a Secret, including those that `tpl` reads while it expands such a value. */
function valuesReaching(
  chart: Chart,
  values: readonly ScalarAtPath[],
  test: (use: ValueUse) => boolean,
): readonly ScalarAtPath[] {
  const { uses, usesInTexts } = analyzeChart(chart)
  const direct = values.filter(readerOf(uses.filter((use) => mayPrintValue(use) && test(use))))
  const templates = direct.map(({ text }) => text).filter((text) => text.includes('{{'))
  if (templates.length === 0) return direct
  return [...direct, ...values.filter(readerOf((usesInTexts(templates) ?? []).filter(writesValue)))]
}

/** The user's values that the templates write to the data of a Secret, in whatever form. */
export function userValuesInSecrets(input: ChartInput): readonly SecretEntry[] {
  const values = userValuesOf(input)
  return values.length === 0 ? [] : valuesReaching(input.chart, values, isInSecretData).map(entryOfScalar)
}

/** Keeps only the helpers and the templates with a Secret, to save analysing all of a chart that is checked with its defaults. */
export function withOnlySecretTemplates(chart: Chart): Chart {
  const templates = Object.entries(chart.templates).filter(([name, text]) => isPartial(name) || holdsSecret(text))
  return { ...chart, templates: Object.fromEntries(templates), subcharts: chart.subcharts.map(withOnlySecretTemplates) }
}

/** The default values that the templates write to the data of a Secret, in whatever form. */
export const defaultsInSecrets: (chart: Chart) => readonly SecretEntry[] = memoize((chart: Chart) =>
  valuesReaching(withOnlySecretTemplates(chart), defaultsOf(chart), isInSecretData).map(entryOfScalar),
)

/** @param rendersSecret Whether the rendered objects have Secret data. Undefined if the chart does not render. */
export function destinationsOf(input: ChartInput, rendersSecret?: boolean): ValueDestinations {
  const { chart } = input
  const { uses, isComplete } = analyzeChart(chart)
  const values = allValuesOf(input)
  // With neither a render nor a complete analysis, any value may be secret.
  if (rendersSecret === undefined && !isComplete) return { secret: values.map(entryOfScalar), public: [] }
  const mayBeSecret = (use: ValueUse): boolean =>
    rendersSecret === false ? isInSecretData(use) : mayReachSecret(chart, use)
  const secret = new Set(valuesReaching(chart, values, mayBeSecret))
  const others = values.filter((value) => !secret.has(value)).filter(readerOf(uses))
  // Many charts have a list such as `extraObjects`, which can hold a whole Secret.
  const wholeSecrets = secretDataIn(toJson(input.values))
  return { secret: [...Array.from(secret, entryOfScalar), ...wholeSecrets], public: others.map(({ text }) => text) }
}

/** Whether a template of the chart has this text, so that a message may have it for that reason. */
export const isInTemplates = (chart: Chart, text: string): boolean =>
  allCharts(chart).some(({ templates }) => Object.values(templates).some((template) => template.includes(text)))

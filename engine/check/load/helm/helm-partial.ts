/** Renders a chart whose subcharts are missing. It keeps the objects that need neither their named templates nor their default values. */

import type { Chart, Dependency } from '../../../helm/chart/chart.ts'
import { mergeMaps, valueAt } from '../../../helm/chart/coalesce.ts'
import { coalesceValues } from '../../../helm/chart/dependencies.ts'
import { isPartial } from '../../../helm/chart/render.ts'
import { catchTemplateError, isTemplateError, type TemplateError } from '../../../lang/go-template/errors.ts'
import { isMap, type Value, type ValueMap } from '../../../lang/go-template/values.ts'
import { memoize } from '../../../std/cache.ts'
import { isList, type JsonValue, jsonAtPath } from '../../../std/json-value.ts'
import { failedLoad, type SourceLoadResult } from '../../model/applications/application.ts'
import type { HelmError } from '../../model/findings/helm-error.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { subchartsIn } from '../charts/helm-findings.ts'
import { parseHelmError } from '../charts/parse-helm-error.ts'
import { objectLinkKey } from '../files/links.ts'

/** Stands for a value whose default is in a missing subchart. */
const DUMMY_VALUE = 'kubefold-unknown'

/** Whether a subchart has not been fetched, so that an empty chart takes its place. */
type IsAbsent = (chart: Chart) => boolean

/**
 * The paths in `.Values` that a template reads, as far as its text shows: `.Values.db.port`, `index .Values "db" "port"`, and `.port`
 * anywhere in a template that has `with .Values.db`. A path too many only adds a dummy value that nothing reads.
 */
function valuesReadBy(text: string): readonly string[] {
  const direct = [...text.matchAll(/\.Values\)?((?:\.\w+)*)((?: +"[^"\s.]+")*)/g)].map(([, dotted, indexed]) =>
    `${dotted}${indexed!.replace(/ +"([^"]+)"/g, '.$1')}`.slice(1),
  )
  const scopes = [...text.matchAll(/(?:with|:=)\s+\$?\.Values\.([\w.]+)/g)].map(([, path]) => path!)
  const relative = [...text.matchAll(/[\s({](?:\$\w+)?(\.[a-z][\w.]*)/g)].map(([, path]) => path!)
  return [...direct, ...[...new Set(scopes)].flatMap((scope) => [...new Set(relative)].map((path) => scope + path))]
}

const valuesReadByAll = memoize((templates: Chart['templates']): readonly string[] => [
  ...new Set(Object.values(templates).flatMap(valuesReadBy)),
])

/** `import-values` in its short form copies to the top level. */
const importedPrefixes = (dependency: Dependency | undefined): readonly string[] =>
  (dependency?.['import-values'] ?? [])
    .map((spec) => String(jsonAtPath(spec, 'parent') ?? '.'))
    .map((parent) => (parent === '.' ? '' : `${parent}.`))

/** The paths that templates read, and for which a missing subchart may have a default. */
function suppliedPaths(chart: Chart, isAbsent: IsAbsent): readonly string[] {
  const prefixes = chart.subcharts
    .filter(isAbsent)
    .flatMap(({ metadata: { name } }) => [
      `${name}.`,
      ...importedPrefixes(
        chart.metadata.dependencies?.find((dependency) => (dependency.alias || dependency.name) === name),
      ),
    ])
  const read = prefixes.length > 0 ? valuesReadByAll(chart.templates) : []
  return [
    ...read.filter((path) => path !== '' && prefixes.some((prefix) => path.startsWith(prefix))),
    ...chart.subcharts.flatMap((part) => suppliedPaths(part, isAbsent).map((path) => `${part.metadata.name}.${path}`)),
  ]
}

/** Sets each path that a missing subchart may supply to a dummy value, unless the path has a value. */
function withUnknowns(enabled: Chart, values: ValueMap, isAbsent: IsAbsent): ValueMap {
  const known = coalesceValues(enabled, values)
  // A path below a scalar or a list does not count, because its dummy value would replace that value with a map.
  const isUnset = (path: string): boolean => {
    if (valueAt(known, path) !== undefined) return false
    const parent = path.slice(0, Math.max(path.lastIndexOf('.'), 0))
    return parent === '' || isMap(valueAt(known, parent)) || isUnset(parent)
  }
  // Sorting puts `db.auth` before `db.auth.user`, so that the map of the longer path replaces the dummy value of the shorter one.
  return [...new Set(suppliedPaths(enabled, isAbsent))]
    .filter(isUnset)
    .sort()
    .map((path) => path.split('.').reduceRight<Value>((inner, key) => ({ [key]: inner }), DUMMY_VALUE) as ValueMap)
    .reduce<ValueMap>(mergeMaps, values)
}

/** Empties a template, given the path under which Helm reports it. Other templates may still include it. */
function withoutTemplate(chart: Chart, helmPath: string): Chart {
  const [, subchart, rest = ''] = /^[^/]+\/(?:charts\/([^/]+)\/)?(.*)$/.exec(helmPath) ?? []
  if (subchart === undefined) return { ...chart, templates: { ...chart.templates, [rest]: '' } }
  const name = chart.metadata.dependencies?.find(({ alias }) => alias === subchart)?.name ?? subchart
  const subcharts = chart.subcharts.map((part) =>
    part.metadata.name === name ? withoutTemplate(part, `${name}/${rest}`) : part,
  )
  return { ...chart, subcharts }
}

/**
 * Whether an unknown value left a blank. One that only decides a condition or has a `default` leaves a complete object. `plain` was
 * rendered with the user's values, and `filled` also with `DUMMY_VALUE` for the unknown ones.
 */
function hasBlank(plain: JsonValue | undefined, filled: JsonValue | undefined): boolean {
  if (plain === undefined || filled === undefined || plain === filled) return false
  if (plain === null || plain === '') return true
  if (typeof plain !== 'object') return String(filled).replaceAll(DUMMY_VALUE, '') === String(plain)
  return Object.entries(plain).some(([key, item]) =>
    hasBlank(item, jsonAtPath(filled, isList(plain) ? Number(key) : key)),
  )
}

function withoutBlanks(plain: SourceLoadResult, filled: SourceLoadResult): SourceLoadResult {
  const others = new Map(filled.manifests.map(({ object }) => [objectLinkKey(object), object]))
  const isComplete = ({ object }: Manifest): boolean =>
    others.has(objectLinkKey(object)) && !hasBlank(object, others.get(objectLinkKey(object)))
  return { ...plain, manifests: plain.manifests.filter(isComplete) }
}

const CHANGES_VALUES = /\.Subcharts|\b(?:set|(?:mustM|m)erge\w*) +\(?\$?\.Values/

/** A call that stands alone. Library charts offer such templates to merge their defaults into `.Values`. */
const CALL_FOR_EFFECT = /^\{\{-? *(?:\$_ *:?= *)?(?:include|template) +"([^"]+)" +[.$] *-?\}\}/gm

function mayChangeValues(templates: Chart['templates']): boolean {
  const text = Object.values(templates).join('\n')
  const defined = new Set([...text.matchAll(/define +"([^"]+)"/g)].map(([, name]) => name))
  // A call within a named template usually prints a name.
  const topLevel = Object.entries(templates).flatMap(([name, template]) => (isPartial(name) ? [] : template))
  const calls = [...topLevel.join('\n').matchAll(CALL_FOR_EFFECT)]
  return CHANGES_VALUES.test(text) || calls.some(([, name]) => !defined.has(name))
}

/**
 * Whether a template of the chart itself reads a field of a value that is not set, and that no dependency can supply: its key is neither
 * `global` nor that of a dependency, and nothing is imported there.
 */
export function readsOwnUnsetValue({ metadata, templates }: Chart, error: HelmError): boolean {
  const { isNilPointer, expression = '', position, renderedTemplate = '' } = error
  const path = /^\$?\.Values\.([\w.]+)$/.exec(expression)?.[1]
  if (!isNilPointer || path === undefined || !position) return false
  if ([renderedTemplate, position.helmPath].some((file) => subchartsIn(file).length > 0)) return false
  const supplied = (metadata.dependencies ?? []).flatMap((dependency) => [
    `${dependency.alias || dependency.name}.`,
    ...importedPrefixes(dependency),
  ])
  const overlaps = (prefix: string): boolean => prefix === '' || prefix.split('.')[0] === path.split('.')[0]
  return !['global.', ...supplied].some(overlaps) && !mayChangeValues(templates)
}

/** No subchart would correct invalid syntax, or a value that violates the schema. */
const templateToLeaveOut = ({ kind, renderedTemplate }: HelmError): string | undefined =>
  kind === 'schema-violation' || kind === 'template-syntax' ? undefined : renderedTemplate

type RenderOutcome = SourceLoadResult | TemplateError

const failAlike = (plain: RenderOutcome, filled: RenderOutcome): boolean =>
  isTemplateError(plain) && isTemplateError(filled) && plain.message === filled.message

const MAX_FAILING_TEMPLATES = 50

export interface PartialRelease {
  readonly chart: Chart
  /** The chart without its disabled subcharts. */
  readonly enabled: Chart
  readonly values: ValueMap
  readonly isAbsent: IsAbsent
  readonly render: (chart: Chart, values: ValueMap, skipsSchema: boolean) => SourceLoadResult
}

/**
 * Renders the chart twice, with and without dummy values for the unknown values, and keeps the objects in which they leave
 * no blank. A template that fails for lack of a subchart is left out. An error that the subcharts would not have
 * prevented is returned.
 */
export function renderPartially(release: PartialRelease): SourceLoadResult | TemplateError {
  const { values, render } = release
  const dummyValues = withUnknowns(release.enabled, values, release.isAbsent)
  let { chart } = release
  let skipsSchema = false
  let lacksTemplates = false
  for (let round = 0; round < MAX_FAILING_TEMPLATES; round++) {
    const plain = catchTemplateError(() => render(chart, values, skipsSchema))
    // The schema is always skipped here, because a dummy value may have the wrong type.
    const filled = dummyValues === values ? plain : catchTemplateError(() => render(chart, dummyValues, true))
    const failure = [plain, filled].find(isTemplateError)
    if (!failure) return withoutBlanks(plain as SourceLoadResult, filled as SourceLoadResult)
    const error = parseHelmError(failure.message)
    // A missing subchart may have the default that the schema requires.
    if (error.violations?.lacksRequiredValue) {
      skipsSchema = true
      continue
    }
    // An error that the dummy values do not change is the chart's own. That no longer follows once a named template or an entry of
    // `.Subcharts` was missing, because later errors may come from the templates that were left out for it. An unset value of the
    // chart's own is an exception.
    lacksTemplates ||= error.lacksSubchartPart
    const isOwn = !lacksTemplates || readsOwnUnsetValue(release.chart, error)
    const isRegardlessOfSubcharts = isOwn && failAlike(plain, filled)
    const template = templateToLeaveOut(error)
    if (isRegardlessOfSubcharts || template === undefined) return failure
    chart = withoutTemplate(chart, template)
  }
  // Too many templates fail: give up, with no objects and no findings.
  return failedLoad([])
}

/**
 * Reports the fields and named templates that a chart's templates ask for and that cannot exist. They come from static analysis, so the
 * values need not reach them. Only templates that the user can edit are judged.
 */
import type { Chart } from '../../../helm/chart/chart.ts'
import { toJson } from '../../../lang/go-template/values.ts'
import { memoize } from '../../../std/cache.ts'
import { distinctBy } from '../../../std/lists.ts'
import { isMisspelling, similarName } from '../../../std/similar-name.ts'
import { type UndefinedFieldCause, undefinedFieldRule } from '../../findings/helm/undefined-field.ts'
import { undefinedTemplateRule } from '../../findings/helm/undefined-template.ts'
import { causeUnder, createFinding } from '../../findings/rule.ts'
import type { RenderedRelease } from '../../model/applications/helm-revision.ts'
import { isRemotePath } from '../../model/files/remote-source.ts'
import type { Finding, Place } from '../../model/findings/finding.ts'
import { fileAt } from '../charts/helm-findings.ts'
import { lineNumberAt } from '../template-analysis/recorder.ts'
import type { MissingField, TemplateOffset, UndefinedName } from '../template-analysis/term.ts'
import type { TemplatePlace } from '../template-analysis/use.ts'
import { analyzeChart } from '../template-analysis/uses.ts'
import { misspeltReadsOf } from '../unused-values/misspelt-reads.ts'
import { leavesOf, startsWith } from '../unused-values/overrides.ts'

type BuiltInMiss = Extract<MissingField, { readonly type: 'not-in-built-in' }>

const expressionOf = (names: readonly string[]): string => `.${names.join('.')}`

/** A field with a similar name, or for the root context the only value whose path ends in the names. */
function meantExpression(chart: Chart, { owner, names, index }: BuiltInMiss): string | undefined {
  const name = names[index]!
  const field = [...owner.fields.keys()].find(
    (one) => one.toLowerCase() === name.toLowerCase() || isMisspelling(name, one),
  )
  if (field !== undefined) return expressionOf(names.with(index, field))
  if (!owner.isRootContext) return undefined
  const rest = names.slice(index)
  const paths = leavesOf(toJson(chart.values)).flatMap(([path]) => {
    const start = path.findIndex((_, at) => startsWith(path.slice(at), rest))
    return start < 0 ? [] : expressionOf([...names.slice(0, index), 'Values', ...path.slice(0, start), ...rest])
  })
  return new Set(paths).size === 1 ? paths[0] : undefined
}

/** Whether the action at the site tests what it reads, stores it, or has a fallback for it. */
function allowsEmpty({ source: { text }, at }: TemplateOffset): boolean {
  const action = text.slice(text.lastIndexOf('{{', at), text.indexOf('}}', at))
  return /=|(?<![.$\w])(?:if|with|range|default|coalesce|or|ternary|empty|dict)\s/.test(action)
}

/** Whether the file asks for the field with `hasKey`, as a template does that accepts both the root context and a dict. */
const testsForField = ({ source }: TemplateOffset, field: string): boolean =>
  [...source.text.matchAll(/\bhasKey [$.\w]{1,80} "(\w+)"/g)].some(([, key]) => key === field)

function fieldCauseOf(chart: Chart, missing: MissingField): UndefinedFieldCause | undefined {
  const { names, index, site } = missing
  const expression = expressionOf(names)
  if (missing.type === 'not-root-context') {
    // A chart may have a value of the same name, such as `Release`.
    if (chart.raw['values.yaml']?.includes(`${names[index]}:`)) return undefined
    const { callee } = missing
    return callee === undefined
      ? { type: 'not-root-context', expression }
      : { type: 'wrong-argument', expression, callee, needsDict: index > 0 }
  }
  const { owner, isInNamedTemplate } = missing
  if (isInNamedTemplate && testsForField(site, names[index]!)) return undefined
  const meant = meantExpression(chart, missing)
  const isOptionalParameter =
    owner.isRootContext && isInNamedTemplate && index === names.length - 1 && allowsEmpty(site)
  if (isOptionalParameter && !Object.hasOwn(chart.values, names[index]!)) return undefined
  return { type: 'not-in-built-in', expression, field: names[index]!, owner: owner.builtIn!, meant }
}

/** A finding that still lacks its file, which the release knows. */
interface ChartFault {
  readonly at: TemplatePlace
  /** The text on that line at which the finding points. */
  readonly word: string
  readonly findingAt: (place: Place) => Finding
}

function faultsOf(chart: Chart, missing: UndefinedName): readonly ChartFault[] {
  const at = { template: missing.site.source.name, line: lineNumberAt(missing.site) }
  if (missing.type !== 'undefined-template') {
    const cause = fieldCauseOf(chart, missing)
    const word = (missing.type === 'not-root-context' && missing.callee) || expressionOf(missing.names)
    return cause ? [{ at, word, findingAt: (place) => createFinding(undefinedFieldRule, { place }, cause) }] : []
  }
  const { name } = missing
  const { lacksTemplates, templateNames } = analyzeChart(chart)
  // A dependency that has not been fetched may define any name, except one with the prefix of this chart.
  if (lacksTemplates && name.split(/[./]/)[0] !== chart.metadata.name) return []
  const cause = { type: 'template-not-defined', name, meant: similarName(name, templateNames) } as const
  return [{ at, word: name, findingAt: (place) => createFinding(undefinedTemplateRule, { place }, cause) }]
}

const chartFaultsOf = memoize((chart: Chart): readonly ChartFault[] => [
  ...analyzeChart(chart).undefinedNames.flatMap((missing) => faultsOf(chart, missing)),
  ...misspeltReadsOf(chart).map(({ use, written, meant }): ChartFault => {
    const cause = {
      type: 'misspelt-key',
      expression: expressionOf(['Values', ...written]),
      meant: meant.join('.'),
    } as const
    return {
      at: use.place,
      word: `.${written.at(-1)}`,
      findingAt: (place) => createFinding(undefinedFieldRule, { place }, cause),
    }
  }),
])

export function undefinedNameFindings(release: RenderedRelease): readonly Finding[] {
  const { chart, ownVersions } = release
  if (ownVersions.length === 0) return []
  const findings = chartFaultsOf(chart).flatMap(({ at: { template, line }, word, findingAt }) => {
    const { source, text = '' } = fileAt(release, chart, template) ?? {}
    if (source === undefined || isRemotePath(source)) return []
    const column = Math.max(0, text.split('\n', line).at(-1)!.indexOf(word)) + 1
    return findingAt({ file: source, line, column })
  })
  // A call with the wrong argument fails on each field that the template reads.
  const oneForEachLine = distinctBy(findings, ({ place, cause }) => `${place.file}:${place.line} ${cause.type}`)
  // A missing template is one mistake, however many lines call it.
  return distinctBy(oneForEachLine, (finding) => causeUnder(undefinedTemplateRule, finding)?.name ?? finding)
}

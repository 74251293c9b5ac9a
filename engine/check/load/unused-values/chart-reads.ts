/**
 * Works out which keys of `.Values` a Helm chart may read, so that `kubefold check` can warn about values that the user
 * sets in vain. It combines the uses (reads of a value) in the chart's templates with those in embedded templates:
 * strings in values and files that the chart may pass to `tpl`.
 */
import type { Chart } from '../../../helm/chart/chart.ts'
import { toJson } from '../../../lang/go-template/values.ts'
import { memoize, memoizeByString } from '../../../std/cache.ts'
import { isList, isMap, type JsonValue } from '../../../std/json-value.ts'
import type { ParsedChart } from '../charts/chart-cache.ts'
import { analyzeChart } from '../template-analysis/uses.ts'
import { type ReadNode, readTreeOf, type TopLevelKeys, topLevelKeysOf } from './read-tree.ts'

export interface ChartReads {
  /** The tree of all paths that the chart may read. */
  readonly root: ReadNode
  /** The paths at which the `.Values` of the chart and of each subchart start. */
  readonly topLevelKeys: TopLevelKeys
  /**
   * The words that follow `.Values` in an embedded template. They count as read, because the template may be a fragment
   * that cannot be parsed.
   */
  readonly mentionedKeys: ReadonlySet<string>
}

/** Returns the strings inside a value that contain a template action. */
function templatesIn(value: JsonValue): readonly string[] {
  if (typeof value === 'string') return value.includes('{{') ? [value] : []
  if (isList(value)) return value.flatMap(templatesIn)
  return isMap(value) ? Object.entries(value).flat().flatMap(templatesIn) : []
}

const REACHES_VALUES = /\bValues\b|\b(include|template) /

/** Matches a path that a template builds at run time: `.Values.%s`, or `.Values.` before an appended key. */
const COMPUTED_KEY = /\.Values[\w.]{0,200}(%[sv]|\.$)/

/**
 * Returns the embedded templates in the defaults and files of a chart and its subcharts. If `tpl` is called with
 * another scope than `$`, a file can read values without the word `Values`.
 */
function embeddedTemplatesOf(chart: Chart, hasOtherTplScope: boolean): readonly string[] {
  const isTemplate = (text: string): boolean => text.includes('{{') && (hasOtherTplScope || REACHES_VALUES.test(text))
  const files = Object.entries(chart.files).flatMap(([name, text]) =>
    !/\.md(\.gotmpl)?$/.test(name) && isTemplate(text) ? [text] : [],
  )
  return [
    ...templatesIn(toJson(chart.values)),
    ...files,
    ...chart.subcharts.flatMap((subchart) => embeddedTemplatesOf(subchart, hasOtherTplScope)),
  ]
}

const mentionsIn = (text: string): readonly string[] =>
  (text.match(/\bValues\b[^{}\n]{0,200}/g) ?? []).flatMap((rest) => rest.match(/[\w-]+/g) ?? [])

/**
 * `userTemplates` are the embedded templates in the user's values. `unfetched` holds the subcharts that have not been
 * fetched.
 */
function computeChartReads({ chart, unfetched }: ParsedChart, userTemplates: readonly string[]): ChartReads {
  const { uses, scopes, isComplete, templatesInStringLiterals, hasOtherTplScope, usesInTexts } = analyzeChart(chart)
  const topLevelKeys = topLevelKeysOf(scopes.map(({ valuesPrefix }) => valuesPrefix))
  const texts = [
    ...new Set([...embeddedTemplatesOf(chart, hasOtherTplScope), ...templatesInStringLiterals, ...userTemplates]),
  ]
  // After an incomplete analysis, every value counts as read anyway.
  const tplUses = isComplete ? usesInTexts(texts) : undefined
  // A bare `.` would count as a read of all values, but it often belongs to the template of another program, such as
  // Alertmanager. So a read of all values counts only if some text names `.Values` as a whole.
  const usesWholeValues = texts.some((text) => /\.Values(?![.\w])/.test(text))
  const relevantTplUses = (tplUses ?? []).filter(({ path }) => usesWholeValues || !topLevelKeys.has(path))
  const unfetchedSubcharts = scopes
    .filter((scope) => unfetched.has(scope.chart.raw))
    .map(({ valuesPrefix }) => valuesPrefix)
  const isAnalysisComplete = tplUses && !templatesInStringLiterals.some((text) => COMPUTED_KEY.test(text))
  // Any key below these paths may be read. The empty path stands for all values.
  const unanalysedPaths = isAnalysisComplete ? unfetchedSubcharts : [[]]
  const root = readTreeOf([...uses, ...relevantTplUses], unanalysedPaths, topLevelKeys)
  return { root, topLevelKeys, mentionedKeys: new Set(texts.flatMap(mentionsIn)) }
}

/** For each chart, by the user's templates as JSON. Most releases of a chart have the same ones, or none. */
const readsFinderOf = memoize((parsed: ParsedChart) =>
  memoizeByString((templates) => computeChartReads(parsed, JSON.parse(templates) as readonly string[])),
)

export function chartReads(parsed: ParsedChart, userValues: readonly JsonValue[]): ChartReads {
  const texts = new Set(userValues.flatMap(templatesIn))
  return readsFinderOf(parsed)(JSON.stringify([...texts]))
}

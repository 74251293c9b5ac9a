/** What a chart may read with given values: its templates, and the templates that values and files hold for `tpl`. */
import type { Chart } from '../../../helm/chart/chart.ts'
import { toJson } from '../../../lang/go-template/values.ts'
import { memoize } from '../../../std/cache.ts'
import { isList, isMap, type JsonValue } from '../../../std/json-value.ts'
import type { ParsedChart } from '../../sources/chart-cache.ts'
import { analyzeChart } from '../uses/uses.ts'
import { type ReadNode, readTreeOf, type TopLevelKeys, topLevelKeysOf } from './read-tree.ts'

export interface ChartReads {
  readonly root: ReadNode
  readonly topLevelKeys: TopLevelKeys
  /** Words that follow `.Values` in a text. The text may be a fragment that the analysis cannot parse. */
  readonly mentioned: ReadonlySet<string>
}

function templatesIn(value: JsonValue): readonly string[] {
  if (typeof value === 'string') return value.includes('{{') ? [value] : []
  if (isList(value)) return value.flatMap(templatesIn)
  return isMap(value) ? Object.entries(value).flat().flatMap(templatesIn) : []
}

const REACHES_VALUES = /\bValues\b|\b(include|template) /

/** `.Values.%s`, or `.Values.` before a key that the template appends. */
const COMPUTED_KEY = /\.Values[\w.]{0,200}(%[sv]|\.$)/

function ownTemplatesOf(chart: Chart, hasOtherScope: boolean): readonly string[] {
  const isTemplate = (text: string): boolean => text.includes('{{') && (hasOtherScope || REACHES_VALUES.test(text))
  const files = Object.entries(chart.files).flatMap(([name, text]) =>
    !/\.md(\.gotmpl)?$/.test(name) && isTemplate(text) ? [text] : [],
  )
  return [
    ...templatesIn(toJson(chart.values)),
    ...files,
    ...chart.parts.flatMap((part) => ownTemplatesOf(part, hasOtherScope)),
  ]
}

const mentionsIn = (text: string): readonly string[] =>
  (text.match(/\bValues\b[^{}\n]{0,200}/g) ?? []).flatMap((rest) => rest.match(/[\w-]+/g) ?? [])

function readsWith({ chart, absent }: ParsedChart, given: readonly string[]): ChartReads {
  const { uses, scopes, isComplete, quotedTemplates, hasOtherTplScope, usesInTexts } = analyzeChart(chart)
  const topLevelKeys = topLevelKeysOf(scopes.map(({ prefix }) => prefix))
  const texts = [...new Set([...ownTemplatesOf(chart, hasOtherTplScope), ...quotedTemplates, ...given])]
  const embedded = usesInTexts(texts)
  // In the templates of another program, such as Alertmanager, `.` is not the scope of the chart.
  const namesTop = texts.some((text) => /\.Values(?![.\w])/.test(text))
  const inTexts = (embedded ?? []).filter(({ path }) => namesTop || !topLevelKeys.has(path))
  const missing = scopes.filter((scope) => absent.has(scope.chart.raw)).map(({ prefix }) => prefix)
  const isKnown = isComplete && embedded && !quotedTemplates.some((text) => COMPUTED_KEY.test(text))
  const root = readTreeOf([...uses, ...inTexts], isKnown ? missing : [[]], topLevelKeys)
  return { root, topLevelKeys, mentioned: new Set(texts.flatMap(mentionsIn)) }
}

const readsWithDefaults = memoize((parsed: ParsedChart): ChartReads => readsWith(parsed, []))

export function chartReads(parsed: ParsedChart, given: readonly JsonValue[]): ChartReads {
  const texts = given.flatMap(templatesIn)
  return texts.length > 0 ? readsWith(parsed, texts) : readsWithDefaults(parsed)
}

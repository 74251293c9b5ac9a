/**
 * Finds suspects for `kubefold check`: values in a chart's values.yaml that its templates seem to ignore. It works from
 * the uses (reads of a value) that static analysis found, so each suspect must still be confirmed by rendering.
 */

import type { Chart } from '../../../helm/chart/chart.ts'
import { toJson } from '../../../lang/go-template/values.ts'
import { memoize } from '../../../std/cache.ts'
import { groupBy } from '../../../std/group-by.ts'
import { type JsonValue, jsonAtPath } from '../../../std/json-value.ts'
import type { IgnoredValueCause } from '../../findings/values/ignored-value.ts'
import type { ValuePath } from '../../model/findings/values-candidate.ts'
import { ANY_KEY, type ValueUse } from '../template-analysis/use.ts'
import { analyzeChart } from '../template-analysis/uses.ts'
import { isBlank, leavesOf, nestedValues, startsWith } from './overrides.ts'

export interface SuspectedIgnoredValue {
  readonly path: ValuePath
  readonly cause: IgnoredValueCause
  /** The template that should read it, from the chart's folder. It must be part of the render. */
  readonly template?: string
}

/** A template's path without the name of the chart: `templates/service.yaml`. */
const pathInChart = (template: string): string => template.replace(/^[^/]*\//, '')

const isWritten = ({ usage }: ValueUse): boolean => usage.type === 'whole' || usage.type === 'printed'

/** A test of a map does not read the values in it. */
const useReadsPath = (use: ValueUse, path: ValuePath): boolean =>
  use.path.every((key, index) => index >= path.length || key === ANY_KEY || key === path[index]) &&
  (use.path.length >= path.length || use.usage.type !== 'tested')

/** `.Values.a` inside `range` lacks a `$`, but is meant to read `a`. The template's error is the finding for that. */
function intendedUses(use: ValueUse): readonly ValueUse[] {
  const at = use.path.lastIndexOf('Values')
  return at > 0 ? [{ ...use, path: use.path.slice(at + 1) }] : []
}

/** Whether the value is meant for a parent chart or a subchart. */
function isForOtherCharts({ metadata }: Chart, [first, ...rest]: ValuePath): boolean {
  const dependencies = (metadata.dependencies ?? []).map(({ name, alias }) => alias || name)
  return ['global', 'exports', 'tags', ...dependencies].includes(first!) || (first === 'enabled' && rest.length === 0)
}

/** A value with an anchor is read through its aliases, and one that is called deprecated or unused is ignored on purpose. */
function isUnreadOnPurpose(chart: Chart, path: ValuePath): boolean {
  const lines = (chart.raw['values.yaml'] ?? '').split('\n')
  let at = -1
  return path.some((key) => {
    at = lines.findIndex((line, index) => index > at && line.trimStart().startsWith(`${key}:`))
    const start = lines.findLastIndex((line, index) => index < at && !line.trimStart().startsWith('#')) + 1
    return (
      at >= 0 &&
      (/:\s+&/.test(lines[at]!) ||
        /deprecat|unused|not used|no longer|obsolete/i.test(lines.slice(start, at + 1).join()))
    )
  })
}

/** Charts keep a value for the cluster's version between uses, and many add the templates of their CRDs only when they are packaged. */
function isReserved({ templates }: Chart, [first = '']: ValuePath): boolean {
  if (/^kube(?:Target)?Version(?:Override)?$/.test(first)) return true
  const hasDefinitions = (): boolean =>
    Object.values(templates).some((text) => /^kind: CustomResourceDefinition/m.test(text))
  return /^(?:install)?crds?$/i.test(first) && !hasDefinitions()
}

/**
 * Finds templates that test one value and write another, as in `{{ if .Values.a.labels }}{{ toYaml .Values.b.labels
 * }}`.
 */
function testedButNotWritten(uses: readonly ValueUse[], defaults: JsonValue): readonly SuspectedIgnoredValue[] {
  return uses
    .filter(isWritten)
    .flatMap(({ path: written, guards, place, renderedTemplate }): readonly SuspectedIgnoredValue[] => {
      // The innermost condition around the write.
      const guard = guards.at(-1)
      if (guard?.type !== 'truthy' || guard.path.at(-1) !== written.at(-1) || written.includes(ANY_KEY)) return []
      const { path } = guard
      const value = jsonAtPath(defaults, ...path)
      const isUsed = uses.some(
        (use) => use.renderedTemplate === renderedTemplate && use.usage.type !== 'tested' && useReadsPath(use, path),
      )
      if (isUsed || value === undefined || !isBlank(value)) return []
      const cause: IgnoredValueCause = {
        type: 'tested-but-not-written',
        path,
        template: pathInChart(place.template),
        line: place.line,
        writtenPath: written,
      }
      return [{ path, cause, template: pathInChart(renderedTemplate) }]
    })
}

/** Two templates are similar only if both write at least this many values of the same map. */
const MIN_SHARED_VALUES = 3

/**
 * Finds a template that writes mostly the same values as another one and has the same field, but does not read this
 * value. A PersistentVolumeClaim and a volumeClaimTemplate are a typical pair.
 */
function unreadBySimilarTemplate(
  chart: Chart,
  uses: readonly ValueUse[],
  readers: readonly ValueUse[],
  path: ValuePath,
): readonly SuspectedIgnoredValue[] {
  const key = path.at(-1)!
  const parent = path.slice(0, -1)
  const writer = readers.find((use) => isWritten(use) && use.target?.keys.at(-1) === key)
  if (!writer || path.length < 2) return []
  const siblings = uses.filter(
    (use) => use.path.length === path.length && isWritten(use) && startsWith(use.path, parent),
  )
  const keysIn = (template: string) =>
    new Set(siblings.flatMap((use) => (use.renderedTemplate === template ? use.path.at(-1)! : [])))
  const written = keysIn(writer.renderedTemplate)
  const isSimilarTemplate = (template: string): boolean =>
    !readers.some(({ renderedTemplate }) => renderedTemplate === template) &&
    !uses.some((use) => use.renderedTemplate === template && use.path.at(-1) === key) &&
    [...keysIn(template)].filter((sibling) => written.has(sibling)).length >=
      Math.max(MIN_SHARED_VALUES, written.size / 2) &&
    (chart.templates[pathInChart(template)] ?? '').includes(` ${key}:`)
  return [...new Set(siblings.map(({ renderedTemplate }) => renderedTemplate))]
    .filter(isSimilarTemplate)
    .map(pathInChart)
    .map((similarTemplate) => ({
      path,
      cause: {
        type: 'unread-by-similar-template',
        path,
        readingTemplate: pathInChart(writer.renderedTemplate),
        similarTemplate,
      },
      template: similarTemplate,
    }))
}

export const suspectedIgnoredValuesOf: (chart: Chart) => readonly SuspectedIgnoredValue[] = memoize(
  (chart: Chart): readonly SuspectedIgnoredValue[] => {
    const analysis = analyzeChart(chart)
    const defaults = toJson(chart.values)
    const texts = nestedValues(defaults).filter((part) => typeof part === 'string' && part.includes('{{')) as string[]
    const inTexts = analysis.usesInTexts(texts)
    // `inTexts` holds the uses in defaults that `tpl` may run. If either analysis gave up, any value may be read.
    if (!analysis.isComplete || !inTexts || isBlank(defaults)) return []
    const uses = [...analysis.uses, ...analysis.uses.flatMap(intendedUses), ...inTexts]
    const byFirstKey = groupBy(uses, ({ path }) => path[0] ?? ANY_KEY)
    const ofValue = ([path]: readonly [ValuePath, JsonValue]): readonly SuspectedIgnoredValue[] => {
      const readers = [path[0]!, ANY_KEY].flatMap(
        (key) => byFirstKey.get(key)?.filter((use) => useReadsPath(use, path)) ?? [],
      )
      if (readers.length > 0) return unreadBySimilarTemplate(chart, analysis.uses, readers, path)
      // A section with a switch, of which nothing is read, is for a dependency that is added later.
      const isForDependency = !byFirstKey.has(path[0]!) && jsonAtPath(defaults, path[0]!, 'enabled') !== undefined
      return isForDependency || isReserved(chart, path) ? [] : [{ path, cause: { type: 'never-read', path } }]
    }
    const suspects = [...leavesOf(defaults).flatMap(ofValue), ...testedButNotWritten(analysis.uses, defaults)]
    return suspects.filter(({ path }) => !isForOtherCharts(chart, path) && !isUnreadOnPurpose(chart, path))
  },
)

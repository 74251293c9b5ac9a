/**
 * Finds misspelt keys in the user's Helm values by their spelling alone. `kubefold check` falls back on this if it cannot tell
 * which values a chart reads.
 */
import type { Chart } from '../../../helm/chart/chart.ts'
import { lazy, memoize } from '../../../std/cache.ts'
import { editDistance } from '../../../std/edit-distance.ts'
import { isList, isMap, type JsonObject, type JsonValue } from '../../../std/json-value.ts'
import { isMisspelling } from '../../../std/similar-name.ts'
import type { FieldPath } from '../../model/objects/identity.ts'
import type { ParsedChart } from '../charts/chart-cache.ts'
import { hasUserDefinedKeys, type KnownKeys, keysAt, knownKeysBelow, knownRootKeys } from '../charts/known-keys.ts'

const wordsIn = (text: string): readonly string[] => [...(text.match(/\w+/g) ?? []), ...(text.match(/[\w-]+/g) ?? [])]

/** Values and files may hold templates for `tpl`. */
const actionsIn = (text: string): readonly string[] => text.match(/\{\{[^{}]*\}\}/g) ?? []

/** The words of the templates, and of the conditions in Chart.yaml. */
const wordsOfChart: (chart: Chart) => ReadonlySet<string> = memoize((chart: Chart): ReadonlySet<string> => {
  const embedded = [chart.raw['values.yaml'] ?? '', ...Object.values(chart.files)].flatMap(actionsIn)
  const texts = [...Object.values(chart.templates), ...embedded, JSON.stringify(chart.metadata.dependencies ?? [])]
  return new Set([...texts.flatMap(wordsIn), ...chart.subcharts.flatMap((subchart) => [...wordsOfChart(subchart)])])
})

/** Maps whose keys are data, whatever the defaults contain. */
const FREE_FORM = /(labels|annotations|selector|env|envs|vars|variables|environment|data|args|headers|config)$/i

const sortedLetters = (text: string): string => [...text].sort().join('')

/** One wrong letter, or two swapped ones. Two wrong letters make another word, as in `minReplicas` and `maxReplicas`. */
export const isNearMiss = (key: string, known: string): boolean =>
  known.length > 3 &&
  isMisspelling(key, known) &&
  (editDistance(key.toLowerCase(), known.toLowerCase()) <= 1 || sortedLetters(key) === sortedLetters(known))

export interface Misspelling {
  readonly path: FieldPath
  readonly meant: string
}

function misspellingsAt(level: KnownKeys, values: JsonObject, path: FieldPath): readonly Misspelling[] {
  if (hasUserDefinedKeys(level)) return []
  const known = new Set(keysAt(level))
  // If the user also sets the correctly spelt key, the similar key is meant for something else.
  const unset = [...known].filter((key) => !Object.hasOwn(values, key))
  return Object.keys(values).flatMap((key) => {
    // A null only removes a default, so its key is not reported.
    const meant =
      known.has(key) || values[key] === null ? undefined : unset.find((unsetKey) => isNearMiss(key, unsetKey))
    return meant === undefined ? [] : [{ path: [...path, key], meant }]
  })
}

function misspellingsIn(
  parsed: ParsedChart,
  level: KnownKeys,
  value: JsonValue,
  path: FieldPath,
): readonly Misspelling[] {
  // `level.charts` are the charts whose `.Values` this map is. Nothing is known about the keys of one that has not been fetched.
  const isUnknown = level.charts.length > 0 && parsed.unfetched.has(level.charts[0]!.raw)
  const isEmpty = level.schemas.length + level.reads.length === 0 && !level.defaults.some(Boolean)
  if (isUnknown || isEmpty) return []
  const below = (item: JsonValue | undefined, key: string | number): readonly Misspelling[] =>
    isMap(item) || isList(item) ? misspellingsIn(parsed, knownKeysBelow(level, key), item, [...path, key]) : []
  if (isList(value)) return value.flatMap(below)
  if (!isMap(value)) return []
  const isFreeForm = level.charts.length === 0 && FREE_FORM.test(String(path.at(-1)))
  return [
    ...(isFreeForm ? [] : misspellingsAt(level, value, path)),
    ...Object.entries(value).flatMap(([key, item]) => below(item, key)),
  ]
}

export function nearMisses(parsed: ParsedChart, values: JsonValue): readonly Misspelling[] {
  const { chart } = parsed
  const embedded = lazy(() => new Set(actionsIn(JSON.stringify(values)).flatMap(wordsIn)))
  const isRead = (key: string): boolean => wordsOfChart(chart).has(key) || embedded().has(key)
  return misspellingsIn(parsed, knownRootKeys(chart), values, []).filter(({ path }) => !isRead(String(path.at(-1))))
}

/** Lets `kubefold check` warn about keys in the user's Helm values that no template of the chart reads, whatever the other values are. */

import { toJson } from '../../../lang/go-template/values.ts'
import { memoizeByString, memoizeByText } from '../../../std/cache.ts'
import { isList, isMap, type JsonValue, jsonAtPath, jsonEquals } from '../../../std/json-value.ts'
import { createFinding } from '../../findings/rule.ts'
import { ineffectiveValueRule } from '../../findings/values/ineffective-value.ts'
import { misspeltValueRule } from '../../findings/values/misspelt-value.ts'
import { type KeySuggestion, unreadValueRule } from '../../findings/values/unread-value.ts'
import type { GivenValues, UnreadValue, ValuesLayer, ValuesReport } from '../../model/applications/helm-release.ts'
import type { FileTree } from '../../model/files/file-tree.ts'
import { type Finding, type Place, placeText } from '../../model/findings/finding.ts'
import type { FieldPath } from '../../model/objects/identity.ts'
import type { ParsedChart } from '../charts/chart-cache.ts'
import { type KnownKeys, knownKeysBelow, knownRootKeys } from '../charts/known-keys.ts'
import { fileText } from '../files/text.ts'
import { ANY_KEY } from '../template-analysis/use.ts'
import { sharedKeyFinder } from './anchors.ts'
import { type ChartReads, chartReads } from './chart-reads.ts'
import type { IneffectiveValue } from './ineffective-values.ts'
import { nearMisses } from './near-misses.ts'
import { childNodes, type ReadNode, readsAllBelow } from './read-tree.ts'
import { suggestionFor } from './suggest.ts'

/** Values that the user gives. `flag` is `--set`, and `defaults` is what a chart's values.yaml gives to its subcharts. */
export type UserValuesLayer = ValuesLayer & { readonly origin?: 'flag' | 'defaults' }

interface UnreadKey {
  readonly path: FieldPath
  /** The chart's values.yaml has a default for it. */
  readonly isDocumented: boolean
  readonly suggest: () => KeySuggestion
}

/** Names that mark a key as a note, or that SOPS adds to a file. */
const NOTE_KEY = /^(x-|[._$]|sops$)/

const isRequired = ({ schemas }: KnownKeys, key: string): boolean =>
  schemas.some(({ node }) => isList(node.required) && node.required.includes(key))

/** Whether a value says nothing but what the defaults say, as in a copy of values.yaml. */
const repeatsDefault = (value: JsonValue, known: JsonValue | undefined): boolean =>
  isMap(value) && isMap(known)
    ? Object.entries(value).every(([key, inner]) => repeatsDefault(inner, jsonAtPath(known, key)))
    : jsonEquals(value, known)

/** The keys inside `value` that nothing reads. `nodes` and `level` say what the chart reads and documents at its `path`. */
function unreadIn(
  reads: ChartReads,
  nodes: readonly ReadNode[],
  level: KnownKeys,
  value: JsonValue,
  path: FieldPath,
): readonly UnreadKey[] {
  // `readsAllBelow` accepts a node without children. At the root, that is a chart which reads no value at all.
  if (path.length > 0 ? readsAllBelow(nodes) : reads.root.isFullyRead) return []
  if (isList(value)) {
    const items = childNodes(nodes, ANY_KEY)
    const inner = knownKeysBelow(level, 0)
    return value.flatMap((item, index) => unreadIn(reads, items, inner, item, [...path, index]))
  }
  if (!isMap(value)) return []
  const siblings = (): readonly string[] =>
    [...new Set(nodes.flatMap(({ children }) => [...children.keys()]))].filter(
      (key) => key !== ANY_KEY && !Object.hasOwn(value, key),
    )
  return Object.entries(value).flatMap(([key, item]) => {
    const at = [...path, key]
    const inner = knownKeysBelow(level, key)
    // Helm copies `global` into every subchart, so any chart may read it.
    const found = childNodes(key === 'global' && reads.topLevelKeys.has(path) ? [reads.root] : nodes, key)
    if (found.length > 0) return unreadIn(reads, found, inner, item, at)
    const defaults = inner.defaults.filter((one) => one !== undefined)
    // A null only removes a default. `mentionedKeys` are named in texts that `tpl` may run, and the schema may require an unread key.
    const isIntended = item === null || NOTE_KEY.test(key) || reads.mentionedKeys.has(key) || isRequired(level, key)
    if (isIntended || defaults.some((one) => repeatsDefault(item, one))) return []
    return [{ path: at, isDocumented: defaults.length > 0, suggest: () => suggestionFor(reads.root, at, siblings()) }]
  })
}

function unreadInLayer(
  parsed: ParsedChart,
  reads: ChartReads,
  layer: UserValuesLayer,
  value: JsonValue,
): readonly UnreadKey[] {
  const top = knownRootKeys(parsed.chart)
  if (layer.origin !== 'defaults' && reads.root.isFullyRead) return nearMissesIn(parsed, value)
  if (layer.origin !== 'defaults') return unreadIn(reads, [reads.root], top, value, [])
  // Of a chart's own defaults, only those that it gives to a subchart are checked here.
  const found = unreadIn(reads, [reads.root], { ...top, defaults: [] }, value, [])
  return found.filter(({ path }) => path.length > 1 && reads.topLevelKeys.has(path.slice(0, 1)))
}

/**
 * Looks only for misspellings, which is all that is possible if the chart passes on `.Values` as a whole.
 *
 * The same holds if it calls a library chart that has not been downloaded.
 */
const nearMissesIn = (parsed: ParsedChart, value: JsonValue): readonly UnreadKey[] =>
  nearMisses(parsed, value).map(({ path, meant }) => ({
    path,
    isDocumented: false,
    suggest: () => ({ type: 'misspelling', meant }),
  }))

const isBlank = (value: JsonValue | undefined): boolean =>
  isMap(value) || isList(value) ? Object.values(value).every(isBlank) : !value && value !== 0

function unreadKeyFinding(
  chartName: string,
  layer: UserValuesLayer,
  key: UnreadKey | IneffectiveValue,
  place: Place,
  given: JsonValue | undefined,
): Finding {
  const value = { chartName, path: key.path, isFromSetFlag: layer.origin === 'flag' }
  if ('obstacle' in key) return createFinding(ineffectiveValueRule, { place }, { ...value, ...key.obstacle })
  const { isDocumented, suggest } = key
  const suggestion = suggest()
  if (!isDocumented && suggestion.type === 'misspelling')
    return createFinding(misspeltValueRule, { place }, { type: 'misspelt-key', ...value, meant: suggestion.meant })
  const type = isDocumented ? 'unread-default' : 'unread-key'
  return createFinding(unreadValueRule, { place }, { type, ...value, suggestion, isBlank: isBlank(given) })
}

/** The flag or the line that gives a value. */
const valueOrigin = (layer: UserValuesLayer, place: () => Place): string =>
  layer.origin === 'flag' ? '--set' : placeText(place())

/** Limits the findings for one file. A file with more unread keys is probably meant for another chart. */
const MAX_FINDINGS = 100

/** The values of many releases may be in one file. */
const sharedKeysInText = memoizeByText(sharedKeyFinder)

/** @param ineffective The values that a template reads, but keeps out of this release. They are reported like unread ones. */
export function checkValues(
  files: FileTree,
  parsed: ParsedChart,
  layers: readonly UserValuesLayer[],
  ineffective: readonly IneffectiveValue[],
): ValuesReport {
  const userValues = layers.map((layer) => ({ layer, value: toJson(layer.values) }))
  if (layers.every(({ values }) => Object.keys(values).length === 0)) return { unread: [], given: [] }
  const reads = chartReads(
    parsed,
    userValues.map(({ value }) => value),
  )
  const layerThatSets = ({ path }: IneffectiveValue): UserValuesLayer | undefined =>
    userValues.findLast(({ value }) => jsonAtPath(value, ...path) !== undefined)?.layer
  const checkedLayers = userValues.map(({ layer, value }) => ({
    layer,
    value,
    unread: [
      ...unreadInLayer(parsed, reads, layer, value),
      ...ineffective.filter((one) => layerThatSets(one) === layer),
    ],
  }))
  const sharedKeysOf = memoizeByString((file) => sharedKeysInText(fileText(files.unrecorded ?? files, file)))
  const report = (
    layer: UserValuesLayer,
    values: JsonValue,
    key: UnreadKey | IneffectiveValue,
  ): readonly UnreadValue[] => {
    const { path } = key
    const place = layer.placeOf(path.map(String))
    // A key that takes part in a YAML anchor or alias may be there for another place.
    if (layer.origin !== 'flag' && sharedKeysOf(place.file)(place, String(path.at(-1)))) return []
    const value = jsonAtPath(values, ...path)
    const finding = unreadKeyFinding(parsed.chart.metadata.name, layer, key, place, value)
    return [{ path, value, origin: valueOrigin(layer, () => place), finding }]
  }
  const given = checkedLayers.map(
    ({ layer, value, unread }): GivenValues => ({
      values: value,
      unreadPaths: unread.map(({ path }) => path),
      originOf: (path) => valueOrigin(layer, () => layer.placeOf(path.map(String))),
    }),
  )
  return {
    unread: checkedLayers.flatMap(({ layer, value, unread }) =>
      unread.slice(0, MAX_FINDINGS).flatMap((key) => report(layer, value, key)),
    ),
    given,
  }
}

/**
 * An app-of-apps chart copies some of its own Helm values into the Argo CD Applications that it renders. This file traces such a value
 * back to its place (file and line) in the chart's values, so that a finding points at the line to edit.
 */
import { toJson, type Value } from '../../../lang/go-template/values.ts'
import { memoize, memoizeWithDependency } from '../../../std/cache.ts'
import { type JsonValue, jsonAtPath, jsonEquals } from '../../../std/json-value.ts'
import type { Place } from '../../model/findings/finding.ts'
import { kindOf, nameOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { lazyManifest } from '../files/positions.ts'
import type { ValuesLayer } from '../helm/helm.ts'
import { parseSharedYaml } from './field.ts'

const treeOf = memoize(({ values }: ValuesLayer): JsonValue => toJson(values as Value))

interface ValuesSubtree {
  readonly path: readonly string[]
  readonly value: JsonValue
}

const SEARCH_DEPTH = 3

function subtreesOf(value: JsonValue, path: readonly string[], depth: number): readonly ValuesSubtree[] {
  if (typeof value !== 'object' || value === null) return []
  const below =
    depth === 0 ? [] : Object.entries(value).flatMap(([key, child]) => subtreesOf(child, [...path, key], depth - 1))
  return [{ path, value }, ...below]
}

/**
 * The parts of the values that describe one Application: an entry with its name, and what that entry holds. Charts list their Applications
 * as `apps: { web: … }` or `apps: [{ name: web }]`, near the top, so the search ends after three levels.
 */
const subtreesFor = memoizeWithDependency((layer: ValuesLayer, name: string): readonly ValuesSubtree[] =>
  subtreesOf(treeOf(layer), [], SEARCH_DEPTH)
    .filter(({ path, value }) => path.at(-1) === name || jsonAtPath(value, 'name') === name)
    .flatMap(({ path, value }) => subtreesOf(value, path, SEARCH_DEPTH)),
)

/** The value at a path that may lead into a string of YAML, and its path within the Helm values. */
function helmValueAt({ object }: Manifest, path: readonly string[]): ValuesSubtree | undefined {
  // `spec.source.helm.values.image.tag` has the path `image.tag` within the values.
  const start = path.indexOf('helm') + 2
  if (start < 2 || start >= path.length || !/^values(Object)?$/.test(path[start - 1]!)) return undefined
  const given = jsonAtPath(object, ...path.slice(0, start))
  const parsed = typeof given === 'string' ? parseSharedYaml(given) : undefined
  const value = jsonAtPath(parsed?.ok ? parsed.value : given, ...path.slice(start))
  return value === undefined ? undefined : { path: path.slice(start), value }
}

/** The place of an equal value at the same path: first in the entry for this Application, then at the top of the values. */
function inheritedPlace(
  manifest: Manifest,
  layers: readonly ValuesLayer[],
  path: readonly string[],
): Place | undefined {
  const wanted = helmValueAt(manifest, path)
  if (!wanted) return undefined
  const strongestFirst = layers.toReversed()
  const candidates = [
    ...strongestFirst.flatMap((layer) =>
      subtreesFor(layer, nameOf(manifest) ?? '').map((subtree) => ({ layer, ...subtree })),
    ),
    ...strongestFirst.map((layer) => ({ layer, path: [], value: treeOf(layer) })),
  ]
  const found = candidates.find(({ value }) => jsonEquals(jsonAtPath(value, ...wanted.path), wanted.value))
  return found?.layer.placeOf([...found.path, ...wanted.path])
}

export const withInheritedPlaces = (manifest: Manifest, layers: readonly ValuesLayer[]): Manifest =>
  kindOf(manifest) === 'Application'
    ? lazyManifest(
        manifest.object,
        (path, word) => inheritedPlace(manifest, layers, path) ?? manifest.placeOf(path, word),
      )
    : manifest

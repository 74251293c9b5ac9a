/** Finds the best-matching line for a field in text that cannot be parsed as the object itself, such as a patch. */
import { isList, isMap, type JsonValue, jsonAtPath } from '../../../std/json-value.ts'
import type { SourceLoadResult } from '../../model/applications/application.ts'
import type { Place } from '../../model/findings/finding.ts'
import type { ClusterOrigin, Manifest } from '../../model/objects/manifest.ts'
import { writtenMetadata } from '../../model/objects/metadata.ts'

/** A step into an object: a key, or a list item with its index and its `name`. */
export type PathStep = string | { readonly index: number; readonly name: JsonValue | undefined }

export const startOf = (file: string, line = 1): Place => ({ file, line, column: 1 })

/** A manifest whose positions are computed on first use. */
export const lazyManifest = (object: Manifest['object'], placeOf: Manifest['placeOf']): Manifest => {
  let place: Place | undefined
  return {
    object,
    placeOf,
    get place(): Place {
      place ??= placeOf([])
      return place
    },
  }
}

export const withOrigin = (
  { object, placeOf }: Pick<Manifest, 'object' | 'placeOf'>,
  origin: ClusterOrigin,
): Manifest => Object.assign(lazyManifest(object, placeOf), { origin })

/** The same manifest with another object. It does not evaluate the position. */
export function withObject(manifest: Manifest, object: Manifest['object']): Manifest {
  if (object === manifest.object) return manifest
  const { placeOf, origin } = manifest
  return origin ? withOrigin({ object, placeOf }, origin) : lazyManifest(object, placeOf)
}

/** Like a spread of both, but it does not evaluate the position. So it keeps the properties that a GitOps tool has added to the manifest. */
export const withProperties = (manifest: Manifest, properties: Partial<Manifest>): Manifest =>
  Object.defineProperties({} as Manifest, {
    ...Object.getOwnPropertyDescriptors(manifest),
    ...Object.getOwnPropertyDescriptors(properties),
  })

const relocated = (manifest: Manifest, map: (place: Place) => Place): Manifest =>
  withProperties(
    manifest,
    lazyManifest(manifest.object, (...field) => map(manifest.placeOf(...field))),
  )

/** The same contents with every place mapped. It does not evaluate the positions of the manifests. */
export const withPlaces = (loaded: SourceLoadResult, map: (place: Place) => Place): SourceLoadResult => ({
  manifests: loaded.manifests.map((manifest) => relocated(manifest, map)),
  findings: loaded.findings.map((finding) => ({ ...finding, place: map(finding.place) })),
  assumptions: loaded.assumptions.map((assumption) =>
    assumption.place ? { ...assumption, place: map(assumption.place) } : assumption,
  ),
  ...(loaded.chartInputs && { chartInputs: loaded.chartInputs }),
})

/** The steps of a field path, as far as they exist in the object. */
export function pathStepsOf(value: JsonValue | undefined, path: readonly string[]): readonly PathStep[] {
  const [key, ...rest] = path
  if (key === undefined) return []
  if (isMap(value)) return Object.hasOwn(value, key) ? [key, ...pathStepsOf(value[key], rest)] : []
  if (!isList(value)) return []
  // The API server omits list indexes from some paths. The first item that has the next key is then meant.
  const isIndex = /^\d+$/.test(key)
  const index = isIndex ? Number(key) : value.findIndex((item) => jsonAtPath(item, key) !== undefined)
  if (value[index] === undefined) return []
  return [{ index, name: jsonAtPath(value[index], 'name') }, ...pathStepsOf(value[index], isIndex ? rest : path)]
}

/** Follows steps in another revision of the object, where named list items may have moved. */
export function follow(
  root: JsonValue,
  steps: readonly PathStep[],
): { readonly path: string[]; readonly value: JsonValue | undefined } {
  const path: string[] = []
  let value: JsonValue | undefined = root
  for (const step of steps) {
    const key: string | number = typeof step === 'string' ? step : indexIn(value, step)
    value = jsonAtPath(value, key)
    if (value === undefined) break
    path.push(String(key))
  }
  return { path, value }
}

function indexIn(list: JsonValue | undefined, { index, name }: Exclude<PathStep, string>): number {
  if (name === undefined || !isList(list) || jsonAtPath(list[index], 'name') === name) return index
  return list.findIndex((item) => jsonAtPath(item, 'name') === name)
}

/** False for a blank line, a comment and a line that starts with a template action. */
const isYamlContent = (line: string): boolean => !/^\s*(#|\{\{|$)/.test(line)

/** The column at which the key of a line starts, after any list dashes. */
const keyColumn = (line: string): number => /^[\s-]*/.exec(line)![0].length

const hasKey = (line: string, key: string): boolean =>
  line
    .slice(keyColumn(line))
    .replace(/^(["'])(.*?)\1/, '$2')
    .startsWith(`${key}:`)

/** The indices of the lines that are nested under a line. */
function blockUnder(lines: readonly string[], parent: number): readonly number[] {
  const block: number[] = []
  for (let index = parent + 1; index < lines.length; index++) {
    if (!isYamlContent(lines[index]!)) continue
    if (keyColumn(lines[index]!) <= keyColumn(lines[parent]!) || lines[index]!.startsWith('---')) break
    block.push(index)
  }
  return block
}

/** The lines of a block that have the least indentation. */
function outermost(lines: readonly string[], block: readonly number[]): readonly number[] {
  const column = block.reduce((least, index) => Math.min(least, keyColumn(lines[index]!)), Number.POSITIVE_INFINITY)
  return block.filter((index) => keyColumn(lines[index]!) === column)
}

/** The lines of a list item. It is found by its name if that is literal, because a template may leave out earlier items. */
function itemIn(
  lines: readonly string[],
  block: readonly number[],
  step: Exclude<PathStep, string>,
): readonly number[] {
  const keys = outermost(lines, block)
  const starts = keys.filter((index) => /^\s*-/.test(lines[index]!))
  const named = keys.find((index) => lines[index]!.replace(/["']/g, '').trimEnd().endsWith(`name: ${step.name}`))
  const at =
    named === undefined ? Math.min(step.index, starts.length - 1) : starts.findLastIndex((start) => start <= named)
  return at < 0 ? [] : block.filter((index) => index >= starts[at]! && index < (starts[at + 1] ?? lines.length))
}

/** The lines of the document that declares this kind (and name, if it is literal); of the first document otherwise. */
function documentOf(lines: readonly string[], object: JsonValue): readonly number[] {
  const documents: number[][] = [[]]
  for (const [index, line] of lines.entries()) {
    if (line.startsWith('---')) documents.push([])
    else if (isYamlContent(line)) documents.at(-1)!.push(index)
  }
  const has = (document: readonly number[], text: string): boolean =>
    document.some((index) => lines[index]!.replace(/["']/g, '').trim() === text)
  const ofKind = documents.filter((document) => has(document, `kind: ${jsonAtPath(object, 'kind')}`))
  const named = ofKind.find((document) => has(document, `name: ${writtenMetadata(object).name}`))
  return named ?? ofKind[0] ?? documents.find((document) => document.length > 0) ?? []
}

export const placeOfLine = (file: string, lines: readonly string[], index: number): Place => ({
  file,
  line: index + 1,
  column: keyColumn(lines[index] ?? '') + 1,
})

/**
 * Follows the steps by indentation, and returns the deepest line that was found. `object` selects the document by its kind and name. Within
 * the field, a line that has `word` is preferred.
 */
export function placeInText(
  file: string,
  text: string,
  object: JsonValue,
  steps: readonly PathStep[],
  word = '',
): Place {
  const lines = text.split(/\r?\n/)
  let block = documentOf(lines, object)
  let best = block[0] ?? 0
  for (const step of steps) {
    const item = typeof step === 'string' ? [] : itemIn(lines, block, step)
    const found = typeof step === 'string' ? outermost(lines, block).find((at) => hasKey(lines[at]!, step)) : item[0]
    if (found === undefined) return placeOfLine(file, lines, best)
    best = found
    block = typeof step === 'string' ? blockUnder(lines, found) : item
  }
  return placeOfLine(file, lines, (word ? block.find((index) => lines[index]!.includes(word)) : undefined) ?? best)
}

/** The scalars of a line, without quotes: `name` and `web` for `- name: "web"`. */
const scalarsIn = (line: string): readonly string[] =>
  line
    .slice(keyColumn(line))
    .replace(/\s#.*/, '')
    .split(/:\s|[,[\]{}]/)
    .map((scalar) => scalar.trim().replace(/^(["'])(.*)\1$/, '$2'))

/**
 * Searches for each text in order, starting at the line of the previous match. Texts that are not found are skipped. A line on which a
 * later text is a whole scalar is preferred, so that `web.yaml` is not found in `old-web.yaml`.
 */
export function placeOfTexts(file: string, text: string, wanted: readonly string[]): Place {
  const lines = text.split(/\r?\n/)
  const search = (from: number, part: string, position: number): number => {
    const hasPart = (line: string, index: number): boolean =>
      index >= from && !/^\s*#/.test(line) && line.includes(part)
    const isWhole = (line: string, index: number): boolean => hasPart(line, index) && scalarsIn(line).includes(part)
    const whole = position > 0 ? lines.findIndex(isWhole) : -1
    return Math.max(from, whole >= 0 ? whole : lines.findIndex(hasPart))
  }
  return placeOfLine(file, lines, wanted.reduce(search, 0))
}

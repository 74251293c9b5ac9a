/** Edits one field in the text of a YAML or JSON document. It refuses an edit that would reach other fields through an anchor. */
import {
  type Document,
  isAlias,
  isCollection,
  isMap as isMapNode,
  isNode,
  isScalar,
  isSeq,
  parseDocument,
  visit,
  type YAMLMap,
  type YAMLSeq,
} from 'yaml'
import type { JsonValue } from '../../../std/json-value.ts'
import { addItem, addPair, type CollectionText, removePair, replaceValue } from './collection-text.ts'
import { type FieldEdit, fieldName, withEdit } from './field-edits.ts'
import { indexForKey } from './key-order.ts'
import { type Layout, layoutOf } from './layout.ts'
import { notEditable } from './not-editable.ts'

export interface DocumentText {
  readonly text: string
  readonly document: Document
  readonly layout: Layout
}

export function parseText(text: string): DocumentText {
  const document = parseDocument(text, { uniqueKeys: false, logLevel: 'silent' })
  return { text, document, layout: layoutOf(text, document) }
}

const keysOf = (map: YAMLMap): readonly string[] => map.items.map(({ key }) => (isScalar(key) ? String(key.value) : ''))

function aliasedAnchors(document: Document): ReadonlySet<string> {
  const names = new Set<string>()
  visit(document, { Alias: (_, { source }) => void names.add(source) })
  return names
}

/** Whether a mapping gets a key through `<<`. */
function inheritsKey(document: Document, map: YAMLMap, key: string, seen = new Set<unknown>()): boolean {
  const merged = map.get('<<', true)
  seen.add(map)
  return (isSeq(merged) ? merged.items : [merged])
    .map((source) => (isAlias(source) ? source.resolve(document) : source))
    .some(
      (source) =>
        isMapNode(source) && !seen.has(source) && (source.has(key) || inheritsKey(document, source, key, seen)),
    )
}

function requireUnshared(document: Document, node: unknown, path: readonly string[]): void {
  const name = path.length === 0 ? 'the document' : fieldName(path)
  if (isAlias(node)) throw notEditable(`${name} is a YAML alias`)
  if (isNode(node) && node.anchor && aliasedAnchors(document).has(node.anchor))
    throw notEditable(`${name} has a YAML anchor that other fields share`)
}

/** The last of several equal keys is the one that counts. -1 if the entry is missing. */
function indexOfEntry(node: YAMLMap | YAMLSeq, key: string): number {
  if (isMapNode(node)) return keysOf(node).lastIndexOf(key)
  return Number(key) < node.items.length ? Number(key) : -1
}

/** The value of a new entry that has `value` at `path`. */
const wrapped = (path: readonly string[], value: JsonValue): JsonValue =>
  withEdit({}, { path: ['entry', ...path], value }).entry!

function addEntry(collection: CollectionText, key: string, value: JsonValue): string {
  const { node } = collection
  if (!isMapNode(node)) return addItem(collection, node.items.length, value)
  return addPair(collection, indexForKey(keysOf(node), key), key, value)
}

function editBelow(parsed: DocumentText, node: YAMLMap | YAMLSeq, depth: number, edit: FieldEdit): string {
  const { text, layout, document } = parsed
  const { path, value } = edit
  const key = path[depth]!
  const here = path.slice(0, depth + 1)
  const rest = path.slice(depth + 1)
  const collection: CollectionText = { text, layout, node }
  const index = indexOfEntry(node, key)
  if (isMapNode(node) && index < 0 && inheritsKey(document, node, key))
    throw notEditable(`${fieldName(here)} comes from a YAML merge key`)
  if (index < 0) return value === undefined ? text : addEntry(collection, key, wrapped(rest, value))
  const child = isMapNode(node) ? node.items[index]!.value : node.items[index]
  requireUnshared(document, child, here)
  if (rest.length > 0 && isCollection(child) && child.items.length > 0) {
    const removesOnlyKey = value === undefined && rest.length === 1 && child.items.length === 1 && child.has(rest[0])
    return removesOnlyKey ? replaceValue(collection, index, {}) : editBelow(parsed, child, depth + 1, edit)
  }
  if (isCollection(child)) visit(child, { Node: (_, inner) => requireUnshared(document, inner, here) })
  if (value !== undefined) return replaceValue(collection, index, wrapped(rest, value))
  if (!isMapNode(node)) throw notEditable(`${fieldName(here)} is an item of a list, and cannot be removed`)
  return rest.length > 0 ? text : removePair(collection, index)
}

/** The path of the edit starts at `root`, which is a node of the document. */
export function editDocument(parsed: DocumentText, root: unknown, edit: FieldEdit): string {
  requireUnshared(parsed.document, root, [])
  if (!isCollection(root)) throw notEditable('the document is not a mapping')
  return editBelow(parsed, root, 0, edit)
}

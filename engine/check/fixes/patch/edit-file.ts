/** Edits the objects in the text of a manifest file, and reads the result again to prove that nothing else has changed. */
import { isMap as isMapNode, isNode, isSeq, type Node, type YAMLSeq } from 'yaml'
import { type JsonObject, type JsonValue, jsonEquals } from '../../../std/json-value.ts'
import { readManifests } from '../../load/files/read-manifests.ts'
import { addItem } from './collection-text.ts'
import { type DocumentText, editDocument, parseText } from './edit-document.ts'
import { editsBetween, type FieldEdit, fieldName, valueAt, withEdit } from './field-edits.ts'
import { documentText, type Layout, lineBreakOf, lineEnd } from './layout.ts'
import { isNotEditable, notEditable, unlessNotEditable } from './not-editable.ts'

export interface FileText {
  readonly path: string
  readonly text: string
}

export const objectsIn = ({ path, text }: FileText): readonly JsonObject[] =>
  readManifests(text, path).manifests.map(({ object }) => object)

interface LocatedObject {
  /** The offsets of its document in the file. */
  readonly start: number
  readonly end: number
  readonly parsed: DocumentText
  readonly node: Node
  /** The list of objects that it is an item of. */
  readonly list: YAMLSeq | undefined
}

/** The node of the object at `offset`: the document itself, or an item of a list such as that of `kind: List`. */
function objectNodeAt(node: unknown, offset: number, list?: YAMLSeq): Pick<LocatedObject, 'node' | 'list'> {
  const items = isMapNode(node) && String(node.get('kind')).endsWith('List') ? node.get('items', true) : node
  if (!isSeq(items)) {
    if (!isMapNode(node)) throw notEditable('the object is not written as a mapping')
    return { node, list }
  }
  return objectNodeAt(
    items.items.find((item) => isNode(item) && item.range![1] > offset),
    offset,
    items,
  )
}

/** Documents are separated as kubectl separates them. */
function locateObject({ path, text }: FileText, index: number): LocatedObject {
  const { line, column } = readManifests(text, path).manifests[index]!.place
  const offset = text.split('\n', line - 1).reduce((sum, { length }) => sum + length + 1, column - 1)
  const separators = [...text.matchAll(/^---.*\r?\n?/gm)]
  const previous = separators.findLast((separator) => separator.index < offset)
  const end = separators.find((separator) => separator.index > offset)?.index ?? text.length
  const partStart = previous ? previous.index + previous[0].length : 0
  const part = parseText(text.slice(partStart, end))
  // JSON objects can follow each other without `---`, and the parser reads only the first.
  const isLaterJsonValue = part.layout.isJson && part.document.contents!.range![1] <= offset - partStart
  const start = isLaterJsonValue ? offset : partStart
  const parsed = isLaterJsonValue ? parseText(text.slice(start, end)) : part
  return { start, end, parsed, ...objectNodeAt(parsed.document.contents, offset - start) }
}

/** The layout for a new file beside this one. */
export const layoutAround = (file: FileText, index: number): Layout => ({
  ...locateObject(file, index).parsed.layout,
  lineBreak: lineBreakOf(file.text),
})

/** Returns `text` if it reads as exactly the wanted objects without further findings, and throws otherwise. */
function proved(file: FileText, text: string, wanted: readonly JsonObject[]): string {
  const { manifests, findings } = readManifests(text, file.path)
  const objects = manifests.map(({ object }) => object)
  if (jsonEquals(objects, wanted) && findings.length <= readManifests(file.text, file.path).findings.length) return text
  throw notEditable(`an edit of ${file.path} would change other fields too`)
}

/** Whether any scalar in the value contains `${` or `$(`. */
export const hasVariable = (value: JsonValue | undefined): boolean =>
  typeof value === 'object' && value !== null ? Object.values(value).some(hasVariable) : /\$\{|\$\(/.test(String(value))

/** A variable may be in the field, or stand for a mapping above it. */
export function requireNoVariable(object: JsonObject, path: readonly string[], file: string): void {
  const above = path.map((_, depth) => valueAt(object, path.slice(0, depth))).find((value) => typeof value === 'string')
  if (hasVariable(above ?? valueAt(object, path))) throw notEditable(`${fieldName(path)} in ${file} has a variable`)
}

function editField(file: FileText, index: number, edit: FieldEdit): string {
  const objects = objectsIn(file)
  requireNoVariable(objects[index]!, edit.path, file.path)
  const { start, end, parsed, node } = locateObject(file, index)
  const edited = unlessNotEditable(() => editDocument(parsed, node, edit))
  if (isNotEditable(edited)) throw notEditable(`${edited.message} in ${file.path}`)
  const text = file.text.slice(0, start) + edited + file.text.slice(end)
  return proved(file, text, objects.with(index, withEdit(objects[index]!, edit)))
}

/** The text in which the object at `index` is `wanted`. */
export const rewriteObject = (file: FileText, index: number, wanted: JsonObject): string =>
  editsBetween(objectsIn(file)[index], wanted).reduce(
    (text, edit) => editField({ ...file, text }, index, edit),
    file.text,
  )

function withObjectAfter(file: FileText, index: number, object: JsonObject): string {
  const { text } = file
  const { start, end, parsed, node, list } = locateObject(file, index)
  const layout = layoutAround(file, index)
  if (list) {
    const edited = addItem({ ...parsed, node: list }, list.items.indexOf(node) + 1, object)
    return text.slice(0, start) + edited + text.slice(end)
  }
  const isJsonStream = layout.isJson && !/^---/m.test(text)
  const at = isJsonStream ? start + node.range![1] : lineEnd(text, end - 1)
  const lines = ['', ...(isJsonStream ? [] : ['---']), documentText(object, layout)]
  return text.slice(0, at) + lines.join(layout.lineBreak) + text.slice(at)
}

/** The text with a new object after the one at `index`. */
export const insertObject = (file: FileText, index: number, object: JsonObject): string =>
  proved(file, withObjectAfter(file, index, object), objectsIn(file).toSpliced(index + 1, 0, object))

/** Converts between YAML documents and jq's values. What an expression leaves unchanged keeps its comments and style. */
import {
  Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  type Node,
  Pair,
  parseAllDocuments,
  Scalar,
  visit,
  YAMLMap,
  YAMLSeq,
} from 'yaml'
import { isList, isLiteral, isObject, type Json, type JsonObject } from '../jq/json.ts'
import { parseNumber } from '../jq/numbers.ts'

/** The node that each list and object was read from. */
export type Origins = Map<object, Node>

export interface Input {
  readonly document: Document
  readonly value: Json
}

function scalarValue({ value, source }: Scalar): Json {
  return typeof value === 'number' ? (parseNumber(source ?? '') ?? value) : (value as Json)
}

const keyText = (key: unknown): string => String(isScalar(key) ? key.value : key)

/** An alias shares the value of its anchor, so that nested aliases cannot multiply the work. */
function readValue(document: Document, origins: Origins): Json {
  const anchors = new Map<string, Json>()
  const read = (node: unknown): Json => {
    if (isAlias(node)) return anchors.get(node.source) ?? null
    if (!isMap(node) && !isSeq(node) && !isScalar(node)) return null
    const value = isScalar(node) ? scalarValue(node) : isSeq(node) ? node.items.map(read) : readMap(node)
    if (isList(value) || isObject(value)) origins.set(value, node)
    if (node.anchor) anchors.set(node.anchor, value)
    return value
  }
  const readMap = ({ items }: YAMLMap): JsonObject =>
    new Map(
      items.flatMap(({ key, value: node }): (readonly [string, Json])[] => {
        const value = read(node)
        if (keyText(key) !== '<<') return [[keyText(key), value]]
        return (isList(value) ? value : [value]).flatMap((merged) => (isObject(merged) ? [...merged] : []))
      }),
    )
  return read(document.contents)
}

/** Returns the documents of a file, or the parser's error. */
export function readDocuments(text: string, origins: Origins): readonly Input[] | string {
  const documents = [...parseAllDocuments(text, { uniqueKeys: false })]
  const [error] = documents.flatMap(({ errors }) => errors)
  if (error) return `yaml: line ${error.linePos?.[0].line ?? 1}: ${error.message.replace(/ at line \d+.*/s, '')}`
  return documents.map((document) => ({ document, value: readValue(document, origins) }))
}

function scalarNode(value: Json, old: unknown): Scalar {
  const plain = isLiteral(value) ? value.double : value
  if (isScalar(old) && old.value === plain) return old
  const node = new Scalar(plain)
  if (isLiteral(value) && /\.\d+$/.test(value.text)) node.minFractionDigits = value.text.split('.')[1]!.length
  if (isScalar(old) && typeof old.value === 'string' && typeof value === 'string' && old.type) node.type = old.type
  if (node.type === 'PLAIN') delete node.type
  if (!node.type && typeof value === 'string' && /^[!&*@`%]/.test(value)) node.type = 'QUOTE_SINGLE'
  return withComments(node, old)
}

function withComments<New extends Node>(node: New, old: unknown): New {
  if (!isScalar(old) && !isMap(old) && !isSeq(old)) return node
  const { comment, commentBefore, spaceBefore, anchor } = old
  return Object.assign(node, { comment, commentBefore, spaceBefore, anchor })
}

function mapNode(value: JsonObject, old: unknown, origins: Origins): YAMLMap {
  const pairs = new Map(isMap(old) ? old.items.map((pair) => [keyText(pair.key), pair]) : [])
  const node = withComments(new YAMLMap(), old)
  node.flow = isMap(old) && old.items.length > 0 && old.flow === true
  node.items = [...value].map(([key, item]) => {
    const pair = pairs.get(key)
    return new Pair(pair?.key ?? new Scalar(key), nodeOf(item, pair?.value, origins))
  })
  return node
}

/** Builds the node of a value that takes the place of the node `old`. */
function nodeOf(value: Json, old: unknown, origins: Origins): Node {
  if (!isList(value) && !isObject(value)) return scalarNode(value, old)
  const origin = origins.get(value)
  if (origin) return isAlias(old) && old.source === origin.anchor ? old : origin
  if (isObject(value)) return mapNode(value, old, origins)
  const node = withComments(new YAMLSeq(), old)
  node.flow = isSeq(old) && old.items.length > 0 && old.flow === true
  node.items = value.map((item, at) => nodeOf(item, isSeq(old) ? old.items[at] : undefined, origins))
  return node
}

export interface YamlStyle {
  readonly indent: number
  /** Block style and minimal quotes, whatever the input had. */
  readonly isPretty: boolean
}

/** `edited` is the document of which the value is a new version. */
export function yamlText(value: Json, edited: Document | undefined, origins: Origins, style: YamlStyle): string {
  const document = new Document()
  document.contents = nodeOf(value, edited?.contents, origins)
  if (edited) Object.assign(document, { comment: edited.comment, commentBefore: edited.commentBefore })
  if (style.isPretty)
    visit(document, {
      Collection: (_key, node) => void (node.flow = false),
      Scalar: (_key, node) => void (node.type?.startsWith('QUOTE') && delete node.type),
    })
  const options = { indent: style.indent || 2, lineWidth: 0, flowCollectionPadding: false, verifyAliasOrder: false }
  return document.toString(options)
}

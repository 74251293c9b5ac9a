/** Adds, replaces and removes one entry of a YAML mapping or list in its text, in block or flow style. */
import { isCollection, isPair, isScalar, type Node, type Pair, type YAMLMap, type YAMLSeq } from 'yaml'
import type { JsonValue } from '../../../std/json-value.ts'
import {
  blockLines,
  columnOf,
  flowText,
  hasEntries,
  indented,
  indentOfLine,
  type Layout,
  lineEnd,
  lineStart,
  nestedLines,
  spreadFlowText,
  startsLine,
} from './layout.ts'
import { notEditable } from './not-editable.ts'

export type Entry = Pair<Node, Node | null> | Node

export interface CollectionText {
  readonly text: string
  readonly layout: Layout
  readonly node: YAMLMap | YAMLSeq
}

const entriesOf = (node: YAMLMap | YAMLSeq): readonly Entry[] => node.items as Entry[]

const spliced = (text: string, start: number, end: number, inserted = ''): string =>
  text.slice(0, start) + inserted + text.slice(end)

const startOf = (entry: Entry): number => (isPair(entry) ? entry.key : entry).range![0]

/** The end of the last scalar or bracket. The range of a block includes the comments and line breaks after it. */
function endOf(text: string, entry: Entry): number {
  if (isPair(entry)) return endOf(text, entry.value ?? entry.key)
  if (isCollection(entry) && !entry.flow) return endOf(text, entriesOf(entry).at(-1)!)
  const [start, end] = entry.range!
  // After `|+`, blank lines are part of the value.
  if (isScalar(entry) && /^[|>]\d?\+/.test(text.slice(start, end))) return lineEnd(text, end - 1)
  return text.slice(0, end).trimEnd().length
}

/** The end of an entry's last line, or of the comments below it that are indented further than `column`. */
function endOfLines(text: string, entry: Entry, column: number): number {
  let end = lineEnd(text, endOf(text, entry))
  for (const [line, indent] of text.slice(end).matchAll(/\r?\n( *)#.*/gy)) {
    if (indent!.length <= column) break
    end += line.length
  }
  return end
}

/** The start of an entry's line, or of the comments directly above it. */
function startOfLines(text: string, offset: number): number {
  let start = lineStart(text, offset)
  while (start > 0 && /^\s*#/.test(text.slice(lineStart(text, start - 1), start))) start = lineStart(text, start - 1)
  return start
}

function addToBlock({ text, layout, node }: CollectionText, index: number, added: JsonValue): string {
  const entries = entriesOf(node)
  const first = isPair(entries[0]) ? startOf(entries[0]) : node.range![0]
  const column = columnOf(text, first)
  const lines = indented(blockLines(added, layout), ' '.repeat(column)).join(layout.lineBreak)
  if (index === 0 && startsLine(text, first)) {
    const start = startOfLines(text, first)
    return spliced(text, start, start, lines + layout.lineBreak)
  }
  const end = endOfLines(text, entries[Math.max(index, 1) - 1]!, column)
  return spliced(text, end, end, layout.lineBreak + lines)
}

/** `label` is `key: ` for an entry of a mapping, and empty for an item of a list. */
function addToFlow({ text, layout, node }: CollectionText, index: number, label: string, value: JsonValue): string {
  const entries = entriesOf(node)
  const neighbour = entries[index] ?? entries.at(-1)
  if (!neighbour) return spliced(text, node.range![0] + 1, node.range![0] + 1, label + flowText(value, layout))
  const start = startOf(neighbour)
  const end = endOf(text, neighbour)
  const isLast = index >= entries.length
  if (!startsLine(text, start)) {
    const entry = label + flowText(value, layout)
    return isLast ? spliced(text, end, end, `, ${entry}`) : spliced(text, start, start, `${entry}, `)
  }
  const indent = indentOfLine(text, start)
  const line = indent + label + spreadFlowText(value, layout, indent)
  if (!isLast) return spliced(text, startOfLines(text, start), startOfLines(text, start), `${line},${layout.lineBreak}`)
  const restEnd = lineEnd(text, end) < node.range![1] ? lineEnd(text, end) : end
  const rest = text.slice(end, restEnd)
  const hasComma = /^\s*,/.test(rest)
  return spliced(
    text,
    end,
    restEnd,
    hasComma ? `${rest}${layout.lineBreak}${line},` : `,${rest}${layout.lineBreak}${line}`,
  )
}

export const addPair = (collection: CollectionText, index: number, key: string, value: JsonValue): string =>
  collection.node.flow
    ? addToFlow(collection, index, `${flowText(key, collection.layout)}: `, value)
    : addToBlock(collection, index, { [key]: value })

export const addItem = (collection: CollectionText, index: number, value: JsonValue): string =>
  collection.node.flow ? addToFlow(collection, index, '', value) : addToBlock(collection, index, [value])

/** A string keeps the quotes of the one that it replaces. */
function inlineText(old: Node | null, value: JsonValue, layout: Layout): string {
  if (typeof value !== 'string' || !isScalar(old) || value.includes('\n')) return flowText(value, layout)
  if (old.type === 'QUOTE_SINGLE') return `'${value.replaceAll("'", "''")}'`
  return old.type === 'QUOTE_DOUBLE' ? JSON.stringify(value) : flowText(value, layout)
}

/** The lines of comments between a key and the first content of its value, each after its line break. */
const commentsBelowKey = (rest: string): string => /^(?:\s+#.*)*/.exec(rest)![0]

function replaceInBlockPair({ text, layout }: CollectionText, pair: Pair<Node, Node | null>, value: JsonValue): string {
  const afterColon = text.indexOf(':', pair.key.range![1]) + 1
  const end = Math.max(afterColon, endOf(text, pair))
  const keyLineEnd = lineEnd(text, afterColon)
  const commentStart = end <= keyLineEnd ? end : afterColon
  // The comment at the end of the key's line, with the spaces before it.
  const onKeyLine = /(?<!\s)\s+#.*/.exec(text.slice(commentStart, keyLineEnd))?.[0] ?? ''
  const comment = onKeyLine + commentsBelowKey(text.slice(keyLineEnd, end))
  if (!hasEntries(value)) return spliced(text, afterColon, lineEnd(text, end), ` ${flowText(value, layout)}${comment}`)
  const lines = indented(nestedLines(value, layout), ' '.repeat(columnOf(text, startOf(pair))))
  return spliced(text, afterColon, lineEnd(text, end), [comment, ...lines].join(layout.lineBreak))
}

export function replaceValue(collection: CollectionText, index: number, value: JsonValue): string {
  const { text, layout, node } = collection
  const entry = entriesOf(node)[index]!
  const old = isPair(entry) ? entry.value : entry
  const isWritten = old !== null && old.range![0] < old.range![1]
  const isFlow = isCollection(old) && old.flow === true && old.items.length > 0
  const staysInline = isWritten && (isFlow || (isScalar(old) && !hasEntries(value)))
  if (isPair(entry) && !node.flow && !staysInline) return replaceInBlockPair(collection, entry, value)
  if (!isWritten) throw notEditable('an entry has no value')
  const isSpread = node.flow && startsLine(text, startOf(entry))
  const written =
    isSpread && hasEntries(value)
      ? spreadFlowText(value, layout, indentOfLine(text, startOf(entry)))
      : inlineText(old, value, layout)
  return spliced(text, old.range![0], endOf(text, old), written)
}

/** Removes one key with its value. The mapping must have other keys too. */
export function removePair({ text, node }: CollectionText, index: number): string {
  const entries = entriesOf(node)
  const entry = entries[index]!
  const next = entries[index + 1]
  const start = startOf(entry)
  const end = endOf(text, entry)
  const rest = text.slice(end, lineEnd(text, end))
  const hasOwnLines = startsLine(text, start) && lineStart(text, start) > 0 && /^[\s,]*(#.*)?$/.test(rest)
  if (hasOwnLines) {
    const removed = spliced(text, lineEnd(text, lineStart(text, start) - 1), lineEnd(text, end))
    if (next || !node.flow || /^\s*,/.test(rest)) return removed
    // The last entry of a flow mapping had no trailing comma, so the new last entry loses its own.
    const previousEnd = endOf(text, entries[index - 1]!)
    return removed[previousEnd] === ',' ? spliced(removed, previousEnd, previousEnd + 1) : removed
  }
  return next ? spliced(text, start, startOf(next)) : spliced(text, endOf(text, entries[index - 1]!), end)
}

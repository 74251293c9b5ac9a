/** Finds how a YAML or JSON document is laid out, and writes new values in the same way. */
import { type Document, isCollection, isMap as isMapNode, isNode, isSeq, visit } from 'yaml'
import { isList, isMap, type JsonValue } from '../../../std/json-value.ts'
import { formatYaml } from '../../../std/yaml.ts'

export interface Layout {
  readonly lineBreak: string
  /** What a nested mapping is indented by. */
  readonly indent: string
  /** What the dash of a list is indented by, relative to its key. */
  readonly listIndent: string
  readonly isJson: boolean
}

export const lineStart = (text: string, offset: number): number =>
  offset === 0 ? 0 : text.lastIndexOf('\n', offset - 1) + 1

/** The offset of the line break that follows, or the end of the text. */
export function lineEnd(text: string, offset: number): number {
  const feed = text.indexOf('\n', offset)
  if (feed < 0) return text.length
  return text[feed - 1] === '\r' ? feed - 1 : feed
}

export const columnOf = (text: string, offset: number): number => offset - lineStart(text, offset)

export const indentOfLine = (text: string, offset: number): string =>
  /^[ \t]*/.exec(text.slice(lineStart(text, offset), lineEnd(text, offset)))![0]

export const startsLine = (text: string, offset: number): boolean =>
  indentOfLine(text, offset).length === columnOf(text, offset)

export const lineBreakOf = (text: string): string => /\r?\n/.exec(text)?.[0] ?? '\n'

export function layoutOf(text: string, document: Document): Layout {
  let indent: number | undefined
  let listIndent: number | undefined
  visit(document, {
    Pair(_, { key, value }) {
      if (!isNode(key) || !isCollection(value) || value.flow) return
      const depth = columnOf(text, value.range![0]) - columnOf(text, key.range![0])
      if (isMapNode(value) && depth > 0) indent ??= depth
      if (isSeq(value) && depth >= 0) listIndent ??= depth
    },
  })
  const root = document.contents
  const flowText = isCollection(root) && root.flow ? text.slice(root.range![0]) : ''
  return {
    lineBreak: lineBreakOf(text),
    indent: /\n([ \t]+)\S/.exec(flowText)?.[1] ?? ' '.repeat(indent ?? 2),
    listIndent: ' '.repeat(listIndent ?? indent ?? 2),
    // JSON starts with `{"` or `[{"`, whereas YAML in flow style rarely quotes its keys.
    isJson: /^[[\s]*\{\s*"/.test(flowText),
  }
}

export const hasEntries = (value: JsonValue): boolean =>
  (isMap(value) || isList(value)) && Object.keys(value).length > 0

/** A scalar or an empty collection, on one line. */
function scalarText(value: JsonValue): string {
  const text = formatYaml(value).trimEnd()
  return text.includes('\n') ? JSON.stringify(value) : text
}

export const indented = (lines: readonly string[], indent: string): readonly string[] =>
  lines.map((line) => indent + line)

/** The lines of a value that stands below its key. */
export const nestedLines = (value: JsonValue, layout: Layout): readonly string[] =>
  indented(blockLines(value, layout), isList(value) ? layout.listIndent : layout.indent)

export function blockLines(value: JsonValue, layout: Layout): readonly string[] {
  if (!hasEntries(value)) return [scalarText(value)]
  if (isList(value))
    return value.flatMap((item) => blockLines(item, layout).map((line, index) => (index === 0 ? '- ' : '  ') + line))
  return Object.entries(value as object).flatMap(([key, field]) =>
    hasEntries(field)
      ? [`${scalarText(key)}:`, ...nestedLines(field, layout)]
      : `${scalarText(key)}: ${scalarText(field)}`,
  )
}

/** A value on one line. */
export function flowText(value: JsonValue, layout: Layout): string {
  if (isList(value)) return `[${value.map((item) => flowText(item, layout)).join(', ')}]`
  if (isMap(value)) {
    const entries = Object.entries(value).map(([key, field]) => `${flowText(key, layout)}: ${flowText(field, layout)}`)
    return `{${entries.join(', ')}}`
  }
  const needsQuotes = typeof value === 'string' && (layout.isJson || /[,:?[\]{}]/.test(value))
  return needsQuotes ? JSON.stringify(value) : scalarText(value)
}

/** A value in a flow collection that has one entry on each line. Its first line is not indented. */
export const spreadFlowText = (value: JsonValue, layout: Layout, indent: string): string =>
  layout.isJson
    ? JSON.stringify(value, undefined, layout.indent).replaceAll('\n', layout.lineBreak + indent)
    : flowText(value, layout)

/** The text of a whole document, without a final line break. */
export const documentText = (value: JsonValue, layout: Layout): string =>
  layout.isJson ? spreadFlowText(value, layout, '') : blockLines(value, layout).join(layout.lineBreak)

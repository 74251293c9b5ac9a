/**
 * Follows the indentation of a template's literal text, to tell under which YAML keys an action such as `{{ .Values.port }}` writes its
 * output.
 */
import { ANY_KEY, type ManifestField } from './use.ts'

/** A key or a list item that contains the current line. */
interface YamlLevel {
  readonly indent: number
  readonly key: string
  /** Whether a list may still follow at the same indentation. */
  readonly isOpen: boolean
}

export interface Cursor {
  levels: readonly YamlLevel[]
  /** The current line so far. */
  line: string
  /** The literal `kind` of the current document, once it has been seen. */
  kind: string | undefined
}

export const newCursor = (): Cursor => ({ levels: [], line: '', kind: undefined })

/** Stands for the output of an action in a line. */
const OUTPUT = '\u0001'

const MAX_FOLLOWED_LINE_LENGTH = 300

/** The groups are the indentation, the dashes of list items, a quote, the key, and the rest, as in `  - name: web`. */
const YAML_LINE = /^( *)((?:- +|-$)*)(?:(["']?)([^\s"'#:{[][^\s"']*?)\3:(?: +|$))?(.*)/

/** The levels that contain something at an indentation. A list may have the same indentation as its key. */
function enclosingLevels(
  levels: readonly YamlLevel[],
  indent: number,
  { mayBeList }: { readonly mayBeList: boolean },
): readonly YamlLevel[] {
  const kept = levels.filter((level) => level.indent < indent || (mayBeList && level.indent === indent && level.isOpen))
  const last = kept.at(-1)
  return last?.isOpen && last.indent < indent ? kept.with(-1, { ...last, isOpen: false }) : kept
}

/** The levels that are open after a line. */
function afterLine(levels: readonly YamlLevel[], line: string): readonly YamlLevel[] {
  const [, spaces = '', dashes = '', , key, rest = ''] = YAML_LINE.exec(line) ?? []
  if (dashes === '' && key === undefined) return levels
  const inner: YamlLevel[] = [...enclosingLevels(levels, spaces.length, { mayBeList: dashes !== '' })]
  if (dashes !== '') inner.push({ indent: spaces.length, key: ANY_KEY, isOpen: false })
  const indent = spaces.length + dashes.length
  if (key !== undefined) inner.push({ indent, key: key.includes(OUTPUT) ? ANY_KEY : key, isOpen: rest === '' })
  return inner
}

function endLine(cursor: Cursor): void {
  if (cursor.line.startsWith('---')) Object.assign(cursor, newCursor())
  cursor.kind = /^kind: *["']?(\w+)["']?\s*$/.exec(cursor.line)?.[1] ?? cursor.kind
  cursor.levels = afterLine(cursor.levels, cursor.line.trimEnd())
  cursor.line = ''
}

export function advanceCursor(cursor: Cursor, text: string): void {
  for (const [index, part] of text.split('\n').entries()) {
    if (index > 0) endLine(cursor)
    cursor.line = (cursor.line + part).slice(0, MAX_FOLLOWED_LINE_LENGTH)
  }
}

/** Moves past an action, and returns where it writes. `indent` is the argument of its `indent` or `nindent`. */
export function writeAction(cursor: Cursor, indent: number | undefined): ManifestField {
  if (indent !== undefined) endLine(cursor)
  const column = indent ?? (cursor.line.trim() === '' ? cursor.line.length : undefined)
  const levels =
    column === undefined
      ? afterLine(cursor.levels, cursor.line)
      : enclosingLevels(cursor.levels, column, { mayBeList: true })
  if (indent === undefined) advanceCursor(cursor, OUTPUT)
  else cursor.levels = levels
  return { kind: cursor.kind, keys: levels.map(({ key }) => key) }
}

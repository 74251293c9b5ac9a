/**
 * Layout for a terminal that is wider than its screen, so that tables scroll sideways. All other text is wrapped here at
 * the width of the screen.
 */
import { widthOf } from '#engine/std/cell-width.ts'
import { isTableRow } from '../../session/table-row.ts'

/** A longer row wraps, because every line of the scrollback takes the memory of the widest. */
const MAX_TABLE_WIDTH = 300
const TAB_STOP = 8
const LINE = /[^\r\n]+/g
const ESCAPE_OR_CHARACTER = /\x1b\[[\d;?]*[a-zA-Z]|./gsu

function columnAfter(column: number, token: string): number {
  if (token === '\t') return column + TAB_STOP - (column % TAB_STOP)
  return token.startsWith('\x1b') ? column : column + widthOf(token)
}

/** The width of a table row, or 0 for any other line. */
function rowWidth(line: string): number {
  if (line.length > 2 * MAX_TABLE_WIDTH || !isTableRow(line)) return 0
  const width = line.match(ESCAPE_OR_CHARACTER)!.reduce(columnAfter, 0)
  return width > MAX_TABLE_WIDTH ? 0 : width
}

export const tableWidth = (text: string): number =>
  (text.match(LINE) ?? []).reduce((widest: number, line) => Math.max(widest, rowWidth(line)), 0)

function wrapLine(line: string, columns: number): string {
  let column = 0
  return line.replace(ESCAPE_OR_CHARACTER, (token) => {
    column = columnAfter(column, token)
    if (column <= columns) return token
    column = columnAfter(0, token)
    return `\r\n${token}`
  })
}

export const wrapLines = (text: string, columns: number): string =>
  text.replace(LINE, (line) => wrapLine(line, columns))

export const wrapExceptTables = (text: string, columns: number): string =>
  text.replace(LINE, (line) => (rowWidth(line) > 0 ? line : wrapLine(line, columns)))

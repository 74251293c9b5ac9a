/** A position in YAML text, and the character classes of YAML 1.1. Line ends are already normalized to `\n`. */
import { fail, type Position } from './problem.ts'

export interface Cursor {
  readonly text: string
  at: number
  line: number
  lineStart: number
}

export const TAB = 9
export const SPACE = 32
export const HASH = 35

export const isBlank = (code: number): boolean => code === SPACE || code === TAB

export const isBreak = (code: number): boolean => code === 10 || code === 0x2028 || code === 0x2029

/** Whether the code is white space, a line break, or the NaN that stands for the end of the text. */
export const isSeparator = (code: number): boolean => !(code > SPACE) || code === 0x2028 || code === 0x2029

export const peekCode = (cursor: Cursor, ahead = 0): number => cursor.text.charCodeAt(cursor.at + ahead)

export const isAtEnd = (cursor: Cursor): boolean => cursor.at >= cursor.text.length

/** The current column, counted from zero. */
export const indentOf = (cursor: Cursor): number => cursor.at - cursor.lineStart

export const positionOf = (cursor: Cursor): Position => ({ line: cursor.line, column: indentOf(cursor) + 1 })

/** Consumes the line break at the cursor and returns it. */
export function takeBreak(cursor: Cursor): string {
  cursor.line++
  cursor.lineStart = ++cursor.at
  return cursor.text[cursor.at - 1]!
}

/** Consumes and returns what a sticky pattern matches. The pattern must not match line breaks. */
export function take(cursor: Cursor, pattern: RegExp): string {
  const start = cursor.at
  pattern.lastIndex = start
  if (pattern.test(cursor.text)) cursor.at = pattern.lastIndex
  return cursor.text.slice(start, cursor.at)
}

const REST_OF_LINE = /.*/y

export const takeRestOfLine = (cursor: Cursor): string => take(cursor, REST_OF_LINE)

export function skipBlanks(cursor: Cursor): void {
  while (isBlank(peekCode(cursor))) cursor.at++
}

/** Consumes the end of a line on which only a comment may follow. */
export function finishLine(cursor: Cursor): void {
  skipBlanks(cursor)
  if (peekCode(cursor) === HASH) takeRestOfLine(cursor)
  if (isBreak(peekCode(cursor))) takeBreak(cursor)
  else if (!isAtEnd(cursor)) failScan(cursor, 'did not find expected comment or line break')
}

/** Whether the cursor is at `---` or `...`. */
export const isAtDocumentMarker = (cursor: Cursor): boolean =>
  cursor.at === cursor.lineStart &&
  (cursor.text.startsWith('---', cursor.at) || cursor.text.startsWith('...', cursor.at)) &&
  isSeparator(peekCode(cursor, 3))

/** Fails at the cursor, or at `cause` if the mistake lies earlier. go-yaml prints the cursor's line, unless it is the first. */
export function failScan(cursor: Cursor, message: string, cause: Position = positionOf(cursor)): never {
  fail(message, cause, cursor.line === 1 ? 0 : cursor.line)
}

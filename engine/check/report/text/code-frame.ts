/** Builds the code frame of a finding: the source lines around it, with the key or value in question marked. */

import { printable } from '../../../std/printable.ts'
import { isAboutSecret } from '../../model/findings/baseline-id.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { MASK } from '../../model/objects/secrets.ts'
import { isSeparator } from '../mask/mask-source.ts'
import type { SourceLines } from '../wording/source-lines.ts'
import type { Colorize, TextStyle } from './style.ts'

const LINES_BEFORE = 2
const LINES_AFTER = 1
const MAX_WIDTH = 120
/** A longer line is taken to be minified, and is not quoted. */
const MINIFIED_LENGTH = 10_000

/** The first and the last line to show around the one at `index`, within its YAML document. */
function rangeAround(lines: readonly string[], index: number): readonly [first: number, last: number] {
  let first = index
  let last = index
  while (first > Math.max(0, index - LINES_BEFORE) && !isSeparator(lines[first - 1]!)) first--
  while (last < Math.min(lines.length - 1, index + LINES_AFTER) && !isSeparator(lines[last + 1]!)) last++
  return [first, last]
}

/** The part of a line that is shown, if the first `offset` characters are scrolled out of view. */
function clipped(line: string, offset: number): string {
  const shown = line.slice(offset, offset + MAX_WIDTH)
  const before = offset > 0 && shown ? '…' : ''
  const after = line.length > offset + MAX_WIDTH ? '…' : ''
  return `${before}${printable(shown)}${after}`.trimEnd()
}

/** The range to mark: that of the key or value which starts at `column`, as positions in the line that `clipped` returns. */
function markOf(line: string, column: number, offset: number): Excerpt['mark'] {
  // A quoted string, or a plain scalar up to its colon, a space or a flow indicator.
  const token = /^(?:"[^"]*"|'[^']*'|[^\s,{}[\]]+?(?=:?(?:[\s,{}[\]]|$)))/.exec(line.slice(column, offset + MAX_WIDTH))
  const start = printable(line.slice(offset, column)).length + (offset > 0 ? 1 : 0)
  return [start, start + printable(token?.[0] ?? '^').length]
}

export interface Excerpt {
  /** Blank lines are left out. */
  readonly lines: readonly { readonly number: number; readonly text: string }[]
  /** The number of the finding's line, and the range of its text that the finding is about. */
  readonly line: number
  readonly mark: readonly [start: number, end: number]
}

/**
 * The source lines to show with a finding. Undefined for a Secret, if the line is missing or minified, or if all of the lines are masked.
 */
export function excerptOf(finding: Finding, sourceLines: SourceLines): Excerpt | undefined {
  if (isAboutSecret(finding)) return undefined
  const { place } = finding
  const { lines, columnOf } = sourceLines(place.file).forFinding(finding)
  const index = place.line - 1
  const target = lines[index] ?? ''
  if (target.length > MINIFIED_LENGTH || !target.trim() || isSeparator(target)) return undefined
  const [first, last] = rangeAround(lines, index)
  const column = Math.min(Math.max(columnOf(index, place.column - 1), target.search(/\S/)), target.length)
  // If the mark would begin in the last 20 columns or beyond them, the lines are scrolled so that it is in the middle.
  const offset = column < MAX_WIDTH - 20 ? 0 : column - MAX_WIDTH / 2
  const shown = lines.slice(first, last + 1).flatMap((line, position) => {
    const current = first + position
    return line.trim() ? [{ number: current + 1, text: clipped(line, offset) }] : []
  })
  // The lines of a shell script are masked entirely, so its excerpt would show nothing.
  if (shown.every(({ text }) => text.trim() === MASK)) return undefined
  return { lines: shown, line: place.line, mark: markOf(target, column, offset) }
}

/** The excerpt with a gutter, and with carets under the mark. */
export function codeFrame(
  { lines, line, mark: [start, end] }: Excerpt,
  tone: TextStyle,
  paint: Colorize,
): readonly string[] {
  const width = Math.max(3, String(lines.at(-1)!.number).length)
  const gutter = (label: number | string): string => paint('dim', `${String(label).padStart(width)} |`)
  const carets = `${gutter('')} ${' '.repeat(start)}${paint(tone, '^'.repeat(end - start))}`
  return lines.flatMap(({ number, text }) => [`${gutter(number)} ${text}`, ...(number === line ? [carets] : [])])
}

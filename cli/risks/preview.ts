/**
 * Shows the risks in a terminal while their fixes are being tried, which can take a third of the time. A trial can still change the cause
 * of a risk and their order, so the preview is erased when the report is ready.
 */

import type { Risk } from '../../engine/check/model/risks/risk-report.ts'
import { riskSentence } from '../../engine/check/report/risks/wording.ts'
import { sum } from '../../engine/std/lists.ts'
import { textWidth, wrapText } from '../../engine/std/wrap-text.ts'
import { printable } from '../process/printable.ts'

export const PREVIEW_HEADING = 'Risks so far, before their fixes are tried:'

/** The last line of the preview, the progress line and the command stay in sight. A cursor cannot reach rows that have scrolled away. */
const RESERVED_ROWS = 4

type Terminal = Pick<typeof process.stderr, 'isTTY' | 'columns' | 'rows' | 'write'>

export interface Preview {
  /** Adds the risks of one application. The cursor must be at the start of the line below the preview. */
  readonly add: (application: string, risks: readonly Risk[]) => void
  readonly erase: () => void
}

/** A word that is longer than a row is broken by the terminal. */
const rowsOf = (text: string, columns: number): number =>
  sum(
    text
      .trimEnd()
      .split('\n')
      .map((line) => Math.max(1, Math.ceil(textWidth(line) / columns))),
  )

/** As many of the risks as fit on the screen. */
function previewText(sentences: readonly string[], columns: number, rows: number): string {
  let text = wrapText(PREVIEW_HEADING, columns)
  for (const [index, sentence] of sentences.entries()) {
    const longer = text + wrapText(printable(sentence), columns, '- ')
    if (rowsOf(longer, columns) > rows - RESERVED_ROWS) return `${text}… and ${sentences.length - index} more\n`
    text = longer
  }
  return text
}

/** It prints nothing unless the stream is a terminal that can move its cursor. */
export function startPreview(terminal: Terminal = process.stderr, env = process.env): Preview {
  const sentences: string[] = []
  let shownRows = 0
  const erase = (): void => {
    if (shownRows > 0) terminal.write(`\r\u001b[${shownRows}A\u001b[J`)
    shownRows = 0
  }
  const add = (application: string, risks: readonly Risk[]): void => {
    if (!terminal.isTTY || env.TERM === 'dumb' || risks.length === 0) return
    sentences.push(...risks.map((risk) => `${application}: ${riskSentence(risk)}`))
    // A pseudo-terminal may report a size of zero.
    const columns = terminal.columns || 80
    const text = previewText(sentences, columns, terminal.rows || 24)
    erase()
    terminal.write(text)
    shownRows = rowsOf(text, columns)
  }
  return { add, erase }
}

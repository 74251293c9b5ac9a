/**
 * Shows risks before the report is ready: the first as soon as it is found, and in a terminal all of them while their fixes are tried. A
 * later experiment or a trial can still change the cause of a risk and their order, so a terminal erases all this before the report.
 */

import type { Risk } from '../../engine/check/model/risks/risk-report.ts'
import { riskSentence } from '../../engine/check/report/risks/wording.ts'
import { sum } from '../../engine/std/lists.ts'
import { textWidth, wrapText } from '../../engine/std/wrap-text.ts'
import { printable, withoutWorkflowCommand } from '../process/printable.ts'

export const PREVIEW_HEADING = 'Risks so far, before their fixes are tried:'

/** The last line of the preview, the progress line and the command stay in sight. A cursor cannot reach rows that have scrolled away. */
const RESERVED_ROWS = 4

type Terminal = Pick<typeof process.stderr, 'isTTY' | 'columns' | 'rows' | 'write'>

export interface Preview {
  /** Shows the risk if it is the first. */
  readonly announce: (risk: Risk) => void
  /** Adds the ranked risks of one application. */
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

/** @param clearProgress Removes the progress line, which is below the preview. */
export function startPreview(
  clearProgress: () => void,
  terminal: Terminal = process.stderr,
  env = process.env,
): Preview {
  const canErase = terminal.isTTY && env.TERM !== 'dumb'
  const sentences: string[] = []
  let hasShownRisk = false
  let shownRows = 0
  // A pseudo-terminal may report a size of zero.
  const columns = (): number => terminal.columns || 80
  const erase = (): void => {
    clearProgress()
    if (shownRows > 0) terminal.write(`\r\u001b[${shownRows}A\u001b[J`)
    shownRows = 0
  }
  const replaceWith = (text: string): void => {
    erase()
    terminal.write(text)
    shownRows = rowsOf(text, columns())
    hasShownRisk = true
  }
  const announce = (risk: Risk): void => {
    if (hasShownRisk) return
    const text = printable(`First risk found: ${riskSentence(risk)}`)
    clearProgress()
    if (canErase) replaceWith(wrapText(text, columns()))
    else console.error(withoutWorkflowCommand(text))
    hasShownRisk = true
  }
  const add = (application: string, risks: readonly Risk[]): void => {
    if (!canErase || risks.length === 0) return
    sentences.push(...risks.map((risk) => `${application}: ${riskSentence(risk)}`))
    replaceWith(previewText(sentences, columns(), terminal.rows || 24))
  }
  return { announce, add, erase }
}

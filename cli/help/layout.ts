/** Lays out the paragraphs and tables of the help, for a terminal of some width or, if that is undefined, for a pipe. */
import { wrapText } from '../../engine/std/wrap-text.ts'
import { type Block, columns, type Rows } from '../arguments/command.ts'

/** Longer lines are hard to read, however wide the terminal is. */
const MAX_WIDTH = 120

const wrapLines = (text: string, width: number): readonly string[] => wrapText(text, width).trimEnd().split('\n')

/** A term that would take more than a third of the width gets a line of its own. */
function wrappedColumns(rows: Rows, width: number): string {
  const termWidth = Math.max(1, ...rows.map(([term]) => term.length).filter((length) => length <= width / 3))
  const margin = ' '.repeat(termWidth + 4)
  const linesOf = ([term, text]: Rows[number]): readonly string[] => {
    const lines = wrapLines(text, width - margin.length).map((line) => margin + line)
    if (term.length > termWidth) return [`  ${term}`, ...lines]
    return [`  ${term.padEnd(termWidth)}  ${lines[0]!.trimStart()}`, ...lines.slice(1)]
  }
  return rows.flatMap(linesOf).join('\n')
}

export function layOut(blocks: readonly Block[], terminalWidth: number | undefined): string {
  const width = Math.min(terminalWidth ?? MAX_WIDTH, MAX_WIDTH)
  const paragraph = (text: string): string => wrapLines(text, width).join('\n')
  const textOf = (block: Block): string => {
    if (typeof block === 'string') return paragraph(block)
    if ('code' in block) {
      const code = block.code.replace(/^/gm, '  ')
      return block.title ? `${paragraph(`${block.title}:`)}\n${code}` : code
    }
    const table = terminalWidth === undefined ? columns(block.rows) : wrappedColumns(block.rows, width)
    return `${paragraph(`${block.title}:`)}\n${table}`
  }
  return blocks.map(textOf).join('\n\n')
}

/** The elements of GitHub Flavored Markdown, with users' text escaped. */
import { printable, printableLines } from '../../process/printable.ts'

const ZERO_WIDTH_SPACE = '&#8203;'
const ENTITIES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;' }

const entity = (character: string): string => ENTITIES[character] ?? `&#${character.charCodeAt(0)};`

/** Mentions, issue references, emoji and autolinks are found after unescaping, so a zero-width space breaks them. */
const AUTOLINK = /@|#(?=\d)|:(?=\/\/|[a-z+\\_-]+:)|www(?=\.)/gi

/** Escapes text for use within a line: HTML, Markdown's punctuation, a list marker at its start, and autolinks. */
export const inline = (text: string): string =>
  printable(text)
    .replace(/[&<>]/g, entity)
    .replace(/[\\`*_[\]|~$#]|(?<=\])\(|^[-+]|(?<=^\d+)[.)]/g, '\\$&')
    .replace(AUTOLINK, `$&${ZERO_WIDTH_SPACE}`)

/** Inside a list item. Unlike a fenced block, no content can close it. */
export function preformatted(details: readonly string[]): readonly string[] {
  if (details.length === 0) return []
  const lines = details.flatMap(printableLines).map((line) => line.replace(/[&<>`[\]@]/g, entity))
  return `<pre>${lines.join('\n')}</pre>`.split('\n').map((line) => `  ${line}`)
}

const tableRow = (cells: readonly string[]): string => `| ${cells.map(inline).join(' | ')} |`

export const table = (header: readonly string[], rows: readonly (readonly string[])[]): readonly string[] =>
  rows.length > 0 ? [tableRow(header), `|${'---|'.repeat(header.length)}`, ...rows.map(tableRow)] : []

/** A heading and its blocks, or nothing if they are all empty. */
export function section(title: string, ...blocks: readonly (readonly string[])[]): readonly string[] {
  const filled = blocks.filter((block) => block.length > 0).map((block) => block.join('\n'))
  return filled.length > 0 ? [`#### ${inline(title)}`, ...filled] : []
}

/** A block that the reader opens. Markdown does not apply in its summary. */
export function details(summary: string, lines: readonly string[], isOpen = false): string {
  const start = isOpen ? '<details open>' : '<details>'
  const escaped = printable(summary).replace(/[&<>]/g, entity).replace(AUTOLINK, `$&${ZERO_WIDTH_SPACE}`)
  return [`${start}<summary>${escaped}</summary>`, '', ...lines, '', '</details>'].join('\n')
}

/** The fence is longer than any run of backticks in the lines. */
export function fenced(language: string, lines: readonly string[]): readonly string[] {
  const longest = lines.flatMap((line) => line.match(/`+/g) ?? []).reduce((most, run) => Math.max(most, run.length), 2)
  const fence = '`'.repeat(longest + 1)
  return [fence + language, ...lines.map(printable), fence]
}

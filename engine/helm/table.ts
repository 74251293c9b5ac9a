/**
 * Formats tables as Helm does: cells are padded with spaces and separated by tabs.
 *
 * Upstream: github.com/gosuri/uitable
 */

/** Pads or truncates a cell. Newlines have no width and are preserved. */
function fitCell(text: string, width: number): string {
  if (text.replaceAll('\n', '').length <= width) return text.padEnd(width)
  let end = 0
  for (let remaining = width - '...'.length; remaining > 0; end++) if (text[end] !== '\n') remaining--
  return `${text.slice(0, end)}...`
}

const cellWidth = (cell: string): number => Math.max(...cell.split('\n').map((line) => line.length))

/** A multi-line cell makes the row span several lines. */
function rowLines(row: readonly string[], widths: readonly number[]): string {
  const cells = row.map((cell, at) => fitCell(cell, widths[at]!).split('\n'))
  const count = Math.max(...cells.map((lines) => lines.length))
  return Array.from({ length: count }, (_item, line) =>
    cells.map((lines, at) => fitCell(lines[line] ?? '', widths[at]!)).join('\t'),
  ).join('\n')
}

export function tableText(rows: readonly (readonly string[])[], maxWidth = Number.POSITIVE_INFINITY): string {
  const columns = rows[0]?.length ?? 0
  const widths = Array.from({ length: columns }, (_item, at) =>
    Math.min(maxWidth, Math.max(...rows.map((row) => cellWidth(row[at]!)))),
  )
  return `${rows.map((row) => rowLines(row, widths)).join('\n')}\n`
}

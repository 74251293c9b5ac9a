/**
 * Output formatting for etcdctl and etcdutl: `-w table` and human-readable sizes.
 *
 * Upstream: github.com/olekukonko/tablewriter, github.com/dustin/go-humanize
 */
type Row = readonly string[]

const center = (text: string, width: number): string => {
  const before = Math.floor((width - text.length) / 2)
  return `${' '.repeat(before)}${text}`.padEnd(width)
}

export function formatTable(titles: Row, rows: readonly Row[]): string {
  const widths = titles.map((title, at) => Math.max(title.length, ...rows.map((row) => row[at]!.length)))
  const border = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+\n`
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |\n`
  const head = line(titles.map((title, at) => center(title, widths[at]!)))
  const body = rows.map((row) => line(row.map((text, at) => text.padStart(widths[at]!)))).join('')
  return border + head + border + body + border
}

export const formatSimple = (rows: readonly Row[]): string => rows.map((row) => `${row.join(', ')}\n`).join('')

const UNITS = ['B', 'kB', 'MB', 'GB', 'TB']

/** `315 kB`, `2.1 GB` */
export function formatSize(bytes: number): string {
  const power = bytes < 10 ? 0 : Math.min(4, Math.floor(Math.log10(bytes) / 3))
  const count = Math.floor((bytes / 1000 ** power) * 10 + 0.5) / 10
  return `${count < 10 && power > 0 ? count.toFixed(1) : count.toFixed(0)} ${UNITS[power]}`
}

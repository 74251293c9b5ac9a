/** Reads a table that kubectl has printed. */

type Row = Readonly<Record<string, string>>

/** Each row, by the headings of its columns. A heading or a cell may contain single spaces. */
export function tableRows(table: string): readonly Row[] {
  const [header = '', ...lines] = table.trimEnd().split('\n')
  const columns = [...header.matchAll(/\S+( \S+)*/g)]
  return lines.map((line) =>
    Object.fromEntries(
      columns.map(({ 0: heading, index }, at) => [heading, line.slice(index, columns[at + 1]?.index).trim()]),
    ),
  )
}

/** A message may have several lines, such as the output of a probe. Those lines have no type. */
export function eventRows(table: string): readonly Row[] {
  const lines = table.trimEnd().split('\n').slice(1)
  const events: Row[] = []
  for (const [at, row] of tableRows(table).entries()) {
    const continued = row.TYPE === 'Normal' || row.TYPE === 'Warning' ? undefined : events.pop()
    events.push(continued ? { ...continued, MESSAGE: `${continued.MESSAGE}\n${lines[at]}` } : row)
  }
  return events
}

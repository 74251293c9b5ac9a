/** Writes a gradebook as a table and as CSV. Names come from untrusted files, and stay text in a terminal and in a spreadsheet. */
import { stringify } from 'csv-stringify/sync'
import stringWidth from 'fast-string-width'
import { getOwn } from '../../engine/std/own.ts'
import { counted } from '../../engine/std/plural.ts'
import { printable, withoutWorkflowCommand } from '../process/printable.ts'
import { type Gradebook, isDrill, type Row, type Skipped } from './gradebook.ts'

type Cell = string | number | undefined

/** Only a full score is shown as 1, and only no score as 0. */
function rounded(score: number): number {
  const near = Math.round(score * 100) / 100
  if (score > 0 && near === 0) return 0.01
  return score < 1 && near === 1 ? 0.99 : near
}

function cellOf({ results }: Row, id: string): Cell {
  const result = getOwn(results, id)
  return result?.status === 'graded' ? rounded(result.score) : result?.status
}

/** The header, and a row for each learner. The first column is the name. */
function gridOf({ exercises, learners }: Gradebook): readonly (readonly Cell[])[] {
  const hasDrills = learners.some(({ results }) =>
    Object.keys(results).some((id) => isDrill(id) && !exercises.includes(id)),
  )
  return [
    ['Name', `Total (of ${exercises.length})`, 'Solved', ...(hasDrills ? ['Drills solved'] : []), ...exercises],
    ...learners.map((row) => [
      row.name,
      Math.round(row.total * 100) / 100,
      row.solved,
      ...(hasDrills ? [row.drillsSolved] : []),
      ...exercises.map((id) => cellOf(row, id)),
    ]),
  ]
}

function notesOn(row: Row): readonly string[] {
  const outdated = Object.entries(row.results).flatMap(([id, result]) =>
    result.status === 'graded' && result.isOutdated ? [id] : [],
  )
  return [
    ...(outdated.length > 0 ? [`worked on an earlier version of ${outdated.join(', ')}`] : []),
    ...(row.withoutSession.length > 0
      ? [`lists as solved, but has no session of ${row.withoutSession.join(', ')}`]
      : []),
  ]
}

function duplicateNotes({
  duplicates,
}: Gradebook): readonly { readonly files: readonly string[]; readonly what: string; readonly comparison: string }[] {
  return duplicates.map((duplicate) => ({
    files: duplicate.files,
    what:
      duplicate.kind === 'name'
        ? `the same name, "${duplicate.name}"`
        : `identical sessions of ${duplicate.exercises.join(', ')}`,
    comparison:
      duplicate.kind === 'name' ? 'the same name as' : `the same sessions of ${duplicate.exercises.join(', ')} as`,
  }))
}

const safeLine = (text: string): string => withoutWorkflowCommand(printable(text))

const TABLE_WIDTH = 120
const GAP = 2
const MAX_NAME_LENGTH = 50

/** One long name must not push every column into a block of its own. */
function shortName(name: string): string {
  const characters = [...name]
  return characters.length > MAX_NAME_LENGTH ? `${characters.slice(0, MAX_NAME_LENGTH - 1).join('')}…` : name
}

/** Columns that do not fit continue in another block, which repeats the names. */
function tableOf(grid: readonly (readonly Cell[])[]): string {
  const rows = grid
    .map((row) => row.map((cell) => safeLine(String(cell ?? '-'))))
    .map(([name, ...cells]) => [shortName(name!), ...cells])
  const widths = rows[0]!.map((_, column) => Math.max(...rows.map((row) => stringWidth(row[column]!))))
  const widthOf = (columns: readonly number[]): number =>
    columns.reduce((sum, column) => sum + widths[column]! + GAP, 0)
  const blocks: number[][] = [[0, 1]]
  for (let column = 2; column < widths.length; column++) {
    if (widthOf([...blocks.at(-1)!, column]) > TABLE_WIDTH) blocks.push([0])
    blocks.at(-1)!.push(column)
  }
  const padded = (text: string, column: number): string => {
    const padding = ' '.repeat(widths[column]! - stringWidth(text))
    return column === 0 ? text + padding : padding + text
  }
  const lineOf = (row: readonly string[], columns: readonly number[]): string =>
    columns.map((column) => padded(row[column]!, column)).join(' '.repeat(GAP))
  return blocks.map((columns) => rows.map((row) => lineOf(row, columns)).join('\n')).join('\n\n')
}

export function textReport(book: Gradebook): string {
  const notes = [
    ...duplicateNotes(book).map(({ files, what }) => `${files.join(', ')} have ${what}.`),
    ...book.learners.flatMap((row) => notesOn(row).map((note) => `${row.name} ${note}.`)),
  ]
  const files = book.skipped.filter(({ session }) => session === undefined).length
  const skipped =
    book.skipped.length === 0
      ? ''
      : ` Skipped ${counted(files, 'file')} and ${counted(book.skipped.length - files, 'session')}.`
  return [
    ...(book.learners.length > 0
      ? [tableOf(gridOf(book)), 'A solved exercise counts 1. "-" means that the file has no session of it.']
      : []),
    ...(notes.length > 0 ? [notes.map((note) => safeLine(`Note: ${note}`)).join('\n')] : []),
    `Graded ${counted(book.learners.length, 'file')}.${skipped}`,
  ].join('\n\n')
}

export const skippedLine = ({ file, exercise, session, reason }: Skipped): string =>
  safeLine(
    `Skipped ${file}${session === undefined ? '' : `, session ${session}${exercise ? ` (${exercise})` : ''}`}: ${reason}.`,
  )

const skippedNote = ({ exercise, session, reason }: Skipped): string =>
  session === undefined
    ? `not graded: ${reason}`
    : `session ${session}${exercise ? ` (${exercise})` : ''} was skipped: ${reason}`

/** Where the list separator is a semicolon, Excel starts a new cell there, also inside quotes. */
const csvText = (text: string): string => printable(text).replace(/;(?=[\s"]*[=+\-@＝＋－＠])/g, ";'")

/** The byte order mark makes Excel read UTF-8. A missing exercise is an empty cell, and a skipped file has no name and no scores. */
export function csvReport(book: Gradebook): string {
  const [header, ...rows] = gridOf(book)
  const shared = duplicateNotes(book)
  const notesFor = (row: Row): readonly string[] => [
    ...shared
      .filter(({ files }) => files.includes(row.file))
      .map(({ files, comparison }) => `has ${comparison} ${files.filter((file) => file !== row.file).join(', ')}`),
    ...notesOn(row),
    ...book.skipped.filter(({ file }) => file === row.file).map(skippedNote),
  ]
  const records = [
    [...header!, 'File', 'Notes'],
    ...book.learners.map((row, at) => [...rows[at]!, row.file, notesFor(row).join('; ') || undefined]),
    ...book.skipped
      .filter(({ session }) => session === undefined)
      .map((skipped) => [...header!.map(() => undefined), skipped.file, skippedNote(skipped)]),
  ]
  return stringify(
    records.map((record) => record.map((cell) => (typeof cell === 'string' ? csvText(cell) : cell))),
    { bom: true, record_delimiter: 'windows', escape_formulas: true, quoted_string: true },
  )
}

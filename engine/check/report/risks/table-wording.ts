/** The words for the table of workloads by operations, and its summary for a terminal. */
import { groupBy } from '../../../std/group-by.ts'
import { unique } from '../../../std/lists.ts'
import { counted } from '../../../std/plural.ts'
import { joinWords } from '../../../std/sentences.ts'
import { OPERATION_NAMES, OPERATIONS, type OperationName } from '../../model/risks/risk-operations.ts'
import type { RiskReport, TableCell, TableRow } from '../../model/risks/risk-report.ts'
import { shortList } from '../results/phrases.ts'

type Rows = readonly TableRow[]

const CELL_WORDS = { harmed: 'harmed', survived: 'survived', 'not-tested': 'not tested' } as const

export const TABLE_HEADINGS = ['Workload', ...OPERATION_NAMES.map((operation) => OPERATIONS[operation].heading)]

export const SURVIVED_MEANING =
  '"Survived" allows for what a fault does by definition, such as failing the requests to a Pod that has just crashed.'

/** A cell whose harm depends on a condition gives only that condition, which many cells have in common. Its risk describes the harm. */
export function briefTableOf({ table, experiments }: Pick<RiskReport, 'table' | 'experiments'>): Rows {
  const brief = (cell: TableCell): TableCell => {
    const tried = cell.experiment === undefined ? undefined : experiments[cell.experiment]
    if (cell.verdict === 'survived' && tried?.condition) return { ...cell, assumption: tried.condition.clause }
    if (cell.verdict !== 'not-tested' || cell.wasUnharmed || tried?.verdict !== 'harmed' || !tried.condition)
      return cell
    return { ...cell, reason: `it is not known whether ${tried.condition.clause}` }
  }
  return table.map((row) => {
    const cells = OPERATION_NAMES.map((operation) => [operation, brief(row.cells[operation])])
    return { ...row, cells: Object.fromEntries(cells) }
  })
}

/** Empty if the verdict needs no note. */
function noteOf({ verdict, reason, assumption }: TableCell): string {
  if (assumption) return `assuming that ${assumption}`
  return verdict === 'not-tested' ? reason : ''
}

const NAMES_WIDTH = 40
const MAX_REASONS = 2

function columnSummary(table: Rows, operation: OperationName): string {
  const namesOf = (rows: Rows): string => {
    const names = rows.map(({ name }) => name)
    return rows.length === table.length && rows.length > 2 ? `all ${rows.length}` : shortList(names, NAMES_WIDTH)
  }
  const withReasons = (rows: Rows, noun: string): readonly string[] => {
    const byReason = [...groupBy(rows, ({ cells }) => noteOf(cells[operation]))]
    const commonestFirst = byReason.toSorted(([, one], [, other]) => other.length - one.length)
    const others = commonestFirst.slice(MAX_REASONS).map(([, alike]) => alike)
    return [
      ...commonestFirst.slice(0, MAX_REASONS).map(([reason, alike]) => `${namesOf(alike)} (${reason})`),
      ...(others.length > 0 ? [`${namesOf(others.flat())} (${counted(others.length, noun)})`] : []),
    ]
  }
  const byResult = groupBy(table, ({ cells }) => (cells[operation].assumption ? 'assumed' : cells[operation].verdict))
  const named = (rows: Rows | undefined): readonly string[] => (rows ? [namesOf(rows)] : [])
  const lists = {
    Harmed: named(byResult.get('harmed')),
    Survived: [...named(byResult.get('survived')), ...withReasons(byResult.get('assumed') ?? [], 'other assumption')],
    'Not tested': withReasons(byResult.get('not-tested') ?? [], 'other reason'),
  }
  return Object.entries(lists)
    .flatMap(([label, items]) => (items.length > 0 ? `${label}: ${items.join('; ')}.` : []))
    .join(' ')
}

/** One line for each operation, whose length does not grow with the number of workloads. */
export const tableSummary = (table: Rows): readonly { readonly heading: string; readonly text: string }[] =>
  table.length === 0
    ? []
    : OPERATION_NAMES.map((name) => ({ heading: OPERATIONS[name].heading, text: columnSummary(table, name) }))

export const untestedRows = (table: Rows): Rows =>
  table.filter(({ cells }) => Object.values(cells).every(({ verdict }) => verdict === 'not-tested'))

/**
 * Names the operations and the workloads that have no result at all. Empty if there are none. A short report that lists
 * measured harm limits `among` to a rollout, a drain and the loss of a node.
 */
export function untestedText(table: Rows, among: readonly OperationName[] = OPERATION_NAMES): string {
  const names = untestedRows(table).map(({ name }) => name)
  const operations = among.filter((name) => table.every(({ cells }) => cells[name].verdict === 'not-tested'))
  const subjects = [
    ...(names.length < table.length ? operations.map((name) => OPERATIONS[name].phrase) : []),
    ...(names.length > 0 ? [`anything that happens to ${shortList(names, NAMES_WIDTH)}`] : []),
  ]
  return subjects.length > 0 ? `There is no verdict on ${joinWords(subjects, 'or')}.` : ''
}

export const NOTES_LABEL = 'Why a cell was not tested, or what its result assumes:'

/** The numbered notes under the table. */
export const tableNotes = (table: Rows): readonly string[] =>
  unique(table.flatMap(({ cells }) => OPERATION_NAMES.map((operation) => noteOf(cells[operation])))).filter(Boolean)

/** `survived`, or `not tested (2)` with the number of its note. */
export const cellText = (cell: TableCell, notes: readonly string[]): string =>
  CELL_WORDS[cell.verdict] + (noteOf(cell) ? ` (${notes.indexOf(noteOf(cell)) + 1})` : '')

export const MEASURED_HEADINGS = ['Workload', 'Operation', 'Result', 'Reason']

/** A row for each cell that was tested. The harmed come first. */
export const measuredRows = (table: Rows): readonly (readonly string[])[] =>
  (['harmed', 'survived'] as const).flatMap((verdict) =>
    table.flatMap(({ name, cells }) =>
      OPERATION_NAMES.filter((operation) => cells[operation].verdict === verdict).map((operation) => [
        name,
        OPERATIONS[operation].heading,
        CELL_WORDS[verdict],
        cells[operation].reason,
      ]),
    ),
  )

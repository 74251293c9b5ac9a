/**
 * A minimal SQL engine: tables of string values and statement execution. Each client formats results and errors in its
 * product's style.
 */
import type { Condition, Statement, Value } from './statement.ts'

export interface Table {
  readonly columns: readonly string[]
  readonly rows: readonly (readonly Value[])[]
}

/** Databases with their tables, by name. */
export type Databases = Readonly<Record<string, Readonly<Record<string, Table>>>>

export type Problem =
  | { readonly what: 'no database' }
  | {
      readonly what: 'unknown database' | 'database exists' | 'unknown table' | 'table exists' | 'unknown column'
      readonly name: string
    }
  | { readonly what: 'wrong count' | 'not understood' | 'read only' }

export type Result =
  | { readonly columns: readonly string[]; readonly rows: readonly (readonly Value[])[] }
  | { readonly done: Statement['does']; readonly count: number }
  | { readonly problem: Problem }
  | { readonly uses: string }

type Done = readonly [Databases, Result]

const isNumber = (value: Value): boolean => value !== null && value.trim() !== '' && !Number.isNaN(Number(value))

function compared(one: Value, other: Value): number {
  if (one === null || other === null) return Number.NaN
  if (isNumber(one) && isNumber(other)) return Number(one) - Number(other)
  return one < other ? -1 : Number(one > other)
}

const HOLDS: Readonly<Record<string, (value: Value, wanted: Value) => boolean>> = {
  '=': (value, wanted) => compared(value, wanted) === 0,
  '<>': (value, wanted) => Math.abs(compared(value, wanted)) > 0,
  '!=': (value, wanted) => Math.abs(compared(value, wanted)) > 0,
  '<': (value, wanted) => compared(value, wanted) < 0,
  '>': (value, wanted) => compared(value, wanted) > 0,
  '<=': (value, wanted) => compared(value, wanted) <= 0,
  '>=': (value, wanted) => compared(value, wanted) >= 0,
  like: (value, wanted) =>
    new RegExp(`^${(wanted ?? '').replace(/[.*+?^${}()|[\]\\]/g, '\\$&').replaceAll('%', '.*')}$`, 'i').test(
      value ?? '',
    ),
}

const isMeant = ({ columns }: Table, row: readonly Value[], where: readonly Condition[]): boolean =>
  where.every(({ column, sign, value }) => HOLDS[sign]!(row[columns.indexOf(column)]!, value))

/** Returns the first column that the statement references and the table lacks. */
function unknownColumn(table: Table, statement: Statement): string | undefined {
  const named: readonly string[] = [
    ...('columns' in statement ? statement.columns : []),
    ...('changes' in statement ? statement.changes.map(({ column }) => column) : []),
    ...('where' in statement ? statement.where.map(({ column }) => column) : []),
    ...('orderBy' in statement && statement.orderBy ? [statement.orderBy.column] : []),
  ]
  return named.find((name) => !['*', 'count(*)'].includes(name) && !table.columns.includes(name))
}

type On<Does extends Statement['does']> = Extract<Statement, { readonly does: Does }>

function selected(table: Table, { columns, where, orderBy, limit }: On<'select'>): Result {
  const rows = table.rows.filter((row) => isMeant(table, row, where))
  if (columns[0] === 'count(*)') return { columns: ['count(*)'], rows: [[String(rows.length)]] }
  const at = table.columns.indexOf(orderBy?.column ?? '')
  const turn = orderBy?.isFalling ? -1 : 1
  const sorted = at < 0 ? rows : rows.toSorted((one, other) => turn * (compared(one[at]!, other[at]!) || 0))
  const shown = columns.flatMap((name) => (name === '*' ? table.columns : [name]))
  const places = shown.map((name) => table.columns.indexOf(name))
  return { columns: shown, rows: sorted.slice(0, limit).map((row) => places.map((place) => row[place]!)) }
}

/** Executes a statement on an existing table. */
function changed(table: Table, statement: Statement): readonly [Table, Result] {
  const missing = unknownColumn(table, statement)
  if (missing !== undefined) return [table, { problem: { what: 'unknown column', name: missing } }]
  if (statement.does === 'select') return [table, selected(table, statement)]
  if (statement.does === 'insert') {
    const columns = statement.columns.length > 0 ? statement.columns : table.columns
    if (statement.rows.some(({ length }) => length !== columns.length))
      return [table, { problem: { what: 'wrong count' } }]
    const rows = statement.rows.map((row) => table.columns.map((name) => row[columns.indexOf(name)] ?? null))
    return [
      { ...table, rows: [...table.rows, ...rows] },
      { done: 'insert', count: rows.length },
    ]
  }
  const { where } = statement as On<'update' | 'delete'>
  const count = table.rows.filter((row) => isMeant(table, row, where)).length
  const result: Result = { done: statement.does, count }
  if (statement.does === 'delete')
    return [{ ...table, rows: table.rows.filter((row) => !isMeant(table, row, where)) }, result]
  const { changes } = statement as On<'update'>
  const valueAt = (name: string, old: Value) => {
    const change = changes.find(({ column }) => column === name)
    return change ? change.value : old
  }
  const rows = table.rows.map((row) =>
    isMeant(table, row, where) ? table.columns.map((name, at) => valueAt(name, row[at]!)) : row,
  )
  return [{ ...table, rows }, result]
}

function onDatabase(databases: Databases, statement: On<'create database' | 'drop database'>): Done {
  const { does, name, isLenient } = statement
  const isThere = Object.hasOwn(databases, name)
  const isWrong = isThere === (does === 'create database')
  if (isWrong && isLenient) return [databases, { done: does, count: 0 }]
  if (isWrong) return [databases, { problem: { what: isThere ? 'database exists' : 'unknown database', name } }]
  const { [name]: _gone, ...others } = databases
  return [does === 'create database' ? { ...databases, [name]: {} } : others, { done: does, count: Number(!isThere) }]
}

function onTable(databases: Databases, used: string, statement: Statement & { readonly name: string }): Done {
  const { does, name } = statement
  const tables = databases[used]!
  const table = Object.hasOwn(tables, name) ? tables[name] : undefined
  const keep = (next: Databases[string]): Databases => ({ ...databases, [used]: next })
  if (does === 'create table') {
    if (table && !statement.isLenient) return [databases, { problem: { what: 'table exists', name } }]
    const made = table ? tables : { ...tables, [name]: { columns: statement.columns, rows: [] } }
    return [keep(made), { done: does, count: 0 }]
  }
  if (!table) {
    const isFine = does === 'drop table' && statement.isLenient
    return [databases, isFine ? { done: does, count: 0 } : { problem: { what: 'unknown table', name } }]
  }
  if (does === 'drop table') {
    const { [name]: _gone, ...others } = tables
    return [keep(others), { done: does, count: 0 }]
  }
  const [next, result] = changed(table, statement)
  return [next === table ? databases : keep({ ...tables, [name]: next }), result]
}

const listed = (title: string, names: readonly string[]): Result => ({
  columns: [title],
  rows: names.toSorted().map((name) => [name]),
})

/** Executes a statement with `currentDatabase` selected. */
export function carryOut(databases: Databases, used: string, statement: Statement | undefined): Done {
  if (!statement) return [databases, { problem: { what: 'not understood' } }]
  if (statement.does === 'show databases') return [databases, listed('Database', Object.keys(databases))]
  if (statement.does === 'create database' || statement.does === 'drop database')
    return onDatabase(databases, statement)
  if (statement.does === 'say') return [databases, { columns: statement.titles, rows: [statement.values] }]
  if (statement.does === 'use')
    return Object.hasOwn(databases, statement.name)
      ? [databases, { uses: statement.name }]
      : [databases, { problem: { what: 'unknown database', name: statement.name } }]
  const [name = '', other] = 'name' in statement ? statement.name.split('.').reverse() : []
  const place = other ?? used
  if (!Object.hasOwn(databases, place)) return [databases, { problem: { what: 'no database' } }]
  return statement.does === 'show tables'
    ? [databases, listed(`Tables_in_${used}`, Object.keys(databases[used]!))]
    : onTable(databases, place, { ...statement, name })
}

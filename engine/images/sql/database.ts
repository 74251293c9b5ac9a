/**
 * A minimal SQL engine: tables of string values and statement execution. Each client formats results and errors in its
 * product's style.
 */
import { matchesPattern } from '../../shell/pattern.ts'
import type { Condition, Statement, Value } from './statement.ts'

export interface Table {
  readonly columns: readonly string[]
  readonly rows: readonly (readonly Value[])[]
}

/** Databases with their tables, by name. */
export type Databases = Readonly<Record<string, Readonly<Record<string, Table>>>>

export type SqlError =
  | { readonly kind: 'no database' }
  | {
      readonly kind: 'unknown database' | 'database exists' | 'unknown table' | 'table exists' | 'unknown column'
      readonly name: string
    }
  | { readonly kind: 'wrong count' | 'not understood' | 'read only' }

export type Result =
  | { readonly columns: readonly string[]; readonly rows: readonly (readonly Value[])[] }
  | { readonly done: Statement['type']; readonly count: number }
  | { readonly problem: SqlError }
  | { readonly uses: string }

type Execution = readonly [Databases, Result]

const isNumber = (value: Value): boolean => value !== null && value.trim() !== '' && !Number.isNaN(Number(value))

function compareValues(one: Value, other: Value): number {
  if (one === null || other === null) return Number.NaN
  if (isNumber(one) && isNumber(other)) return Number(one) - Number(other)
  return one < other ? -1 : Number(one > other)
}

const OPERATORS: Readonly<Record<string, (value: Value, operand: Value) => boolean>> = {
  '=': (value, operand) => compareValues(value, operand) === 0,
  '<>': (value, operand) => Math.abs(compareValues(value, operand)) > 0,
  '!=': (value, operand) => Math.abs(compareValues(value, operand)) > 0,
  '<': (value, operand) => compareValues(value, operand) < 0,
  '>': (value, operand) => compareValues(value, operand) > 0,
  '<=': (value, operand) => compareValues(value, operand) <= 0,
  '>=': (value, operand) => compareValues(value, operand) >= 0,
  like: (value, operand) => matchesPattern((value ?? '').toLowerCase(), globOfLike((operand ?? '').toLowerCase())),
}

/** In a LIKE pattern, `%` is any text and `_` is one character. */
const globOfLike = (pattern: string): string =>
  pattern.replace(/\\.|[%_*?[]/gs, (found) => (found === '%' ? '*' : found === '_' ? '?' : found.padStart(2, '\\')))

const matchesWhere = ({ columns }: Table, row: readonly Value[], where: readonly Condition[]): boolean =>
  where.every(({ column, sign, value }) => OPERATORS[sign]!(row[columns.indexOf(column)]!, value))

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

type StatementOf<Does extends Statement['type']> = Extract<Statement, { readonly type: Does }>

function executeSelect(table: Table, { columns, where, orderBy, limit }: StatementOf<'select'>): Result {
  const rows = table.rows.filter((row) => matchesWhere(table, row, where))
  if (columns[0] === 'count(*)') return { columns: ['count(*)'], rows: [[String(rows.length)]] }
  const at = table.columns.indexOf(orderBy?.column ?? '')
  const direction = orderBy?.isDescending ? -1 : 1
  const sorted = at < 0 ? rows : rows.toSorted((one, other) => direction * (compareValues(one[at]!, other[at]!) || 0))
  const projected = columns.flatMap((name) => (name === '*' ? table.columns : [name]))
  const indexes = projected.map((name) => table.columns.indexOf(name))
  return { columns: projected, rows: sorted.slice(0, limit).map((row) => indexes.map((target) => row[target]!)) }
}

/** Executes a statement on an existing table. */
function executeOnTable(table: Table, statement: Statement): readonly [Table, Result] {
  const missing = unknownColumn(table, statement)
  if (missing !== undefined) return [table, { problem: { kind: 'unknown column', name: missing } }]
  if (statement.type === 'select') return [table, executeSelect(table, statement)]
  if (statement.type === 'insert') {
    const columns = statement.columns.length > 0 ? statement.columns : table.columns
    if (statement.rows.some(({ length }) => length !== columns.length))
      return [table, { problem: { kind: 'wrong count' } }]
    const rows = statement.rows.map((row) => table.columns.map((name) => row[columns.indexOf(name)] ?? null))
    return [
      { ...table, rows: [...table.rows, ...rows] },
      { done: 'insert', count: rows.length },
    ]
  }
  const { where } = statement as StatementOf<'update' | 'delete'>
  const count = table.rows.filter((row) => matchesWhere(table, row, where)).length
  const result: Result = { done: statement.type, count }
  if (statement.type === 'delete')
    return [{ ...table, rows: table.rows.filter((row) => !matchesWhere(table, row, where)) }, result]
  const { changes } = statement as StatementOf<'update'>
  const valueAt = (name: string, old: Value) => {
    const change = changes.find(({ column }) => column === name)
    return change ? change.value : old
  }
  const rows = table.rows.map((row) =>
    matchesWhere(table, row, where) ? table.columns.map((name, at) => valueAt(name, row[at]!)) : row,
  )
  return [{ ...table, rows }, result]
}

function executeDatabaseStatement(
  databases: Databases,
  statement: StatementOf<'create database' | 'drop database'>,
): Execution {
  const { type, name, isLenient } = statement
  const exists = Object.hasOwn(databases, name)
  const isConflict = exists === (type === 'create database')
  if (isConflict && isLenient) return [databases, { done: type, count: 0 }]
  if (isConflict) return [databases, { problem: { kind: exists ? 'database exists' : 'unknown database', name } }]
  const { [name]: _gone, ...others } = databases
  return [type === 'create database' ? { ...databases, [name]: {} } : others, { done: type, count: Number(!exists) }]
}

function executeTableStatement(
  databases: Databases,
  currentDatabase: string,
  statement: Statement & { readonly name: string },
): Execution {
  const { type, name } = statement
  const tables = databases[currentDatabase]!
  const table = Object.hasOwn(tables, name) ? tables[name] : undefined
  const withTables = (next: Databases[string]): Databases => ({ ...databases, [currentDatabase]: next })
  if (type === 'create table') {
    if (table && !statement.isLenient) return [databases, { problem: { kind: 'table exists', name } }]
    const created = table ? tables : { ...tables, [name]: { columns: statement.columns, rows: [] } }
    return [withTables(created), { done: type, count: 0 }]
  }
  if (!table) {
    const isIgnored = type === 'drop table' && statement.isLenient
    return [databases, isIgnored ? { done: type, count: 0 } : { problem: { kind: 'unknown table', name } }]
  }
  if (type === 'drop table') {
    const { [name]: _gone, ...others } = tables
    return [withTables(others), { done: type, count: 0 }]
  }
  const [next, result] = executeOnTable(table, statement)
  return [next === table ? databases : withTables({ ...tables, [name]: next }), result]
}

const nameList = (title: string, names: readonly string[]): Result => ({
  columns: [title],
  rows: names.toSorted().map((name) => [name]),
})

/** Executes a statement with `currentDatabase` selected. */
export function executeStatement(
  databases: Databases,
  currentDatabase: string,
  statement: Statement | undefined,
): Execution {
  if (!statement) return [databases, { problem: { kind: 'not understood' } }]
  if (statement.type === 'show databases') return [databases, nameList('Database', Object.keys(databases))]
  if (statement.type === 'create database' || statement.type === 'drop database')
    return executeDatabaseStatement(databases, statement)
  if (statement.type === 'say') return [databases, { columns: statement.titles, rows: [statement.values] }]
  if (statement.type === 'use')
    return Object.hasOwn(databases, statement.name)
      ? [databases, { uses: statement.name }]
      : [databases, { problem: { kind: 'unknown database', name: statement.name } }]
  const [name = '', other] = 'name' in statement ? statement.name.split('.').reverse() : []
  const target = other ?? currentDatabase
  if (!Object.hasOwn(databases, target)) return [databases, { problem: { kind: 'no database' } }]
  return statement.type === 'show tables'
    ? [databases, nameList(`Tables_in_${currentDatabase}`, Object.keys(databases[currentDatabase]!))]
    : executeTableStatement(databases, target, { ...statement, name })
}

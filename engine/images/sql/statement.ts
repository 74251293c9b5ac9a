/**
 * A parser for basic SQL: enough to create, fill, query and drop tables in order to test persistence.
 *
 * Left out: joins, keys, types, functions, transactions, accounts.
 */
import { type Token, tokensOf } from './tokens.ts'

export type Value = string | null

export interface Condition {
  readonly column: string
  readonly sign: string
  readonly value: Value
}

export type Statement =
  | { readonly does: 'create database' | 'drop database'; readonly name: string; readonly isLenient: boolean }
  | { readonly does: 'use'; readonly name: string }
  | { readonly does: 'show databases' }
  | { readonly does: 'show tables' }
  | {
      readonly does: 'create table'
      readonly name: string
      readonly columns: readonly string[]
      readonly isLenient: boolean
    }
  | { readonly does: 'drop table'; readonly name: string; readonly isLenient: boolean }
  | {
      readonly does: 'insert'
      readonly name: string
      readonly columns: readonly string[]
      readonly rows: readonly (readonly Value[])[]
    }
  | {
      readonly does: 'select'
      readonly name: string
      /** `*`, `count(*)`, or columns. */
      readonly columns: readonly string[]
      readonly where: readonly Condition[]
      readonly orderBy?: { readonly column: string; readonly isFalling: boolean }
      readonly limit?: number
    }
  /** `select 1` */
  | { readonly does: 'say'; readonly titles: readonly string[]; readonly values: readonly Value[] }
  | {
      readonly does: 'update'
      readonly name: string
      readonly changes: readonly Condition[]
      readonly where: readonly Condition[]
    }
  | { readonly does: 'delete'; readonly name: string; readonly where: readonly Condition[] }

/** Thrown on a syntax error and caught in this file. */
const LOST = { isLost: true } as const

/** Resolves a variable; undefined if it does not exist. */
export type Variables = (name: string) => Value | undefined

interface Reader {
  readonly tokens: readonly Token[]
  readonly variables: Variables
  at: number
}

const next = (reader: Reader): Token => {
  const token = reader.tokens[reader.at++]
  if (!token) throw LOST
  return token
}

/** Consumes the given keywords if they come next. */
function takes(reader: Reader, words: string): boolean {
  const wanted = words.split(' ')
  const follows = wanted.every((word, i) => {
    const token = reader.tokens[reader.at + i]
    return (token?.is === 'word' || token?.is === 'sign') && token.text.toLowerCase() === word
  })
  if (follows) reader.at += wanted.length
  return follows
}

function must(reader: Reader, words: string): void {
  if (!takes(reader, words)) throw LOST
}

function nameIn(reader: Reader): string {
  const token = next(reader)
  if (token.is !== 'word' && token.is !== 'name') throw LOST
  return token.text
}

/** Parses `orders` or the qualified `shop.orders`. */
function tableIn(reader: Reader): string {
  const name = nameIn(reader)
  return takes(reader, '.') ? `${name}.${nameIn(reader)}` : name
}

function valueIn(reader: Reader): Value {
  if (takes(reader, 'null')) return null
  const token = next(reader)
  const value = token.is === 'variable' ? reader.variables(token.text) : token.text
  if (value === undefined || !['number', 'text', 'variable'].includes(token.is)) throw LOST
  return value
}

function listOf<Item>(reader: Reader, item: (reader: Reader) => Item): readonly Item[] {
  const items = [item(reader)]
  while (takes(reader, ',')) items.push(item(reader))
  return items
}

function inParentheses<Item>(reader: Reader, item: (reader: Reader) => Item): readonly Item[] {
  must(reader, '(')
  const items = listOf(reader, item)
  must(reader, ')')
  return items
}

/** Parses a column definition and returns its name. The type and constraints are skipped. */
function columnIn(reader: Reader): string {
  const name = nameIn(reader)
  for (let depth = 0; ; reader.at++) {
    const { text } = reader.tokens[reader.at] ?? {}
    if (text === undefined) throw LOST
    if (depth === 0 && (text === ',' || text === ')')) return name
    depth += Number(text === '(') - Number(text === ')')
  }
}

const SIGNS = ['=', '<>', '!=', '<', '>', '<=', '>=']

function conditionIn(reader: Reader): Condition {
  const column = nameIn(reader)
  const sign = takes(reader, 'like') ? 'like' : next(reader).text
  if (!SIGNS.includes(sign) && sign !== 'like') throw LOST
  return { column, sign, value: valueIn(reader) }
}

function whereIn(reader: Reader): readonly Condition[] {
  if (!takes(reader, 'where')) return []
  const conditions = [conditionIn(reader)]
  while (takes(reader, 'and')) conditions.push(conditionIn(reader))
  return conditions
}

function selectedIn(reader: Reader): string {
  if (takes(reader, '*')) return '*'
  return takes(reader, 'count ( * )') ? 'count(*)' : nameIn(reader)
}

function selectIn(reader: Reader): Statement {
  const isTable = reader.tokens.slice(reader.at).some(({ is, text }) => is === 'word' && /^from$/i.test(text))
  if (!isTable) {
    const said = listOf(reader, (one) => [one.tokens[one.at]?.text ?? '', valueIn(one)] as const)
    return { does: 'say', titles: said.map(([title]) => title), values: said.map(([, value]) => value) }
  }
  const columns = listOf(reader, selectedIn)
  must(reader, 'from')
  const found = { does: 'select', columns, name: tableIn(reader), where: whereIn(reader) } as const
  const column = takes(reader, 'order by') ? nameIn(reader) : undefined
  const isFalling = takes(reader, 'desc') || (takes(reader, 'asc') && false)
  const limit = takes(reader, 'limit') ? Number(valueIn(reader)) : undefined
  return { ...found, ...(column && { orderBy: { column, isFalling } }), ...(limit !== undefined && { limit }) }
}

const FORMS: readonly (readonly [words: string, read: (reader: Reader) => Statement])[] = [
  [
    'create database',
    (reader) => ({ does: 'create database', isLenient: takes(reader, 'if not exists'), name: nameIn(reader) }),
  ],
  [
    'drop database',
    (reader) => ({ does: 'drop database', isLenient: takes(reader, 'if exists'), name: nameIn(reader) }),
  ],
  [
    'create table',
    (reader) => ({
      does: 'create table',
      isLenient: takes(reader, 'if not exists'),
      name: tableIn(reader),
      columns: inParentheses(reader, columnIn),
    }),
  ],
  ['drop table', (reader) => ({ does: 'drop table', isLenient: takes(reader, 'if exists'), name: tableIn(reader) })],
  ['use', (reader) => ({ does: 'use', name: nameIn(reader) })],
  ['show databases', () => ({ does: 'show databases' })],
  ['show tables', () => ({ does: 'show tables' })],
  [
    'insert into',
    (reader) => {
      const name = tableIn(reader)
      const columns = reader.tokens[reader.at]?.text === '(' ? inParentheses(reader, nameIn) : []
      must(reader, 'values')
      return { does: 'insert', name, columns, rows: listOf(reader, (row) => inParentheses(row, valueIn)) }
    },
  ],
  ['select', selectIn],
  [
    'update',
    (reader) => {
      const name = tableIn(reader)
      must(reader, 'set')
      return { does: 'update', name, changes: listOf(reader, conditionIn), where: whereIn(reader) }
    },
  ],
  ['delete from', (reader) => ({ does: 'delete', name: tableIn(reader), where: whereIn(reader) })],
]

/** Returns undefined for invalid or unsupported SQL. */
export function readStatement(
  sql: string,
  isMysql: boolean,
  variables: Variables = () => undefined,
): Statement | undefined {
  const reader: Reader = { tokens: tokensOf(sql, isMysql) ?? [], variables, at: 0 }
  try {
    const statement = FORMS.find(([words]) => takes(reader, words))?.[1](reader)
    takes(reader, ';')
    return reader.at >= reader.tokens.length ? statement : undefined
  } catch (thrown) {
    if (thrown !== LOST) throw thrown
    return undefined
  }
}

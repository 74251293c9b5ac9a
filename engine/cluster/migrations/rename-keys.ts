/**
 * Renames keys in a saved world. The position of an object in it does not tell its type, so an object is recognised by
 * its keys, and users' data is left alone. `holder` is the key under which an object is held in its parent.
 */

import { groupBy } from '../../std/group-by.ts'
import { isMap } from '../../std/json-value.ts'
import { getOwn, hasOwn } from '../../std/own.ts'

/** The changes to one type of object. Every name and value that identifies it is that of the old format. */
export interface Renaming {
  /** Keys that each object of the type has. */
  readonly has?: readonly string[]
  /** Fields with a fixed value, such as a discriminant. */
  readonly where?: Readonly<Record<string, string>>
  /** The keys under which it may be held, directly or in a list. For types that their own keys do not identify. */
  readonly under?: readonly string[]
  /** The new key for each old one. */
  readonly keys?: Readonly<Record<string, string>>
  /** For an old key, the new string for each old one, also in a list. */
  readonly values?: Readonly<Record<string, Readonly<Record<string, string>>>>
  /** For an old key, a function that migrates its string, such as JSON text that has keys of its own. */
  readonly texts?: Readonly<Record<string, (text: string) => string>>
}

type Fields = Readonly<Record<string, unknown>>

const matches = ({ has = [], where = {}, under }: Renaming, node: Fields, holder: string): boolean =>
  has.every((key) => hasOwn(node, key)) &&
  Object.entries(where).every(([key, value]) => getOwn(node, key) === value) &&
  (under?.includes(holder) ?? true)

function renameEntry(node: Fields, holder: string, key: string, renamings: readonly Renaming[]): [string, unknown] {
  const value = node[key]
  const applying = renamings.filter((renaming) => matches(renaming, node, holder))
  const newKey = applying.map(({ keys = {} }) => getOwn(keys, key)).find(Boolean)
  const migrateText = applying.map(({ texts = {} }) => getOwn(texts, key)).find(Boolean)
  if (migrateText && typeof value === 'string') return [newKey ?? key, migrateText(value)]
  const tables = applying.map(({ values = {} }) => getOwn(values, key)).filter((table) => table !== undefined)
  const renameString = (item: unknown): unknown =>
    tables.map((table) => typeof item === 'string' && getOwn(table, item)).find(Boolean) || item
  const isRenamedList = Array.isArray(value) && tables.length > 0 && value.some((item) => renameString(item) !== item)
  return [newKey ?? key, isRenamedList ? value.map(renameString) : renameString(value)]
}

/** Renames the keys of one object, and leaves the objects inside it alone. */
export const renameOwnKeys = (node: Fields, holder: string, renamings: readonly Renaming[]): Fields =>
  Object.fromEntries(Object.keys(node).map((key) => renameEntry(node, holder, key, renamings)))

/** A node of a sorted map, whose `values` are held under the key of the map itself. */
const isSortedNode = (node: Fields): boolean => hasOwn(node, 'height') && Array.isArray(node.keys)

/** The parts of a world whose keys a user chooses. */
export interface UsersKeys {
  /** Whether an object, which is held under that key, is stored as a user gave it. */
  readonly isUsersData: (node: Fields, holder: string) => boolean
  /** The keys that hold a map from a user's names to objects of the engine. Only the values of such a map are migrated. */
  readonly mapsByName: ReadonlySet<string>
}

export function renameKeys(
  root: unknown,
  renamings: readonly Renaming[],
  { isUsersData, mapsByName }: UsersKeys,
): unknown {
  const changes = renamings.flatMap((renaming) =>
    Object.keys({ ...renaming.keys, ...renaming.values, ...renaming.texts }).map((key) => ({ key, renaming })),
  )
  const byKey = groupBy(changes, ({ key }) => key)
  const renamedEntry = (node: Fields, holder: string, key: string): readonly [string, unknown] => {
    const candidates = (byKey.get(key) ?? []).map((change) => change.renaming)
    const [newKey, value] = renameEntry(node, holder, key, candidates)
    const innerHolder = key === 'values' && isSortedNode(node) ? holder : key
    const isMapByName = mapsByName.has(key) && isMap(value) && !isSortedNode(value)
    return [newKey, visit(value, innerHolder, isMapByName)]
  }
  // Objects stay shared, because controllers compare versions by identity.
  const results = new Map<object, unknown>()
  const renamed = (node: object, holder: string, isMapByName: boolean): unknown => {
    if (Array.isArray(node)) {
      const items = node.map((item) => visit(item, holder))
      return items.every((item, index) => item === node[index]) ? node : items
    }
    const fields = node as Fields
    const entries = Object.keys(fields).map((key) =>
      isMapByName ? ([key, visit(fields[key], '')] as const) : renamedEntry(fields, holder, key),
    )
    const isSame = entries.every(([key, value]) => hasOwn(fields, key) && fields[key] === value)
    return isSame ? node : Object.fromEntries(entries)
  }
  const visit = (value: unknown, holder: string, isMapByName = false): unknown => {
    if (typeof value !== 'object' || value === null) return value
    if (isMap(value) && isUsersData(value, holder)) return value
    if (!results.has(value)) results.set(value, renamed(value, holder, isMapByName))
    return results.get(value)
  }
  return visit(root, '')
}

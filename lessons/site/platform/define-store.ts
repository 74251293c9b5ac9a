/**
 * Declares what a feature keeps in the browser: its key, its version, and how a stored value is validated and migrated.
 * `transfer.ts` derives export, import and erasing from a declaration, and docs/compatibility.md lists them all.
 */
import { load, loadText, type StorageArea, store, storedNames, watchOtherTabs } from './storage.ts'

/** Which stored values a save must not replace. */
export type Protection = 'later-versions' | 'unreadable'

export interface StoreLocation {
  /** The key without `kubefold.`. A final `*` declares one entry for each id, as in `drill.*`. For IndexedDB, the database. */
  readonly key: string
  readonly area?: StorageArea | 'indexedDB'
  /** The version that is written. All earlier ones open. A setting such as a number or a flag needs none. */
  readonly version?: number
}

export interface StoreDeclaration<Value> extends StoreLocation {
  /** By default, localStorage. */
  readonly area?: StorageArea
  /** With it, a value states its version as `format: 'kubefold drills 1'`. Otherwise, it does so as `version: 1`. */
  readonly format?: string
  /** Whether a value that states no version has version 1. Otherwise, it is unreadable. */
  readonly opensUntagged?: boolean
  readonly protects?: Protection
  /** Validates a value of a known version, and migrates it to the latest. Returns undefined if it is unreadable. */
  readonly read: (stored: unknown, version: number) => NoInfer<Value> | undefined
}

export interface Entry<Value> {
  readonly name: string
  /** Undefined if there is no value, or if it is unreadable. */
  readonly load: () => Value | undefined
  /** The stored JSON, whether or not it is valid. */
  readonly text: () => string | undefined
  /** Removes the entry if the value is undefined. Returns false if the stored value is protected, or the browser rejects the write. */
  readonly save: (value: Value | undefined, protects?: Protection) => boolean
  /** Calls the listener when another tab changes the entry. Returns an unsubscribe function. */
  readonly watch: (listener: () => void) => () => void
}

/** A store whose key has no `*` is its own only entry. */
export interface Store<Value> extends StoreLocation, Entry<Value> {
  readonly protects?: Protection
  readonly at: (id: string) => Entry<Value>
  readonly ids: () => readonly string[]
  /** Reads a value in the stored form, which may also come from a file. */
  readonly parse: (stored: unknown) => Value | undefined
  /** Adds the latest version to a value. */
  readonly tagged: (value: Value) => Value
}

/** Lets any JSON value be destructured. */
export const fieldsOf = (value: unknown): Readonly<Record<string, unknown>> => Object(value)

/** NaN if the value states none. */
function versionOf(stored: unknown, { format, opensUntagged }: StoreDeclaration<unknown>): number {
  const tag = fieldsOf(stored)[format ? 'format' : 'version']
  if (tag === undefined && opensUntagged) return 1
  const version = format ? Number(String(tag).slice(format.length)) : Number(tag)
  return Number.isInteger(version) && tag === (format ? `${format} ${version}` : version) ? version : NaN
}

export function defineStore<Value>(declaration: StoreDeclaration<Value>): Store<Value> {
  const { key, area = 'localStorage', version, format, read } = declaration
  const prefix = key.replace(/\*$/, '')
  const tag = format ? { format: `${format} ${version}` } : { version }
  const tagged = (value: Value): Value => (version ? { ...tag, ...value, ...tag } : value)
  const parse = (stored: unknown): Value | undefined => {
    const found = version ? versionOf(stored, declaration) : 1
    const value = stored !== undefined && found >= 1 && found <= (version ?? 1) ? read(stored, found) : undefined
    return value === undefined ? undefined : tagged(value)
  }
  const isProtected = (stored: unknown, protects: Protection): boolean =>
    protects === 'unreadable'
      ? stored !== undefined && stored !== null && parse(stored) === undefined
      : versionOf(stored, declaration) > (version ?? Infinity)
  const at = (id: string): Entry<Value> => {
    const name = prefix + id
    return {
      name,
      load: () => parse(load(area, name)),
      text: () => loadText(area, name),
      save(value, protects = declaration.protects) {
        if (value === undefined) return store(area, name, undefined)
        return !(protects && isProtected(load(area, name), protects)) && store(area, name, tagged(value))
      },
      watch: (listener) => watchOtherTabs(name, listener),
    }
  }
  const ids = (): readonly string[] =>
    storedNames()
      .filter((name) => (prefix === key ? name === key : name.startsWith(prefix)))
      .map((name) => name.slice(prefix.length))
  return { ...declaration, ...at(''), at, ids, parse, tagged }
}

/** The `read` of a store that holds one string. */
export const readText = (stored: unknown): string | undefined => (typeof stored === 'string' ? stored : undefined)

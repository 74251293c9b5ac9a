/**
 * Turns data into a short text that differs whenever the data does. The order of keys counts. Functions and the places of manifests
 * do not, so the caller accounts for what they read.
 */
import type { Manifest } from '../../engine/check/model/objects/manifest.ts'
import { sha256 } from '../fetch/cache.ts'

/** A longer text is replaced by its digest. */
const MAX_TEXT_LENGTH = 400

/** Charts and the objects of an environment are part of many keys. */
const digests = new WeakMap<object, string>()

const isManifest = (value: object): value is Manifest =>
  'object' in value && 'placeOf' in value && typeof value.placeOf === 'function'

const fieldsText = (value: object, keys: readonly string[]): string =>
  `{${keys.map((key) => `${JSON.stringify(key)}:${fingerprint(Reflect.get(value, key))}`).join()}}`

function contentsText(value: object): string {
  if (Array.isArray(value)) return `[${value.map(fingerprint).join()}]`
  if (value instanceof Uint8Array) return `bytes ${sha256(value)}`
  if (value instanceof Map || value instanceof Set) return `entries ${contentsText([...value])}`
  if (value instanceof RegExp) return String(value)
  if (!isManifest(value)) return fieldsText(value, Object.keys(value))
  const addedByTools = Object.keys(value).filter((key) => !['object', 'place', 'placeOf'].includes(key))
  return JSON.stringify(value.object) + fieldsText(value, addedByTools)
}

/** The value must not change afterwards. */
export function fingerprint(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value)
  if (typeof value === 'function') return 'function'
  if (typeof value === 'bigint') return `${value}n`
  if (typeof value !== 'object' || value === null) return String(value)
  const known = digests.get(value)
  if (known !== undefined) return known
  const text = contentsText(value)
  const short = text.length <= MAX_TEXT_LENGTH ? text : `#${sha256(text)}`
  if (short !== text || value instanceof Uint8Array) digests.set(value, short)
  return short
}

export function digestOf(data: unknown): string {
  if (typeof data === 'string') return sha256(`text ${data}`)
  const text = fingerprint(data)
  // The contents of a file are hashed only once.
  return text.startsWith('#') || data instanceof Uint8Array ? text : sha256(text)
}

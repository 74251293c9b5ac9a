/**
 * Keeps credentials out of the values that an explanation quotes. Suppose that a condition compares the value of the variable
 * `DB_PASSWORD`, and that its explanation would print that value. A CEL value does not say which field it came from, so the value is
 * compared with the credentials in the cluster, and is replaced with `***` if it is one.
 */
import { listObjects, type Store } from '../../../etcd/store.ts'
import { lazy, memoizeByString } from '../../../std/cache.ts'
import { isList, isMap, type JsonObject, type JsonValue } from '../../../std/json-value.ts'
import { sortedKeys } from '../../../std/sorted.ts'
import { FREE_TEXT } from '../../load/observed/free-text.ts'
import { isConstant } from '../../load/secrets/copies.ts'
import { credentialsIn } from '../../load/secrets/credentials.ts'
import { asWholeValue, copyReplacer } from '../../load/secrets/replace-copies.ts'
import { MASK } from '../../model/objects/secrets.ts'

export type Mask = (text: string) => string

/** All strings in some objects, by where they stand. */
interface Texts {
  /** Free text, which may be anything that a user or a program wrote, such as the `value` of an environment variable. */
  readonly free: Set<string>
  /** All other strings, such as names, and the keys of all maps. They are safe to show. */
  readonly others: Set<string>
}

function addTexts(texts: Texts, value: JsonValue | undefined, isFree: boolean): void {
  if (typeof value === 'string') texts[isFree ? 'free' : 'others'].add(value)
  else if (isList(value)) for (const item of value) addTexts(texts, item, isFree)
  else if (isMap(value))
    for (const key in value) {
      texts.others.add(key)
      addTexts(texts, value[key], isFree || FREE_TEXT.has(key))
    }
}

/**
 * Returns a mask for all free text in the objects of a real cluster. Most of its Secrets are not read, so any such text may be a copy of
 * one. It masks the text itself, any part of it, and its copies in a longer text.
 *
 * A text stays visible if it also occurs in a name or another safe field, or if it is too common to be a secret (`isConstant`), such as
 * `true` or `ClusterIP`.
 */
function freeTextMask(objects: readonly JsonObject[]): Mask {
  const texts: Texts = { free: new Set(), others: new Set() }
  addTexts(texts, objects, false)
  const hidden = [...texts.free].filter((text) => !texts.others.has(text) && !isConstant(text))
  const allHidden = hidden.join('\n').toLowerCase()
  const allOthers = [...texts.others].join('\n')
  const maskCopies = copyReplacer(hidden, asWholeValue)
  return memoizeByString((text) => {
    if (texts.others.has(text) || isConstant(text) || allOthers.includes(text)) return text
    return allHidden.includes(text.toLowerCase()) ? MASK : maskCopies(text)
  })
}

function maskOfStore(store: Store): Mask {
  const stored = sortedKeys(store.collections).flatMap((resource) => listObjects(store, resource))
  const objects = stored as readonly unknown[] as readonly JsonObject[]
  const credentials = new Set(objects.flatMap(credentialsIn))
  const maskCopies = copyReplacer(credentials, asWholeValue)
  const maskKnown: Mask = (text) => (credentials.has(text) ? MASK : maskCopies(text))
  // Only a store that was read from a real cluster or a dump has `coverage`. In a simulated cluster, all Secrets are known.
  if (!store.coverage) return maskKnown
  const maskFreeText = freeTextMask(objects)
  return (text) => maskKnown(maskFreeText(text))
}

/** Masks the data of every Secret in the store, and whatever stands in the position of a credential, such as an `env` named PASSWORD. */
export function credentialMask(store: Store): Mask {
  const mask = lazy(() => maskOfStore(store))
  return (text) => mask()(text)
}

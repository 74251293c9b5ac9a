/** Keeps credentials out of the values that an explanation quotes. A CEL value does not say which field it came from. */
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

interface Texts {
  /** Those in a field such as the `value` of an environment variable. */
  readonly free: Set<string>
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
 * Of a real cluster, most Secrets are not read, so any free text may be a copy of one. This masks such a text, its parts, and its copies in a
 * longer text, unless a name or another field has the same text.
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
  if (!store.coverage) return maskKnown
  const maskFreeText = freeTextMask(objects)
  return (text) => maskKnown(maskFreeText(text))
}

/** Masks the data of every Secret in the store, and whatever stands in the position of a credential, such as an `env` named PASSWORD. */
export function credentialMask(store: Store): Mask {
  const mask = lazy(() => maskOfStore(store))
  return (text) => mask()(text)
}

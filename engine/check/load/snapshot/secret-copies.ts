/** Masks the copies of secrets in the objects of a snapshot, such as a password in the arguments of a container, as a report would. */
import { LAST_APPLIED_ANNOTATION } from '../../../api/well-known-names.ts'
import { isList, isMap, type JsonObject, type JsonValue } from '../../../std/json-value.ts'
import type { Secrets } from '../../model/objects/secrets.ts'
import { generatedWordsIn } from '../secrets/copies.ts'
import { isInlineValue } from '../secrets/inline-values.ts'
import type { SecretEntry } from '../secrets/secret-data.ts'
import { secretsOf } from '../secrets/secrets.ts'
import { liveManifestOf } from './live-objects.ts'

/** The fields that identify an object or its owners. */
const IDENTITY = /^(?:apiVersion|kind|metadata\.(?:name|namespace|ownerReferences\..*|managedFields\..*))$/

/** The fields whose text only programs read, and not the cluster. */
const FREE_TEXT = /^(?:annotations|data|binaryData|args|command|env|httpHeaders|parameters)$/

/** `production`, `shop.example.com`, `10.0.0.5/32`. */
const isNameOrAddress = (text: string): boolean => /^[a-z\d./:-]+$/.test(text) && generatedWordsIn(text).length === 0

/**
 * A Secret often holds a name or an address that is also in a label, a host or a network policy. The simulation matches such fields with
 * each other, so a mask in one would cause false findings. The annotation of `kubectl apply` has only the names of fields by now.
 */
function isKept(text: string, path: readonly string[]): boolean {
  if (IDENTITY.test(path.join('.')) || path.at(-1) === LAST_APPLIED_ANNOTATION) return true
  return isNameOrAddress(text) && !path.some((key) => FREE_TEXT.test(key)) && !isInlineValue(path)
}

function maskCopies(value: JsonValue, path: readonly string[], secrets: Secrets): JsonValue {
  if (typeof value === 'string') return isKept(value, path) ? value : secrets.mask(value)
  if (isList(value)) return value.map((item, index) => maskCopies(item, [...path, String(index)], secrets))
  if (!isMap(value)) return value
  return Object.fromEntries(
    Object.entries(value).map(([key, inner]) => [key, maskCopies(inner, [...path, key], secrets)]),
  )
}

/**
 * @param objects They are redacted already.
 * @param liveData The values of the Secrets that were read from the cluster.
 * @param ofInput The secrets of the manifests.
 */
export function withoutSecretCopies(
  objects: readonly JsonObject[],
  liveData: readonly SecretEntry[],
  ofInput: Secrets,
): readonly JsonObject[] {
  const secrets = secretsOf({ manifests: objects.map(liveManifestOf), entries: () => liveData }, ofInput)
  // A CRD only describes fields.
  return objects.map((object) =>
    object.kind === 'CustomResourceDefinition' ? object : (maskCopies(object, [], secrets) as JsonObject),
  )
}

/** Masks the secrets in a whole object, for `kubefold render`. Other tools read the result, so it keeps its identity and its types. */
import { LAST_APPLIED_ANNOTATION } from '../../../api/well-known-names.ts'
import { isList, isMap, type JsonObject, type JsonValue, jsonTextAt } from '../../../std/json-value.ts'
import { holdsSecret, isSecret } from '../../load/secrets/secret-data.ts'
import { withheldFieldTest } from '../../load/secrets/withheld-fields.ts'
import { MASK, type Secrets } from '../../model/objects/secrets.ts'

/** `MASK` in base64, which the `data` of a Secret must be. */
const ENCODED_MASK = 'Kioq'

const IDENTITY_FIELDS: ReadonlySet<string> = new Set(['apiVersion', 'kind', 'metadata.name', 'metadata.namespace'])

/** A key without a value may be the second line of a value in an env file, so it is replaced too, by one that is still valid. */
function maskSecretData(data: JsonValue, mask: string, secrets: Secrets): JsonValue {
  if (data === null) return data
  if (!isMap(data)) return mask
  const shownKeys = Object.entries(data).map(([key, value], index) => {
    const mayBeValue = value === '' || value === null || secrets.mask(key) !== key
    return mayBeValue ? `masked-key-${index + 1}` : key
  })
  return Object.fromEntries(shownKeys.map((key) => [key, mask]))
}

/** Outside patches and templates, a script or a description may merely mention a field such as `stringData`. */
const holdsSecretManifest = (text: string, path: readonly string[]): boolean =>
  holdsSecret(text) &&
  (/^(patch|resourcesTemplate)$/.test(path.at(-1) ?? '') || /\bkind["']?: *["']?Secret\b/.test(text))

interface Masking {
  readonly secrets: Secrets
  readonly isWithheld: (path: readonly string[]) => boolean
}

function maskScalar(value: JsonValue, path: readonly string[], { secrets, isWithheld }: Masking): JsonValue {
  if (value === null || value === '' || typeof value === 'boolean' || IDENTITY_FIELDS.has(path.join('.'))) return value
  if (path.at(-1) === LAST_APPLIED_ANNOTATION) return MASK
  // A patch, a template or a file that holds a Secret may not have been rendered, and then its values are not known.
  if (typeof value === 'string' && holdsSecretManifest(value, path)) return MASK
  if (isWithheld(path)) return secrets.isPublicValue(String(value)) ? value : MASK
  return typeof value === 'string' ? secrets.mask(value) : value
}

function maskValue(value: JsonValue, path: readonly string[], masking: Masking): JsonValue {
  const { secrets } = masking
  if (isList(value)) return value.map((item, index) => maskValue(item, [...path, String(index)], masking))
  if (!isMap(value)) return maskScalar(value, path, masking)
  const maskField = (key: string, field: JsonValue): JsonValue => {
    if (isSecret(value) && key === 'data') return maskSecretData(field, ENCODED_MASK, secrets)
    if (isSecret(value) && key === 'stringData') return maskSecretData(field, MASK, secrets)
    // A JSON patch does not name the kind that it changes.
    if (key === 'patch' && jsonTextAt(value, 'target', 'kind') === 'Secret') return MASK
    return maskValue(field, [...path, key], masking)
  }
  return Object.fromEntries(
    Object.entries(value).map(([key, field]) => [field === null ? secrets.mask(key) : key, maskField(key, field)]),
  )
}

/** A CRD only describes fields, such as `stringData`, and has no values. */
export const maskObject = (object: JsonObject, secrets: Secrets): JsonObject =>
  object.kind === 'CustomResourceDefinition'
    ? object
    : (maskValue(object, [], { secrets, isWithheld: withheldFieldTest(object, secrets) }) as JsonObject)

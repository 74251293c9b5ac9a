/** Collects the values that Secrets hold, and the parts of them that may be copied elsewhere. */
import { base64OfText, textOfBase64 } from '../../std/base64.ts'
import { parseJson } from '../../std/json.ts'
import { isMap, type JsonObject, type JsonValue, jsonAtPath } from '../../std/json-value.ts'
import type { Manifest } from '../manifests/manifest.ts'
import { DECRYPTED_STAND_IN } from '../sources/sops.ts'
import { credentialsInText, isCredentialKey } from './credentials.ts'

export interface SecretValue {
  readonly text: string
  /** Its key says that it is a password or the like, and not a user name or a port. */
  readonly isCredential: boolean
}

const isBase64 = (text: string): boolean => text.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(text)

const scalarsOf = (map: JsonValue | undefined): readonly (readonly [key: string, text: string])[] =>
  Object.entries(isMap(map) ? map : {}).flatMap(([key, value]) =>
    value === null || isMap(value) || Array.isArray(value) ? [] : [[key, String(value)] as const],
  )

/** In a dump, the annotation of `kubectl apply` has the data too, perhaps of an earlier revision. */
function lastAppliedOf(secret: JsonObject): readonly JsonObject[] {
  const text = jsonAtPath(secret, 'metadata', 'annotations', 'kubectl.kubernetes.io/last-applied-configuration')
  const parsed = typeof text === 'string' ? parseJson(text) : {}
  return 'value' in parsed && isMap(parsed.value) ? [parsed.value] : []
}

function entriesOf({ data, stringData }: JsonObject): readonly (readonly [key: string, text: string])[] {
  const decoded = scalarsOf(data).map(([key, text]) => {
    const joined = text.replace(/[\r\n]/g, '')
    return [key, isBase64(joined) ? textOfBase64(joined) : text] as const
  })
  return [...decoded, ...scalarsOf(stringData)]
}

/** Words that look generated: a token in a URL, a line of a key. */
const randomWordsIn = (text: string): readonly string[] =>
  (text.match(/[\w+/-]{12,}/g) ?? []).filter((word) => /\d[A-Za-z]/.test(word) && /[A-Za-z]\d/.test(word))

const percentEncoded = (text: string): string => (/^[ -~]*$/.test(text) ? encodeURIComponent(text) : text)

/** As `toJson` of Helm writes it. */
const goEscaped = (json: string): string => json.replace(/[<>&]/g, (char) => `\\u00${char.charCodeAt(0).toString(16)}`)

const MIN_EMBEDDED_LENGTH = 8
const MAX_EMBEDDED_LENGTH = 256

/** What base64 makes of a password within a longer text, such as `user:password`. It depends on the offset modulo 3. */
function embeddedBase64(text: string): readonly string[] {
  if (text.length < MIN_EMBEDDED_LENGTH || text.length > MAX_EMBEDDED_LENGTH) return []
  // The characters at both ends also have bits of the neighbouring bytes.
  return [0, 1, 2].map((offset) =>
    base64OfText(' '.repeat(offset) + text)
      .slice(offset && offset + 1)
      .replace(/.=+$/, ''),
  )
}

function formsOf(key: string, value: string): readonly SecretValue[] {
  const text = value.trim()
  if (text === '' || text === DECRYPTED_STAND_IN) return []
  const json = JSON.stringify(text).slice(1, -1)
  const copies = [text, percentEncoded(text), json, goEscaped(json)]
  const embedded = isCredentialKey(key) ? embeddedBase64(text) : []
  const encoded = [value, text].flatMap((one) => (one.length > 3 ? [base64OfText(one).replace(/=+$/, '')] : []))
  return [
    ...copies.map((copy) => ({ text: copy, isCredential: isCredentialKey(key) })),
    ...[...encoded, ...embedded, ...credentialsInText(text), ...randomWordsIn(text)].map((part) => ({
      text: part,
      isCredential: true,
    })),
  ]
}

export const secretValuesOf = (manifests: readonly Manifest[]): readonly SecretValue[] =>
  manifests
    .filter(({ object }) => object.kind === 'Secret')
    .flatMap(({ object }) => [object, ...lastAppliedOf(object)])
    .flatMap(entriesOf)
    .flatMap(([key, value]) => formsOf(key, value))

const SPEC_PATHS = [['spec'], ['spec', 'template', 'spec'], ['spec', 'jobTemplate', 'spec', 'template', 'spec']]

function namesIn(object: JsonObject): readonly unknown[] {
  const containers = SPEC_PATHS.flatMap((path) =>
    ['containers', 'initContainers'].flatMap((field) => jsonAtPath(object, ...path, field) ?? []),
  )
  return [
    object.kind,
    jsonAtPath(object, 'metadata', 'name'),
    jsonAtPath(object, 'metadata', 'namespace'),
    ...containers.flatMap((container) => [jsonAtPath(container, 'name'), jsonAtPath(container, 'image')]),
  ]
}

/** The names by which a report identifies objects, containers and images, one on each line. */
export const publicNamesOf = (manifests: readonly Manifest[]): string =>
  [...new Set(manifests.flatMap(({ object }) => namesIn(object)))].filter((name) => typeof name === 'string').join('\n')

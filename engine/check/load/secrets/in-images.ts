/**
 * Finds the secret values in the names of images. Most of what the two have in common is no secret: a pull Secret names the registry and
 * the owner, and a file of values names whole images.
 */

import type { Manifest } from '../../model/objects/manifest.ts'
import { isShortWord } from '../../model/objects/secrets.ts'
import { credentialsInText, isCredentialKey } from './credentials.ts'
import { innerValuesOf } from './inner-values.ts'
import { imagesIn, objectNamesIn, publicNameTest } from './public-names.ts'
import type { SecretEntry } from './secret-data.ts'

/** The user is often the owner of the repository, or is named after the program. */
const USER_KEY = /user(?:name)?$/i

/**
 * Settings that a Secret and an image share by chance: a word (`postgresql`), a version (`v1.2.3`) and a region
 * (`eu-west-1`). Such a setting is still masked if its key names a credential.
 */
const ORDINARY_SETTINGS = [
  /^[a-z]{1,15}$/,
  /^v?\d+(?:\.\d+){1,2}(?:-[a-z]+)?$/,
  /^[a-z]+-(?:gov-)?(?:north|south|central|(?:north|south)?(?:east|west))-?\d+$/,
]

function isOrdinarySetting({ key, text }: SecretEntry): boolean {
  if (isCredentialKey(key)) return false
  return USER_KEY.test(key) || ORDINARY_SETTINGS.some((pattern) => pattern.test(text.trim()))
}

/** The whole value, and the credentials inside it. */
function confidentialTextsOf({ key, text }: SecretEntry): readonly string[] {
  const inner = innerValuesOf(text).filter((entry) => isCredentialKey(entry.key))
  const whole = isOrdinarySetting({ key, text }) ? [] : [text.trim()]
  return [...whole, ...inner.map((entry) => entry.text), ...credentialsInText(text)]
}

/** `ghcr.io` or `ghcr.io/acme` in `ghcr.io/acme/web:1`. */
const isAddressOf = (image: string, text: string): boolean =>
  /[./]/.test(text) && image.startsWith(text) && /^(?:$|[/:@])/.test(image.slice(text.length))

/** `candidates` are the copies of secrets that are part of any public name. Returns those to mask nevertheless. */
export function secretsInImages(
  candidates: readonly string[],
  data: readonly SecretEntry[],
  manifests: readonly Manifest[],
): readonly string[] {
  const distinctive = candidates.filter((text) => !isShortWord(text))
  if (distinctive.length === 0) return []
  const images = manifests.flatMap(({ object }) => imagesIn(object)).filter((image) => typeof image === 'string')
  const isObjectName = publicNameTest(manifests, objectNamesIn)
  const found = distinctive.filter((text) => !isObjectName(text) && !images.some((image) => isAddressOf(image, text)))
  const confidential = new Set(found.length > 0 ? data.flatMap(confidentialTextsOf) : [])
  return found.filter((text) => confidential.has(text))
}

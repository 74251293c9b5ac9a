/** Lists the texts by which a copy of a secret is recognised: its value, its parts, and the ways in which tools encode them. */

import { base64OfText } from '../../../std/base64.ts'
import { goQuote } from '../../../std/go-text.ts'
import { MIN_PART_LENGTH } from '../../model/objects/secrets.ts'
import { DECRYPTED_DUMMY_VALUE } from '../files/sops.ts'
import { credentialsInText, isCredentialKey } from './credentials.ts'
import { innerValuesOf, MAX_PARSED_LENGTH } from './inner-values.ts'
import type { SecretEntry } from './secret-data.ts'

/** A shorter text occurs by chance in any report. */
export const MIN_LENGTH = 4

const SWITCH = /^(?:true|false|null|none|enabled|disabled|default|always|never|on-failure|unless-stopped)$/i

/** Constants of the Kubernetes API. A Secret that holds all the values of a chart has these too. */
const API_CONSTANT =
  /^(?:Recreate|RollingUpdate|OnDelete|OrderedReady|Parallel|IfNotPresent|OnFailure|ClusterIP|NodePort|LoadBalancer|ExternalName|ClusterFirst|Read(?:Write|Only)(?:Once|OncePod|Many)|Filesystem|RuntimeDefault|NoSchedule|NoExecute|DoNotSchedule|ScheduleAnyway|Prefix|ImplementationSpecific)$/

/** Whether the text is too common to be a secret. `DECRYPTED_DUMMY_VALUE` is what kubefold puts in place of a value that SOPS encrypted. */
export const isConstant = (text: string): boolean =>
  SWITCH.test(text) || API_CONSTANT.test(text) || text === DECRYPTED_DUMMY_VALUE

/** Words that look generated, such as a token in a URL. They are masked where they are copied without the rest of their value. */
export const generatedWordsIn = (text: string): readonly string[] =>
  (text.match(/[\w+/-]{12,}/g) ?? []).filter((word) => /\d[A-Za-z]/.test(word) && /[A-Za-z]\d/.test(word))

/** `port: 5432` and `level: info` are in many Secrets, and in every report for other reasons. */
export const isDistinctive = ({ key, text }: SecretEntry): boolean =>
  text.trim().length >= MIN_PART_LENGTH || isCredentialKey(key)

/** A file in a Secret can hold another file, as a file of values holds an encoded kubeconfig. */
const MAX_NESTING = 5

/** The value, and the distinctive values inside it if it is a file. */
function withParts(value: string): ReadonlySet<string> {
  let level: readonly string[] = [value.trim()]
  const parts = new Set(level)
  for (let depth = 0; depth < MAX_NESTING; depth++) {
    const inner = level.flatMap(innerValuesOf).filter(isDistinctive)
    level = [...new Set(inner.map(({ text }) => text.trim()))].filter((text) => !parts.has(text))
    for (const text of level) parts.add(text)
  }
  return parts
}

const percentEncoded = (text: string): string => encodeURIComponent(text.replace(/\p{Cs}/gu, ''))

/** As `urlquery` of Helm writes it. */
const queryEncoded = (text: string): string =>
  percentEncoded(text)
    .replace(/[!'()*]/g, (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`)
    .replaceAll('%20', '+')

const jsonEscaped = (text: string): string => JSON.stringify(text).slice(1, -1)

/** As `toJson` of Helm writes it. */
const htmlSafe = (json: string): string => json.replace(/[<>&]/g, (char) => `\\u00${char.charCodeAt(0).toString(16)}`)

const escapedForSetFlag = (text: string): string => text.replace(/[\\,]/g, '\\$&')

/** The lengths of a secret that `embeddedBase64` looks for. */
const MIN_EMBEDDED_LENGTH = 8
const MAX_EMBEDDED_LENGTH = 256

/**
 * What base64 makes of a password within a longer text, such as `user:password`. Base64 encodes groups of 3 bytes, so there is one form
 * for each offset modulo 3.
 */
function embeddedBase64(text: string): readonly string[] {
  if (text.length < MIN_EMBEDDED_LENGTH || text.length > MAX_EMBEDDED_LENGTH) return []
  // The characters that share bits with the neighbouring bytes are cut off: 0, 2 or 3 at the start, and the one before any padding.
  return [0, 1, 2].map((offset) =>
    base64OfText(' '.repeat(offset) + text)
      .slice(offset && offset + 1)
      .replace(/.=+$/, ''),
  )
}

const unpaddedBase64 = (text: string): string => base64OfText(text).replace(/=+$/, '')

function encodingsOf(text: string): readonly string[] {
  if (text.length > MAX_PARSED_LENGTH) return [text]
  const json = jsonEscaped(text)
  return [
    text,
    json,
    htmlSafe(json),
    jsonEscaped(json),
    goQuote(text).slice(1, -1),
    text.replaceAll("'", "''"),
    // As the diagnosis quotes it.
    ...(text.includes('`') ? [text, json].map((one) => one.replaceAll('`', "'")) : []),
    escapedForSetFlag(text),
    percentEncoded(text),
    queryEncoded(text),
    unpaddedBase64(text),
    ...embeddedBase64(text),
  ]
}

/** A user name such as `admin`, or a port. */
const isCommonplace = (entry: SecretEntry): boolean =>
  !isDistinctive(entry) && /^(?:[a-z]+|\d+)$/.test(entry.text.trim())

export function copiesOf(entry: SecretEntry): readonly string[] {
  if (isCommonplace(entry)) return []
  const parts = [...withParts(entry.text)]
  const texts = [...parts, ...parts.flatMap(credentialsInText), ...generatedWordsIn(entry.text)]
  const secrets = [...new Set(texts)].filter((text) => text.length >= MIN_LENGTH && !isConstant(text))
  return secrets.length === 0 ? [] : [unpaddedBase64(entry.text), ...secrets.flatMap(encodingsOf)]
}

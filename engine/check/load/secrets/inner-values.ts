/**
 * Takes a secret apart: a file into its values, base64 into its text, and a login or a URL into its password.
 *
 * A message may quote such a part alone, so each part is masked too. A part that has no name of its own gets the empty `key`.
 */
import { isBase64, textOfBase64, textOfUtf8 } from '../../../std/base64.ts'
import { collectionsIn } from './scalars.ts'
import { entriesIn, entriesOfConfigFile, type SecretEntry, secretDataIn } from './secret-data.ts'

/** Longer values are archives or the like, such as the releases that Helm stores. */
export const MAX_PARSED_LENGTH = 200_000

/** YAML reads the first `[section]` of an INI or TOML file as a list, and ignores the rest. */
const SECTION_HEADER = /^\[.*\][ \t]*\r?\n\s*\S/m

/** Several lines, JSON, `key: value`, `export KEY=value` or `key = value`. */
const LOOKS_LIKE_FILE = /\n|^[{[]|: |^(?:export )?[A-Z][A-Z\d_]*=[^=]|^[\w.-]+ = /

/** The values in a file of YAML or JSON, or else its lines. */
function valuesOfFile(text: string): readonly SecretEntry[] {
  if (!LOOKS_LIKE_FILE.test(text)) return []
  const documents = collectionsIn(text)
  const lines = documents.length === 0 || SECTION_HEADER.test(text) ? entriesOfConfigFile(text) : []
  return [...entriesIn(documents), ...secretDataIn(documents), ...lines]
}

/**
 * Decodes base64 that holds text, such as the `auth` of a `.dockerconfigjson`, the keys of a kubeconfig, or the credentials of HTTP's
 * basic authentication.
 */
function decodedValueOf(text: string): readonly SecretEntry[] {
  const encoded = text.replace(/^Basic /, '')
  if (!isBase64(encoded)) return []
  const decoded = textOfBase64(encoded)
  // Control characters and invalid UTF-8 show that the data is binary.
  return /^[^\p{C}\ufffd]+$/u.test(decoded.replace(/\s/g, '')) ? [{ key: '', text: decoded }] : []
}

/** Where the password is in a syntax that has no key for it, or an unusual one. It is the first group. */
const PASSWORD_POSITIONS: readonly RegExp[] = [
  // `user:password`, also with the hash of htpasswd. `host:5432` and `image:1.2` are not logins.
  /^[\w.@$+-]+:(?!\/\/|(?:\d{1,5}|v?\d+\.[\d.]+)(?:$|[-/,]))(\S.*)$/gs,
  // `user:password@tcp(host)/database`, and `host:port:database:user:password` of .pgpass.
  /^[\w.-]+:(\S+)@\w*\(/g,
  /^[^\s:]+:[\d*]+:[^\s:]+:[^\s:]+:(.+)$/gm,
  // `https://user:password@host`, `https://token@host` and `?sig=token`.
  /:\/\/[^\s:/@]{0,256}:([^\s/]{1,256})@/g,
  /:\/\/([^\s:/@]{12,256})@/g,
  /[?&][\w-]{0,40}(?:key|sig|signature|auth|code)=([^\s&"']+)/gi,
  // An HTTP header, .netrc, redis.conf, and XML.
  /\b(?:Bearer|password|requirepass|masterauth) +([^\s=:]\S*)/g,
  /<[\w-]{0,40}(?:password|passphrase|secret|token|key)>([^<]+)</gi,
]

const percentDecoded = (text: string): string =>
  text.replace(/(?:%[0-9a-f]{2})+/gi, (escapes) =>
    textOfUtf8(
      escapes
        .split('%')
        .slice(1)
        .map((digits) => Number.parseInt(digits, 16)),
    ),
  )

/** The passwords in a text, as written and percent-decoded. They get no key, so masking takes a short one for a coincidence. */
const passwordsIn = (text: string): readonly SecretEntry[] =>
  PASSWORD_POSITIONS.flatMap((position) => Array.from(text.matchAll(position), (match) => match[1]!))
    .flatMap((password) => [password, percentDecoded(password)])
    .map((password) => ({ key: '', text: password }))

export function innerValuesOf(text: string): readonly SecretEntry[] {
  if (text.length > MAX_PARSED_LENGTH) return []
  const values = [...valuesOfFile(text), ...decodedValueOf(text), ...passwordsIn(text)]
  // Only shorter texts are parts, so taking the parts apart again comes to an end.
  return values.filter((inner) => inner.text.length < text.length)
}

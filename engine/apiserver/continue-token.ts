/**
 * The continue token of a paginated list: the list's resourceVersion and the next key.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/storage/continue.go
 */
import { base64OfText, decodeBase64 } from '../std/base64.ts'
import { utf8TextOf } from '../std/bytes.ts'
import { goQuote } from '../std/go-text.ts'
import { parseJson, withPlainNumbers } from '../std/json.ts'
import type { Millis } from '../std/time.ts'

export interface ContinueToken {
  /** -1 continues at the latest revision. */
  readonly version: number
  /** The next key: `sandbox/b\0` across namespaces, `b\0` within one. */
  readonly start: string
  /** When the first page was read. Upstream has no such field: etcd knows the age of a revision. */
  readonly since?: Millis | undefined
}

const TOKEN_VERSION = 'meta.k8s.io/v1'

export const continueToken = ({ version, start, since }: ContinueToken): string =>
  base64OfText(JSON.stringify({ v: TOKEN_VERSION, rv: version, start: `/${start}`, since }))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replace(/=+$/, '')

export interface TokenError {
  readonly error: string
}

const invalidToken = (text: string): TokenError => ({ error: `continue key is not valid: ${text}` })

type Json = { readonly v?: unknown; readonly rv?: unknown; readonly start?: unknown; readonly since?: unknown }

/** Invalid UTF-8 is reported by its first byte, as in Go. */
function parseToken(bytes: readonly number[]): Json | TokenError {
  const text = utf8TextOf(bytes)
  const [first = 0] = bytes
  if (text === undefined && first >= 0x80) {
    const char = goQuote(String.fromCharCode(first)).slice(1, -1)
    return invalidToken(`invalid character '${char}' looking for beginning of value`)
  }
  const read = parseJson(text ?? Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''))
  if ('problem' in read) return invalidToken(read.problem)
  const value = withPlainNumbers(read.value) ?? {}
  const kind = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value
  return kind === 'object'
    ? (value as Json)
    : invalidToken(`json: cannot unmarshal ${kind} into Go value of type storage.continueToken`)
}

/** The offset of the first invalid base64 character, or of a dangling last one. */
function illegalAt(token: string): number | undefined {
  const offset = token.search(/[^A-Za-z0-9_-]/)
  if (offset >= 0) return offset
  return token.length % 4 === 1 ? token.length - 1 : undefined
}

/** Rejects keys that escape the collection. */
const isClean = (start: string): boolean => !`/${start}`.includes('/../') && !start.startsWith('/')

const withoutRoot = (start: string): string => (start.startsWith('/') ? start.slice(1) : start)

export function readContinueToken(token: string): ContinueToken | TokenError {
  const illegal = illegalAt(token)
  if (illegal !== undefined) return invalidToken(`illegal base64 data at input byte ${illegal}`)
  const canonical = token.replaceAll('-', '+').replaceAll('_', '/')
  const json = parseToken(decodeBase64(canonical.padEnd(Math.ceil(token.length / 4) * 4, '=')))
  if ('error' in json) return json
  if (json.v !== TOKEN_VERSION) return invalidToken(`server does not recognize this encoded version ${json.v ?? ''}`)
  if (json.rv === undefined || json.rv === 0)
    return invalidToken(`incorrect encoded start resourceVersion (version ${TOKEN_VERSION})`)
  const start = String(json.start ?? '')
  if (start === '') return invalidToken(`encoded start key empty (version ${TOKEN_VERSION})`)
  const key = withoutRoot(start)
  const since = typeof json.since === 'number' ? json.since : undefined
  return isClean(key) ? { version: Number(json.rv), start: key, since } : invalidToken(start)
}

/**
 * Shows the URL that an error about traffic points at. A report masks the values in the source lines that it quotes, since any of them may
 * be a secret, but such an error makes no sense without its URL. A URL may have a token in its user, its path or its query. So the host
 * and the port are shown, and the path only if the error is about it.
 */
import { parseUrl } from '../../../images/http-clients.ts'
import { isCredentialKey } from '../../load/secrets/credentials.ts'
import { MASK, type Secrets } from '../../model/objects/secrets.ts'

/** A word that is unlikely to be a token, such as `orders`, `v2` or `42`. The empty word matches too. */
const PLAIN_WORD = /^(?:[a-z]{1,12}|v?\d{1,3})?$/

const wordsIn = (text: string): readonly string[] => text.split(/[._-]/)

/** Whether the text has no value of a Secret. `mask` finds a short value only where it stands by itself, so each word is tested too. */
const hasNoSecret = (text: string, secrets: Secrets): boolean =>
  [text, ...wordsIn(text)].every((part) => secrets.mask(part) === part)

/** Masks each segment of a path that has a secret, does not consist of plain words, or follows a name such as `token`. */
function shownPath(path: string, secrets: Secrets): string {
  const segments = path.split('/')
  const isPlain = (segment: string, index: number): boolean =>
    hasNoSecret(segment, secrets) &&
    wordsIn(segment).every((word) => PLAIN_WORD.test(word)) &&
    !isCredentialKey(segments[index - 1] ?? '')
  return segments.map((segment, index) => (isPlain(segment, index) ? segment : MASK)).join('/')
}

/**
 * The URL with its query masked, and its whole path too unless `isAboutPath`. Undefined if none of it may be shown, because the text is no
 * URL, may have a user name, or contains the value of a Secret.
 */
export function maskedTrafficUrl(text: string, isAboutPath: boolean, secrets: Secrets): string | undefined {
  const url = parseUrl(text)
  // A password may contain `/` or `?`, so with an `@` anywhere, what looks like the host and the port may be a user and a password.
  if (!url || text.includes('@') || !/^[\w.-]+$/.test(url.host)) return undefined
  if (secrets.mask(text) !== text || !hasNoSecret(url.host, secrets)) return undefined
  const origin = `${url.isSecure ? 'https' : 'http'}://${url.authority}`
  if (!text.startsWith(origin)) return undefined
  const rest = text.slice(origin.length)
  const path = rest.split(/[?#]/)[0]!
  const query = rest.slice(path.length)
  const hiddenPath = path.length > 1 ? `/${MASK}` : path
  return `${origin}${isAboutPath ? shownPath(path, secrets) : hiddenPath}${query && query[0] + MASK}`
}

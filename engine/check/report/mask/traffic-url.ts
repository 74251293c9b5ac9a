/**
 * Shows the URL that an error about traffic points at. Its Check is invalid, so its other values stay hidden. A URL may have a token in
 * its user, its path or its query, so only the host, the port and the plain words of the path are shown.
 */
import { isCredentialKey } from '../../load/secrets/credentials.ts'
import { MASK, type Secrets } from '../../model/secrets.ts'

/** The groups are the scheme, the user with the password, the host with the port, the path, and the query with the fragment. */
const URL_PARTS = /^([a-z]+:\/\/)(.*@)?([\w.-]+(?::\d+)?)(\/[^?#\s]*)?([?#].*)?$/

/** `orders`, `order-items`, `v2`, `42`, `index.html`, or nothing. */
const PLAIN_SEGMENT = /^(?:[a-z]{1,12}(?:[._-][a-z]{1,12})?|v?\d{1,3})?$/

function shownPath(path: string, message: string, secrets: Secrets): string {
  if (message.endsWith(` ${path}`)) return path
  const segments = path.split('/')
  const isPlain = (segment: string, index: number): boolean =>
    PLAIN_SEGMENT.test(segment) && secrets.mask(segment) === segment && !isCredentialKey(segments[index - 1] ?? '')
  return segments.map((segment, index) => (isPlain(segment, index) ? segment : MASK)).join('/')
}

/**
 * Undefined if the text is no URL, or if it has a copy of a secret.
 *
 * @param message The masked message of the finding. A path that it quotes is shown as it is.
 */
export function shownUrl(url: string, message: string, secrets: Secrets): string | undefined {
  const [, scheme, user, host, path = '', query] = URL_PARTS.exec(url) ?? []
  if (!scheme || secrets.mask(url) !== url) return undefined
  return `${scheme}${user ? `${MASK}@` : ''}${host}${shownPath(path, message, secrets)}${query ? query[0] + MASK : ''}`
}

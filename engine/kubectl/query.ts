/**
 * Encodes URL query strings.
 *
 * Upstream: Go's net/url
 */

/** Encodes like Go's url.Values: sorted keys, and `+` for spaces. */
export function encodeQuery(query: Readonly<Record<string, string>>): string {
  const encode = (text: string): string =>
    encodeURIComponent(text)
      .replace(/[!'()*]/g, (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`)
      .replaceAll('%20', '+')
  const pairs = Object.keys(query)
    .sort()
    .map((key) => `${encode(key)}=${encode(query[key]!)}`)
  return pairs.length === 0 ? '' : `?${pairs.join('&')}`
}

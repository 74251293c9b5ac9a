/** The addresses that the Browser tab opens. Both the page and the worker use this file. */

/** Undefined unless the text is an HTTP or HTTPS URL. The user name, the password and the fragment are dropped. */
export function webUrlOf(text: string, base?: string): URL | undefined {
  try {
    const { protocol, origin, pathname, search } = new URL(text, base)
    return protocol === 'http:' || protocol === 'https:' ? new URL(origin + pathname + search) : undefined
  } catch {
    return undefined
  }
}

/** As in a browser's address bar, the scheme may be left out. */
export const typedUrlOf = (text: string): URL | undefined =>
  webUrlOf(/^[a-z]+:\/\//i.test(text) ? text : `http://${text}`)

export const isSecure = ({ protocol }: URL): boolean => protocol === 'https:'

export const portOf = (url: URL): number => Number(url.port || (isSecure(url) ? 443 : 80))

export function urlText(isHttps: boolean, host: string, port: number, path = '/'): string {
  const authority = port === (isHttps ? 443 : 80) ? host : `${host}:${port}`
  return `${isHttps ? 'https' : 'http'}://${authority}${path}`
}

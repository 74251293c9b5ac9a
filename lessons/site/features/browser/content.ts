/** Decides how the body of a response is shown. */
import type { PageResponse } from './visit.ts'

/** In lower case and without parameters. Empty if the server names none. */
export const mediaTypeOf = ({ headers }: PageResponse): string =>
  (headers.find(([name]) => name.toLowerCase() === 'content-type')?.[1] ?? '').split(';')[0]!.trim().toLowerCase()

const MARKUP_TYPES = ['text/html', 'application/xhtml+xml', 'image/svg+xml']

/** The beginnings by which a browser recognises HTML that has no type. */
const HTML_START =
  /^\s*<(?:!doctype html|html|head|script|iframe|h1|div|font|table|a|style|title|b|body|br|p|!--)[\s>]/i

export function isMarkup(response: PageResponse): boolean {
  const type = mediaTypeOf(response)
  return type === '' ? HTML_START.test(response.body) : MARKUP_TYPES.includes(type)
}

export const hasScripts = (html: string): boolean => /<script[\s>]/i.test(html)

export const hasForms = (html: string): boolean => /<form[\s>]/i.test(html)

/** Indentation grows with the square of the depth. */
const MAX_INDENTED_DEPTH = 20

const isWithinDepth = (value: unknown, depth: number): boolean =>
  typeof value !== 'object' ||
  value === null ||
  (depth > 0 && Object.values(value).every((child) => isWithinDepth(child, depth - 1)))

/** Indents JSON, unless it is deeply nested, or reading it would change it, as it does a long number. */
export function readableText(body: string): string {
  try {
    const value: unknown = JSON.parse(body)
    const canIndent = isWithinDepth(value, MAX_INDENTED_DEPTH) && JSON.stringify(value) === body.trim()
    return canIndent ? JSON.stringify(value, undefined, 2) : body
  } catch {
    return body
  }
}

export const sourceOf = ({ status, headers, body }: PageResponse): string =>
  [`HTTP/1.1 ${status}`, ...headers.map(([name, value]) => `${name}: ${value}`), '', body].join('\n')

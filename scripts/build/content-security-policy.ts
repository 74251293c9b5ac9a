/** Adds a Content-Security-Policy to a built page. It is a meta element, so that it applies on any static host. */
import { createHash } from 'node:crypto'

const INLINE_SCRIPT = /<script(?![^>]*\ssrc=)[^>]*>([\s\S]*?)<\/script>/g

const hashSource = (script: string): string => `'sha256-${createHash('sha256').update(script).digest('base64')}'`

/**
 * The search needs WebAssembly, and the terminal, the editor and code blocks set inline styles. The policy of a page does not apply
 * to its worker, which asks before it fetches a URL.
 */
const policyFor = (hashes: readonly string[]): string =>
  [
    "default-src 'self'",
    `script-src 'self' 'wasm-unsafe-eval' ${hashes.join(' ')}`,
    "style-src 'self' 'unsafe-inline'",
    "img-src 'self' data:",
    "object-src 'none'",
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ')

export function withContentSecurityPolicy(html: string): string {
  const hashes = new Set([...html.matchAll(INLINE_SCRIPT)].map(([, script]) => hashSource(script!)))
  const meta = `<meta http-equiv="Content-Security-Policy" content="${policyFor([...hashes])}">`
  return html.replace(/<meta charset[^>]*>|<head>(?!\s*<meta charset)/, (start) => start + meta)
}

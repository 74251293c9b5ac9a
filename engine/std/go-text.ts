/**
 * Quotes strings as Go's `%q` and encoding/json do. They differ from JavaScript in a few characters, which shows in
 * error messages that quote user input.
 */
import { stringifyJson } from './int64.ts'

const QUOTED: Readonly<Record<string, string>> = {
  '"': '\\"',
  '\\': '\\\\',
  '\u0007': '\\a',
  '\b': '\\b',
  '\f': '\\f',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
  '\v': '\\v',
}

/** The characters that `%q` escapes: quotes, control characters, separators and other invisible characters. */
const TO_QUOTE = /["\\]|[\p{Cc}\p{Cf}\p{Co}\p{Cs}\p{Zl}\p{Zp}]|(?! )\p{Zs}/gu

function escapeChar(char: string): string {
  const code = char.codePointAt(0)!
  if (code < 0x80) return `\\x${code.toString(16).padStart(2, '0')}`
  return code > 0xffff ? `\\U${code.toString(16).padStart(8, '0')}` : `\\u${code.toString(16).padStart(4, '0')}`
}

const PLAIN = /^[ !#-[\]-~]*$/

export const goQuote = (text: string): string =>
  PLAIN.test(text) ? `"${text}"` : `"${text.replace(TO_QUOTE, (char) => QUOTED[char] ?? escapeChar(char))}"`

const HTML = /[<>&\u2028\u2029]/g

/** encoding/json: like JSON.stringify, but with `<`, `>` and `&` escaped. */
export const goJson = (value: unknown, indent = ''): string =>
  stringifyJson(value, indent).replace(HTML, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)

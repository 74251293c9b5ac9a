/**
 * The CEL lexer. It reports unrecognized input and continues after it.
 *
 * Upstream: github.com/google/cel-go/parser/gen/CEL.g4
 * Left out: backtick-quoted identifiers.
 */
import { utf8Bytes } from '../../std/base64.ts'

/** An error with its source offset. */
export interface SourceError {
  readonly at: number
  readonly text: string
}

/** The offset of an error that concerns the whole expression. */
export const NO_POSITION = -1

export interface Token {
  readonly kind: 'name' | 'int' | 'uint' | 'double' | 'string' | 'bytes' | 'mark' | 'end'
  /** The source text. */
  readonly text: string
  readonly at: number
}

const ESCAPE = String.raw`\\(?:[abfnrtv"'\\?${'`'}]|[xX][\da-fA-F]{2}|u[\da-fA-F]{4}|U[\da-fA-F]{8}|[0-3][0-7]{2})`

const quoted = (quote: string, inside: string): string => `${quote}(?:${inside})*${quote}`

const PLAIN = [
  quoted('"""', `${ESCAPE}|(?!""")[^\\\\]`),
  quoted("'''", `${ESCAPE}|(?!''')[^\\\\]`),
  quoted('"', `${ESCAPE}|[^\\\\"\\n\\r]`),
  quoted("'", `${ESCAPE}|[^\\\\'\\n\\r]`),
].join('|')

const RAW = String.raw`[rR](?:"""[\s\S]*?"""|'''[\s\S]*?'''|"[^"\n\r]*"|'[^'\n\r]*')`

const PATTERNS: readonly (readonly [Token['kind'] | 'blank', string])[] = [
  ['blank', String.raw`\s+|//[^\n]*`],
  ['bytes', `[bB](?:${RAW}|${PLAIN})`],
  ['string', `${RAW}|${PLAIN}`],
  ['double', String.raw`\d+\.\d+(?:[eE][-+]?\d+)?|\d+[eE][-+]?\d+|\.\d+(?:[eE][-+]?\d+)?`],
  ['uint', String.raw`(?:0x[\da-fA-F]+|\d+)[uU]`],
  ['int', String.raw`0x[\da-fA-F]+|\d+`],
  ['name', String.raw`[A-Za-z_]\w*`],
  ['mark', String.raw`[=!<>]=|&&|\|\||[-+*/%<>!?:.,(){}\[\]]`],
]

const TOKEN = new RegExp(PATTERNS.map(([, pattern]) => `(${pattern})`).join('|'), 'uy')

/** Unrecognized input, including the character that made it invalid. */
const INVALID_TOKEN = /['"](?:\\[^\n]?|[^\\\n])*|[=&|][\s\S]?|[\s\S]/uy

function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at
  return pattern.exec(text)
}

export interface LexResult {
  readonly tokens: readonly Token[]
  readonly errors: readonly SourceError[]
}

/** An unterminated string is reported up to its first invalid escape. */
const upToInvalidEscape = (text: string): string => /^['"][\s\S]*?\\[^abfnrtv"'\\?xXuU0-3]/.exec(text)?.[0] ?? text

const isCodePoint = (code: number): boolean => code <= 0x10ffff && (code < 0xd800 || code > 0xdfff)

const hasInvalidCodePoint = (kind: string, lexeme: string): boolean =>
  (kind === 'string' || kind === 'bytes') &&
  piecesOf(lexeme.replace(/^b/i, '')).some(
    (piece, index) => index % 2 === 1 && /^u/i.test(piece) && !isCodePoint(Number.parseInt(piece.slice(1), 16)),
  )

export function tokenize(text: string): LexResult {
  const tokens: Token[] = []
  const errors: SourceError[] = []
  let at = 0
  while (at < text.length) {
    const found = matchAt(TOKEN, text, at)
    const lexeme = found?.[0] ?? upToInvalidEscape(matchAt(INVALID_TOKEN, text, at)![0])
    const kind = found ? PATTERNS[found.slice(1).findIndex((group) => group !== undefined)]![0] : undefined
    if (kind === undefined) errors.push({ at, text: `Syntax error: token recognition error at: '${lexeme}'` })
    else if (hasInvalidCodePoint(kind, lexeme)) errors.push({ at, text: 'invalid unicode code point' })
    if (kind !== undefined && kind !== 'blank') tokens.push({ kind, text: lexeme, at })
    at += lexeme.length
  }
  return { tokens: [...tokens, { kind: 'end', text: '<EOF>', at: text.length }], errors }
}

const SIMPLE_ESCAPES: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
}

const unescaped = (escape: string): string => {
  const [mark = ''] = escape
  if (/[xXuU]/.test(mark)) return String.fromCodePoint(Math.min(Number.parseInt(escape.slice(1), 16), 0x10ffff))
  if (/[0-3]/.test(mark)) return String.fromCodePoint(Number.parseInt(escape, 8))
  return SIMPLE_ESCAPES[mark] ?? mark
}

const ESCAPE_SEQUENCE = /\\([xX]..|u.{4}|U.{8}|[0-3]..|[\s\S])/

/** Splits the content of a literal: even pieces are verbatim, and odd pieces are escapes without their backslash. */
function piecesOf(literal: string): readonly string[] {
  const isRaw = /^[rR]/.test(literal)
  const text = isRaw ? literal.slice(1) : literal
  const quotes = /^("""|''')/.test(text) ? 3 : 1
  const inside = text.slice(quotes, -quotes).replace(/\r\n?/g, '\n')
  return isRaw ? [inside] : inside.split(ESCAPE_SEQUENCE)
}

/** The value of a string literal. */
export const stringValue = (literal: string): string =>
  piecesOf(literal)
    .map((piece, index) => (index % 2 === 0 ? piece : unescaped(piece)))
    .join('')

/** The value of a bytes literal without its `b`. An octal or hexadecimal escape is one byte, not a code point. */
export const bytesValue = (literal: string): readonly number[] =>
  piecesOf(literal).flatMap((piece, index) => {
    if (index % 2 === 0) return utf8Bytes(piece)
    return /^[xX0-3]/.test(piece) ? [unescaped(piece).charCodeAt(0)] : utf8Bytes(unescaped(piece))
  })

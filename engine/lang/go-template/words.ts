/**
 * The Go template lexer: splits a template into text and actions, and each action into tokens. The trim markers `{{-`
 * and `-}}` remove adjacent whitespace.
 *
 * Upstream: text/template/parse/lex.go
 * Left out: custom delimiters and complex numbers.
 */
import { goQuote } from '../../std/go-text.ts'
import { fail } from './fault.ts'

export interface Word {
  readonly is: 'name' | 'field' | 'variable' | 'text' | 'number' | 'symbol' | 'end'
  readonly text: string
  readonly at: number
  /** Whether whitespace precedes the token, which separates arguments. */
  readonly apart: boolean
}

/** Literal text, or the tokens of an action. */
export type Piece =
  | { readonly is: 'text'; readonly text: string; readonly at: number }
  | { readonly is: 'action'; readonly words: readonly Word[]; readonly at: number }

export interface Source {
  readonly name: string
  readonly text: string
}

const lineAt = (text: string, at: number): number => text.slice(0, at).split('\n').length

export const parseFault = ({ name, text }: Source, at: number, message: string): never =>
  fail(`template: ${name}:${lineAt(text, at)}: ${message}`)

const WORD =
  /(\.[\p{L}_][\p{L}\p{N}_]*)|(\$[\p{L}\p{N}_]*)|([\p{L}_][\p{L}\p{N}_]*)|("(?:[^"\\\n]|\\.)*"|`[^`]*`|'(?:[^'\\\n]|\\.)*')|([-+]?(?:0[xX][\da-fA-F_]*\.?[\da-fA-F_]*[pP][-+]?\d+|0[xXoObB][\da-fA-F_]+|\d[\d_]*(?:\.\d*)?(?:[eE][-+]?\d+)?|\.\d+(?:[eE][-+]?\d+)?))|(:=|[!-~])/uy

const KINDS = ['', 'field', 'variable', 'name', 'text', 'number', 'symbol'] as const

const BLANKS = /[ \t\r\n]*/y
/** Excludes the space that belongs to a closing trim marker. */
const BLANKS_WITHIN = /(?:[ \t\r\n](?!-\}\}))*/y
const END = /(?:[ \t\r\n]-)?\}\}/y

const matchAt = (pattern: RegExp, text: string, at: number): string | undefined => {
  pattern.lastIndex = at
  return pattern.exec(text)?.[0]
}

/** `U+0025 '%'` */
const unicodeOf = (letter: string): string =>
  `U+${letter.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')} '${letter}'`

/** Reports an error in an action, with the action's start line if that differs. */
function actionFault(source: Source, from: number, at: number, message: string): never {
  const [began, line] = [lineAt(source.text, from), lineAt(source.text, at)]
  const where = message.endsWith(' action') ? 'started' : 'in action started'
  return parseFault(source, at, began === line ? message : `${message} ${where} at ${source.name}:${began}`)
}

const UNCLOSED: Readonly<Record<string, string>> = {
  '"': 'unterminated quoted string',
  "'": 'unterminated character constant',
  '`': 'unterminated raw quoted string',
  ':': 'expected :=',
}

/** The characters that can end a token. */
const APART = /[\s,|:=()]|$/y

function readWord(source: Source, from: number, at: number, apart: boolean): Word {
  WORD.lastIndex = at
  const match = WORD.exec(source.text)
  const letter = String.fromCodePoint(source.text.codePointAt(at)!)
  if (!match || /^["'`:]$/.test(match[0]))
    return actionFault(source, from, at, UNCLOSED[letter] ?? `unrecognized character in action: ${unicodeOf(letter)}`)
  const is = KINDS[match.findIndex((group, index) => index > 0 && group !== undefined)] as Word['is']
  const rest = source.text.slice(at + match[0].length, at + match[0].length + 2)
  const next = rest.charAt(0)
  const mayGoOn = is === 'symbol' || is === 'text' || /^(?:[."`]|\}\})/.test(rest)
  if (!mayGoOn && matchAt(APART, source.text, at + match[0].length) === undefined)
    return is === 'number'
      ? actionFault(source, from, at, `bad number syntax: ${goQuote(match[0] + next)}`)
      : actionFault(source, from, at, `bad character ${unicodeOf(next)}`)
  return { is, text: match[0], at, apart }
}

interface Action {
  readonly words: readonly Word[]
  /** The offset after the closing braces and any trimmed whitespace. */
  readonly end: number
}

function readAction(source: Source, from: number): Action {
  const words: Word[] = []
  let depth = 0
  for (let at = from, apart = false; ; ) {
    const end = matchAt(END, source.text, at)
    if (end !== undefined) {
      if (depth > 0) return actionFault(source, from, at, 'unclosed left paren')
      words.push({ is: 'end', text: '', at, apart })
      return { words, end: afterAction(source, at, end) }
    }
    if (at >= source.text.length) return actionFault(source, from, at, 'unclosed action')
    const blanks = matchAt(BLANKS_WITHIN, source.text, at)!
    at += blanks.length
    apart ||= blanks !== ''
    if (blanks !== '') continue
    const word = readWord(source, from, at, apart)
    apart = false
    depth += word.text === '(' ? 1 : word.text === ')' ? -1 : 0
    if (depth < 0) return actionFault(source, from, at, 'unexpected right paren')
    words.push(word)
    at += word.text.length
    // The parser reports this as an error.
    if (word.text === '}') return { words, end: at }
  }
}

const afterAction = ({ text }: Source, at: number, end: string): number =>
  at + end.length + (end.length > 2 ? matchAt(BLANKS, text, at + end.length)!.length : 0)

function afterComment(source: Source, begin: number): number {
  const close = source.text.indexOf('*/', begin)
  if (close < 0) return parseFault(source, begin, 'unclosed comment')
  const end = matchAt(END, source.text, close + 2)
  return end === undefined
    ? parseFault(source, begin, 'comment ends before closing delimiter')
    : afterAction(source, close + 2, end)
}

function withoutTrailingSpace(text: string): string {
  let end = text.length
  while (end > 0 && ' \t\r\n'.includes(text[end - 1]!)) end--
  return text.slice(0, end)
}

/** Lexes lazily, so errors are reported in source order. */
export function* cut(source: Source): Generator<Piece, void> {
  const { text } = source
  for (let at = 0; at < text.length; ) {
    const open = text.indexOf('{{', at)
    const trims = open >= 0 && /^-[ \t\r\n]/.test(text.slice(open + 2, open + 4))
    const between = text.slice(at, open < 0 ? text.length : open)
    const kept = trims ? withoutTrailingSpace(between) : between
    if (kept !== '') yield { is: 'text', text: kept, at }
    if (open < 0) break
    const begin = open + (trims ? 4 : 2)
    if (text.startsWith('/*', begin)) {
      at = afterComment(source, begin)
      continue
    }
    const action = readAction(source, begin)
    yield { is: 'action', words: action.words, at: open }
    at = action.end
  }
}

/**
 * Compiles a sed script to a flat list of commands with resolved block and branch targets.
 *
 * Upstream: sed/compile.c of GNU sed 4
 */
import { regularSource } from '../grep.ts'

/** `last` is the empty pattern `//`, which reuses the previous regular expression. */
export type Pattern = RegExp | 'last'

export type Address =
  | { readonly line: number }
  | { readonly last: true }
  | { readonly pattern: Pattern }
  | { readonly first: number; readonly step: number }

/** A range may also end with `+N` or `~N`. */
export type End = Address | { readonly more: number } | { readonly multipleOf: number }

export interface Edit {
  readonly from?: Address
  readonly to?: End
  readonly isNegated: boolean
  readonly verb: string
  /** The argument: text, replacement, transliteration sets, label, file name or exit code. */
  readonly text: string
  readonly pattern?: Pattern
  readonly flags: string
  /** The index to continue at when a block is skipped or a branch is taken. */
  leadsTo: number
}

/** Thrown on a syntax error. */
export interface BadScript {
  readonly sed: string
  readonly code: number
}

interface Cursor {
  readonly text: string
  at: number
  readonly isExtended: boolean
}

const problem = ({ at }: Cursor, what: string): BadScript => ({ sed: `-e expression #1, char ${at}: ${what}`, code: 1 })

const peek = ({ text, at }: Cursor): string => text.charAt(at)

/** Consumes and returns the match of `pattern` at the cursor. */
function take(cursor: Cursor, pattern: RegExp): string {
  const [found] = pattern.exec(cursor.text.slice(cursor.at)) ?? ['']
  cursor.at += found.length
  return found
}

const BLANKS = /^[ \t]*/

/** `[^/]` */
const BRACKETS = /^\[\^?\]?[^\]\n]*\]/

/** Reads up to an unescaped delimiter. In a pattern, bracket expressions are skipped. */
function until(cursor: Cursor, delimiter: string, command: string, isPattern = false): string {
  let text = ''
  for (; cursor.at < cursor.text.length; cursor.at++) {
    if (isPattern) text += take(cursor, BRACKETS)
    const letter = peek(cursor)
    if (letter === delimiter) {
      cursor.at++
      return text
    }
    const next = letter === '\\' ? cursor.text.charAt(++cursor.at) : ''
    text += next === delimiter ? delimiter : letter + next
  }
  throw problem(cursor, command === '/' ? 'unterminated address regex' : `unterminated \`${command}' command`)
}

function patternOf(cursor: Cursor, source: string, flags = ''): Pattern {
  if (source === '') return 'last'
  try {
    return new RegExp(regularSource(source, cursor.isExtended), flags)
  } catch {
    throw problem(cursor, 'Invalid preceding regular expression')
  }
}

function readAddress(cursor: Cursor): Address | undefined {
  const number = take(cursor, /^\d+(~\d+)?/)
  if (number) {
    const [first, step] = number.split('~').map(Number)
    return step === undefined ? { line: first! } : { first: first!, step }
  }
  if (take(cursor, /^\$/)) return { last: true }
  const opening = take(cursor, /^(\/|\\[^\n])/)
  if (!opening) return undefined
  const source = until(cursor, opening.at(-1)!, '/', true)
  return { pattern: patternOf(cursor, source, take(cursor, /^[IM]*/).toLowerCase()) }
}

function readEnd(cursor: Cursor): End | undefined {
  take(cursor, BLANKS)
  if (!take(cursor, /^,/)) return undefined
  take(cursor, BLANKS)
  const relative = take(cursor, /^[+~]\d+/)
  if (relative.startsWith('+')) return { more: Number(relative) }
  if (relative) return { multipleOf: Number(relative.slice(1)) }
  const end = readAddress(cursor)
  if (!end) throw problem(cursor, "unexpected `,'")
  return end
}

const ESCAPED: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r' }

/**
 * Reads the text of `i`, `a` or `c`, including continuation lines. A leading backslash preserves leading whitespace.
 */
function addedText(cursor: Cursor): string | undefined {
  take(cursor, BLANKS)
  if (peek(cursor) === '') throw problem(cursor, "expected \\ after `a', `c' or `i'")
  const isKept = take(cursor, /^\\([ \t]*\n)?/) !== ''
  if (isKept && peek(cursor) === '') return undefined
  const first = isKept ? take(cursor, /^\w/) : ''
  const rest = take(cursor, /^(\\[\s\S]|[^\n\\])*\\?/)
  return first + rest.replace(/\\([\s\S]?)/g, (_, letter: string) => ESCAPED[letter] ?? letter)
}

/** A command must be followed by a newline, `;`, `}` or a comment. */
function finish(cursor: Cursor): void {
  take(cursor, BLANKS)
  if (take(cursor, /^[;\n]/) === '' && /[^}#]/.test(peek(cursor))) {
    cursor.at++
    throw problem(cursor, 'extra characters after command')
  }
}

type Body = Pick<Edit, 'text'> & Partial<Pick<Edit, 'pattern' | 'flags'>>

function substitution(cursor: Cursor): Body {
  const delimiter = take(cursor, /^./s)
  const source = until(cursor, delimiter, 's', true)
  const text = until(cursor, delimiter, 's')
  const flags = take(cursor, /^[gpiImM\d]*/)
  if (/^[^;\n}# \t]/.test(peek(cursor))) {
    cursor.at++
    throw problem(cursor, "unknown option to `s'")
  }
  finish(cursor)
  const own = `g${/i/i.test(flags) ? 'i' : ''}${/m/i.test(flags) ? 'm' : ''}`
  return { pattern: patternOf(cursor, source, own), text, flags }
}

function translation(cursor: Cursor): Body {
  const delimiter = take(cursor, /^./s)
  const [from, to] = [until(cursor, delimiter, 'y'), until(cursor, delimiter, 'y')]
  finish(cursor)
  if (from.length !== to.length) throw problem(cursor, "strings for `y' command are different lengths")
  return { text: `${from}\0${to}` }
}

function readBody(cursor: Cursor, verb: string): Body {
  if (verb === 's') return substitution(cursor)
  if (verb === 'y') return translation(cursor)
  if (verb !== '' && 'iac'.includes(verb)) {
    const text = addedText(cursor)
    return { text: text === undefined ? '' : `${text}\n` }
  }
  take(cursor, BLANKS)
  if (verb === '{' || verb === '#') return { text: '' }
  const text = verb === 'r' ? take(cursor, /^[^\n]*/) : take(cursor, /[bt:]/.test(verb) ? /^[^;\n} ]*/ : /^\d*/)
  finish(cursor)
  return { text: text.trimEnd() }
}

const VERBS = '{}=abcdDgGhHinNpPqQrstxy:'

function readEdit(cursor: Cursor): Edit {
  const from = readAddress(cursor)
  const to = from && readEnd(cursor)
  take(cursor, BLANKS)
  const isNegated = take(cursor, /^!\s*/) !== ''
  const verb = take(cursor, /^./s)
  if (verb === '') throw problem(cursor, 'missing command')
  if (!VERBS.includes(verb)) throw problem(cursor, `unknown command: \`${verb}'`)
  return { ...(from && { from }), ...(to && { to }), isNegated, verb, flags: '', leadsTo: 0, ...readBody(cursor, verb) }
}

/** Resolves a branch label. Without a label, the branch goes to the end of the script. */
function target(edits: readonly Edit[], { text }: Edit): number {
  if (text === '') return edits.length
  const place = edits.findIndex((edit) => edit.verb === ':' && edit.text === text)
  if (place < 0) throw { sed: `can't find label for jump to \`${text}'`, code: 4 } satisfies BadScript
  return place
}

export function readScript(text: string, isExtended: boolean): readonly Edit[] {
  const cursor: Cursor = { text, at: 0, isExtended }
  const edits: Edit[] = []
  const blocks: Edit[] = []
  while (take(cursor, /^([\s;]+|#[^\n]*)/) || cursor.at < text.length) {
    if (cursor.at >= text.length || /[\s;#]/.test(peek(cursor))) continue
    const edit = readEdit(cursor)
    edits.push(edit)
    if (edit.verb === '{') blocks.push(edit)
    if (edit.verb !== '}') continue
    const block = blocks.pop()
    if (!block) throw problem(cursor, "unexpected `}'")
    block.leadsTo = edits.length
  }
  if (blocks.length > 0) throw problem({ ...cursor, at: 0 }, "unmatched `{'")
  for (const edit of edits) if (/[bt]/.test(edit.verb)) edit.leadsTo = target(edits, edit)
  return edits
}

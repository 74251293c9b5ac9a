/**
 * Compiles a sed script to a flat list of commands with resolved block and branch targets.
 *
 * Upstream: sed/compile.c of GNU sed 4
 */
import { toRegExpSource } from '../grep.ts'

/** `last` is the empty pattern `//`, which reuses the previous regular expression. */
export type Pattern = RegExp | 'last'

export type Address =
  | { readonly line: number }
  | { readonly last: true }
  | { readonly pattern: Pattern }
  | { readonly first: number; readonly step: number }

/** A range may also end with `+N` or `~N`. */
export type End = Address | { readonly more: number } | { readonly multipleOf: number }

export interface SedCommand {
  readonly from?: Address
  readonly to?: End
  readonly isNegated: boolean
  readonly verb: string
  /** The argument: text, replacement, transliteration sets, label, file name or exit code. */
  readonly text: string
  readonly pattern?: Pattern
  readonly flags: string
  /** The index to continue at when a block is skipped or a branch is taken. */
  jumpTarget: number
}

/** Thrown on a syntax error. */
export interface ScriptError {
  readonly sed: string
  readonly code: number
}

interface Cursor {
  readonly text: string
  at: number
  readonly isExtended: boolean
}

const scriptError = ({ at }: Cursor, message: string): ScriptError => ({
  sed: `-e expression #1, char ${at}: ${message}`,
  code: 1,
})

const peek = ({ text, at }: Cursor): string => text.charAt(at)

/** Consumes and returns the match of `pattern` at the cursor. */
function consume(cursor: Cursor, pattern: RegExp): string {
  const [found] = pattern.exec(cursor.text.slice(cursor.at)) ?? ['']
  cursor.at += found.length
  return found
}

const BLANKS = /^[ \t]*/

/** `[^/]` */
const BRACKETS = /^\[\^?\]?[^\]\n]*\]/

/** Reads up to an unescaped delimiter. In a pattern, bracket expressions are skipped. */
function readUntil(cursor: Cursor, delimiter: string, command: string, isPattern = false): string {
  let text = ''
  for (; cursor.at < cursor.text.length; cursor.at++) {
    if (isPattern) text += consume(cursor, BRACKETS)
    const char = peek(cursor)
    if (char === delimiter) {
      cursor.at++
      return text
    }
    const next = char === '\\' ? cursor.text.charAt(++cursor.at) : ''
    text += next === delimiter ? delimiter : char + next
  }
  throw scriptError(cursor, command === '/' ? 'unterminated address regex' : `unterminated \`${command}' command`)
}

function patternOf(cursor: Cursor, source: string, flags = ''): Pattern {
  if (source === '') return 'last'
  try {
    return new RegExp(toRegExpSource(source, cursor.isExtended), flags)
  } catch {
    throw scriptError(cursor, 'Invalid preceding regular expression')
  }
}

function parseAddress(cursor: Cursor): Address | undefined {
  const number = consume(cursor, /^\d+(~\d+)?/)
  if (number) {
    const [first, step] = number.split('~').map(Number)
    return step === undefined ? { line: first! } : { first: first!, step }
  }
  if (consume(cursor, /^\$/)) return { last: true }
  const opening = consume(cursor, /^(\/|\\[^\n])/)
  if (!opening) return undefined
  const source = readUntil(cursor, opening.at(-1)!, '/', true)
  return { pattern: patternOf(cursor, source, consume(cursor, /^[IM]*/).toLowerCase()) }
}

function parseRangeEnd(cursor: Cursor): End | undefined {
  consume(cursor, BLANKS)
  if (!consume(cursor, /^,/)) return undefined
  consume(cursor, BLANKS)
  const relative = consume(cursor, /^[+~]\d+/)
  if (relative.startsWith('+')) return { more: Number(relative) }
  if (relative) return { multipleOf: Number(relative.slice(1)) }
  const end = parseAddress(cursor)
  if (!end) throw scriptError(cursor, "unexpected `,'")
  return end
}

const ESCAPED: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r' }

/**
 * Reads the text of `i`, `a` or `c`, including continuation lines. A leading backslash preserves leading whitespace.
 */
function parseText(cursor: Cursor): string | undefined {
  consume(cursor, BLANKS)
  if (peek(cursor) === '') throw scriptError(cursor, "expected \\ after `a', `c' or `i'")
  const isKept = consume(cursor, /^\\([ \t]*\n)?/) !== ''
  if (isKept && peek(cursor) === '') return undefined
  const first = isKept ? consume(cursor, /^\w/) : ''
  const rest = consume(cursor, /^(\\[\s\S]|[^\n\\])*\\?/)
  return first + rest.replace(/\\([\s\S]?)/g, (_, char: string) => ESCAPED[char] ?? char)
}

/** A command must be followed by a newline, `;`, `}` or a comment. */
function expectCommandEnd(cursor: Cursor): void {
  consume(cursor, BLANKS)
  if (consume(cursor, /^[;\n]/) === '' && /[^}#]/.test(peek(cursor))) {
    cursor.at++
    throw scriptError(cursor, 'extra characters after command')
  }
}

type Body = Pick<SedCommand, 'text'> & Partial<Pick<SedCommand, 'pattern' | 'flags'>>

function parseSubstitution(cursor: Cursor): Body {
  const delimiter = consume(cursor, /^./s)
  const source = readUntil(cursor, delimiter, 's', true)
  const text = readUntil(cursor, delimiter, 's')
  const flags = consume(cursor, /^[gpiImM\d]*/)
  if (/^[^;\n}# \t]/.test(peek(cursor))) {
    cursor.at++
    throw scriptError(cursor, "unknown option to `s'")
  }
  expectCommandEnd(cursor)
  const regExpFlags = `g${/i/i.test(flags) ? 'i' : ''}${/m/i.test(flags) ? 'm' : ''}`
  return { pattern: patternOf(cursor, source, regExpFlags), text, flags }
}

function parseTransliteration(cursor: Cursor): Body {
  const delimiter = consume(cursor, /^./s)
  const [from, to] = [readUntil(cursor, delimiter, 'y'), readUntil(cursor, delimiter, 'y')]
  expectCommandEnd(cursor)
  if (from.length !== to.length) throw scriptError(cursor, "strings for `y' command are different lengths")
  return { text: `${from}\0${to}` }
}

function parseBody(cursor: Cursor, verb: string): Body {
  if (verb === 's') return parseSubstitution(cursor)
  if (verb === 'y') return parseTransliteration(cursor)
  if (verb !== '' && 'iac'.includes(verb)) {
    const text = parseText(cursor)
    return { text: text === undefined ? '' : `${text}\n` }
  }
  consume(cursor, BLANKS)
  if (verb === '{' || verb === '#') return { text: '' }
  const text = verb === 'r' ? consume(cursor, /^[^\n]*/) : consume(cursor, /[bt:]/.test(verb) ? /^[^;\n} ]*/ : /^\d*/)
  expectCommandEnd(cursor)
  return { text: text.trimEnd() }
}

const VERBS = '{}=abcdDgGhHinNpPqQrstxy:'

function parseCommand(cursor: Cursor): SedCommand {
  const from = parseAddress(cursor)
  const to = from && parseRangeEnd(cursor)
  consume(cursor, BLANKS)
  const isNegated = consume(cursor, /^!\s*/) !== ''
  const verb = consume(cursor, /^./s)
  if (verb === '') throw scriptError(cursor, 'missing command')
  if (!VERBS.includes(verb)) throw scriptError(cursor, `unknown command: \`${verb}'`)
  return {
    ...(from && { from }),
    ...(to && { to }),
    isNegated,
    verb,
    flags: '',
    jumpTarget: 0,
    ...parseBody(cursor, verb),
  }
}

/** Resolves a branch label. Without a label, the branch goes to the end of the script. */
function branchTarget(commands: readonly SedCommand[], { text }: SedCommand): number {
  if (text === '') return commands.length
  const index = commands.findIndex((command) => command.verb === ':' && command.text === text)
  if (index < 0) throw { sed: `can't find label for jump to \`${text}'`, code: 4 } satisfies ScriptError
  return index
}

export function compileScript(text: string, isExtended: boolean): readonly SedCommand[] {
  const cursor: Cursor = { text, at: 0, isExtended }
  const commands: SedCommand[] = []
  const blocks: SedCommand[] = []
  while (consume(cursor, /^([\s;]+|#[^\n]*)/) || cursor.at < text.length) {
    if (cursor.at >= text.length || /[\s;#]/.test(peek(cursor))) continue
    const command = parseCommand(cursor)
    commands.push(command)
    if (command.verb === '{') blocks.push(command)
    if (command.verb !== '}') continue
    const block = blocks.pop()
    if (!block) throw scriptError(cursor, "unexpected `}'")
    block.jumpTarget = commands.length
  }
  if (blocks.length > 0) throw scriptError({ ...cursor, at: 0 }, "unmatched `{'")
  for (const command of commands) if (/[bt]/.test(command.verb)) command.jumpTarget = branchTarget(commands, command)
  return commands
}

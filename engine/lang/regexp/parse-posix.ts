/**
 * Parses POSIX basic and extended regular expressions with the GNU extensions, as in a UTF-8 locale.
 *
 * Upstream: regcomp of the GNU C library, and the variants of GNU grep, sed and awk
 * Left out: collating elements of several characters; equivalence classes match only their own character.
 */
import type { RegexOptions, Syntax } from './matcher.ts'
import {
  type Anchor,
  accept,
  anchor,
  anyCharacter,
  CONTROL_ESCAPES,
  type Cursor,
  checkDepth,
  combine,
  consume,
  escapeCodePoint,
  fail,
  isAtEnd,
  lookingAt,
  type Node,
  namedClass,
  nested,
  nextCodePoint,
  type Parsed,
  setOf,
  UNICODE_WORD,
} from './syntax.ts'

interface Parser extends Cursor {
  readonly syntax: Syntax
  readonly options: RegexOptions
  readonly isBasic: boolean
  /** The groups that a back-reference may name. */
  readonly closedGroups: Set<number>
}

const MAX_REPEAT = 32_767
const UNMATCHED_BRACKET = 'Unmatched [, [^, [:, [., or [='
const NOTHING_TO_REPEAT = 'Invalid preceding regular expression'

/** An operator as this syntax spells it: basic syntax needs a backslash. */
const operator = ({ isBasic }: Parser, char: string): string => (isBasic ? `\\${char}` : char)

/** grep -E and awk read a misplaced operator as a literal, or ignore it, where regcomp fails. */
const isLenient = ({ syntax }: Parser): boolean => syntax === 'egrep' || syntax === 'awk'

const literal = ({ options }: Parser, code: number): Node => setOf(escapeCodePoint(code), options.ignoreCase)

/** Consumes an escape of sed or awk that stands for one character, such as `\n` or `\x41`. */
function characterEscape(parser: Parser): number | undefined {
  const isAwk = parser.syntax === 'awk'
  if (!isAwk && !parser.syntax.startsWith('sed')) return undefined
  const pattern = isAwk
    ? /^\\(?:([abfnrtv])|x([\da-fA-F]{1,2})|([0-7]{1,3}))/
    : /^\\(?:([afnrtv])|x([\da-fA-F]{1,2})|o([0-7]{1,3})|d(\d{1,3})|c([A-Za-z]))/
  const [found, letter, hex, octal, decimal, control] = consume(parser, pattern) ?? []
  if (!found) return undefined
  if (letter) return CONTROL_ESCAPES.get(letter) ?? 8
  if (control) return control.charCodeAt(0) & 31
  return hex ? Number.parseInt(hex, 16) : octal ? Number.parseInt(octal, 8) : Number(decimal)
}

/** A character, or a named class as the inside of an RE2 class. */
function bracketMember(parser: Parser): number | string {
  if (isAtEnd(parser)) fail(UNMATCHED_BRACKET)
  const kind = consume(parser, /^\[([:.=])/)?.[1]
  if (!kind) {
    const escaped = characterEscape(parser)
    if (escaped === undefined && parser.syntax === 'awk') accept(parser, '\\')
    return escaped ?? nextCodePoint(parser)
  }
  const end = parser.source.indexOf(`${kind}]`, parser.at)
  if (end < 0) fail(UNMATCHED_BRACKET)
  const name = parser.source.slice(parser.at, end)
  parser.at = end + 2
  if (kind === ':') return namedClass(name, true) ?? fail('Invalid character class name')
  return [...name].length === 1 ? name.codePointAt(0)! : fail('Invalid collation character')
}

const startsRange = (parser: Parser): boolean =>
  lookingAt(parser, '-') && !lookingAt(parser, '-]') && parser.at + 1 < parser.source.length

function bracketItem(parser: Parser): string {
  const low = bracketMember(parser)
  if (!startsRange(parser)) return typeof low === 'string' ? low : escapeCodePoint(low)
  if (typeof low === 'string' && parser.syntax === 'awk') return low
  parser.at++
  const high = bracketMember(parser)
  if (typeof low === 'string' || typeof high === 'string' || high < low) fail('Invalid range end')
  if (startsRange(parser) && parser.syntax !== 'awk') fail('Invalid range end')
  return `${escapeCodePoint(low)}-${escapeCodePoint(high)}`
}

function parseBracket(parser: Parser): Node {
  const start = parser.at
  let members = accept(parser, '^') ? '^' : ''
  if (isAtEnd(parser)) fail('Invalid regular expression')
  do members += bracketItem(parser)
  while (!accept(parser, ']'))
  const isStrict = parser.syntax !== 'awk' && parser.syntax !== 'extended'
  if (isStrict && /^\^?:[a-z]+:\]$/.test(parser.source.slice(start, parser.at)))
    fail('character class syntax is [[:space:]], not [:space:]')
  return setOf(`[${members}]`, parser.options.ignoreCase)
}

const ESCAPED_ANCHORS: ReadonlyMap<string, Anchor> = new Map([
  ['b', 'boundary'],
  ['B', 'no-boundary'],
  ['<', 'word-start'],
  ['>', 'word-end'],
  ['`', 'start'],
  ["'", 'end'],
])

const ESCAPED_SETS: ReadonlyMap<string, string> = new Map([
  ['w', `[${UNICODE_WORD}]`],
  ['W', `[^${UNICODE_WORD}]`],
  ['s', '[[:space:]]'],
  ['S', '[^[:space:]]'],
])

function parseEscape(parser: Parser): Node {
  if (isAtEnd(parser)) fail('Trailing backslash')
  const code = nextCodePoint(parser)
  const char = String.fromCodePoint(code)
  const name = ESCAPED_ANCHORS.get(parser.syntax === 'awk' && char === 'y' ? 'b' : char)
  if (name) return anchor(name)
  const set = ESCAPED_SETS.get(char)
  if (set) return setOf(set)
  if (parser.syntax === 'awk' || !/[1-9]/.test(char)) return literal(parser, code)
  if (!parser.closedGroups.has(Number(char))) fail('Invalid back reference')
  return { kind: 'reference', index: Number(char), ignoreCase: parser.options.ignoreCase ?? false }
}

function parseGroup(parser: Parser): Node {
  const index = parser.groupNames.push(undefined)
  const body = nested(parser, () => parseChoice(parser))
  if (!accept(parser, operator(parser, ')'))) fail('Unmatched ( or \\(')
  parser.closedGroups.add(index)
  return { kind: 'group', index, body }
}

const endsBranch = (parser: Parser): boolean =>
  isAtEnd(parser) ||
  lookingAt(parser, operator(parser, '|')) ||
  (parser.depth > 0 && lookingAt(parser, operator(parser, ')')))

/** In basic syntax, `^` is an anchor only at the start of a branch, and `$` only at its end. */
function parseAtom(parser: Parser, isFirst: boolean): Node {
  const { isBasic, options, syntax } = parser
  if (accept(parser, operator(parser, '('))) return parseGroup(parser)
  if (lookingAt(parser, operator(parser, ')')) && !isLenient(parser) && syntax !== 'extended')
    fail('Unmatched ) or \\)')
  const escaped = characterEscape(parser)
  if (escaped !== undefined) return literal(parser, escaped)
  if (accept(parser, '\\')) return parseEscape(parser)
  if (accept(parser, '[')) return parseBracket(parser)
  if (accept(parser, '.')) return anyCharacter(options.dotAll ?? !options.multiline)
  if ((isFirst || !isBasic) && accept(parser, '^')) return anchor(options.multiline ? 'line-start' : 'start')
  const code = nextCodePoint(parser)
  const isEnd = String.fromCodePoint(code) === '$' && (!isBasic || endsBranch(parser))
  return isEnd ? anchor(options.multiline ? 'line-end' : 'end') : literal(parser, code)
}

type Bounds = readonly [min: number, max: number]

function parseInterval(parser: Parser): Bounds | undefined {
  if (!lookingAt(parser, operator(parser, '{'))) return undefined
  const [found, low, comma, high] =
    consume(parser, parser.isBasic ? /^\\\{(\d*)(?:(,)(\d*))?\\\}/ : /^\{(\d*)(?:(,)(\d*))?\}/) ?? []
  if (!found && isLenient(parser)) return undefined
  if (!found && !parser.source.includes(operator(parser, '}'), parser.at)) fail('Unmatched \\{')
  if (!low && !comma && parser.syntax === 'awk') return void (parser.at -= found!.length)
  const min = Number(low)
  const max = !comma ? min : high ? Number(high) : Infinity
  if ((!low && !comma) || min > max) fail('Invalid content of \\{\\}')
  if ((high ? max : min) > MAX_REPEAT) fail('Regular expression too big')
  return [min, max]
}

function parseQuantifier(parser: Parser): Bounds | undefined {
  if (accept(parser, '*')) return [0, Infinity]
  if (accept(parser, operator(parser, '+'))) return [1, Infinity]
  return accept(parser, operator(parser, '?')) ? [0, 1] : parseInterval(parser)
}

/** Handles a quantifier that has nothing to repeat. If it is left unconsumed, it is then read as a literal. */
function skipMisplacedQuantifiers(parser: Parser): void {
  if (parser.syntax === 'egrep') while (parseQuantifier(parser));
  else if (parser.syntax === 'sed-basic' && lookingAt(parser, '\\{')) fail(NOTHING_TO_REPEAT)
  else if (!parser.isBasic && parser.syntax !== 'awk' && consume(parser, /^[*+?{]/)) fail(NOTHING_TO_REPEAT)
}

function parseRepeats(parser: Parser, atom: Node): Node {
  let body = atom
  for (let depth = parser.depth, bounds = parseQuantifier(parser); bounds; bounds = parseQuantifier(parser)) {
    checkDepth(++depth)
    const isRepeatedTwice = lookingAt(parser, '*') || lookingAt(parser, '\\{')
    if (isRepeatedTwice && parser.syntax === 'sed-basic') fail(NOTHING_TO_REPEAT)
    body = { kind: 'repeat', min: bounds[0], max: bounds[1], isLazy: false, body }
  }
  return body
}

function parseBranch(parser: Parser): Node {
  const items: Node[] = []
  for (skipMisplacedQuantifiers(parser); !endsBranch(parser); skipMisplacedQuantifiers(parser)) {
    const atom = parseAtom(parser, items.length === 0)
    items.push(atom.kind === 'anchor' && parser.syntax !== 'egrep' ? atom : parseRepeats(parser, atom))
  }
  return combine('sequence', items)
}

function parseChoice(parser: Parser): Node {
  const items = [parseBranch(parser)]
  while (accept(parser, operator(parser, '|'))) items.push(parseBranch(parser))
  return combine('choice', items)
}

/** Throws a `RegexProblem` if the pattern is invalid. */
export function parsePosix(source: string, syntax: Syntax, options: RegexOptions): Parsed {
  const isBasic = syntax.endsWith('basic')
  const parser: Parser = { source, at: 0, depth: 0, groupNames: [], syntax, options, isBasic, closedGroups: new Set() }
  return { root: parseChoice(parser), groupNames: parser.groupNames, word: UNICODE_WORD }
}

/**
 * Parses Perl-style regular expressions. In PCRE, `\w` and `\d` are ASCII; in Oniguruma, they are Unicode.
 *
 * Upstream: PCRE2 10, and Oniguruma 6 with the syntax that jq selects
 * Left out, and refused as such: recursion, conditionals, branch resets, backtracking verbs, `\G` and `\X`.
 */
import type { RegexOptions } from './matcher.ts'
import {
  type Anchor,
  ASCII_WORD,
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
  failNotModelled,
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
  readonly isOniguruma: boolean
  /** The letters of the active inline flags. */
  flags: string
  highestReference: number
}

/** The messages of PCRE2 and of Oniguruma. */
const PROBLEMS = {
  openGroup: ['missing closing parenthesis', 'end pattern with unmatched parenthesis'],
  closedGroup: ['unmatched closing parenthesis', 'unmatched close parenthesis'],
  openClass: ['missing terminating ] for character class', 'premature end of char-class'],
  range: ['range out of order in character class', 'empty range in char class'],
  className: ['unknown POSIX class name', 'invalid POSIX bracket type'],
  repeat: ['quantifier does not follow a repeatable item', 'target of repeat operator is not specified'],
  count: ['number too big in {} quantifier', 'too big number for repeat range'],
  order: ['numbers out of order in {} quantifier', 'invalid repeat range {lower,upper}'],
  backslash: ['\\ at end of pattern', 'end pattern at escape'],
  reference: ['reference to non-existent subpattern', 'invalid backref number/name'],
  option: ['unrecognized character after (? or (?-', 'undefined group option'],
  codePoint: ['character code point value in \\x{} or \\o{} is too large', 'too big wide-char value'],
} as const

const reject = (parser: Parser, problem: keyof typeof PROBLEMS): never =>
  fail(PROBLEMS[problem][parser.isOniguruma ? 1 : 0])

const notModelled = (construct: string): never =>
  failNotModelled(`kubefold does not model "${construct}" in regular expressions`)

const ignoresCase = ({ flags }: Parser): boolean => flags.includes('i')

const literal = (parser: Parser, code: number): Node => setOf(escapeCodePoint(code), ignoresCase(parser))

const wordOf = ({ isOniguruma }: Parser): string => (isOniguruma ? UNICODE_WORD : ASCII_WORD)

/** A part of a character class: the inside of an RE2 class, or its complement. */
interface Members {
  readonly inside: string
  readonly isComplement: boolean
}

const PROPERTY_CLASSES = /^(?:alnum|alpha|blank|cntrl|digit|graph|lower|print|punct|space|upper|xdigit)$/i

function propertyEscape(parser: Parser): Members | undefined {
  const [found, letter, caret, long, short] = consume(parser, /^([pP])(?:\{(\^?)(\w+)\}|([A-Z]))/) ?? []
  if (!found) return undefined
  const name = long ?? short!
  const inside = PROPERTY_CLASSES.test(name) ? namedClass(name.toLowerCase(), true)! : `\\p{${name}}`
  return { inside, isComplement: (letter === 'P') !== Boolean(caret) }
}

/** Consumes the rest of an escape that stands for a set, such as `\d`. */
function setEscape(parser: Parser): Members | undefined {
  const letter = consume(parser, parser.isOniguruma ? /^[dsw]/i : /^[dswhv]/i)?.[0]
  if (!letter) return propertyEscape(parser)
  const [d, s] = parser.isOniguruma ? ['\\p{Nd}', '[:space:]\\x{85}\\pZ'] : ['0-9', '[:space:]']
  const sets = { d, s, w: wordOf(parser), h: '\\t\\p{Zs}', v: '\\n-\\r\\x{85}\\x{2028}\\x{2029}' }
  return { inside: sets[letter.toLowerCase() as keyof typeof sets], isComplement: letter < 'a' }
}

/** Consumes the rest of an escape that stands for one character. */
function characterEscape(parser: Parser): number {
  if (isAtEnd(parser)) reject(parser, 'backslash')
  const [found, long, short, octal, control] =
    consume(parser, /^(?:x\{([\da-fA-F]+)\}|x([\da-fA-F]{0,2})|([0-7]{1,3})|c([ -~]))/) ?? []
  if (control) return control.toUpperCase().charCodeAt(0) ^ 64
  if (found) {
    const code = octal ? Number.parseInt(octal, 8) : Number.parseInt(long || short || '0', 16)
    return code > 0x10ffff ? reject(parser, 'codePoint') : code
  }
  const code = nextCodePoint(parser)
  const char = String.fromCodePoint(code)
  const known = char === 'e' ? 27 : char === 'b' ? 8 : CONTROL_ESCAPES.get(char)
  if (known === undefined && !parser.isOniguruma && /[A-Za-z]/.test(char)) fail('unrecognized character follows \\')
  return known ?? code
}

function classMember(parser: Parser): number | Members {
  if (isAtEnd(parser)) reject(parser, 'openClass')
  const [found, caret, name = ''] = consume(parser, /^\[:(\^?)([a-z]+):\]/) ?? []
  if (!found) return accept(parser, '\\') ? (setEscape(parser) ?? characterEscape(parser)) : nextCodePoint(parser)
  const inside =
    name === 'word' ? wordOf(parser) : name === 'ascii' ? '[:ascii:]' : namedClass(name, parser.isOniguruma)
  return { inside: inside ?? reject(parser, 'className'), isComplement: Boolean(caret) }
}

function classItem(parser: Parser): Members {
  const low = classMember(parser)
  if (typeof low !== 'number') return low
  const high = consume(parser, /^-(?=[^\]])/) ? classMember(parser) : low
  if (typeof high !== 'number' || high < low) return reject(parser, 'range')
  return { inside: `${escapeCodePoint(low)}-${escapeCodePoint(high)}`, isComplement: false }
}

const membersNode = (parser: Parser, { inside, isComplement }: Members): Node =>
  setOf(`[${isComplement ? '^' : ''}${inside}]`, ignoresCase(parser))

/** RE2 classes do not nest, so a class that contains a complement, such as `[\W_]`, becomes a choice. */
function parseClass(parser: Parser): Node {
  const isNegated = accept(parser, '^')
  const items: Members[] = []
  do items.push(classItem(parser))
  while (!accept(parser, ']'))
  const inside = items.map((item) => (item.isComplement ? '' : item.inside)).join('')
  const complements = items.filter((item) => item.isComplement)
  if (complements.length === 0) return membersNode(parser, { inside, isComplement: isNegated })
  const parts = inside ? [{ inside, isComplement: false }, ...complements] : complements
  const body = combine(
    'choice',
    parts.map((part) => membersNode(parser, part)),
  )
  return isNegated ? combine('sequence', [{ kind: 'ahead', isNegated, body }, anyCharacter(true)]) : body
}

function reference(parser: Parser, name: string): Node {
  const number = /^-?\d+$/.test(name) ? Number(name) : parser.groupNames.indexOf(name) + 1
  const index = number < 0 ? parser.groupNames.length + 1 + number : number
  if (index < 1) reject(parser, 'reference')
  parser.highestReference = Math.max(parser.highestReference, index)
  return { kind: 'reference', index, ignoreCase: ignoresCase(parser) }
}

const ESCAPED_ANCHORS: ReadonlyMap<string, Anchor> = new Map([
  ['A', 'start'],
  ['z', 'end'],
  ['Z', 'end-or-final-newline'],
  ['b', 'boundary'],
  ['B', 'no-boundary'],
])

const LINE_BREAK: Node = {
  kind: 'choice',
  items: [{ kind: 'sequence', items: [setOf('\\r'), setOf('\\n')] }, setOf('[\\n-\\r\\x{85}\\x{2028}\\x{2029}]')],
}

function parseEscape(parser: Parser): Node {
  const name = ESCAPED_ANCHORS.get(consume(parser, /^[AzZbB]/)?.[0] ?? '')
  if (name) return anchor(name)
  if (accept(parser, 'K')) return { kind: 'keep' }
  if (accept(parser, 'N')) return anyCharacter(false)
  if (accept(parser, 'R')) return LINE_BREAK
  const unknown = consume(parser, /^(?:[GX]|g[<'])/)
  if (unknown) notModelled(`\\${unknown[0]}`)
  const target = consume(parser, /^(?:([1-9]\d?)(?!\d)|g(-?\d+)|[gk][{<'](-?\w+)[}>'])/)
  if (target) return reference(parser, target[1] ?? target[2] ?? target[3]!)
  const members = setEscape(parser)
  return members ? membersNode(parser, members) : literal(parser, characterEscape(parser))
}

/** Parses up to the closing parenthesis. Inline flags end with their group. */
function parseGroupBody(parser: Parser, flags: string = parser.flags): Node {
  const outer = parser.flags
  parser.flags = flags
  const body = nested(parser, () => parseChoice(parser))
  parser.flags = outer
  return accept(parser, ')') ? body : reject(parser, 'openGroup')
}

const changedFlags = (flags: string, on = '', off = ''): string =>
  [...'imsx'].filter((flag) => (flags + on).includes(flag) && !off.includes(flag)).join('')

function parseGroup(parser: Parser): Node {
  const unknown = consume(parser, /^(?:\?(?:[R&(|~]|P>|[+-]?\d)|\*[A-Z])/)
  if (unknown) notModelled(`(${unknown[0]}`)
  const name = consume(parser, /^\?(?:P?<([A-Za-z_]\w*)>|'([A-Za-z_]\w*)')/)
  if (name || !accept(parser, '?'))
    return { kind: 'group', index: parser.groupNames.push(name?.[1] ?? name?.[2]), body: parseGroupBody(parser) }
  const lookaround = consume(parser, /^(<?)([=!])/)
  if (lookaround)
    return { kind: lookaround[1] ? 'behind' : 'ahead', isNegated: lookaround[2] === '!', body: parseGroupBody(parser) }
  if (accept(parser, '>')) return { kind: 'atomic', body: parseGroupBody(parser) }
  const target = consume(parser, /^P=(\w+)\)/)
  if (target) return reference(parser, target[1]!)
  const [, on, off] = consume(parser, /^([imsx]*)(?:-([imsx]*))?:/) ?? reject(parser, 'option')
  return parseGroupBody(parser, changedFlags(parser.flags, on, off))
}

const INTERVAL = /^\{(\d+)(?:(,)(\d*))?\}/

function parseAtom(parser: Parser): Node {
  const isMultiline = parser.flags.includes('m')
  if (consume(parser, /^[*+?]/) || consume(parser, INTERVAL)) reject(parser, 'repeat')
  if (accept(parser, '(')) return parseGroup(parser)
  if (accept(parser, '[')) return parseClass(parser)
  if (accept(parser, '\\')) return parseEscape(parser)
  if (accept(parser, '.')) return anyCharacter(parser.flags.includes('s'))
  if (accept(parser, '^')) return anchor(isMultiline ? 'line-start' : 'start')
  if (accept(parser, '$')) return anchor(isMultiline ? 'line-end' : 'end-or-final-newline')
  return literal(parser, nextCodePoint(parser))
}

function skipComments(parser: Parser): void {
  while (consume(parser, parser.flags.includes('x') ? /^(?:\s+|#.*|\(\?#[^)]*\))/ : /^\(\?#[^)]*\)/));
}

function parseQuantifier(parser: Parser): readonly [min: number, max: number] | undefined {
  skipComments(parser)
  const sign = consume(parser, /^[*+?]/)?.[0]
  if (sign) return [sign === '+' ? 1 : 0, sign === '?' ? 1 : Infinity]
  const [found, low, comma, high] = consume(parser, INTERVAL) ?? []
  if (!found) return undefined
  const min = Number(low)
  const max = !comma ? min : high ? Number(high) : Infinity
  if (Math.max(min, Number(high ?? 0)) > 65_535) reject(parser, 'count')
  return min > max ? reject(parser, 'order') : [min, max]
}

/** Only Oniguruma allows one quantifier directly after another. */
function parseRepeats(parser: Parser, body: Node, depth: number = parser.depth): Node {
  const bounds = parseQuantifier(parser)
  if (!bounds) return body
  checkDepth(depth)
  const mode = consume(parser, /^[?+]/)?.[0]
  const repeat: Node = { kind: 'repeat', min: bounds[0], max: bounds[1], isLazy: mode === '?', body }
  const node: Node = mode === '+' ? { kind: 'atomic', body: repeat } : repeat
  return parser.isOniguruma ? parseRepeats(parser, node, depth + 1) : node
}

function parseBranch(parser: Parser): Node {
  const items: Node[] = []
  for (
    skipComments(parser);
    !isAtEnd(parser) && !lookingAt(parser, '|') && !lookingAt(parser, ')');
    skipComments(parser)
  ) {
    const flags = consume(parser, /^\(\?([imsx]*)(?:-([imsx]*))?\)/)
    if (flags) {
      parser.flags = changedFlags(parser.flags, flags[1], flags[2])
      continue
    }
    const quoted = consume(parser, /^\\Q(.*?)(?:\\E|$)|^\\E/s)
    const atoms = quoted
      ? [...(quoted[1] ?? '')].map((char) => literal(parser, char.codePointAt(0)!))
      : [parseAtom(parser)]
    for (const [at, atom] of atoms.entries()) items.push(at === atoms.length - 1 ? parseRepeats(parser, atom) : atom)
  }
  return combine('sequence', items)
}

function parseChoice(parser: Parser): Node {
  const items = [parseBranch(parser)]
  while (accept(parser, '|')) items.push(parseBranch(parser))
  return combine('choice', items)
}

/** Throws a `RegexProblem` if the pattern is invalid. */
export function parsePerl(source: string, isOniguruma: boolean, options: RegexOptions): Parsed {
  const { ignoreCase, multiline, dotAll, freeSpacing } = options
  const flags = [ignoreCase && 'i', multiline && 'm', dotAll && 's', freeSpacing && 'x'].filter(Boolean).join('')
  const parser: Parser = { source, at: 0, depth: 0, groupNames: [], isOniguruma, flags, highestReference: 0 }
  const root = parseChoice(parser)
  if (!isAtEnd(parser)) reject(parser, 'closedGroup')
  if (parser.highestReference > parser.groupNames.length) reject(parser, 'reference')
  return { root, groupNames: parser.groupNames, word: wordOf(parser) }
}

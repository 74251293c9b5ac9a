/**
 * Executes a compiled sed script on lines of input.
 *
 * Upstream: sed/execute.c of GNU sed 4
 */
import type { Address, Edit, Pattern } from './script.ts'

export interface Editing {
  readonly edits: readonly Edit[]
  readonly isQuiet: boolean
  readonly lines: readonly string[]
  /** The current line number, starting at 1. */
  number: number
  line: string
  held: string
  /** The output so far, including newlines. */
  out: string
  /** Text queued by `a` and `r` for the end of the cycle. */
  after: string
  /** The active ranges, each with its end line or end address. */
  readonly open: Map<Edit, number | Address>
  lastPattern: RegExp
  hasReplaced: boolean
  code: number
  readonly readFile: (name: string) => string
}

/**
 * How a cycle ends: normally, with the pattern space deleted, by restarting (`D`), or by quitting with or without
 * printing.
 */
type Fate = 'passes' | 'vanishes' | 'again' | 'last' | 'last, unseen'

const used = (editing: Editing, pattern: Pattern): RegExp => {
  if (pattern !== 'last') editing.lastPattern = pattern
  return editing.lastPattern
}

const isFound = (editing: Editing, pattern: Pattern): boolean => editing.line.search(used(editing, pattern)) >= 0

function isAt(editing: Editing, address: Address): boolean {
  const { number, lines } = editing
  if ('line' in address) return number === address.line
  if ('last' in address) return number === lines.length
  if ('pattern' in address) return isFound(editing, address.pattern)
  const { first, step } = address
  return step === 0 ? number === first : number >= first && (number - first) % step === 0
}

/** A range that starts at `0` can end on the first line. */
const isOpenAlready = ({ from }: Edit): boolean => from !== undefined && 'line' in from && from.line === 0

function selects(editing: Editing, edit: Edit): boolean {
  const { from, to } = edit
  const { number, open } = editing
  if (!from) return true
  if (!to) return isAt(editing, from)
  const end = open.get(edit) ?? (number === 1 && isOpenAlready(edit) ? (to as Address) : undefined)
  if (end !== undefined) {
    const isOver = typeof end === 'number' ? number >= end : isAt(editing, end)
    if (isOver) open.delete(edit)
    else open.set(edit, end)
    return typeof end !== 'number' || number <= end || isAt(editing, from)
  }
  if (!isAt(editing, from)) return false
  const last =
    'more' in to
      ? number + to.more
      : 'multipleOf' in to
        ? (Math.floor(number / to.multipleOf) + 1) * to.multipleOf
        : 'line' in to
          ? to.line
          : to
  if (typeof last !== 'number' || last > number) open.set(edit, last)
  return true
}

const PIECE = /\\([\dLUEluntr])|\\([\s\S])|&|[^\\&]+/g

const PLAIN: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r' }

const cased = (text: string, how: string): string =>
  how === 'U' ? text.toUpperCase() : how === 'L' ? text.toLowerCase() : text

/** Expands `\1`, `&` and the case conversions `\U`, `\L`, `\u` and `\l`. */
function replacement(template: string, found: readonly (string | undefined)[]): string {
  let [result, all, next] = ['', 'E', '']
  for (const [whole, special, letter] of template.matchAll(PIECE)) {
    if (special && /[LUE]/.test(special)) all = special
    else if (special && /[lu]/.test(special)) next = special.toUpperCase()
    else {
      const group = whole === '&' ? 0 : special && /\d/.test(special) ? Number(special) : undefined
      const plain = group === undefined ? (special ? PLAIN[special]! : (letter ?? whole)) : (found[group] ?? '')
      const text = cased(plain, all)
      result += next ? cased(text.slice(0, 1), next) + text.slice(1) : text
      if (text) next = ''
    }
  }
  return result
}

function substitute(editing: Editing, { pattern, text, flags }: Edit): boolean {
  const nth = Number(/\d+/.exec(flags)?.[0] ?? 1)
  const isAll = flags.includes('g')
  const known = used(editing, pattern!)
  const everywhere = known.global ? known : new RegExp(known.source, `${known.flags}g`)
  let count = 0
  let hasReplaced = false
  editing.line = editing.line.replace(everywhere, (...parts) => {
    count++
    if (isAll ? count < nth : count !== nth) return parts[0] as string
    hasReplaced = true
    const groups = parts.slice(
      0,
      parts.findIndex((part) => typeof part === 'number'),
    )
    return replacement(text, groups)
  })
  return hasReplaced
}

function translate({ text }: Edit, line: string): string {
  const [from = '', to = ''] = text.split('\0')
  return [...line].map((letter) => (from.includes(letter) ? to.charAt(from.indexOf(letter)) : letter)).join('')
}

const hasMore = ({ number, lines }: Editing): boolean => number < lines.length

/** Prints the pattern space and the append queue. */
function print(editing: Editing, isPrinted = !editing.isQuiet): void {
  if (isPrinted) editing.out += `${editing.line}\n`
  editing.out += editing.after
  editing.after = ''
}

const nextLine = (editing: Editing): string => editing.lines[editing.number++]!

const firstLine = ({ line }: Editing): string => line.split('\n', 1)[0]!

/** A numeric result is the index of the command to jump to. */
type Act = (editing: Editing, edit: Edit) => Fate | number | undefined

const ACTS: Readonly<Record<string, Act>> = {
  '=': (editing) => void (editing.out += `${editing.number}\n`),
  a: (editing, { text }) => void (editing.after += text),
  b: (_editing, { leadsTo }) => leadsTo,
  c: (editing, edit) => {
    if (!editing.open.has(edit)) editing.out += edit.text
    return 'vanishes'
  },
  d: () => 'vanishes',
  D: (editing) => {
    if (!editing.line.includes('\n')) return 'vanishes'
    editing.line = editing.line.slice(firstLine(editing).length + 1)
    return 'again'
  },
  g: (editing) => void (editing.line = editing.held),
  G: (editing) => void (editing.line += `\n${editing.held}`),
  h: (editing) => void (editing.held = editing.line),
  H: (editing) => void (editing.held += `\n${editing.line}`),
  i: (editing, { text }) => void (editing.out += text),
  n: (editing) => {
    if (!hasMore(editing)) return 'last'
    print(editing)
    editing.line = nextLine(editing)
  },
  N: (editing) => {
    if (!hasMore(editing)) return 'last'
    editing.line += `\n${nextLine(editing)}`
  },
  p: (editing) => void (editing.out += `${editing.line}\n`),
  P: (editing) => void (editing.out += `${firstLine(editing)}\n`),
  q: (editing, { text }) => {
    editing.code = Number(text)
    return 'last'
  },
  Q: (editing, { text }) => {
    editing.code = Number(text)
    return 'last, unseen'
  },
  r: (editing, { text }) => void (editing.after += editing.readFile(text)),
  s: (editing, edit) => {
    if (!substitute(editing, edit)) return
    editing.hasReplaced = true
    if (edit.flags.includes('p')) editing.out += `${editing.line}\n`
  },
  t: (editing, { leadsTo }) => {
    if (!editing.hasReplaced) return
    editing.hasReplaced = false
    return leadsTo
  },
  x: (editing) => {
    const { line } = editing
    editing.line = editing.held
    editing.held = line
  },
  y: (editing, edit) => void (editing.line = translate(edit, editing.line)),
}

/** The command limit per cycle, which stops infinite loops. */
const PATIENCE = 1_000_000

function pass(editing: Editing): Fate {
  const { edits } = editing
  for (let at = 0, left = PATIENCE; at < edits.length && left > 0; left--) {
    const edit = edits[at++]!
    if (selects(editing, edit) === edit.isNegated) {
      if (edit.verb === '{') at = edit.leadsTo
      continue
    }
    const next = ACTS[edit.verb]?.(editing, edit)
    if (typeof next === 'number') at = next
    else if (next !== undefined) return next
  }
  return 'passes'
}

/** Runs the script on all lines and accumulates the output. */
export function passAll(editing: Editing): void {
  for (let fate: Fate = 'passes'; fate === 'again' || hasMore(editing); ) {
    if (fate !== 'again') editing.line = nextLine(editing)
    editing.hasReplaced = false
    fate = pass(editing)
    if (fate === 'last, unseen') return
    print(editing, !editing.isQuiet && (fate === 'passes' || fate === 'last'))
    if (fate === 'last') return
  }
}

/**
 * Executes a compiled sed script on lines of input.
 *
 * Upstream: sed/execute.c of GNU sed 4
 */
import type { Address, Pattern, SedCommand } from './script.ts'

export interface SedState {
  readonly edits: readonly SedCommand[]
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
  readonly open: Map<SedCommand, number | Address>
  lastPattern: RegExp
  hasReplaced: boolean
  code: number
  readonly readFile: (name: string) => string
}

/**
 * How a cycle ends: normally, with the pattern space deleted, by restarting (`D`), or by quitting with or without
 * printing.
 */
type CycleResult = 'passes' | 'vanishes' | 'again' | 'last' | 'last, unseen'

const resolvePattern = (state: SedState, pattern: Pattern): RegExp => {
  if (pattern !== 'last') state.lastPattern = pattern
  return state.lastPattern
}

const matchesPattern = (state: SedState, pattern: Pattern): boolean =>
  state.line.search(resolvePattern(state, pattern)) >= 0

function matchesAddress(state: SedState, address: Address): boolean {
  const { number, lines } = state
  if ('line' in address) return number === address.line
  if ('last' in address) return number === lines.length
  if ('pattern' in address) return matchesPattern(state, address.pattern)
  const { first, step } = address
  return step === 0 ? number === first : number >= first && (number - first) % step === 0
}

/** A range that starts at `0` can end on the first line. */
const isOpenAlready = ({ from }: SedCommand): boolean => from !== undefined && 'line' in from && from.line === 0

function selects(state: SedState, command: SedCommand): boolean {
  const { from, to } = command
  const { number, open } = state
  if (!from) return true
  if (!to) return matchesAddress(state, from)
  const end = open.get(command) ?? (number === 1 && isOpenAlready(command) ? (to as Address) : undefined)
  if (end !== undefined) {
    const isOver = typeof end === 'number' ? number >= end : matchesAddress(state, end)
    if (isOver) open.delete(command)
    else open.set(command, end)
    return typeof end !== 'number' || number <= end || matchesAddress(state, from)
  }
  if (!matchesAddress(state, from)) return false
  const last =
    'more' in to
      ? number + to.more
      : 'multipleOf' in to
        ? (Math.floor(number / to.multipleOf) + 1) * to.multipleOf
        : 'line' in to
          ? to.line
          : to
  if (typeof last !== 'number' || last > number) open.set(command, last)
  return true
}

const PIECE = /\\([\dLUEluntr])|\\([\s\S])|&|[^\\&]+/g

const PLAIN: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r' }

const convertCase = (text: string, mode: string): string =>
  mode === 'U' ? text.toUpperCase() : mode === 'L' ? text.toLowerCase() : text

/** Expands `\1`, `&` and the case conversions `\U`, `\L`, `\u` and `\l`. */
function replacement(template: string, found: readonly (string | undefined)[]): string {
  let [result, all, next] = ['', 'E', '']
  for (const [whole, special, char] of template.matchAll(PIECE)) {
    if (special && /[LUE]/.test(special)) all = special
    else if (special && /[lu]/.test(special)) next = special.toUpperCase()
    else {
      const group = whole === '&' ? 0 : special && /\d/.test(special) ? Number(special) : undefined
      const plain = group === undefined ? (special ? PLAIN[special]! : (char ?? whole)) : (found[group] ?? '')
      const text = convertCase(plain, all)
      result += next ? convertCase(text.slice(0, 1), next) + text.slice(1) : text
      if (text) next = ''
    }
  }
  return result
}

function substitute(state: SedState, { pattern, text, flags }: SedCommand): boolean {
  const nth = Number(/\d+/.exec(flags)?.[0] ?? 1)
  const isAll = flags.includes('g')
  const regExp = resolvePattern(state, pattern!)
  const globalRegExp = regExp.global ? regExp : new RegExp(regExp.source, `${regExp.flags}g`)
  let count = 0
  let hasReplaced = false
  state.line = state.line.replace(globalRegExp, (...parts) => {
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

function translate({ text }: SedCommand, line: string): string {
  const [from = '', to = ''] = text.split('\0')
  return [...line].map((char) => (from.includes(char) ? to.charAt(from.indexOf(char)) : char)).join('')
}

const hasMore = ({ number, lines }: SedState): boolean => number < lines.length

/** Prints the pattern space and the append queue. */
function print(state: SedState, isPrinted = !state.isQuiet): void {
  if (isPrinted) state.out += `${state.line}\n`
  state.out += state.after
  state.after = ''
}

const nextLine = (state: SedState): string => state.lines[state.number++]!

const firstLine = ({ line }: SedState): string => line.split('\n', 1)[0]!

/** A numeric result is the index of the command to jump to. */
type Handler = (state: SedState, command: SedCommand) => CycleResult | number | undefined

const HANDLERS: Readonly<Record<string, Handler>> = {
  '=': (state) => void (state.out += `${state.number}\n`),
  a: (state, { text }) => void (state.after += text),
  b: (_editing, { jumpTarget }) => jumpTarget,
  c: (state, command) => {
    if (!state.open.has(command)) state.out += command.text
    return 'vanishes'
  },
  d: () => 'vanishes',
  D: (state) => {
    if (!state.line.includes('\n')) return 'vanishes'
    state.line = state.line.slice(firstLine(state).length + 1)
    return 'again'
  },
  g: (state) => void (state.line = state.held),
  G: (state) => void (state.line += `\n${state.held}`),
  h: (state) => void (state.held = state.line),
  H: (state) => void (state.held += `\n${state.line}`),
  i: (state, { text }) => void (state.out += text),
  n: (state) => {
    if (!hasMore(state)) return 'last'
    print(state)
    state.line = nextLine(state)
  },
  N: (state) => {
    if (!hasMore(state)) return 'last'
    state.line += `\n${nextLine(state)}`
  },
  p: (state) => void (state.out += `${state.line}\n`),
  P: (state) => void (state.out += `${firstLine(state)}\n`),
  q: (state, { text }) => {
    state.code = Number(text)
    return 'last'
  },
  Q: (state, { text }) => {
    state.code = Number(text)
    return 'last, unseen'
  },
  r: (state, { text }) => void (state.after += state.readFile(text)),
  s: (state, command) => {
    if (!substitute(state, command)) return
    state.hasReplaced = true
    if (command.flags.includes('p')) state.out += `${state.line}\n`
  },
  t: (state, { jumpTarget }) => {
    if (!state.hasReplaced) return
    state.hasReplaced = false
    return jumpTarget
  },
  x: (state) => {
    const { line } = state
    state.line = state.held
    state.held = line
  },
  y: (state, command) => void (state.line = translate(command, state.line)),
}

/** The command limit per cycle, which stops infinite loops. */
const MAX_STEPS = 1_000_000

function runCycle(state: SedState): CycleResult {
  const { edits } = state
  for (let at = 0, left = MAX_STEPS; at < edits.length && left > 0; left--) {
    const command = edits[at++]!
    if (selects(state, command) === command.isNegated) {
      if (command.verb === '{') at = command.jumpTarget
      continue
    }
    const next = HANDLERS[command.verb]?.(state, command)
    if (typeof next === 'number') at = next
    else if (next !== undefined) return next
  }
  return 'passes'
}

/** Runs the script on all lines and accumulates the output. */
export function executeScript(state: SedState): void {
  for (let cycleResult: CycleResult = 'passes'; cycleResult === 'again' || hasMore(state); ) {
    if (cycleResult !== 'again') state.line = nextLine(state)
    state.hasReplaced = false
    cycleResult = runCycle(state)
    if (cycleResult === 'last, unseen') return
    print(state, !state.isQuiet && (cycleResult === 'passes' || cycleResult === 'last'))
    if (cycleResult === 'last') return
  }
}

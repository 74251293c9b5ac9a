/**
 * Renders terminal output and the prompt line below it. The page owns the line being edited until Enter sends it to the
 * engine.
 */
import type { Terminal } from '@xterm/xterm'
import type { Completions } from '../../../engine/cluster/terminal/completion.ts'
import type { OutputChunk } from '../worker/messages.ts'
import { cursorAfter } from './cell-width.ts'
import { parseInput } from './keys.ts'
import {
  applyKey,
  applyText,
  commonPrefix,
  type Line,
  newLine,
  replaceFrom,
  searchPrompt,
  submitLine,
} from './line-editor.ts'
import { tableWidth, wrapExceptTables, wrapLines } from './wide-tables.ts'

/** The callbacks that the terminal needs from the page. */
export interface TerminalHost {
  /** Returns false if input cannot be accepted now. */
  readonly enter: (toCrlf: readonly string[]) => boolean
  readonly press: (press: 'interrupt' | 'endOfInput') => void
  readonly complete: (line: string) => Promise<Completions>
  /** Called when input is too long for the prompt. */
  readonly refuse: (length: number) => void
  /** Whether a word names an object on the map. */
  readonly isObjectName: (word: string) => boolean
  readonly select: (word: string) => void
  readonly history: readonly string[]
  readonly label: string
}

/** The mutable state of a terminal and its prompt line. */
export interface PromptLine {
  readonly terminal: Terminal
  readonly host: TerminalHost
  line: Line
  prompt: string
  /** The last output line, if it has no trailing newline. The prompt follows it. */
  openText: string
  /** The number of prompt and input rows above the cursor. */
  rowsAbove: number
  /** The number of consecutive Tab presses. */
  tabs: number
  /** The columns that fit the screen. The terminal has more while it holds a table that scrolls. */
  columns: number
  /** The output before `openText`, which is printed again when the wrapping changes. */
  output: string
}

export const newPromptLine = (terminal: Terminal, host: TerminalHost): PromptLine => ({
  terminal,
  host,
  line: newLine(host.history),
  prompt: '',
  openText: '',
  rowsAbove: 0,
  tabs: 0,
  columns: terminal.cols,
  output: '',
})

/** A longer line would freeze the page, because it is redrawn on every key. */
export const MAX_LINE_LENGTH = 100_000

const CLEAR_BELOW = '\x1b[J'
const CLEAR_SCREEN = '\x1b[2J\x1b[3J\x1b[H'
const MOVES = /\x1b\[[\d;]*[HJ]/g
const PROMPT = /^((?:\S*[$#]|\S*>) )(.*)$/s

/** Converts newlines to CRLF. */
const toCrlf = (text: string): string => text.replaceAll('\n', '\r\n')

/** Styles each line separately, so that text after the last newline is unstyled. */
const styled = (style: string, text: string): string =>
  text.replace(/[^\n]+/g, (line) => `\x1b[${style}m${line}\x1b[0m`)

function coloured({ stream, text }: OutputChunk): string {
  if (stream === 'stderr') return toCrlf(styled('31', text))
  if (stream === 'stdout') return toCrlf(text)
  const [, prompt = '', rest = text] = PROMPT.exec(text) ?? []
  return styled('32', prompt) + toCrlf(styled('1', rest))
}

/** The offset after the last sequence that moves the cursor or clears the screen. */
function afterControl(text: string): number {
  const last = [...text.matchAll(MOVES)].at(-1)
  return last ? last.index + last[0].length : 0
}

const erase = ({ rowsAbove }: PromptLine): string => `${rowsAbove > 0 ? `\x1b[${rowsAbove}A` : ''}\r${CLEAR_BELOW}`

const scrolls = ({ terminal, columns }: PromptLine): boolean => terminal.cols > columns

/** Renders the prompt and the line, and positions the cursor. */
function renderLine(at: PromptLine): string {
  const { line, openText, columns } = at
  const leader = searchPrompt(line) ?? at.prompt
  const before = openText + leader
  const end = cursorAfter(before + line.text, columns)
  const cursor = cursorAfter(before + line.text.slice(0, line.cursor), columns)
  at.rowsAbove = cursor.row
  const wraps = end.column === 0 && end.row > 0 && !line.text.endsWith('\n')
  const up = end.row - cursor.row
  const back = `${up > 0 ? `\x1b[${up}A` : ''}\r${cursor.column > 0 ? `\x1b[${cursor.column}C` : ''}`
  const text = `${openText}\x1b[32m${leader}\x1b[0m${toCrlf(line.text)}`
  return `${scrolls(at) ? wrapLines(text, columns) : text}${wraps ? '\r\n' : ''}${back}`
}

function redraw(at: PromptLine): void {
  const start = erase(at)
  at.terminal.write(start + renderLine(at))
}

/** With fewer columns than this, tables scroll sideways instead of wrapping. */
const NARROW_COLUMNS = 60
const MAX_KEPT_OUTPUT = 500_000

const columnsFor = (output: string, columns: number): number =>
  columns < NARROW_COLUMNS ? Math.max(columns, tableWidth(output)) : columns

const wrapped = (at: PromptLine, output: string): string =>
  scrolls(at) ? wrapExceptTables(output, at.columns) : output

/** Sizes the terminal for a screen, and for the tables in its output. */
export function layOut(at: PromptLine, columns: number, rows: number, shouldReprint = false): void {
  const isSameWidth = columns === at.columns
  const didScroll = scrolls(at)
  at.columns = columns
  at.terminal.resize(columnsFor(at.output, columns), rows)
  if (shouldReprint || (!isSameWidth && (didScroll || scrolls(at))))
    at.terminal.write(CLEAR_SCREEN + wrapped(at, at.output) + renderLine(at))
  else redraw(at)
}

/** Formats completion candidates in columns, like a shell. */
export function formatColumns(words: readonly string[], columns: number): string {
  const width = Math.max(...words.map((word) => word.length)) + 2
  const perRow = Math.max(1, Math.floor(columns / width))
  const rows = Math.ceil(words.length / perRow)
  const row = (at: number) =>
    words
      .filter((_word, index) => index % rows === at)
      .map((word) => word.padEnd(width))
      .join('')
      .trimEnd()
  return Array.from({ length: rows }, (_none, at) => `${row(at)}\n`).join('')
}

async function completeWord(at: PromptLine, again: boolean): Promise<void> {
  const before = at.line.text.slice(0, at.line.cursor)
  const { from, candidates: words, open } = await at.host.complete(before)
  if (at.line.text.slice(0, at.line.cursor) !== before || words.length === 0) return
  const common = commonPrefix(words)
  const isOnly = words.length === 1
  if (common.length > before.length - from || isOnly)
    at.line = replaceFrom(at.line, from, common + (isOnly && !open ? ' ' : ''))
  else if (again) {
    at.terminal.write(`\r\n${toCrlf(formatColumns(words, at.columns))}`)
    at.rowsAbove = 0
  }
  redraw(at)
}

function submit(at: PromptLine): void {
  if (at.host.enter(at.line.text.split('\n'))) at.line = submitLine(at.line)
}

/** Keys that do more than edit the line. */
const CONTROL: Readonly<Record<string, (at: PromptLine) => void>> = {
  enter: submit,
  'ctrl-j': submit,
  'ctrl-c': (at) => {
    at.line = newLine(at.line.before)
    at.host.press('interrupt')
  },
  'ctrl-l': (at) => {
    at.output = ''
    layOut(at, at.columns, at.terminal.rows, true)
  },
  tab: (at) => void completeWord(at, at.tabs > 1),
}

function onKey(at: PromptLine, key: string): void {
  at.tabs = key === 'tab' ? at.tabs + 1 : 0
  const control = CONTROL[key]
  if (key === 'ctrl-d' && at.line.text === '') at.host.press('endOfInput')
  else if (control) control(at)
  else {
    at.line = applyKey(at.line, key)
    redraw(at)
  }
}

function onText(at: PromptLine, text: string): void {
  at.tabs = 0
  if (at.line.text.length + text.length > MAX_LINE_LENGTH) return at.host.refuse(text.length)
  at.line = applyText(at.line, text)
  redraw(at)
}

/** Handles raw terminal input. */
export function handleInput(at: PromptLine, data: string): void {
  const input = parseInput(data)
  if ('key' in input) onKey(at, input.key)
  else onText(at, input.text)
}

/** Prints above the prompt. `shouldClear` clears the screen first. */
export function print(at: PromptLine, pieces: readonly OutputChunk[], shouldClear: boolean): void {
  const start = shouldClear ? CLEAR_SCREEN : erase(at)
  if (shouldClear) at.openText = ''
  at.rowsAbove = 0
  const text = at.openText + pieces.map(coloured).join('')
  const end = Math.max(text.lastIndexOf('\n') + 1, afterControl(text))
  at.openText = text.slice(end)
  const added = text.slice(0, end)
  const isCleared = shouldClear || added.includes('\x1b[2J')
  at.output = (isCleared ? added.slice(Math.max(0, added.lastIndexOf('\x1b[2J'))) : at.output + added).slice(
    -MAX_KEPT_OUTPUT,
  )
  const needsLayout = (isCleared && scrolls(at)) || columnsFor(added, at.columns) > at.terminal.cols
  if (needsLayout) layOut(at, at.columns, at.terminal.rows, true)
  else at.terminal.write(start + wrapped(at, added) + renderLine(at))
}

export function setPrompt(at: PromptLine, prompt: string): void {
  if (prompt === at.prompt) return
  const start = erase(at)
  at.prompt = prompt
  at.terminal.write(start + renderLine(at))
}

/** Puts a command at the prompt without running it. */
export function setCommand(at: PromptLine, command: string): void {
  at.line = { ...newLine(at.line.before), text: command, cursor: command.length }
  redraw(at)
  at.terminal.scrollToBottom()
}

/**
 * Renders terminal output and the prompt line below it. The page owns the line being edited until Enter sends it to the
 * engine.
 */
import type { Terminal } from '@xterm/xterm'
import type { Completions } from '#engine/cluster/terminal/completion.ts'
import { cursorAfter } from '#engine/std/cell-width.ts'
import { wrapText } from '#engine/std/wrap-text.ts'
import type { OutputChunk } from '../../session/messages.ts'
import { parseInput } from '../../ui/keyboard/keys.ts'
import {
  applyKey,
  applyText,
  commonPrefix,
  type Line,
  newLine,
  replaceFrom,
  searchPrompt,
  submitLine,
} from '../../ui/keyboard/line-editor.ts'
import { tableWidth, wrapExceptTables, wrapLines } from './wide-tables.ts'

/** The callbacks that the terminal needs from the page. */
export interface TerminalHost {
  /** Returns false if input cannot be accepted now. */
  readonly enter: (lines: readonly string[]) => boolean
  readonly press: (press: 'interrupt' | 'endOfInput') => void
  readonly complete: (line: string) => Promise<Completions>
  /** Called with the whole line after text has been pasted into it. */
  readonly pasted: (line: string) => void
  /** Called when input is too long for the prompt. */
  readonly refuse: (length: number) => void
  /** Called with the columns that fit the screen, whenever its size changes. */
  readonly resized: (columns: number) => void
  /** Called with whether the view is above the prompt. */
  readonly scrolled: (isUp: boolean) => void
  /** Whether a word names an object on the map. */
  readonly isObjectName: (word: string) => boolean
  readonly select: (word: string) => void
  readonly history: readonly string[]
  readonly label: string
  /** What a screen reader says in place of a long output. */
  readonly tooMuchOutput: string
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

/** The shell announces a background job on stderr, as in `[1] 1001`, but that is no error. */
const JOB_NOTICE = /^\[\d+\] \d+\n$/

/** A note is kubefold's own prose, so it wraps between words. */
const wrapNote = (text: string, columns: number): string =>
  text.replace(/.+/g, (line) => wrapText(line, columns).trimEnd())

function coloured({ stream, text }: OutputChunk, columns: number): string {
  if (stream === 'stderr') return toCrlf(JOB_NOTICE.test(text) ? text : styled('31', text))
  if (stream === 'note') return toCrlf(styled('33', wrapNote(text, columns)))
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
function renderLine(promptLine: PromptLine): string {
  const { line, openText, columns } = promptLine
  const leader = searchPrompt(line) ?? promptLine.prompt
  const before = openText + leader
  const end = cursorAfter(before + line.text, columns)
  const cursor = cursorAfter(before + line.text.slice(0, line.cursor), columns)
  promptLine.rowsAbove = cursor.row
  const wraps = end.column === 0 && end.row > 0 && !line.text.endsWith('\n')
  const up = end.row - cursor.row
  const back = `${up > 0 ? `\x1b[${up}A` : ''}\r${cursor.column > 0 ? `\x1b[${cursor.column}C` : ''}`
  const text = `${openText}\x1b[32m${leader}\x1b[0m${toCrlf(line.text)}`
  return `${scrolls(promptLine) ? wrapLines(text, columns) : text}${wraps ? '\r\n' : ''}${back}`
}

function redraw(promptLine: PromptLine): void {
  const start = erase(promptLine)
  promptLine.terminal.write(start + renderLine(promptLine))
}

/** With fewer columns than this, tables scroll sideways instead of wrapping. */
const NARROW_COLUMNS = 60
const MAX_KEPT_OUTPUT = 500_000

const columnsFor = (output: string, columns: number): number =>
  columns < NARROW_COLUMNS ? Math.max(columns, tableWidth(output)) : columns

const wrapped = (promptLine: PromptLine, output: string): string =>
  scrolls(promptLine) ? wrapExceptTables(output, promptLine.columns) : output

/** Sizes the terminal for a screen, and for the tables in its output. */
export function layOut(promptLine: PromptLine, columns: number, rows: number, shouldReprint = false): void {
  const isSameWidth = columns === promptLine.columns
  const didScroll = scrolls(promptLine)
  // A line that wraps at either width cannot be erased, because the number of its rows is no longer known.
  const lastLine = promptLine.openText + promptLine.prompt + promptLine.line.text
  const wraps = cursorAfter(lastLine, Math.min(columns, promptLine.columns)).row > 0
  promptLine.columns = columns
  promptLine.terminal.resize(columnsFor(promptLine.output, columns), rows)
  if (shouldReprint || (!isSameWidth && (wraps || didScroll || scrolls(promptLine))))
    promptLine.terminal.write(CLEAR_SCREEN + wrapped(promptLine, promptLine.output) + renderLine(promptLine))
  else redraw(promptLine)
}

/** Formats completion candidates in columns, like a shell. */
export function formatColumns(words: readonly string[], columns: number): string {
  const width = Math.max(...words.map((word) => word.length)) + 2
  const perRow = Math.max(1, Math.floor(columns / width))
  const rows = Math.ceil(words.length / perRow)
  const row = (rowIndex: number) =>
    words
      .filter((_word, index) => index % rows === rowIndex)
      .map((word) => word.padEnd(width))
      .join('')
      .trimEnd()
  return Array.from({ length: rows }, (_none, rowIndex) => `${row(rowIndex)}\n`).join('')
}

async function completeWord(promptLine: PromptLine, isRepeatedTab: boolean): Promise<void> {
  const before = promptLine.line.text.slice(0, promptLine.line.cursor)
  const { from, candidates: words, open } = await promptLine.host.complete(before)
  if (promptLine.line.text.slice(0, promptLine.line.cursor) !== before || words.length === 0) return
  const common = commonPrefix(words)
  const isOnly = words.length === 1
  if (common.length > before.length - from || isOnly)
    promptLine.line = replaceFrom(promptLine.line, from, common + (isOnly && !open ? ' ' : ''))
  else if (isRepeatedTab) {
    promptLine.terminal.write(`\r\n${toCrlf(formatColumns(words, promptLine.columns))}`)
    promptLine.rowsAbove = 0
  }
  redraw(promptLine)
}

function submit(promptLine: PromptLine): void {
  if (promptLine.host.enter(promptLine.line.text.split('\n'))) promptLine.line = submitLine(promptLine.line)
}

/** Keys that do more than edit the line. */
const CONTROL: Readonly<Record<string, (promptLine: PromptLine) => void>> = {
  enter: submit,
  'ctrl-j': submit,
  'ctrl-c': (promptLine) => {
    promptLine.line = newLine(promptLine.line.before)
    promptLine.host.press('interrupt')
  },
  'ctrl-l': (promptLine) => {
    promptLine.output = ''
    layOut(promptLine, promptLine.columns, promptLine.terminal.rows, true)
  },
  tab: (promptLine) => void completeWord(promptLine, promptLine.tabs > 1),
}

function onKey(promptLine: PromptLine, key: string): void {
  promptLine.tabs = key === 'tab' ? promptLine.tabs + 1 : 0
  const control = CONTROL[key]
  if (key === 'ctrl-d' && promptLine.line.text === '') promptLine.host.press('endOfInput')
  else if (control) control(promptLine)
  else {
    promptLine.line = applyKey(promptLine.line, key)
    redraw(promptLine)
  }
}

function onText(promptLine: PromptLine, text: string): void {
  promptLine.tabs = 0
  if (promptLine.line.text.length + text.length > MAX_LINE_LENGTH) return promptLine.host.refuse(text.length)
  promptLine.line = applyText(promptLine.line, text)
  redraw(promptLine)
  if (text.length > 1) promptLine.host.pasted(promptLine.line.text)
}

/** Handles raw terminal input. */
export function handleInput(promptLine: PromptLine, data: string): void {
  const input = parseInput(data)
  if ('key' in input) onKey(promptLine, input.key)
  else onText(promptLine, input.text)
}

/**
 * Prints above the prompt. `shouldClear` clears the screen first. A new prompt goes into the same write as the output, because
 * xterm.js may put off a second write, and a command that still runs would meanwhile seem to have ended.
 */
export function print(
  promptLine: PromptLine,
  pieces: readonly OutputChunk[],
  shouldClear: boolean,
  prompt: string = promptLine.prompt,
): void {
  promptLine.prompt = prompt
  const start = shouldClear ? CLEAR_SCREEN : erase(promptLine)
  if (shouldClear) promptLine.openText = ''
  promptLine.rowsAbove = 0
  const joined = promptLine.openText + pieces.map((piece) => coloured(piece, promptLine.columns)).join('')
  // The open line is drawn again with each print, so one that keeps growing gives up its full rows. A prompt may follow a long token.
  const keepsGrowing = promptLine.openText !== '' && !/\n|[#$] $/.test(joined)
  const text = keepsGrowing ? wrapLines(joined, promptLine.columns) : joined
  const end = Math.max(text.lastIndexOf('\n') + 1, afterControl(text))
  promptLine.openText = text.slice(end)
  const added = text.slice(0, end)
  const isCleared = shouldClear || added.includes('\x1b[2J')
  promptLine.output = (
    isCleared ? added.slice(Math.max(0, added.lastIndexOf('\x1b[2J'))) : promptLine.output + added
  ).slice(-MAX_KEPT_OUTPUT)
  const needsLayout =
    (isCleared && scrolls(promptLine)) || columnsFor(added, promptLine.columns) > promptLine.terminal.cols
  if (needsLayout) layOut(promptLine, promptLine.columns, promptLine.terminal.rows, true)
  else promptLine.terminal.write(start + wrapped(promptLine, added) + renderLine(promptLine))
}

export function setPrompt(promptLine: PromptLine, prompt: string): void {
  if (prompt === promptLine.prompt) return
  const start = erase(promptLine)
  promptLine.prompt = prompt
  promptLine.terminal.write(start + renderLine(promptLine))
}

/** Puts a command at the prompt without running it. */
export function setCommand(promptLine: PromptLine, command: string): void {
  promptLine.line = { ...newLine(promptLine.line.before), text: command, cursor: command.length }
  redraw(promptLine)
  promptLine.terminal.scrollToBottom()
}

/** Adds a command to the history, and keeps the line that the user has begun. */
export function remember(promptLine: PromptLine, command: string): void {
  const { before, at } = submitLine({ ...promptLine.line, text: command })
  promptLine.line = { ...promptLine.line, before, at }
}

/** The xterm.js terminal: its themes, keyboard focus handling, and links from object names to the map. */

import { FitAddon } from '@xterm/addon-fit'
import { Unicode11Addon } from '@xterm/addon-unicode11'
import { WebLinksAddon } from '@xterm/addon-web-links'
import { prefersReducedMotion } from '../../platform/preferences.ts'
import { followLink } from '../browser/open.ts'
import '@xterm/xterm/css/xterm.css'
import { type ILink, type ITheme, Terminal } from '@xterm/xterm'
import type { OutputChunk, TerminalName } from '../../session/messages.ts'
import { onKeylessInput } from './keyless-input.ts'
import { rejectLargePastes } from './large-paste.ts'
import { followLongOutput, PROMPT_ROWS } from './long-output.ts'
import { measureRowsLater } from './measure-rows-later.ts'
import {
  handleInput,
  layOut,
  MAX_LINE_LENGTH,
  newPromptLine,
  type PromptLine,
  print,
  remember,
  setCommand,
  setPrompt,
  type TerminalHost,
} from './prompt-line.ts'
import { newTypeAhead } from './type-ahead.ts'

export interface TerminalScreen {
  readonly print: (pieces: readonly OutputChunk[], shouldClear: boolean, prompt?: string) => void
  readonly setPrompt: (prompt: string) => void
  /** Puts a command at the prompt without running it. */
  readonly propose: (command: string) => void
  /** Adds a command that the page has entered to the history. */
  readonly remember: (command: string) => void
  /** Removes the command from the prompt and returns it. A command stays if it has several lines, or has been entered. */
  readonly takeLine: () => string
  /** Sends a key from the touch keyboard. */
  readonly key: (data: string) => void
  readonly focus: () => void
  readonly setDark: (dark: boolean) => void
  readonly text: () => string
  readonly dispose: () => void
}

const DARK: ITheme = {
  background: '#10151c',
  foreground: '#d5dde6',
  cursor: '#5cc8b0',
  cursorAccent: '#10151c',
  selectionBackground: '#2c4a5c',
  red: '#ff8f7d',
  green: '#6fd3a8',
  yellow: '#e8c574',
  blue: '#86b8f0',
  magenta: '#cfa6f0',
  cyan: '#6fd0d8',
  brightBlack: '#8a97a5',
  scrollbarSliderBackground: '#8a97a533',
  scrollbarSliderHoverBackground: '#8a97a566',
}

const LIGHT: ITheme = {
  background: '#fbfaf6',
  foreground: '#26303a',
  cursor: '#0b7a66',
  cursorAccent: '#fbfaf6',
  selectionBackground: '#cfe4e0',
  black: '#26303a',
  red: '#b3321c',
  green: '#0b7350',
  yellow: '#8a5a00',
  blue: '#1d5fa8',
  magenta: '#7a3fa0',
  cyan: '#0b6c78',
  white: '#56616c',
  brightBlack: '#5d6873',
  brightWhite: '#26303a',
  scrollbarSliderBackground: '#5d687333',
  scrollbarSliderHoverBackground: '#5d687366',
}

const BRACKETED_PASTE = '\x1b[?2004h'

const WORD = /[a-z0-9][a-z0-9.-]*[a-z0-9]/g

function newTerminal(): Terminal {
  const terminal = new Terminal({
    allowProposedApi: true,
    cursorBlink: !prefersReducedMotion(),
    cursorStyle: 'bar',
    fontFamily: 'ui-monospace, "SFMono-Regular", "JetBrains Mono", Menlo, Consolas, "DejaVu Sans Mono", monospace',
    fontSize: 12.5,
    lineHeight: 1.25,
    minimumContrastRatio: 4.5,
    screenReaderMode: true,
    scrollback: 5000,
    macOptionIsMeta: true,
  })
  terminal.loadAddon(new Unicode11Addon())
  terminal.unicode.activeVersion = '11'
  terminal.loadAddon(new WebLinksAddon((_event, url) => followLink(url)))
  return terminal
}

/** Escape, then Tab, leaves the terminal; so does Shift+Tab. */
function letFocusOut(terminal: Terminal): void {
  let escaped = false
  terminal.attachCustomKeyEventHandler((event) => {
    if (event.type !== 'keydown') return true
    const leaves = event.key === 'Tab' && (escaped || event.shiftKey)
    escaped = event.key === 'Escape' || (escaped && event.key === 'Shift')
    if (leaves) return false
    return !((event.ctrlKey || event.metaKey) && event.key.toLowerCase() === 'c' && terminal.hasSelection())
  })
}

/** Makes the names of objects on the map clickable. */
function linkNames(terminal: Terminal, host: TerminalHost): void {
  const linkAt = (row: number, match: RegExpMatchArray): ILink => {
    const start = match.index! + 1
    return {
      text: match[0],
      range: { start: { x: start, y: row }, end: { x: start + match[0].length - 1, y: row } },
      activate: (_event, word) => host.select(word),
    }
  }
  terminal.registerLinkProvider({
    provideLinks: (row, callback) => {
      const text = terminal.buffer.active.getLine(row - 1)?.translateToString(true) ?? ''
      const found = [...text.matchAll(WORD)].filter(([word]) => host.isObjectName(word))
      callback(found.map((match) => linkAt(row, match)))
    },
  })
}

function textOf({ buffer: { active } }: Terminal): string {
  const rows = Array.from({ length: active.length }, (_none, index) => active.getLine(index))
  return rows.map((row) => row?.translateToString(true) ?? '').join('\n')
}

/** Keeps the terminal as large as its element. */
function fitTo(element: HTMLElement, promptLine: PromptLine): ResizeObserver {
  const fit = new FitAddon()
  promptLine.terminal.loadAddon(fit)
  const resize = () => {
    const size = element.clientWidth > 0 ? fit.proposeDimensions() : undefined
    if (!size || !(size.cols > 0 && size.rows > 0)) return
    promptLine.host.resized(size.cols)
    layOut(promptLine, size.cols, size.rows)
    if (size.rows <= PROMPT_ROWS) promptLine.terminal.scrollToBottom()
  }
  const observer = new ResizeObserver(resize)
  observer.observe(element)
  resize()
  return observer
}

export function openTerminal(element: HTMLElement, name: TerminalName, host: TerminalHost): TerminalScreen {
  Terminal.strings.tooMuchOutput = host.tooMuchOutput
  const terminal = newTerminal()
  terminal.open(element)
  measureRowsLater(terminal)
  terminal.textarea?.setAttribute('aria-label', host.label)
  rejectLargePastes(element, MAX_LINE_LENGTH, host.refuse)
  letFocusOut(terminal)
  linkNames(terminal, host)
  terminal.write(BRACKETED_PASTE)
  const enter = (lines: readonly string[]): boolean => {
    const isAccepted = host.enter(lines)
    if (isAccepted) typeAhead.entered(lines.join('\n'))
    return isAccepted
  }
  const promptLine = newPromptLine(terminal, { ...host, enter })
  const typeAhead = newTypeAhead(name, (data) => handleInput(promptLine, data))
  terminal.onData(typeAhead.input)
  onKeylessInput(terminal.textarea!, (text) => terminal.input(text))
  const observer = fitTo(element, promptLine)
  const longOutput = followLongOutput(terminal)
  terminal.onScroll(() => host.scrolled(terminal.buffer.active.viewportY < terminal.buffer.active.baseY))
  return {
    print: (pieces, shouldClear, prompt) => {
      const typed = pieces.filter(({ stream }) => stream === 'typed')
      if (typed.length > 0) element.scrollLeft = 0
      // Several commands arrive together after a catch-up, and the whole output after an Undo.
      if (typed.length === 1 && !shouldClear) longOutput.commandBegins()
      print(promptLine, pieces, shouldClear, prompt)
      if (prompt) longOutput.commandEnds()
    },
    setPrompt: (prompt) => setPrompt(promptLine, prompt),
    propose: (command) => {
      typeAhead.discardEarly()
      setCommand(promptLine, command)
    },
    remember: (command) => remember(promptLine, command),
    takeLine: () => {
      const { text } = promptLine.line
      if (text.includes('\n') || typeAhead.awaitsCluster()) return ''
      setCommand(promptLine, '')
      return text
    },
    key: (data) => terminal.input(data),
    focus: () => terminal.focus(),
    setDark: (dark) => {
      terminal.options.theme = dark ? DARK : LIGHT
    },
    text: () => textOf(terminal),
    dispose: () => {
      typeAhead.dispose()
      observer.disconnect()
      terminal.dispose()
    },
  }
}

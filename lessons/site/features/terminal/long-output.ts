/**
 * Keeps the first line of a long answer in view. The beginning of an error or of `why` usually says the most, and a terminal would
 * scroll it away. The next key scrolls back to the prompt, as it does after any scrolling.
 */
import type { IMarker, Terminal } from '@xterm/xterm'

/** A command that takes longer prints as it goes, and its reader follows the end. */
const ANSWER_MILLIS = 2000

/** A terminal with no more rows than this is only a prompt, and has no room for output. */
export const PROMPT_ROWS = 2

export interface LongOutput {
  /** Call before the echo of a command is printed. */
  readonly commandBegins: () => void
  /** Call after the output that is followed by the next prompt has been printed. */
  readonly commandEnds: () => void
}

/** Writes are parsed later, so each step waits for those before it. */
export function followLongOutput(terminal: Terminal): LongOutput {
  let start: { readonly line: IMarker; readonly at: number } | undefined
  const forget = (): void => {
    start?.line.dispose()
    start = undefined
  }
  const markStart = (): void => {
    forget()
    terminal.scrollToBottom()
    start = { line: terminal.registerMarker(), at: performance.now() }
  }
  const showStart = (): void => {
    const isAnswer = start !== undefined && performance.now() - start.at < ANSWER_MILLIS
    const line = isAnswer ? start!.line.line : -1
    if (line >= 0 && line < terminal.buffer.active.viewportY && terminal.rows > PROMPT_ROWS) terminal.scrollToLine(line)
    forget()
  }
  // A user who types on needs the prompt.
  terminal.onKey(forget)
  return {
    commandBegins: () => terminal.write('', markStart),
    commandEnds: () => terminal.write('', showStart),
  }
}

/**
 * A minimal TTY line discipline: echo, line editing and line buffering.
 *
 * Left out: control keys other than Enter, Backspace, Ctrl-C, Ctrl-D and Ctrl-U; raw mode.
 */
import { END_OF_INPUT, INTERRUPT } from '../../engine/std/control-keys.ts'

export interface TerminalCallbacks {
  /** Sends input to the program. */
  readonly type: (text: string) => void
  readonly echo: (text: string) => void
}

const KILL_LINE = '\u0015'
const BACKSPACES = ['\u007f', '\b']

export function createLineDiscipline({ type, echo }: TerminalCallbacks): (keys: string) => void {
  let line = ''
  const erase = (count: number) => {
    echo('\b \b'.repeat(count))
    line = line.slice(0, line.length - count)
  }
  const submit = (text: string) => {
    line = ''
    type(text)
  }
  const press = (key: string): void => {
    if (key === '\r' || key === '\n') {
      echo('\r\n')
      submit(`${line}\n`)
    } else if (key === INTERRUPT) {
      echo('^C\r\n')
      submit(INTERRUPT)
    } else if (key === END_OF_INPUT) {
      if (line === '') submit(END_OF_INPUT)
    } else if (BACKSPACES.includes(key)) erase(Math.min(1, line.length))
    else if (key === KILL_LINE) erase(line.length)
    else if (key >= ' ') {
      line += key
      echo(key)
    }
  }
  return (keys) => {
    for (const key of keys) press(key)
  }
}

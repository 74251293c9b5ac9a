/** Translates terminal input sequences to the line editor's key names. */
import { getOwn } from '#engine/std/own.ts'

const SEQUENCES: Readonly<Record<string, string>> = {
  '\r': 'enter',
  '\n': 'enter',
  '\t': 'tab',
  '\u001b': 'escape',
  '\u007f': 'backspace',
  '\u001b\u007f': 'alt-backspace',
  '\u001bb': 'alt-b',
  '\u001bf': 'alt-f',
  '\u001bd': 'alt-d',
  '\u001b[A': 'up',
  '\u001b[B': 'down',
  '\u001b[C': 'right',
  '\u001b[D': 'left',
  '\u001bOA': 'up',
  '\u001bOB': 'down',
  '\u001bOC': 'right',
  '\u001bOD': 'left',
  '\u001b[H': 'home',
  '\u001b[F': 'end',
  '\u001bOH': 'home',
  '\u001bOF': 'end',
  '\u001b[3~': 'delete',
  '\u001b[1;3D': 'alt-b',
  '\u001b[1;3C': 'alt-f',
  '\u001b[1;5D': 'alt-b',
  '\u001b[1;5C': 'alt-f',
}

const PASTE = /^\u001b\[200~([\s\S]*?)(?:\u001b\[201~)?$/

export type KeyInput = { readonly key: string } | { readonly text: string }

/** Parses one chunk of input as a named key or as text. */
export function parseInput(data: string): KeyInput {
  const pasted = PASTE.exec(data)
  if (pasted) return { text: pasted[1]!.replace(/\r\n?/g, '\n') }
  const key = getOwn(SEQUENCES, data)
  if (key) return { key }
  const code = data.charCodeAt(0)
  if (data.length === 1 && code < 32) return { key: `ctrl-${String.fromCharCode(code + 96)}` }
  if (data.startsWith('\u001b')) return { key: 'unknown' }
  return { text: data.replace(/\r\n?/g, '\n') }
}

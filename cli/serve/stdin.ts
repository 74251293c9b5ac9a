/** Forwards a client's stdin to a container: line by line with a TTY, and unbuffered otherwise. */
import { StringDecoder } from 'node:string_decoder'
import type { WebSocket } from 'ws'
import { END_OF_INPUT } from '../../engine/std/control-keys.ts'
import { CHANNEL, type Encoding } from './channels.ts'
import { createLineDiscipline, type TerminalCallbacks } from './line-discipline.ts'

export interface StdinOptions extends TerminalCallbacks {
  readonly isTerminal: boolean
  /** Whether closing the client's stdin closes the program's. */
  readonly endsInput: boolean
  readonly encoding?: Encoding
}

export function forwardStdin(connection: WebSocket, options: StdinOptions): void {
  const line = createLineDiscipline(options)
  // A multibyte character may span two messages.
  const decoder = new StringDecoder(options.encoding ?? 'utf8')
  let hasEnded = false
  const end = () => {
    if (options.endsInput && !hasEnded) options.type(END_OF_INPUT)
    hasEnded = true
  }
  connection.on('message', (data: Buffer) => {
    const [channel, rest] = [data[0], data.subarray(1)]
    if (channel === CHANNEL.stdin) (options.isTerminal ? line : options.type)(decoder.write(rest))
    if (channel === CHANNEL.close && rest[0] === CHANNEL.stdin) end()
  })
  connection.on('close', end)
}

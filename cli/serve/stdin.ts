/** Forwards a client's stdin to a container: line by line with a TTY, and byte for byte otherwise. */
import { END_OF_INPUT, escapeControlKeys } from '../../engine/std/control-keys.ts'
import { createStreamDecoder } from './bytes.ts'
import { CHANNEL, type Channels } from './channels.ts'
import { createLineDiscipline, type TerminalCallbacks } from './line-discipline.ts'

export interface StdinOptions extends TerminalCallbacks {
  readonly isTerminal: boolean
  /** Whether closing the client's stdin closes the program's. */
  readonly endsInput: boolean
}

export function forwardStdin(channels: Channels, options: StdinOptions): void {
  const forward = options.isTerminal
    ? createLineDiscipline(options)
    : (text: string) => text && options.type(escapeControlKeys(text))
  const decoder = createStreamDecoder()
  let hasEnded = false
  const end = () => {
    if (hasEnded) return
    hasEnded = true
    forward(decoder.end())
    if (options.endsInput) options.type(END_OF_INPUT)
  }
  channels.onData((channel, bytes) => {
    if (channel === CHANNEL.stdin) forward(decoder.write(bytes))
    if (channel === CHANNEL.close && bytes[0] === CHANNEL.stdin) end()
  })
  channels.onClose(end)
}

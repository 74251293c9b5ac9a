/**
 * Streaming for filters that read from a long-running pipe, as in `kubectl logs -f web | grep error`. Lines are
 * processed as they arrive, and commands such as `head` exit once they have enough input.
 */
import type { Command, CommandHost, CommandOutput } from '../command.ts'

interface Reading {
  /** The input that has not been processed yet. */
  readonly text: string
  /** The exit code so far. */
  readonly code?: number
}

export interface Streaming {
  /** Whether each line can be processed independently. */
  readonly isLineByLine?: (host: CommandHost) => boolean
  /** Whether more input would not change the result. `end` returns the result for the input so far. */
  readonly hasEnough?: (host: CommandHost, text: string, end: () => CommandOutput) => boolean
}

const NEVER = (): boolean => false

/** Keeps the lowest exit code, so that one matching line means success. */
const better = (one: number | undefined, other: number): number => Math.min(one ?? other, other)

/** Adds streaming to a command that buffers all of its input. */
export function streaming(command: Command, { isLineByLine = NEVER, hasEnough = NEVER }: Streaming): Command {
  const endWith = (text: string, host: CommandHost): CommandOutput =>
    command.run(text, { type: 'input', text: '', end: true }, host)[1]
  const atEnd = ({ text, code }: Reading, host: CommandHost): CommandOutput => {
    if (text === '' && code !== undefined) return { exit: code }
    const output = endWith(text, host)
    return output.exit === undefined ? output : { ...output, exit: better(code, output.exit) }
  }
  return {
    ...command,
    run: (state, input, host) => {
      if (input.type !== 'input') return command.run(undefined, input, host)
      const { text: before = '', code } = (state || {}) as Partial<Reading>
      const text = before + input.text
      const reading = code === undefined ? { text } : { text, code }
      if (input.end || hasEnough(host, text, () => endWith(text, host))) return [null, atEnd(reading, host)]
      const whole = isLineByLine(host) ? text.lastIndexOf('\n') + 1 : 0
      if (whole === 0) return [reading, { reads: true }]
      const { exit = 0, ...said } = endWith(text.slice(0, whole), host)
      return [
        { text: text.slice(whole), code: better(code, exit) },
        { ...said, reads: true },
      ]
    },
  }
}

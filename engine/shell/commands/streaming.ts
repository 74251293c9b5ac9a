/**
 * Streaming for filters that read from a long-running pipe, as in `kubectl logs -f web | grep error`. Lines are
 * processed as they arrive, and commands such as `head` exit once they have enough input.
 */
import type { Command, CommandHost, CommandOutput } from '../command.ts'

interface StreamState {
  /** The input that has not been processed yet. */
  readonly text: string
  /** The exit code so far. */
  readonly code?: number
}

export interface StreamingOptions {
  /** Whether each line can be processed independently. */
  readonly isLineByLine?: (host: CommandHost) => boolean
  /** The length of the input that can be processed without the rest, for commands that do not work by lines. */
  readonly readyLength?: (host: CommandHost, text: string) => number
  /** Whether more input would not change the result. `end` returns the result for the input so far. */
  readonly needsNoMoreInput?: (host: CommandHost, text: string, end: () => CommandOutput) => boolean
}

const NEVER = (): boolean => false

/** Keeps the lowest exit code, so that one matching line means success. */
const bestCode = (previous: number | undefined, current: number): number => Math.min(previous ?? current, current)

/** Adds streaming to a command that buffers all of its input. */
export function streaming(
  command: Command,
  { isLineByLine = NEVER, needsNoMoreInput = NEVER, readyLength }: StreamingOptions,
): Command {
  const endWith = (text: string, host: CommandHost): CommandOutput =>
    command.run(text, { type: 'input', text: '', end: true }, host)[1]
  const atEnd = ({ text, code }: StreamState, host: CommandHost): CommandOutput => {
    if (text === '' && code !== undefined) return { exit: code }
    const output = endWith(text, host)
    return output.exit === undefined ? output : { ...output, exit: bestCode(code, output.exit) }
  }
  return {
    ...command,
    run: (state, input, host) => {
      if (input.type !== 'input') return command.run(undefined, input, host)
      const { text: before = '', code } = (
        typeof state === 'string' ? { text: state } : (state ?? {})
      ) as Partial<StreamState>
      const text = before + input.text
      const pending = code === undefined ? { text } : { text, code }
      if (input.end || needsNoMoreInput(host, text, () => endWith(text, host))) return [null, atEnd(pending, host)]
      const completeLength = isLineByLine(host) ? text.lastIndexOf('\n') + 1 : (readyLength?.(host, text) ?? 0)
      if (completeLength === 0) return [pending, { reads: true }]
      const { exit = 0, ...output } = endWith(text.slice(0, completeLength), host)
      return [
        { text: text.slice(completeLength), code: bestCode(code, exit) },
        { ...output, reads: true },
      ]
    },
  }
}

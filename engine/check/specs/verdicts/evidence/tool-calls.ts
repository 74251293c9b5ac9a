/**
 * Reads which tools the script of a step calls, and with which subcommands. For example, `k -n shop rollout restart deployment/web` is a call
 * of `kubectl rollout restart`. The text in `echo 'kubectl drain node-1'` is no call.
 */
import { GLOBAL_FLAGS as HELM_FLAGS } from '../../../../helm/flags.ts'
import { firstPositionalIndex } from '../../../../kubectl/find-command.ts'
import type { Flags } from '../../../../kubectl/flags.ts'
import { GLOBAL_FLAGS as KUBECTL_FLAGS } from '../../../../kubectl/global-flags.ts'
import { parseScript } from '../../../../shell/parse.ts'
import { commandsIn, wordText } from '../../inputs/script-commands.ts'
import type { PerformedStep } from '../../run/performed-steps.ts'

export interface ToolCall {
  /** The tool and its first two arguments that are not flags: `kubectl set image`, or `kubectl drain node-1`. */
  readonly path: readonly string[]
  readonly args: readonly string[]
}

const TOOLS = ['kubectl', 'k', 'helm', 'ssh', 'curl']

function leadingOperands(flags: Flags, args: readonly string[], count: number): readonly string[] {
  const at = count > 0 ? firstPositionalIndex(flags, args) : -1
  return at < 0 ? [] : [args[at]!, ...leadingOperands(flags, args.slice(at + 1), count - 1)]
}

/** A command such as `timeout 60` or `xargs` may come before the tool. */
function callIn(words: readonly string[]): readonly ToolCall[] {
  const at = words.findIndex((word) => TOOLS.includes(word))
  if (at < 0 || ['echo', 'printf'].includes(words[0]!)) return []
  const tool = words[at] === 'k' ? 'kubectl' : words[at]!
  const args = words.slice(at + 1)
  return [{ path: [tool, ...leadingOperands(tool === 'helm' ? HELM_FLAGS : KUBECTL_FLAGS, args, 2)], args }]
}

export interface WrittenCall extends ToolCall {
  /** See `Command`. */
  readonly isConditional: boolean
}

export const writtenCallsIn = (script: string): readonly WrittenCall[] =>
  commandsIn(parseScript(`${script}\n`)).flatMap(({ words, isConditional }) =>
    callIn(words.map(wordText)).map((call) => ({ ...call, isConditional })),
  )

/** The script shows the calls that were never reached, as in a loop over an empty list. The run shows those that a variable hides. */
export const callsOf = ({ step, calls }: PerformedStep): readonly ToolCall[] =>
  'run' in step ? [...writtenCallsIn(step.run), ...calls.flatMap(({ argv }) => callIn(argv))] : []

/** @param commands Each begins with its tool: `kubectl set image`. */
export const isAnyOf = ({ path }: ToolCall, commands: readonly string[]): boolean =>
  commands.some((command) => command.split(' ').every((word, index) => word === path[index]))

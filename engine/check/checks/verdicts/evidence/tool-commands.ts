/**
 * Reads which tools the script of a step runs, and with which subcommands. For example, `k -n shop rollout restart deployment/web` runs
 * `kubectl rollout restart`. The text in `echo 'kubectl drain node-1'` runs no tool.
 */
import { GLOBAL_FLAGS as HELM_FLAGS } from '../../../../helm/flags.ts'
import { firstPositionalIndex } from '../../../../kubectl/find-command.ts'
import type { Flags } from '../../../../kubectl/flags.ts'
import { GLOBAL_FLAGS as KUBECTL_FLAGS } from '../../../../kubectl/global-flags.ts'
import { parseScript } from '../../../../shell/parse.ts'
import { commandsInParsed, wordText } from '../../inputs/script-commands.ts'
import type { PerformedStep } from '../../run/performed-steps.ts'

export interface ToolCommand {
  readonly tool: string
  /** The first two arguments that are not flags, such as `set image`. The second may be no subcommand, as in `drain node-1`. */
  readonly subcommands: readonly string[]
  readonly args: readonly string[]
}

const TOOLS = ['kubectl', 'k', 'helm', 'ssh', 'curl']

function leadingOperands(flags: Flags, args: readonly string[], count: number): readonly string[] {
  const at = count > 0 ? firstPositionalIndex(flags, args) : -1
  return at < 0 ? [] : [args[at]!, ...leadingOperands(flags, args.slice(at + 1), count - 1)]
}

/**
 * Finds the tool among the words of one command. It need not be the first, because `timeout 60` or `xargs` may come
 * before it.
 */
function toolCommandOfWords(words: readonly string[]): readonly ToolCommand[] {
  const at = words.findIndex((word) => TOOLS.includes(word))
  if (at < 0 || ['echo', 'printf'].includes(words[0]!)) return []
  const tool = words[at] === 'k' ? 'kubectl' : words[at]!
  const args = words.slice(at + 1)
  const subcommands = leadingOperands(tool === 'helm' ? HELM_FLAGS : KUBECTL_FLAGS, args, 2)
  return [{ tool, subcommands, args }]
}

export interface WrittenToolCommand extends ToolCommand {
  /** It runs only after `||`, or in a branch of `if` or `case`. */
  readonly isConditional: boolean
}

export const toolCommandsIn = (script: string): readonly WrittenToolCommand[] =>
  commandsInParsed(parseScript(`${script}\n`)).flatMap(({ words, isConditional }) =>
    toolCommandOfWords(words.map(wordText)).map((command) => ({ ...command, isConditional })),
  )

/**
 * Lists the commands in the step's script, followed by those that really ran. Only the script shows a command that was
 * never reached, as in a loop over an empty list, and only the run shows one that a variable hides.
 */
export const toolCommandsOfStep = ({ step, calls: executed }: PerformedStep): readonly ToolCommand[] =>
  'run' in step ? [...toolCommandsIn(step.run), ...executed.flatMap(({ argv }) => toolCommandOfWords(argv))] : []

/**
 * Whether the command begins with one of the names.
 * @param names Each is a tool with up to two subcommands: `kubectl set image`.
 */
export function isAnyOf({ tool, subcommands }: ToolCommand, names: readonly string[]): boolean {
  const words = [tool, ...subcommands]
  return names.some((name) => name.split(' ').every((word, index) => word === words[index]))
}

/** The input of the completion script generators, derived from the flag tables. */
import { type Completion, type Flag, firstSentenceOf, flagsOf, type Subcommand } from '../arguments/command.ts'

export interface CommandModel {
  readonly name: string
  readonly summary: string
  readonly flags: readonly (Flag & { readonly name: string })[]
  readonly actions: readonly string[] | undefined
  readonly completion: Completion | undefined
}

export const modelOf = (command: Subcommand, summary: string): CommandModel => ({
  name: command.name,
  summary,
  flags: Object.entries(flagsOf(command)).map(([name, flag]) => ({ ...flag, name, help: firstSentenceOf(flag) })),
  actions: command.actions,
  completion: command.completion,
})

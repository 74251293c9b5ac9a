/** `kubefold completion`: prints a completion script. The script is static, so pressing Tab does not start Node. */
import { EXIT, type Subcommand, UsageError } from '../arguments/command.ts'
import { unknownName } from '../arguments/suggest.ts'
import { bashScript } from '../completion/bash.ts'
import { fishScript } from '../completion/fish.ts'
import { type CommandModel, modelOf } from '../completion/model.ts'
import { zshScript } from '../completion/zsh.ts'
import type { CommandTable } from './help.ts'

const GENERATORS: ReadonlyMap<string, (commands: readonly CommandModel[]) => string> = new Map([
  ['bash', bashScript],
  ['zsh', zshScript],
  ['fish', fishScript],
])

const SHELLS = [...GENERATORS.keys()]

async function completionScript(table: CommandTable, shell: string | undefined): Promise<string> {
  if (shell === undefined) throw new UsageError(`missing the name of a shell. Use one of: ${SHELLS.join(', ')}`)
  const generate = GENERATORS.get(shell)
  if (!generate) throw new UsageError(unknownName('shell', shell, SHELLS))
  return generate(
    await Promise.all(Object.values(table).map(async ([summary, load]) => modelOf(await load(), summary))),
  )
}

export const completionCommand = (table: CommandTable): Subcommand => ({
  name: 'completion',
  usage: SHELLS.join('|'),
  summary: 'Prints a script that completes the commands, flags and flag values of kubefold when you press Tab.',
  details: [
    'Your shell starts faster if you save the script to a file and source that. Save it again after you upgrade kubefold.',
  ],
  examples: [
    ['For bash, add this line to ~/.bashrc.', 'eval "$(kubefold completion bash)"'],
    ['For zsh, add this line to ~/.zshrc, after compinit.', 'eval "$(kubefold completion zsh)"'],
    ['For fish, run this once.', 'kubefold completion fish > ~/.config/fish/completions/kubefold.fish'],
  ],
  flags: {},
  maxPositionals: 1,
  completion: SHELLS,
  run: async ({ positionals: [shell] }) => {
    process.stdout.write(await completionScript(table, shell))
    return EXIT.ok
  },
})

/** The completion script for fish. */
import type { Completion } from '../arguments/command.ts'
import type { CommandModel } from './model.ts'

const quoted = (text: string): string => `'${text.replace(/['\\]/g, '\\$&')}'`

/** The options of `complete`: `-f` turns file names off, `-F` turns them on, and `-a` lists the candidates. */
function candidates(completion: Completion | undefined, isList = false): readonly string[] {
  if (completion === undefined) return ['-f']
  if (completion === 'file') return ['-F']
  if (completion === 'folder') return ['-f', '-a', quoted('(__fish_complete_directories)')]
  return ['-f', '-a', quoted(isList ? `(__kubefold_list ${completion.join(' ')})` : completion.join(' '))]
}

const rule = (condition: string, options: readonly string[]): string =>
  ['complete -c kubefold -n', quoted(condition), ...options].join(' ')

function commandRules({ name, summary, flags, actions, completion }: CommandModel): readonly string[] {
  const condition = `__kubefold_command_is ${name}`
  const hasAction = `__fish_seen_subcommand_from ${actions?.join(' ')}`
  return [
    rule('__fish_use_subcommand', ['-a', name, '-d', quoted(summary)]),
    ...(actions ? [rule(`${condition}; and not ${hasAction}`, candidates(actions))] : []),
    rule(actions ? `${condition}; and ${hasAction}` : condition, candidates(completion)),
    ...flags.map((flag) => {
      const value = flag.value ? ['-r', ...candidates(flag.completion, flag.isList)] : []
      return rule(condition, ['-l', flag.name, ...value, '-d', quoted(flag.help)])
    }),
  ]
}

export const fishScript = (commands: readonly CommandModel[]): string => `# fish completion for kubefold

function __kubefold_command_is
  set -l words (commandline -opc)
  test "$words[2]" = $argv[1]
end

# Completes the last item of a comma-separated list.
function __kubefold_list
  set -l prefix (commandline -ct | string replace -r -- '^--[^=]*=' '' | string replace -r -- '[^,]*$' '')
  printf '%s\\n' "$prefix"$argv
end

complete -c kubefold -e
${rule('__fish_use_subcommand', ['-f'])}
${rule('__fish_use_subcommand', ['-l', 'help', '-d', quoted('List the commands.')])}
${rule('__fish_use_subcommand', ['-l', 'version', '-d', quoted('Print the version.')])}
${commands.flatMap(commandRules).join('\n')}
`

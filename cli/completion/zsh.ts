/** The completion script for zsh. It works both when sourced and as a file `_kubefold` in `$fpath`. */

import { shellWord } from '../../engine/std/shell-word.ts'
import type { Completion } from '../arguments/command.ts'
import type { CommandModel } from './model.ts'

/** The action of an `_arguments` spec. A single space means that there is nothing to offer. */
function action(completion: Completion | undefined, isList = false): string {
  if (completion === undefined) return ' '
  if (completion === 'folder') return '_files -/'
  if (completion === 'file') return isList ? '_sequence _files' : '_files'
  return isList ? `_sequence compadd - ${completion.join(' ')}` : `(${completion.join(' ')})`
}

const escaped = (text: string): string => text.replace(/[\\[\]:]/g, '\\$&')

function flagSpec({ name, value, help, completion, isList, isRepeatable }: CommandModel['flags'][number]): string {
  const argument = value ? `:${escaped(value)}:${action(completion, isList)}` : ''
  return `${isRepeatable ? '*' : ''}--${name}${value ? '=' : ''}[${escaped(help)}]${argument}`
}

function commandCase({ name, flags, actions, completion }: CommandModel): string {
  const specs = [
    ...flags.map(flagSpec),
    ...(actions ? [`1:action:${action(actions)}`] : []),
    ...(completion ? [`*:argument:${action(completion)}`] : []),
  ]
  return `    ${name}) _arguments \\\n${specs.map((spec) => `      ${shellWord(spec)}`).join(' \\\n')} ;;`
}

export const zshScript = (commands: readonly CommandModel[]): string => `#compdef kubefold

_kubefold() {
  if (( CURRENT == 2 )); then
    local -a subcommands=(
      ${commands.map(({ name, summary }) => shellWord(`${name}:${summary}`)).join('\n      ')}
    )
    if [[ $PREFIX == -* ]]; then compadd -- --help --version
    else _describe command subcommands; fi
    return
  fi
  shift words
  (( CURRENT-- ))
  case $words[1] in
${commands.map(commandCase).join('\n')}
  esac
}

if [[ $funcstack[1] == _kubefold ]]; then _kubefold "$@"
else compdef _kubefold kubefold; fi
`

/** The completion script for bash. It needs neither the bash-completion package nor a newer bash than the 3.2 of macOS. */

import { shellWord } from '../../engine/std/shell-word.ts'
import type { Completion } from '../arguments/command.ts'
import type { CommandModel } from './model.ts'

/** The bash command that offers these completions. `:` does nothing. */
function action(completion: Completion | undefined, isList = false): string {
  if (completion === undefined) return ':'
  const source =
    typeof completion === 'string' ? (completion === 'file' ? '-f' : '-d') : `-W ${shellWord(completion.join(' '))}`
  return `${isList ? '_kubefold_list' : '_kubefold_offer'} ${source}`
}

/** The patterns of the script's `case`, which matches `COMMAND PREVIOUS_WORD KIND`. KIND is `flag` or `argument`. */
function commandCases({ name, flags, actions, completion }: CommandModel): readonly string[] {
  const values = flags
    .filter((flag) => flag.value)
    .map((flag) => `'${name} --${flag.name} '*) ${action(flag.completion, flag.isList)} ;;`)
  return [
    ...values,
    `'${name} '*' flag') ${action(flags.map((flag) => `--${flag.name}`))} ;;`,
    ...(actions ? [`'${name} ${name} '*) ${action(actions)} ;;`] : []),
    `'${name} '*) ${action(completion)} ;;`,
  ]
}

export const bashScript = (commands: readonly CommandModel[]): string => `# bash completion for kubefold

# Offers what compgen finds for the current word.
_kubefold_offer() {
  local match
  [[ $1 == -W ]] || compopt -o filenames 2>/dev/null
  while IFS= read -r match; do COMPREPLY+=("$prefix$match"); done < <(compgen "$@" -- "$word")
}

# Completes the last item of a comma-separated list.
_kubefold_list() {
  [[ $word == *,* ]] && prefix=\${word%,*}, word=\${word##*,}
  _kubefold_offer "$@"
}

_kubefold() {
  local word=\${COMP_WORDS[COMP_CWORD]} previous=\${COMP_WORDS[COMP_CWORD-1]} prefix='' kind=argument
  COMPREPLY=()
  if ((COMP_CWORD == 1)); then
    if [[ $word == -* ]]; then ${action(['--help', '--version'])}
    else ${action(commands.map(({ name }) => name))}; fi
    return
  fi
  # bash 4 and later split --flag=value into three words; bash 3 does not.
  if [[ $word == = ]]; then word=''
  elif [[ $previous == = ]]; then previous=\${COMP_WORDS[COMP_CWORD-2]}
  elif [[ $word == --*=* ]]; then previous=\${word%%=*} word=\${word#*=}
  elif [[ $word == -* ]]; then kind=flag; fi
  case "\${COMP_WORDS[1]} $previous $kind" in
    ${commands.flatMap(commandCases).join('\n    ')}
  esac
}

if type compopt >/dev/null 2>&1; then complete -F _kubefold kubefold
else complete -o filenames -F _kubefold kubefold; fi
`

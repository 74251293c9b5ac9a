/** Finds the item of a command that is written as if a shell split it into words. The container runtime passes each item as it is. */

import { type Command, mayBeInterpreted, SHELL, shellCallOf, type Word } from './shell.ts'

type Detector = <Item extends Word>(command: Command<Item>, image?: string) => Item | undefined

/** A program and its arguments. A Windows path may have blanks. */
const COMMAND_LINE = /^[\w./-]+[ \t]+\S/

const commandLineAsProgram: Detector = ({ words: [program], followsEntrypoint }) =>
  program && !followsEntrypoint && COMMAND_LINE.test(program.written!) ? program : undefined

/** `sh "echo hello"` looks for a file of that name, and `sh "-c echo"` has an invalid option. */
const scriptWithoutOption: Detector = (command) => {
  const shell = SHELL.test(command.words[0]?.text ?? '') ? shellCallOf(command) : undefined
  return shell?.operand && !shell.hasScript && /\S\s+\S/.test(shell.operand.written!) ? shell.operand : undefined
}

/** A word that is given only to be `$0`. */
const SCRIPT_NAME = /^(?:-{0,2}|_|(?:\S*\/)?\w*sh)$/

const wordsAfterScript: Detector = (command) => {
  const { hasScript, operand, parameters = [] } = shellCallOf(command) ?? {}
  const ignored = parameters.find(({ text }) => !SCRIPT_NAME.test(text.trim()))
  if (!hasScript || !operand || !ignored || /\$\{?[\d@*#]|\b(?:getopts|shift|source)\b/.test(operand.text))
    return undefined
  return ignored
}

const OPERATOR = /^(?:&&|\|\|?|;|&|[12&]?>>?(?:&[12]|\s*\/\S+)?|<)$/

const operatorWithoutShell: Detector = (command) => {
  const shell = shellCallOf(command)
  // `sh FILE && ...` passes the operator to the file.
  const isInterpreted = shell
    ? shell.hasScript
    : /(?:^|\/)(?:find|ssh|watch|eval|cmd|powershell|pwsh)(?:\.exe)?$/i.test(command.words[0]?.text ?? '')
  const operator = command.words.find(
    ({ written }, index) => OPERATOR.test(written!) && !/delim|sep/i.test(command.words[index - 1]?.text ?? ''),
  )
  return isInterpreted ? undefined : operator
}

/** `--port 8080`, or `--a=1 --b=2`. After a short flag, many programs accept the blank as part of the value. */
const FLAG_WITH_MORE = /^(--[a-z][\w.-]+|-[a-z][\w.-]{3,})(?: +[^\s=]|=[^\s"'-]\S* +--[a-z])/i

/** These servers split their arguments themselves. */
const SPLITS_ARGUMENTS = /redis|valkey|keydb|envoy/

const flagWithValue: Detector = (command, image) => {
  const word = command.words.find(({ written }) => FLAG_WITH_MORE.test(written!))
  if (!word || mayBeInterpreted(command) || SPLITS_ARGUMENTS.test(`${image} ${command.words[0]!.text}`))
    return undefined
  const before = command.words[command.words.indexOf(word) - 1]?.text ?? ''
  // The item may be the value of a flag such as --extra-args.
  if (/^-[\w.-]*(?:args|opts|options|flags)$/i.test(before)) return undefined
  return word
}

/** `--flag=value` as a block scalar. */
const flagWithLineBreak: Detector = (command) => {
  const word = command.words.find(({ written }) => /^--?[\w.-]+(?:=[^\s{["']+)?\n$/.test(written!))
  return mayBeInterpreted(command) ? undefined : word
}

/** An earlier mistake often explains the later ones. */
export const COMMAND_MISTAKES = {
  'command-line-as-program': commandLineAsProgram,
  'script-without-option': scriptWithoutOption,
  'words-after-script': wordsAfterScript,
  'operator-without-shell': operatorWithoutShell,
  'flag-with-value': flagWithValue,
  'flag-with-line-break': flagWithLineBreak,
}

export type CommandMistake = keyof typeof COMMAND_MISTAKES

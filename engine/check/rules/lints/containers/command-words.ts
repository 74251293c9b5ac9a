/** Lints for a command that is written as if a shell split it into words. The container runtime passes each item of the list as it is. */

import type { ReceivedCommand } from '../../../deploy/container/commands.ts'
import type { ReceivedContainer } from '../../../deploy/container/received-container.ts'
import { unseen } from '../../../findings/doubts.ts'
import type { Lints } from '../input/lint.ts'
import { type ContainerProblem, checkContainers, commandText, type Detector, hasStartError } from './container-check.ts'
import { mayBeInterpreted, SHELL, shellCallOf } from './shell.ts'

type CommandDetector = (
  command: ReceivedCommand,
  subject: string,
  received: ReceivedContainer,
) => ContainerProblem | undefined

const THROUGH_SHELL = 'Run the whole command line through a shell: [sh, -c, "COMMAND LINE"].'

/** A program and its arguments. A Windows path may have blanks. */
const COMMAND_LINE = /^[\w./-]+[ \t]+\S/

const commandLineAsProgram: CommandDetector = ({ words: [program], followsEntrypoint }, subject) =>
  program && !followsEntrypoint && COMMAND_LINE.test(program.written!)
    ? {
        at: program,
        message: `${subject} has a program and its arguments in one item`,
        why: 'The container runtime looks for a program whose name is the whole item, and fails.',
        fix: `Make each word an item of the list. ${THROUGH_SHELL.replace('Run', 'Or run')}`,
      }
    : undefined

/** `sh "echo hello"` looks for a file of that name, and `sh "-c echo"` has an invalid option. */
const scriptWithoutOption: CommandDetector = (command, subject) => {
  const shell = SHELL.test(command.words[0]?.text ?? '') ? shellCallOf(command) : undefined
  if (!shell?.operand || shell.hasScript || !/\S\s+\S/.test(shell.operand.written!)) return undefined
  return {
    at: shell.operand,
    message: `${subject} gives the shell a script without a separate -c before it`,
    why: 'The shell takes the whole item as the name of a file or as an option, and fails.',
    fix: 'Put -c into an item of its own, before the script.',
  }
}

/** A word that is given only to be `$0`. */
const SCRIPT_NAME = /^(?:-{0,2}|_|(?:\S*\/)?\w*sh)$/

const wordsAfterScript: CommandDetector = (command, subject) => {
  const { hasScript, operand, parameters = [] } = shellCallOf(command) ?? {}
  const ignored = parameters.find(({ text }) => !SCRIPT_NAME.test(text.trim()))
  if (!hasScript || !operand || !ignored || /\$\{?[\d@*#]|\b(?:getopts|shift|source)\b/.test(operand.text))
    return undefined
  return {
    at: ignored,
    message: `${subject} has more items after the script of the shell's -c, and the script does not read them`,
    why: 'The shell runs only the first item after -c. The others become $0, $1 and so on.',
    fix: 'Join the items into one script.',
  }
}

const OPERATOR = /^(?:&&|\|\|?|;|&|[12&]?>>?(?:&[12]|\s*\/\S+)?|<)$/

const operatorWithoutShell: CommandDetector = (command, subject) => {
  const shell = shellCallOf(command)
  // `sh FILE && ...` passes the operator to the file.
  const isInterpreted = shell
    ? shell.hasScript
    : /(?:^|\/)(?:find|ssh|watch|eval|cmd|powershell|pwsh)(?:\.exe)?$/i.test(command.words[0]?.text ?? '')
  const operator = command.words.find(
    ({ written }, index) => OPERATOR.test(written!) && !/delim|sep/i.test(command.words[index - 1]?.text ?? ''),
  )
  if (!operator || isInterpreted) return undefined
  return {
    at: operator,
    message: `${subject} has the shell operator "${operator.written!.replace(/\s*\/.*/, '')}", but no shell reads it`,
    why: 'The program receives the operator, and all that follows it, as arguments.',
    fix: THROUGH_SHELL,
    doubt: command.followsEntrypoint && unseen('the entrypoint may join its arguments and evaluate them'),
  }
}

/** `--port 8080`, or `--a=1 --b=2`. After a short flag, many programs accept the blank as part of the value. */
const FLAG_WITH_MORE = /^(--[a-z][\w.-]+|-[a-z][\w.-]{3,})(?: +[^\s=]|=[^\s"'-]\S* +--[a-z])/i

/** These servers split their arguments themselves. */
const SPLITS_ARGUMENTS = /redis|valkey|keydb|envoy/

const flagWithValue: CommandDetector = (command, subject, { container }) => {
  const word = command.words.find(({ written }) => FLAG_WITH_MORE.test(written!))
  if (!word || mayBeInterpreted(command) || SPLITS_ARGUMENTS.test(`${container.image} ${command.words[0]!.text}`))
    return undefined
  const flag = FLAG_WITH_MORE.exec(word.written!)![1]!
  const before = command.words[command.words.indexOf(word) - 1]?.text ?? ''
  // The item may be the value of a flag such as --extra-args.
  if (/^-[\w.-]*(?:args|opts|options|flags)$/i.test(before)) return undefined
  return {
    at: word,
    message: `${subject} has ${flag} and the words after it in one item`,
    why: 'The program receives the item as one argument, and does not recognise the flag or its value.',
    fix: `Make each word an item of the list, or write ${flag}=VALUE.`,
    doubt:
      (command.followsEntrypoint || /\.sh$/.test(command.words[0]!.text)) &&
      unseen('a script that starts the program may split its arguments again'),
  }
}

/** `--flag=value` as a block scalar. */
const flagWithLineBreak: CommandDetector = (command, subject) => {
  const word = command.words.find(({ written }) => /^--?[\w.-]+(?:=[^\s{["']+)?\n$/.test(written!))
  if (!word || mayBeInterpreted(command)) return undefined
  return {
    at: word,
    message: `${subject} has a line break at the end of the item with ${/^[\w.-]+/.exec(word.written!)![0]}`,
    why: 'The line break becomes part of the argument.',
    fix: 'Write the block scalar with |- or >-.',
  }
}

/** Only the first problem of a command is reported, because it often explains the others. */
const inEachCommand =
  (...detectors: readonly CommandDetector[]): Detector =>
  (received, { pod }) =>
    received.commands.flatMap((command) => {
      if (command.words.length === 0 || (command.role === 'main' && hasStartError(pod))) return []
      const subject = commandText(received, command)
      return detectors.flatMap((detect) => detect(command, subject, received) ?? []).slice(0, 1)
    })

export const COMMAND_WORDS: Lints = {
  'shell-syntax': {
    subject: 'Pod',
    description:
      "A container's command uses shell syntax, such as `&&`, but does not run in a shell. The lint also reports a script for `sh -c` that is split over several items of command or args.",
    why: 'The container runtime runs the first item of the command as a program, and no shell interprets any item.',
    fix: THROUGH_SHELL,
    field: 'spec',
    check: checkContainers(
      inEachCommand(commandLineAsProgram, scriptWithoutOption, wordsAfterScript, operatorWithoutShell),
    ),
  },
  'unsplit-argument': {
    subject: 'Pod',
    description: 'One item of command or args holds a flag together with a space or a line break, as in `--port 8080`.',
    why: 'No shell splits an item of command or args, so the program receives `--port 8080` as one argument.',
    fix: 'Make each word a separate item of command or args, as in `[--port, "8080"]`.',
    field: 'spec',
    check: checkContainers(inEachCommand(flagWithValue, flagWithLineBreak)),
  },
}

/** Lints for a command that is written as if a shell split it into words. The container runtime passes each item of the list as it is. */

import { COMMAND_MISTAKES, type CommandMistake } from '../../../../links/values/command-mistakes.ts'
import type { ReceivedCommand } from '../../../deploy/container/commands.ts'
import { unseen } from '../../../findings/doubts.ts'
import type { Lints } from '../input/lint.ts'
import { type ContainerProblem, checkContainers, commandText, type Detector, hasStartError } from './container-check.ts'

type Description = (subject: string, item: string, command: ReceivedCommand) => Omit<ContainerProblem, 'at'>

const THROUGH_SHELL = 'Run the whole command line through a shell: [sh, -c, "COMMAND LINE"].'

const flagIn = (item: string): string => /^[\w.-]+/.exec(item)![0]

const DESCRIPTIONS: Readonly<Record<CommandMistake, Description>> = {
  'command-line-as-program': (subject) => ({
    message: `${subject} has a program and its arguments in one item`,
    why: 'The container runtime looks for a program whose name is the whole item, and fails.',
    fix: `Make each word an item of the list. ${THROUGH_SHELL.replace('Run', 'Or run')}`,
  }),
  'script-without-option': (subject) => ({
    message: `${subject} gives the shell a script without a separate -c before it`,
    why: 'The shell takes the whole item as the name of a file or as an option, and fails.',
    fix: 'Put -c into an item of its own, before the script.',
  }),
  'words-after-script': (subject) => ({
    message: `${subject} has more items after the script of the shell's -c, and the script does not read them`,
    why: 'The shell runs only the first item after -c. The others become $0, $1 and so on.',
    fix: 'Join the items into one script.',
  }),
  'operator-without-shell': (subject, item, command) => ({
    message: `${subject} has the shell operator "${item.replace(/\s*\/.*/, '')}", but no shell reads it`,
    why: 'The program receives the operator, and all that follows it, as arguments.',
    fix: THROUGH_SHELL,
    doubt: command.followsEntrypoint && unseen('the entrypoint may join its arguments and evaluate them'),
  }),
  'flag-with-value': (subject, item, command) => ({
    message: `${subject} has ${flagIn(item)} and the words after it in one item`,
    why: 'The program receives the item as one argument, and does not recognise the flag or its value.',
    fix: `Make each word an item of the list, or write ${flagIn(item)}=VALUE.`,
    doubt:
      (command.followsEntrypoint || /\.sh$/.test(command.words[0]!.text)) &&
      unseen('a script that starts the program may split its arguments again'),
  }),
  'flag-with-line-break': (subject, item) => ({
    message: `${subject} has a line break at the end of the item with ${flagIn(item)}`,
    why: 'The line break becomes part of the argument.',
    fix: 'Write the block scalar with |- or >-.',
  }),
}

/** Only the first problem of a command is reported, because it often explains the others. */
const inEachCommand =
  (...mistakes: readonly CommandMistake[]): Detector =>
  (received, { pod }) =>
    received.commands.flatMap((command) => {
      if (command.words.length === 0 || (command.role === 'main' && hasStartError(pod))) return []
      const subject = commandText(received, command)
      for (const mistake of mistakes) {
        const at = COMMAND_MISTAKES[mistake](command, received.container.image)
        if (at) return { at, ...DESCRIPTIONS[mistake](subject, at.written!, command) }
      }
      return []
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
      inEachCommand('command-line-as-program', 'script-without-option', 'words-after-script', 'operator-without-shell'),
    ),
  },
  'unsplit-argument': {
    subject: 'Pod',
    description: 'One item of command or args holds a flag together with a space or a line break, as in `--port 8080`.',
    why: 'No shell splits an item of command or args, so the program receives `--port 8080` as one argument.',
    fix: 'Make each word a separate item of command or args, as in `[--port, "8080"]`.',
    field: 'spec',
    check: checkContainers(inEachCommand('flag-with-value', 'flag-with-line-break')),
  },
}

/**
 * Recognises a `--host` whose value a program only records, and never connects to. `restic backup --host web` stores the name `web` in the
 * snapshot, and connects only to its repository.
 */

/**
 * A program that has such a flag, as a name, as a path such as `/usr/bin/restic`, or as an image such as `restic/restic:0.18.0`.
 *
 * Sources: `restic backup --help` ("set the hostname for the snapshot manually") and `zabbix_sender --help` ("host name the item belongs to").
 */
const PROGRAM = /(?:^|\/)(?:restic|zabbix_sender)(?:[:@][^/]*)?$/

/** @param executable The first word of a command, or the image of a container that has no `command`. */
export const onlyRecordsHost = (executable: string): boolean => PROGRAM.test(executable)

/** One command of a script. A backslash continues the line, and another command may follow `--`. */
const COMMAND = /(?:\\\r?\n|(?! -- )[^;&|\n])+/g

/** What opens a nested command, and is attached to its first word: a quote, `(`, or `output=$(`. */
const OPENING = /^(?:\w+="?(?=\$\(|`))?["'$(`]*/

/** The keywords of the shell that a command may follow, and the programs that run their arguments as a command. */
const KEYWORD_OR_WRAPPER =
  /^(?:[!{]|if|then|elif|else|while|until|do|exec|time|(?:\S*\/)?(?:env|nice|ionice|timeout|sh|bash))$/

/** An assignment such as `TZ=UTC`, or a flag or a number for a wrapper, as in `nice -n 19`. */
const SETTING = /^(?:\w+=|-|\d)/

/** The program that a command runs. In `pg_dump -U restic`, that is `pg_dump`. */
function programOf(command: string): string {
  const words = command.split(/[\s\\]+/).map((word) => word.replace(OPENING, ''))
  return words.find((word) => word !== '' && !KEYWORD_OR_WRAPPER.test(word) && !SETTING.test(word)) ?? ''
}

const FLAG_AND_VALUE = /(?<=\s)--host(?:=| +)[^\s\\]+/g

/** Removes the flag and its value from the commands of a script that run such a program. Lines keep their numbers. */
export function withoutRecordedHosts(script: string): string {
  if (!script.includes('--host')) return script
  return script.replace(COMMAND, (command) =>
    onlyRecordsHost(programOf(command)) ? command.replace(FLAG_AND_VALUE, '') : command,
  )
}

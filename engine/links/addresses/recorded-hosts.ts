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

/** An assignment such as `RESTIC_REPOSITORY=/backup/restic`. One whose value is a command, as in `output=$(restic …)`, does not match. */
const ASSIGNMENT = /^\w+=(?!"?(?:\$\(|`))/

/** The subcommands of restic that have the flag. */
const SUBCOMMAND = /^(?:backup|copy|dump|find|forget|key|ls|mount|repair|restore|rewrite|snapshots|stats|tag)$/

/** `$ARGS` or `"$@"`. */
const VARIABLE = /^"?\$/

/**
 * Anything may precede the program, such as `sudo`. The word `restic` is also a common name of a user or a folder, as in
 * `pg_dump -U restic`. So it counts only as the first word, before a subcommand, or before a variable if it is not the value of a flag.
 */
function runsRecordingProgram(command: string): boolean {
  const written = command.split(/[\s\\]+/).filter((word) => word !== '' && !ASSIGNMENT.test(word))
  const words = written.map((word) => word.replace(OPENING, ''))
  const position = words.findIndex(onlyRecordsHost)
  if (position < 0) return false
  const previous = words.slice(0, position).findLast(Boolean)
  if (previous === undefined || !words[position]!.includes('restic')) return true
  if (words.slice(position + 1).some((word) => SUBCOMMAND.test(word))) return true
  return !previous.startsWith('-') && VARIABLE.test(written[position + 1] ?? '')
}

const FLAG_AND_VALUE = /(?<=\s)--host(?:=| +)[^\s\\]+/g

/** Removes the flag and its value from the commands of a script that run such a program. Lines keep their numbers. */
export function withoutRecordedHosts(script: string): string {
  if (!script.includes('--host')) return script
  return script.replace(COMMAND, (command) =>
    runsRecordingProgram(command) ? command.replace(FLAG_AND_VALUE, '') : command,
  )
}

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

/** The subcommands of restic that have the flag. `@` is what remains of `"$@"`. */
const SUBCOMMAND = /^(?:backup|copy|dump|find|forget|key|ls|mount|repair|restore|rewrite|snapshots|stats|tag|@"?)$/

/**
 * Anything may precede the program, such as `sudo` or an assignment. The word `restic` is also a common name of a user or a folder, as in
 * `pg_dump -U restic`, so it counts only as the first word, or before a subcommand.
 */
function runsRecordingProgram(command: string): boolean {
  const words = command
    .split(/[\s\\]+/)
    .map((word) => word.replace(OPENING, ''))
    .filter(Boolean)
  const position = words.findIndex(onlyRecordsHost)
  if (position < 0) return false
  return (
    position === 0 ||
    !words[position]!.includes('restic') ||
    words.slice(position + 1).some((word) => SUBCOMMAND.test(word))
  )
}

const FLAG_AND_VALUE = /(?<=\s)--host(?:=| +)[^\s\\]+/g

/** Removes the flag and its value from the commands of a script that run such a program. Lines keep their numbers. */
export function withoutRecordedHosts(script: string): string {
  if (!script.includes('--host')) return script
  return script.replace(COMMAND, (command) =>
    runsRecordingProgram(command) ? command.replace(FLAG_AND_VALUE, '') : command,
  )
}

/**
 * Recognises a `--host` that is a label, and no address. `restic backup --host web` stores the name `web` in the snapshot, and connects
 * only to its repository.
 */

/**
 * The programs that have such a flag.
 *
 * Sources: https://restic.readthedocs.io/en/stable/manual_rest.html, which rustic and resticprofile follow, and zabbix_sender(1).
 */
const PROGRAM = '(?:restic|rustic|resticprofile|zabbix_sender)'

/** From such a program to the end of its command. A backslash continues the line, and another command may follow `--`. */
const COMMAND = new RegExp(String.raw`(?<![\w.-])${PROGRAM}(?=\s)(?:\\\r?\n|(?! -- )[^;&|\n])*`, 'g')

const FLAG_AND_VALUE = /(?<=\s)--host(?:=| +)[^\s\\]+/g

/** Removes the flag and its value from the commands of a script. Lines keep their numbers. */
export const withoutHostLabels = (script: string): string =>
  script.replace(COMMAND, (command) => command.replace(FLAG_AND_VALUE, ''))

/** A path such as `/usr/bin/restic`, or an image such as `restic/restic:0.18.0`. */
const EXECUTABLE = new RegExp(`(?:^|/)${PROGRAM}(?:[:@][^/]*)?$`)

/** @param executable The first word of a container's `command`, or else its image. */
export const takesHostAsLabel = (executable: string): boolean => EXECUTABLE.test(executable)

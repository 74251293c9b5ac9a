/**
 * `chmod MODE FILE`, and the walk over files that it shares with `chown`.
 *
 * Upstream: GNU coreutils 9, busybox 1.36
 */
import {
  type CommandHost,
  type CommandResult,
  type FileStat,
  isFileFailure,
  simpleCommand,
  statFailure,
} from '../command.ts'
import { applyMode, formatPermissions } from '../modes.ts'
import { type Arguments, joinLines, type OptionSpec, parseArguments, usageError } from './arguments.ts'
import { pathIn } from './files.ts'

export const CHANGE_OPTIONS: OptionSpec = {
  flags: 'Rvcfh',
  long: { recursive: 'R', verbose: 'v', changes: 'c', silent: 'f', quiet: 'f', 'no-dereference': 'h' },
}

export interface Change {
  readonly error?: string
  /** The line for -v. */
  readonly report?: string
  readonly isChanged?: boolean
}

/** `isBelow` marks a file that was found by -R. */
type Changer = (path: string, name: string, stat: FileStat, isBelow: boolean) => Change

/** Changes each file, and with -R all below it. Symlinks to directories are not entered. */
export function changeFiles(
  host: CommandHost,
  names: readonly string[],
  { flags }: Arguments,
  change: Changer,
): CommandResult {
  if (names.length === 0) return usageError(`${host.argv[0]}: missing operand`, 1)
  const visit = (name: string, isBelow: boolean): readonly Change[] => {
    const path = pathIn(host, name)
    const stat = host.files.stat(path)
    if (!stat) return [{ error: `cannot access '${name}': ${statFailure(host.files, path)}` }]
    const own = change(path, name, stat, isBelow)
    if (!flags.has('R') || stat.kind !== 'directory' || stat.target !== undefined) return [own]
    const children = host.files.list(path)
    if (isFileFailure(children)) return [own, { error: `cannot read directory '${name}': ${children.failure}` }]
    return [own, ...children.flatMap((child) => visit(`${name.replace(/\/$/, '')}/${child}`, true))]
  }
  const changes = names.flatMap((name) => visit(name, false))
  const errors = changes.flatMap(({ error }) => (error ? `${host.argv[0]}: ${error}` : []))
  const reports = changes.flatMap(({ report, isChanged }) =>
    report && (flags.has('v') || (flags.has('c') && isChanged)) ? report : [],
  )
  return { out: joinLines(reports), err: flags.has('f') ? '' : joinLines(errors), code: errors.length > 0 ? 1 : 0 }
}

const describe = (mode: number): string => `${mode.toString(8).padStart(4, '0')} (${formatPermissions(mode)})`

/** A mode such as `-w` looks like an option. */
const REMOVING_MODE = /^-[rwxXst]+(,|$)/

function runChmod(host: CommandHost): CommandResult {
  const { argv, files } = host
  const removing = argv.find((arg) => REMOVING_MODE.test(arg))
  const args = parseArguments(
    argv.filter((arg) => arg !== removing),
    CHANGE_OPTIONS,
  )
  if (typeof args === 'string') return usageError(args)
  const [text = '', ...names] = removing ? [removing, ...args.operands] : args.operands
  if (names.length > 0 && applyMode(text, 0, false) === undefined)
    return { err: `chmod: invalid mode: ‘${text}’\nTry 'chmod --help' for more information.\n`, code: 1 }
  // GNU chmod clears the setgid bit of a directory only if an octal mode has five digits.
  const kept = /^\d{1,4}$/.test(text) && !files.stat('/bin/busybox') ? 0o6000 : 0
  return changeFiles(host, names, args, (path, name, { kind, mode: before, target }, isBelow) => {
    if (isBelow && target !== undefined) return {}
    const mode =
      applyMode(text, before, kind === 'directory', files.umask)! | (kind === 'directory' ? before & kept : 0)
    const failed = files.chmod?.(path, mode)
    if (failed) return { error: `changing permissions of '${name}': ${failed.failure}` }
    const isChanged = mode !== before
    const result = isChanged ? `changed from ${describe(before)} to` : 'retained as'
    return { isChanged, report: `mode of '${name}' ${result} ${describe(mode)}` }
  })
}

export const chmod = simpleCommand(runChmod, 'Change permissions, in octal or as u+x.')

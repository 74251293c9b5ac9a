/**
 * Commands for links, paths and file metadata: readlink, realpath, ln, mktemp, stat.
 *
 * Upstream: GNU coreutils 9
 * Left out: hard links (`ln` copies the file); `stat` fields other than name, size, mode, type, owner and mtime.
 */
import { raiseRefusal } from '../../std/notice.ts'
import { EPOCH } from '../../std/time.ts'
import {
  type CommandHost,
  type CommandResult,
  type FileStat,
  isFileFailure,
  lstatKind,
  simpleCommand,
  statFailure,
} from '../command.ts'
import { formatPermissions } from '../modes.ts'
import { realPath } from '../real-path.ts'
import { decodeEscapes, joinLines, parseArguments, usageError } from './arguments.ts'
import { baseName, commandWithOptions, forEachOperand, pathIn, TYPE_CHARS } from './files.ts'
import { strftime } from './strftime.ts'

const linkAt = ({ files }: CommandHost, path: string): string | undefined => files.stat(path)?.target

/** With -e the file must exist, and -s keeps symlinks. */
function resolvePath(host: CommandHost, name: string, flags: ReadonlySet<string>): string | undefined {
  const path =
    flags.has('s') && host.argv[0] === 'realpath' ? pathIn(host, name) : realPath(host.files, pathIn(host, name))
  return path !== undefined && flags.has('e') && !host.files.stat(path) ? undefined : path
}

const pathsFound = (found: readonly (string | undefined)[], flags: ReadonlySet<string>): CommandResult => ({
  out: found
    .map((path) => (path === undefined ? '' : path + (flags.has('z') ? '\0' : flags.has('n') ? '' : '\n')))
    .join(''),
  code: found.includes(undefined) ? 1 : 0,
})

export const realpath = commandWithOptions(
  'Print the resolved absolute path.',
  { flags: 'emsqz' },
  ({ operands, flags }, host) => {
    const found = operands.map((name) => resolvePath(host, name, flags))
    const missing = operands.filter((_name, at) => found[at] === undefined && !flags.has('q'))
    return {
      ...pathsFound(found, flags),
      err: joinLines(missing.map((name) => `realpath: ${name}: No such file or directory`)),
    }
  },
)

export const readlink = commandWithOptions(
  'Print the target of a symlink; -f resolves all symlinks.',
  { flags: 'fenmqsv' },
  ({ operands, flags }, host) => {
    const follows = [...'fem'].some((flag) => flags.has(flag))
    return pathsFound(
      operands.map((name) => (follows ? resolvePath(host, name, flags) : linkAt(host, pathIn(host, name)))),
      flags,
    )
  },
)

export const ln = commandWithOptions(
  'Create links: ln -s TARGET NAME; -f replaces an existing file.',
  { flags: 'sfnTv', long: { symbolic: 's', force: 'f' } },
  ({ operands, flags }, host) => {
    const { files } = host
    const [target = '', name = baseName(target)] = operands
    const namePath = pathIn(host, name)
    const path =
      files.stat(namePath)?.kind === 'directory' && !flags.has('n') && !flags.has('T')
        ? `${namePath}/${baseName(target)}`
        : namePath
    if (files.stat(path) && !flags.has('f'))
      return { err: `ln: failed to create symbolic link '${name}': File exists\n`, code: 1 }
    if (files.stat(path)) files.remove(path)
    const text = flags.has('s') ? undefined : files.read(pathIn(host, target))
    const failed =
      text === undefined ? files.link?.(path, target) : isFileFailure(text) ? text : files.write(path, text)
    return failed
      ? {
          err: `ln: failed to create ${flags.has('s') ? 'symbolic' : 'hard'} link '${name}': ${failed.failure}\n`,
          code: 1,
        }
      : { out: flags.has('v') ? `'${name}' ${flags.has('s') ? '->' : '=>'} '${target}'\n` : '' }
  },
)

const NAME_CHARS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789'

/** Replaces the trailing Xs with random characters. */
const fillTemplate = (template: string, { draw, now }: CommandHost): string =>
  template.replace(/X+$/, (marks) =>
    [...marks]
      .map((_mark, at) => NAME_CHARS[Math.floor(draw('mktemp', template, now(), at) * NAME_CHARS.length)])
      .join(''),
  )

export const mktemp = commandWithOptions(
  'Create a temporary file; -d creates a directory, -u only prints a name.',
  { flags: 'duqt', values: 'p' },
  ({ operands: [template = '/tmp/tmp.XXXXXXXXXX'], flags, values }, host) => {
    const path = pathIn(host, fillTemplate(values.p ? `${values.p}/${template.replace(/^.*\//, '')}` : template, host))
    const make = () => (flags.has('d') ? host.files.makeDirectory(path) : host.files.write(path, ''))
    const failed = flags.has('u') ? undefined : make()
    if (!failed && !flags.has('u')) host.files.chmod?.(path, flags.has('d') ? 0o700 : 0o600)
    const kind = flags.has('d') ? 'directory' : 'file'
    if (failed)
      return { err: `mktemp: failed to create ${kind} via template '${template}': ${failed.failure}\n`, code: 1 }
    return { out: `${path}\n` }
  },
)

const KIND_NAMES = { file: 'regular file', directory: 'directory', link: 'symbolic link' } as const

function fileTypeName(found: FileStat): string {
  if (lstatKind(found) !== 'file') return KIND_NAMES[lstatKind(found)]
  if (found.deviceType) return `${found.deviceType === 'b' ? 'block' : 'character'} special file`
  return found.size === 0 ? 'regular empty file' : KIND_NAMES.file
}

const modeDigits = ({ mode }: FileStat): string => (mode & 0o7777).toString(8)

const modeText = (found: FileStat): string =>
  (found.deviceType ?? TYPE_CHARS[lstatKind(found)]) + formatPermissions(found.mode)

const ownersOf = ({ owner = 'root root' }: FileStat): readonly string[] => {
  const [user = 'root', group = user] = owner.split(/\s+/)
  return [user, group]
}

/** The files of the user's terminal have no IDs of their own. */
const idOf = (id: number | undefined, name: string): number => id || (name === 'root' ? 0 : 1000)

const nameOf = (name: string): string => (/^\d+$/.test(name) ? 'UNKNOWN' : name)

const timeText = ({ modified }: FileStat): string => strftime(modified, '%Y-%m-%d %H:%M:%S.000000000 +0000')

/** The format specifiers of `stat -c`. */
const FIELDS: Readonly<Record<string, (stat: FileStat, name: string) => string | number>> = {
  a: modeDigits,
  A: modeText,
  F: fileTypeName,
  g: (stat) => idOf(stat.gid, ownersOf(stat)[1]!),
  G: (stat) => nameOf(ownersOf(stat)[1]!),
  n: (_stat, name) => name,
  s: ({ size }) => size,
  u: (stat) => idOf(stat.uid, ownersOf(stat)[0]!),
  U: (stat) => nameOf(ownersOf(stat)[0]!),
  y: timeText,
  Y: ({ modified }) => Math.floor((EPOCH + modified) / 1000),
}

const DEFAULT_FORMAT = `  File: %n
  Size: %s        %F
Access: (%04a/%A)  Uid: (%5u/%8U)   Gid: (%5g/%8G)
Modify: %y`

const SPECIFIER = /%(-?\d{0,3})([a-zA-Z])/g

const padded = (text: string, width: string): string =>
  width.startsWith('-') ? text.padEnd(-width) : text.padStart(Number(width), width.startsWith('0') ? '0' : ' ')

function runStat(host: CommandHost): CommandResult {
  const args = parseArguments(host.argv, { flags: 'L', values: 'cP', long: { format: 'c', printf: 'P' } })
  if (typeof args === 'string') return usageError(args)
  const format = args.values.P === undefined ? `${args.values.c ?? DEFAULT_FORMAT}\n` : decodeEscapes(args.values.P)
  const unknown = format.match(SPECIFIER)?.find((specifier) => !FIELDS[specifier.at(-1)!])
  if (unknown) return usageError(raiseRefusal(`stat: the format ${unknown} is not modelled by kubefold`), 1)
  let out = ''
  const done = forEachOperand(host, args.operands, (path, name) => {
    const { stat: follow, lstat = follow } = host.files
    const entry = (args.flags.has('L') ? follow : lstat)(path)
    if (!entry) return `cannot statx '${name}': ${statFailure(host.files, path)}`
    const { target: _, ...followed } = entry
    const found = args.flags.has('L') ? followed : entry
    const fill = (_all: string, width: string, specifier: string) =>
      padded(String(FIELDS[specifier]!(found, name)), width)
    out += format.replaceAll(SPECIFIER, fill)
    return undefined
  })
  return { ...done, out }
}

export const stat = simpleCommand(runStat, 'Print file metadata: stat -c FORMAT FILE.')

/**
 * Commands for links, paths and file metadata: readlink, realpath, ln, mktemp, stat.
 *
 * Upstream: GNU coreutils 9
 * Left out: hard links (`ln` copies the file); `stat` fields other than name, size, mode, type, owner and mtime.
 */
import { EPOCH } from '../../std/time.ts'
import {
  absolutePath,
  atOnce,
  type CommandHost,
  type FileStat,
  type Finished,
  isFileFailure,
  ownKind,
} from '../command.ts'
import { joinLines, readArguments, usage } from './arguments.ts'
import { each, KIND_LETTERS, lastPart, pathIn, permissions, withArguments } from './files.ts'
import { dateText } from './time.ts'

const linkAt = ({ files }: CommandHost, path: string): string | undefined => files.stat(path)?.target

/** More symlinks than this indicate a loop. */
const MOST_LINKS = 40

/** Resolves all symlinks in a path. */
function realPath(host: CommandHost, path: string, links = 0): string | undefined {
  let [at, left] = ['', path.split('/').filter(Boolean)]
  while (left.length > 0) {
    const next = `${at}/${left[0]}`
    left = left.slice(1)
    const target = linkAt(host, next)
    if (target === undefined) at = next
    else if (links > MOST_LINKS) return undefined
    else return realPath(host, [absolutePath(at || '/', target), ...left].join('/'), links + 1)
  }
  return at || '/'
}

const pathsFound = (found: readonly (string | undefined)[]): Finished => ({
  out: joinLines(found.filter((path) => path !== undefined)),
  code: found.includes(undefined) ? 1 : 0,
})

export const realpath = withArguments('Print the resolved absolute path.', { flags: 'emsqz' }, ({ operands }, host) =>
  pathsFound(operands.map((name) => realPath(host, pathIn(host, name)))),
)

export const readlink = withArguments(
  'Print the target of a symlink; -f resolves all symlinks.',
  { flags: 'fenmqsv' },
  ({ operands, flags }, host) => {
    const follow = flags.has('f') ? realPath : linkAt
    return pathsFound(operands.map((name) => follow(host, pathIn(host, name))))
  },
)

export const ln = withArguments(
  'Create links: ln -s TARGET NAME; -f replaces an existing file.',
  { flags: 'sfnTv', long: { symbolic: 's', force: 'f' } },
  ({ operands, flags }, host) => {
    const { files } = host
    const [target = '', name = lastPart(target)] = operands
    const given = pathIn(host, name)
    const path = files.stat(given)?.kind === 'directory' && !flags.has('n') ? `${given}/${lastPart(target)}` : given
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
      : {}
  },
)

const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789'

/** Replaces the trailing Xs with random characters. */
const drawn = (template: string, { draw, now }: CommandHost): string =>
  template.replace(/X+$/, (marks) =>
    [...marks].map((_mark, at) => LETTERS[Math.floor(draw('mktemp', template, now(), at) * LETTERS.length)]).join(''),
  )

export const mktemp = withArguments(
  'Create a temporary file; -d creates a directory, -u only prints a name.',
  { flags: 'duqt', values: 'p' },
  ({ operands: [template = '/tmp/tmp.XXXXXXXXXX'], flags, values }, host) => {
    const path = pathIn(host, drawn(values.p ? `${values.p}/${template.replace(/^.*\//, '')}` : template, host))
    const make = flags.has('d') ? host.files.makeDirectory(path) : host.files.write(path, '')
    const failed = flags.has('u') ? undefined : make
    const kind = flags.has('d') ? 'directory' : 'file'
    if (failed)
      return { err: `mktemp: failed to create ${kind} via template '${template}': ${failed.failure}\n`, code: 1 }
    return { out: `${path}\n` }
  },
)

const KIND_NAMES = { file: 'regular file', directory: 'directory', link: 'symbolic link' } as const

const modeDigits = ({ mode }: FileStat): string => (mode & 0o7777).toString(8)

const modeText = (found: FileStat): string => KIND_LETTERS[ownKind(found)] + permissions(found.mode)

const ownersOf = ({ owner = 'root root' }: FileStat): readonly string[] => {
  const [user = 'root', group = user] = owner.split(/\s+/)
  return [user, group]
}

const timeText = ({ modified }: FileStat): string => dateText(modified, '%Y-%m-%d %H:%M:%S.000000000 +0000')

/** The format specifiers of `stat -c`. */
const FIELDS: Readonly<Record<string, (stat: FileStat, name: string) => string | number>> = {
  a: modeDigits,
  A: modeText,
  F: (found) => (ownKind(found) === 'file' && found.size === 0 ? 'regular empty file' : KIND_NAMES[ownKind(found)]),
  g: (stat) => (ownersOf(stat)[1] === 'root' ? 0 : 1000),
  G: (stat) => ownersOf(stat)[1]!,
  n: (_stat, name) => name,
  s: ({ size }) => size,
  u: (stat) => (ownersOf(stat)[0] === 'root' ? 0 : 1000),
  U: (stat) => ownersOf(stat)[0]!,
  y: timeText,
  Y: ({ modified }) => Math.floor((EPOCH + modified) / 1000),
}

const WHOLE = `  File: %n
  Size: %s        %F
Access: (0%a/%A)  Uid: ( %U)   Gid: ( %G)
Modify: %y`

function statOf(host: CommandHost): Finished {
  const args = readArguments(host.argv, { flags: 'L', values: 'c', long: { format: 'c', printf: 'c' } })
  if (typeof args === 'string') return usage(args)
  let out = ''
  const done = each(host, args.operands, (path, name) => {
    const found = host.files.stat(path)
    if (!found) return `cannot statx '${name}': No such file or directory`
    const fill = (all: string, letter: string) => String(FIELDS[letter]?.(found, name) ?? all)
    out += `${(args.values.c ?? WHOLE).replaceAll(/%(\w)/g, fill)}\n`
    return undefined
  })
  return { ...done, out }
}

export const stat = atOnce(statOf, 'Print file metadata: stat -c FORMAT FILE.')

/**
 * File and directory commands: ls, mkdir, rm, cp, mv, touch, basename, dirname, tee.
 *
 * Left out: multi-column `ls` output.
 */

import { type Budget, enforce, type Limit, NESTING_DEPTH, newBudget, spend, TEXT_LENGTH } from '../../std/budget.ts'
import { raiseRefusal } from '../../std/notice.ts'
import type { Millis } from '../../std/time.ts'
import {
  absolutePath,
  type Command,
  type CommandHost,
  type CommandResult,
  type FileFailure,
  type FileStat,
  isFileFailure,
  lstatKind,
  simpleCommand,
  statFailure,
  textBefore,
} from '../command.ts'
import { applyMode, DEFAULT_UMASK, formatPermissions } from '../modes.ts'
import { type Arguments, joinLines, type OptionSpec, parseArguments, usageError } from './arguments.ts'
import { TEE } from './filter-options.ts'
import { strftime } from './strftime.ts'

export const commandWithOptions = (
  description: string,
  grammar: OptionSpec,
  run: (args: Arguments, host: CommandHost) => CommandResult,
): Command =>
  simpleCommand((host) => {
    const args = parseArguments(host.argv, grammar)
    return typeof args === 'string' ? usageError(args) : run(args, host)
  }, description)

export const pathIn = (host: CommandHost, path: string): string => absolutePath(host.directory, path)

/** Applies `act` to each operand and collects the errors. */
export function forEachOperand(
  host: CommandHost,
  operands: readonly string[],
  act: (path: string, name: string) => string | undefined,
): CommandResult {
  if (operands.length === 0) return usageError(`${host.argv[0]}: missing operand`, 1)
  const errors = operands.flatMap((name) => act(pathIn(host, name), name) ?? [])
  return errors.length > 0 ? { err: joinLines(errors.map((problem) => `${host.argv[0]}: ${problem}`)), code: 1 } : {}
}

/** Like `forEachOperand`, and prints what `act` reports if -v is given. */
function forEachVerbosely(
  host: CommandHost,
  operands: readonly string[],
  flags: ReadonlySet<string>,
  act: (path: string, name: string, report: (line: string) => void) => string | undefined,
): CommandResult {
  const lines: string[] = []
  const result = forEachOperand(host, operands, (path, name) => act(path, name, (line) => lines.push(line)))
  return flags.has('v') ? { ...result, out: joinLines(lines) } : result
}

export const TYPE_CHARS = { file: '-', directory: 'd', link: 'l' } as const

/** A directory itself takes one block. */
const BLOCK = 4096

const sizeOf = ({ kind, size, target }: FileStat): number => target?.length ?? (kind === 'directory' ? BLOCK : size)

/** The disk usage in KiB, rounded up to whole blocks. */
const diskUsageOf = (stat: FileStat): number => (Math.ceil(sizeOf(stat) / BLOCK) * BLOCK) / 1024

/** GNU `ls` shows the year instead of the time for files older than six months. */
const HALF_A_YEAR: Millis = 15_778_476_000

const longTime = (modified: Millis, now: Millis): string =>
  strftime(modified, now - modified > HALF_A_YEAR ? '%b %e  %Y' : '%b %e %H:%M')

/** A size as `ls -h` shows it, rounded up. */
function humanSize(bytes: number): string {
  if (bytes < 1024) return String(bytes)
  const power = Math.floor(Math.log2(bytes) / 10)
  const tenths = Math.ceil((10 * bytes) / 1024 ** power)
  return (tenths < 100 ? (tenths / 10).toFixed(1) : Math.ceil(tenths / 10)) + ' KMGTPE'.charAt(power)
}

/** Formats `ls -l` lines with aligned sizes. */
function longLines(
  names: readonly string[],
  stats: readonly FileStat[],
  now: Millis,
  { flags }: Arguments,
): readonly string[] {
  const sizes = stats.map(sizeOf).map(flags.has('h') ? humanSize : String)
  const width = sizes.reduce((max, { length }) => Math.max(max, length), 0)
  return names.map((name, at) => {
    const { mode, owner = 'root root', modified, target } = stats[at]!
    const kind = lstatKind(stats[at]!)
    const links = kind === 'directory' ? 2 : 1
    const size = sizes[at]!.padStart(width)
    const end = target ? ` -> ${target}` : ''
    return `${TYPE_CHARS[kind]}${formatPermissions(mode)} ${links} ${owner} ${size} ${longTime(modified, now)} ${name}${end}`
  })
}

/** Orders names according to -t, -S and -r. */
function inListOrder(host: CommandHost, path: string, names: readonly string[], { flags }: Arguments): string[] {
  const rank = (name: string) =>
    (host.files.stat(absolutePath(path, name)) ?? DIRECTORY)[flags.has('S') ? 'size' : 'modified']
  const sorted = flags.has('t') || flags.has('S') ? names.toSorted((a, b) => rank(b) - rank(a)) : [...names]
  return flags.has('r') ? sorted.reverse() : sorted
}

function listDirectory(host: CommandHost, path: string, names: readonly string[], args: Arguments): string[] {
  const visible = names.filter((name) => args.flags.has('a') || args.flags.has('A') || !name.startsWith('.'))
  const shown = inListOrder(host, path, args.flags.has('a') ? ['.', '..', ...visible] : visible, args)
  if (!args.flags.has('l')) return shown
  const stats = shown.map((name) => host.files.stat(absolutePath(path, name)) ?? DIRECTORY)
  const total = stats.reduce((sum, stat) => sum + diskUsageOf(stat), 0)
  return [
    `total ${args.flags.has('h') ? humanSize(total * 1024) : total}`,
    ...longLines(shown, stats, host.now(), args),
  ]
}

/** The listings that -R adds for the directories below one. */
function listSubdirectories(host: CommandHost, name: string, names: readonly string[], args: Arguments): string[][] {
  const visible = names.filter((child) => args.flags.has('a') || args.flags.has('A') || !child.startsWith('.'))
  return inListOrder(host, pathIn(host, name), visible, args).flatMap((child) => {
    const shown = `${name.replace(/\/$/, '')}/${child}`
    const path = pathIn(host, shown)
    const children = host.files.list(path)
    if (isFileFailure(children) || host.files.stat(path)?.target !== undefined) return []
    return [
      [`${shown}:`, ...listDirectory(host, path, children, args)],
      ...listSubdirectories(host, shown, children, args),
    ]
  })
}

const DIRECTORY: FileStat = { kind: 'directory', mode: 0o755, size: 0, modified: 0 }

/** Prints files first, then each directory under a heading. */
export const ls = commandWithOptions('List a directory.', { flags: 'laA1hRtrdS', long: { all: 'a' } }, (args, host) => {
  const errors: string[] = []
  const files: string[] = []
  const directories: string[][] = []
  const operands = args.operands.length > 0 ? args.operands : ['.']
  for (const name of operands) {
    const path = pathIn(host, name)
    const names = host.files.list(path)
    const stat = host.files.stat(path)
    if (!isFileFailure(names) && !args.flags.has('d')) {
      const isRecursive = args.flags.has('R')
      directories.push([
        ...(operands.length > 1 || isRecursive ? [`${name}:`] : []),
        ...listDirectory(host, path, names, args),
      ])
      if (isRecursive) directories.push(...listSubdirectories(host, name, names, args))
    } else if (stat || !isFileFailure(names)) files.push(name)
    else errors.push(`ls: cannot access '${name}': No such file or directory`)
  }
  const sorted = inListOrder(host, host.directory, files.sort(), args)
  const stats = sorted.map((name) => host.files.stat(pathIn(host, name)) ?? DIRECTORY)
  const shown = args.flags.has('l') ? longLines(sorted, stats, host.now(), args) : sorted
  const blocks = files.length > 0 ? [shown, ...directories] : directories
  const lines = blocks.flatMap((block, i) => (i > 0 ? ['', ...block] : block))
  return { out: joinLines(lines), err: joinLines(errors), code: errors.length > 0 ? 2 : 0 }
})

function makeWithParents(host: CommandHost, path: string): string | undefined {
  const parts = path.split('/').filter(Boolean)
  enforce(NESTING_DEPTH, parts.length)
  for (let count = 1; count <= parts.length; count++) {
    const at = `/${parts.slice(0, count).join('/')}`
    const failed = host.files.stat(at) ? undefined : host.files.makeDirectory(at)
    if (failed) return failed.failure
  }
  return undefined
}

export const mkdir = commandWithOptions(
  'Create directories; -p creates parents, -m MODE sets permissions.',
  { flags: 'pv', values: 'm', long: { parents: 'p', mode: 'm' } },
  ({ flags, values, operands }, host) => {
    const mode = values.m === undefined ? undefined : applyMode(values.m, 0o777, true)
    if (values.m !== undefined && mode === undefined) return { err: `mkdir: invalid mode ‘${values.m}’\n`, code: 1 }
    return forEachVerbosely(host, operands, flags, (path, name, report) => {
      const exists = host.files.stat(path) !== undefined
      const failed = flags.has('p') ? makeWithParents(host, path) : host.files.makeDirectory(path)?.failure
      if (!failed && !exists && mode !== undefined)
        host.files.chmod?.(path, mode | (host.files.stat(path)!.mode & 0o2000))
      if (!failed && !exists) report(`mkdir: created directory '${name}'`)
      return failed && `cannot create directory ‘${name}’: ${failed}`
    })
  },
)

function removeTree(host: CommandHost, path: string): string | undefined {
  const isLink = host.files.stat(path)?.target !== undefined
  const names = isLink ? [] : host.files.list(path)
  const failures = isFileFailure(names) ? [] : names.map((name) => removeTree(host, `${path}/${name}`))
  return failures.find(Boolean) ?? host.files.remove(path)?.failure
}

export const rm = commandWithOptions(
  'Remove files; -r removes directories, -f ignores missing files.',
  { flags: 'rfRv', long: { recursive: 'r', force: 'f' } },
  (args, host) =>
    args.flags.has('f') && args.operands.length === 0
      ? {}
      : forEachVerbosely(host, args.operands, args.flags, (path, name, report) => {
          const stat = host.files.stat(path)
          const missing = stat ? '' : statFailure(host.files, path)
          if (!stat)
            return args.flags.has('f') && missing.startsWith('No such')
              ? undefined
              : `cannot remove '${name}': ${missing}`
          const deep = args.flags.has('r') || args.flags.has('R')
          if (lstatKind(stat) === 'directory' && !deep) return `cannot remove '${name}': Is a directory`
          const failed = removeTree(host, path)
          if (!failed) report(`removed ${lstatKind(stat) === 'directory' ? 'directory ' : ''}'${name}'`)
          return failed && `cannot remove '${name}': ${failed}`
        }),
)

export const rmdir = commandWithOptions('Remove empty directories.', {}, (args, host) =>
  forEachOperand(host, args.operands, (path, name) => {
    const failed = host.files.remove(path)?.failure
    return failed && `failed to remove '${name}': ${failed}`
  }),
)

export const touch = commandWithOptions('Create empty files if they do not exist.', { flags: 'c' }, (args, host) =>
  forEachOperand(host, args.operands, (path, name) => {
    const { files } = host
    const stat = files.stat(path)
    const failed = stat ? files.access?.(path, 2) : args.flags.has('c') ? undefined : files.write(path, '')
    // The owner may set the times of a file that it cannot write.
    if (stat?.uid === files.user?.uid && stat && failed?.failure === 'Permission denied') return undefined
    return failed && `cannot touch '${name}': ${failed.failure}`
  }),
)

export const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

/** Which step of a copy failed, and why. */
interface CopyFailure extends FileFailure {
  readonly unread?: string
}

/** A directory that is copied into itself again and again doubles each time. */
const COPIED_FILES: Limit = { what: 'files in a directory that cp copies', max: 5_000 }

const STEPS_PER_COPY = 200

/** A new file gets the mode of its source without the umask. `preserves` also copies the owner, where that is permitted. */
function copyTree(
  host: CommandHost,
  from: string,
  to: string,
  preserves: boolean,
  copied: Budget = newBudget(COPIED_FILES),
): CopyFailure | undefined {
  spend(copied)
  host.charge?.(STEPS_PER_COPY)
  const { files } = host
  const source = files.stat(from)
  const isNew = !files.stat(to)
  const content = source?.kind === 'directory' ? files.list(from) : files.read(from)
  if (isFileFailure(content)) return { ...content, unread: from }
  enforce(NESTING_DEPTH, to.split('/').length)
  const failed =
    typeof content === 'string'
      ? files.write(to, content, from)
      : ((isNew ? files.makeDirectory(to) : undefined) ??
        content.map((name) => copyTree(host, `${from}/${name}`, `${to}/${name}`, preserves, copied)).find(Boolean))
  if (failed || !source) return failed
  if (preserves) files.chown?.(to, source.uid, source.gid)
  const inherited = (files.stat(to)?.mode ?? 0) & 0o2000
  if (preserves || isNew)
    files.chmod?.(to, preserves ? source.mode : inherited | (source.mode & 0o777 & ~(files.umask ?? DEFAULT_UMASK)))
  return undefined
}

/** Between file systems, a move copies and then removes. */
function move(host: CommandHost, from: string, to: string): CopyFailure | undefined {
  const failed = host.files.rename?.(from, to)
  if (host.files.rename && failed?.failure !== 'Invalid cross-device link') return failed
  const notCopied = copyTree(host, from, to, true)
  const failure = notCopied ? undefined : removeTree(host, from)
  return failure ? { failure } : notCopied
}

function transfer(host: CommandHost, { operands, flags }: Arguments, moving: boolean): CommandResult {
  const target = operands.at(-1)
  if (target === undefined || operands.length < 2) return usageError(`${host.argv[0]}: missing file operand`, 1)
  const into = host.files.stat(pathIn(host, target))?.kind === 'directory'
  if (!into && operands.length > 2) return usageError(`${host.argv[0]}: target '${target}': Not a directory`, 1)
  return forEachVerbosely(host, operands.slice(0, -1), flags, (path, name, report) => {
    const stat = host.files.stat(path)
    if (!stat) return `cannot stat '${name}': ${statFailure(host.files, path)}`
    if (stat.kind === 'directory' && !moving && ![...'rRa'].some((flag) => flags.has(flag)))
      return `-r not specified; omitting directory '${name}'`
    const to = into ? `${target.replace(/\/$/, '')}/${baseName(path)}` : target
    const exists = host.files.stat(pathIn(host, to)) !== undefined
    if (flags.has('i') && exists) return raiseRefusal(`kubefold cannot prompt to overwrite '${to}': omit -i`)
    if (flags.has('n') && exists) return undefined
    if (flags.has('u') && exists && host.files.stat(pathIn(host, to))!.modified >= stat.modified) return undefined
    if (pathIn(host, to) === path) return `'${name}' and '${to}' are the same file`
    if (pathIn(host, to).startsWith(path === '/' ? path : `${path}/`))
      return `cannot ${moving ? 'move' : 'copy'} a directory, '${name}', into itself, '${to}'`
    const failed = moving
      ? move(host, path, pathIn(host, to))
      : copyTree(host, path, pathIn(host, to), flags.has('p') || flags.has('a'))
    if (failed?.unread) return `cannot open '${name}${failed.unread.slice(path.length)}' for reading: ${failed.failure}`
    if (!failed) report(`${moving ? 'renamed ' : ''}'${name}' -> '${to}'`)
    return failed && `cannot ${moving ? `move '${name}' to` : 'create regular file'} '${to}': ${failed.failure}`
  })
}

export const cp = commandWithOptions(
  'Copy files; -r directories.',
  { flags: 'raRfvinpu', long: { recursive: 'r' } },
  (args, host) => transfer(host, args, false),
)

export const mv = commandWithOptions('Move or rename files.', { flags: 'fvin' }, (args, host) =>
  transfer(host, args, true),
)

function lastComponent(path: string, suffix: string): string {
  const name = baseName(path.replace(/(?<=[^/])\/+$/, '')) || path.slice(0, 1)
  return suffix !== '' && name.endsWith(suffix) && name !== suffix ? name.slice(0, -suffix.length) : name
}

export const basename = commandWithOptions(
  'Print the last component of a path.',
  { flags: 'a', values: 's', long: { multiple: 'a', suffix: 's' } },
  ({ operands, flags, values }) => {
    if (operands.length === 0) return usageError('basename: missing operand', 1)
    if (flags.has('a') || values.s !== undefined)
      return { out: joinLines(operands.map((path) => lastComponent(path, values.s ?? ''))) }
    if (operands.length > 2) return usageError(`basename: extra operand ‘${operands[2]}’`, 1)
    return { out: `${lastComponent(operands[0]!, operands[1] ?? '')}\n` }
  },
)

function parentOf(path: string): string {
  const at = path.replace(/(?<=[^/])\/+$/, '').lastIndexOf('/')
  return at < 0 ? '.' : at === 0 ? '/' : path.slice(0, at)
}

export const dirname = commandWithOptions('Print a path without its last component.', {}, ({ operands }) =>
  operands.length > 0 ? { out: joinLines(operands.map(parentOf)) } : usageError('dirname: missing operand', 1),
)

/** The state is `true` once the files are open. Earlier versions saved the unwritten input instead. */
export const tee: Command<true | string> = {
  description: 'Copy standard input to files and to standard output.',
  run: (state, input, host) => {
    if (input.type === 'signal') return ['', { exit: 130 }]
    const args = parseArguments(host.argv, TEE)
    if (typeof args === 'string') return ['', { stderr: `${args}\n`, exit: 2 }]
    if (input.type !== 'input') return ['', { reads: true }]
    const text = (state === true ? '' : (state ?? '')) + input.text
    let stdout = text
    let stderr = ''
    let exit = 0
    for (const name of args.operands) {
      if (name === '/dev/stderr') stderr += text
      else if (name === '/dev/stdout') stdout += text
      else if (name !== '/dev/null') {
        const failed = appendTo(host, name, text, state === true || args.flags.has('a'))
        if (failed) exit = 1
        if (failed && input.end) stderr += `tee: ${name}: ${failed.failure}\n`
      }
    }
    return [true, { stdout, stderr, ...(input.end ? { exit } : { reads: true }) }]
  },
}

function appendTo(host: CommandHost, name: string, text: string, keepsContent: boolean): FileFailure | undefined {
  const content = (keepsContent ? textBefore(host.files, pathIn(host, name)) : '') + text
  enforce(TEXT_LENGTH, content.length)
  return host.files.write(pathIn(host, name), content)
}

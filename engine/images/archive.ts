/**
 * The `tar` command, which `kubectl cp` uses to copy files into and out of a container. Archives are binary strings
 * with one character per byte.
 *
 * Upstream: busybox 1.36, GNU tar 1.34, POSIX ustar
 * Left out: compression other than gzip, member owners and timestamps, device files.
 */
import { absolutePath, afterInput, type Command, type CommandHost, type Finished } from '../shell/command.ts'
import { joinLines, readArguments } from '../shell/commands/arguments.ts'
import { bytesOf } from '../shell/commands/hexdump.ts'
import { matchesPattern } from '../shell/pattern.ts'
import { textOfUtf8 } from '../std/base64.ts'
import { gunzip, gzip, isGzip } from '../std/gzip.ts'
import {
  ARCHIVE_END,
  bytesIn,
  DIRECTORY,
  fileMember,
  folderMember,
  lettersFor,
  type Member,
  membersOf,
} from '../std/ustar.ts'
import { type FileProblemFound, type FileTree, isProblem, parentOf } from './file-tree.ts'
import type { ProgramHost } from './program.ts'
import { BUSYBOX_PATH } from './registry/image-files.ts'
import { PROBLEM_WORDS } from './tree-files.ts'

interface Asked {
  readonly does: 'create' | 'extract' | 'list'
  readonly file: string
  readonly directory: string
  readonly isTelling: boolean
  readonly isZipped: boolean
  /** `-O`: extract to stdout. */
  readonly isPrinted: boolean
  readonly names: readonly string[]
  readonly excluded: readonly string[]
  /** `--strip-components` */
  readonly stripped: number
}

const DOES = [
  ['c', 'create'],
  ['x', 'extract'],
  ['t', 'list'],
] as const

/**
 * `!` and `/` are placeholders for options that have no short form. Options about timestamps and owners are accepted
 * and ignored.
 */
const GRAMMAR = {
  flags: 'cxtvzOmpo',
  values: 'fC!/',
  lines: '!',
  long: {
    create: 'c',
    extract: 'x',
    list: 't',
    file: 'f',
    directory: 'C',
    verbose: 'v',
    gzip: 'z',
    'to-stdout': 'O',
    exclude: '!',
    'strip-components': '/',
    'no-same-owner': 'o',
    'no-same-permissions': 'o',
  },
}

const MODELLED =
  'tar: kubefold supports only -c, -x and -t, with -f, -C, -v, -z, -O, --exclude and --strip-components\n'

/**
 * Rewrites the traditional syntax (`tar xfz FILE`), where option values follow in the order of the letters, to short
 * options.
 */
function withHyphens([name = '', first = '', ...rest]: readonly string[]): readonly string[] {
  if (first.startsWith('-')) return [name, first, ...rest]
  const options = [...first].flatMap((letter) => [`-${letter}`, ...rest.splice(0, 'fC'.includes(letter) ? 1 : 0)])
  return [name, ...options, ...rest]
}

/** Returns undefined for unsupported arguments. */
function askedOf({ argv, directory }: CommandHost): Asked | undefined {
  const read = readArguments(withHyphens(argv), GRAMMAR)
  if (typeof read === 'string') return undefined
  const { flags, values, operands } = read
  const does = DOES.find(([letter]) => flags.has(letter))?.[1]
  return (
    does && {
      does,
      file: values.f ?? '-',
      directory: absolutePath(directory, values.C ?? '.'),
      isTelling: flags.has('v'),
      isZipped: flags.has('z'),
      isPrinted: flags.has('O'),
      names: operands,
      excluded: values['!']?.split('\n') ?? [],
      stripped: Number(values['/'] ?? 0),
    }
  )
}

/** A pattern may match any component of the member's path. */
const isExcluded = ({ excluded }: Asked, name: string): boolean =>
  excluded.some((pattern) => matchesPattern(`/${name}/`, `*/${pattern}/*`))

const isAtOrBelow = (name: string, wanted: string): boolean => `${name}/`.startsWith(wanted.replace(/\/*$/, '/'))

const FILES = ['0', '\0', '7']

function makeParents(files: FileTree, path: string): void {
  if (path === '' || files.stat(path)) return
  makeParents(files, parentOf(path))
  files.makeDirectory(path)
}

const cannotOpen = (name: string, { problem }: FileProblemFound): string =>
  `tar: can't open '${name}': ${PROBLEM_WORDS[problem]}\n`

/** Extracts one member. Returns an error message, or an empty string on success. */
function extract(files: FileTree, { directory, stripped }: Asked, { name, mode, kind, bytes }: Member): string {
  const parts = name.split('/').filter(Boolean).slice(stripped)
  if (parts.length === 0) return ''
  const path = absolutePath(directory, parts.join('/'))
  if (kind === DIRECTORY) makeParents(files, path)
  if (!FILES.includes(kind)) return ''
  makeParents(files, parentOf(path))
  const found = files.write(path, textOfUtf8(bytesIn(bytes)), mode & 0o777)
  return found ? cannotOpen(name, found) : ''
}

/** Archives a file, or a directory recursively. */
function packed(files: FileTree, asked: Asked, path: string, name: string): string {
  if (isExcluded(asked, name)) return ''
  const node = files.stat(path)
  if (node?.kind !== 'directory') return fileMember(name, node?.mode ?? 0o644, node?.text ?? '')
  const inside = files.list(path)
  const rest = isProblem(inside)
    ? []
    : inside.map((entry) => packed(files, asked, `${path}/${entry}`, `${name}/${entry}`))
  return folderMember(name, node.mode) + rest.join('')
}

const bare = (name: string): string => name.replace(/^\/+/, '') || '.'

function create(files: FileTree, asked: Asked): Finished {
  const { directory, names } = asked
  const found = names.map((name) => ({ name, path: absolutePath(directory, name) }))
  const missing = found.filter(({ path }) => !files.stat(path))
  const there = found.filter((one) => !missing.includes(one))
  const told = files.lstat(BUSYBOX_PATH) ? "removing leading '/'" : "Removing leading `/'"
  const removed = names.some((name) => name.startsWith('/')) ? `tar: ${told} from member names\n` : ''
  const lost = missing.map(({ name }) => `tar: ${name}: No such file or directory\n`).join('')
  const out = there.map(({ name, path }) => packed(files, asked, path, bare(name))).join('') + ARCHIVE_END
  return { out, err: removed + lost, ...(lost && { code: 1 }) }
}

/** Detects gzip by its magic number, as tar does on extraction. */
function unzipped(archive: string): string {
  const bytes = bytesOf(archive)
  return lettersFor(isGzip(bytes) ? (gunzip(bytes) ?? []) : bytes)
}

type Holder = Pick<ProgramHost, 'files'>

const listOf = (members: readonly Member[]): string => joinLines(members.map(({ name }) => name))

function pack(files: FileTree, asked: Asked, directory: string): Finished {
  const { out: archive = '', err = '', ...ended } = create(files, asked)
  const out = asked.isZipped ? lettersFor(gzip(bytesIn(archive))) : archive
  const listed = asked.isTelling ? listOf(membersOf(archive)) : ''
  if (asked.file === '-') return { ...ended, out, err: err + listed }
  const refused = files.write(absolutePath(directory, asked.file), out)
  return refused ? { err: cannotOpen(asked.file, refused), code: 1 } : { ...ended, out: listed, err }
}

function unpack(files: FileTree, asked: Asked, members: readonly Member[]): Finished {
  if (asked.does === 'list') return { out: listOf(members) }
  if (asked.isPrinted) return { out: members.map(({ bytes }) => textOfUtf8(bytesIn(bytes))).join('') }
  const err = members.map((one) => extract(files, asked, one)).join('')
  return { ...(asked.isTelling && { out: listOf(members) }), err, ...(err && { code: 1 }) }
}

/** Unpacks the named members, or all members if none are named. */
function unpackNamed(files: FileTree, asked: Asked, archive: string): Finished {
  const { names } = asked
  const all = membersOf(unzipped(archive))
  const isNamed = ({ name }: Member) => names.length === 0 || names.some((wanted) => isAtOrBelow(name, wanted))
  const done = unpack(
    files,
    asked,
    all.filter((one) => isNamed(one) && !isExcluded(asked, one.name)),
  )
  const absent = names.filter((wanted) => !all.some(({ name }) => isAtOrBelow(name, wanted)))
  const err = (done.err ?? '') + joinLines(absent.map((name) => `tar: ${name}: not found in archive`))
  return absent.length > 0 ? { ...done, err, code: 1 } : done
}

function run(files: FileTree, command: CommandHost, input: string): Finished {
  const asked = askedOf(command)
  if (!asked) return { err: MODELLED, code: 1 }
  if (asked.does === 'create') return pack(files, asked, command.directory)
  const archive = asked.file === '-' ? input : files.read(absolutePath(command.directory, asked.file))
  return isProblem(archive) ? { err: cannotOpen(asked.file, archive), code: 1 } : unpackNamed(files, asked, archive)
}

const readsInput = (asked: Asked | undefined): boolean => asked?.file === '-' && asked.does !== 'create'

export const tar = (host: Holder): Command =>
  afterInput(
    (command) => readsInput(askedOf(command)),
    (input, command) => run(host.files(), command, input),
  ) as Command

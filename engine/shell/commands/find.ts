/**
 * The `find` command: walks directory trees and evaluates an expression for each entry.
 *
 * Upstream: GNU findutils 4
 * Left out: -prune, -printf, -regex, ownership tests, times other than mtime.
 */
import { absolutePath, type Command, type CommandHost, type FileStat, isFileFailure, ownKind } from '../command.ts'
import { matchesPattern } from '../pattern.ts'
import { joinLines } from './arguments.ts'

interface Found {
  readonly path: string
  readonly depth: number
  readonly stat: FileStat
}

const ROOT: FileStat = { kind: 'directory', mode: 0o755, size: 0, modified: 0 }

const namesIn = ({ files }: CommandHost, path: string): readonly string[] => {
  const names = files.list(path)
  return isFileFailure(names) ? [] : names
}

function walk(host: CommandHost, path: string, depth: number): Found[] {
  const absolute = absolutePath(host.directory, path)
  const stat = host.files.stat(absolute) ?? (absolute === '/' ? ROOT : undefined)
  if (!stat) return []
  const names = ownKind(stat) === 'directory' ? namesIn(host, absolute) : []
  const below = names.flatMap((name) => walk(host, `${path === '/' ? '' : path}/${name}`, depth + 1))
  return [{ path, depth, stat }, ...below]
}

const nameOf = (path: string): string => path.replace(/\/+$/, '').replace(/^.*\//, '') || path

/** Compares with a numeric argument: `3` is exactly, `+3` more and `-3` less. */
function isCount(asked: string, value: number): boolean {
  const count = Math.abs(Number.parseInt(asked, 10))
  return asked.startsWith('+') ? value > count : asked.startsWith('-') ? value < count : value === count
}

const UNITS: Readonly<Record<string, number>> = { c: 1, k: 1024, M: 1024 ** 2, G: 1024 ** 3 }
const BLOCK = 512

const KINDS: Readonly<Record<string, string>> = { f: 'file', d: 'directory', l: 'link' }

const [MINUTE, DAY] = [60_000, 86_400_000]

/** Tests that take one argument. */
const TESTS: Readonly<Record<string, (found: Found, value: string, host: CommandHost) => boolean>> = {
  '-name': ({ path }, value) => matchesPattern(nameOf(path), value),
  '-iname': ({ path }, value) => matchesPattern(nameOf(path).toLowerCase(), value.toLowerCase()),
  '-path': ({ path }, value) => matchesPattern(path, value),
  '-type': ({ stat }, value) => KINDS[value] === ownKind(stat),
  '-maxdepth': ({ depth }, value) => depth <= Number(value),
  '-mindepth': ({ depth }, value) => depth >= Number(value),
  '-mmin': ({ stat }, value, host) => isCount(value, Math.ceil((host.now() - stat.modified) / MINUTE)),
  '-mtime': ({ stat }, value, host) => isCount(value, Math.floor((host.now() - stat.modified) / DAY)),
  '-newer': ({ stat }, value, host) =>
    stat.modified > (host.files.stat(absolutePath(host.directory, value))?.modified ?? 0),
  '-size': ({ stat }, value) =>
    isCount(value, Math.ceil((stat.kind === 'directory' ? 8 * BLOCK : stat.size) / (UNITS[value.at(-1)!] ?? BLOCK))),
}

/** The actions collected during the walk. */
interface Deeds {
  readonly printed: string[]
  readonly deleted: string[]
  readonly commands: string[][]
}

type Expression = (found: Found, deeds: Deeds) => boolean

/** Creates the error that the parser throws. */
const wrong = (text: string): { readonly find: string } => ({ find: text })

interface Reading {
  readonly words: string[]
  readonly host: CommandHost
  /** Whether the expression has an action, which disables the implicit -print. */
  isActing: boolean
}

function readCommand({ words }: Reading): Expression {
  const end = words.findIndex((word, at) => word === ';' || (word === '+' && words[at - 1] === '{}'))
  if (end < 0) throw wrong("missing argument to `-exec'")
  const [command, last] = [words.splice(0, end), words.shift()]
  const together: string[] = command.slice(0, -1)
  return ({ path }, { commands }) => {
    if (last === ';') commands.push(command.map((word) => word.replaceAll('{}', path)))
    else {
      if (!commands.includes(together)) commands.push(together)
      together.push(path)
    }
    return true
  }
}

const noted =
  (list: keyof Pick<Deeds, 'printed' | 'deleted'>): Expression =>
  ({ path }, deeds) =>
    deeds[list].push(path) > 0

function readPrimary(reading: Reading): Expression {
  const { words, host } = reading
  const word = words.shift()
  if (word === undefined) throw wrong('expected an expression')
  if (word === '!' || word === '-not') {
    const inner = readPrimary(reading)
    return (found, deeds) => !inner(found, deeds)
  }
  if (word === '(') {
    const inner = readAny(reading)
    if (words.shift() !== ')')
      throw wrong("invalid expression; I was expecting to find a ')' somewhere but did not see one.")
    return inner
  }
  if (word === '-empty') return ({ path, stat }) => isEmpty(host, absolutePath(host.directory, path), stat)
  if (['-print', '-delete', '-exec'].includes(word)) {
    reading.isActing = true
    return word === '-exec' ? readCommand(reading) : noted(word === '-print' ? 'printed' : 'deleted')
  }
  const test = TESTS[word]
  if (!test) throw wrong(`unknown predicate \`${word}'`)
  const value = words.shift()
  if (value === undefined) throw wrong(`missing argument to \`${word}'`)
  return (found) => test(found, value, host)
}

const isEmpty = (host: CommandHost, path: string, { kind, size }: FileStat): boolean =>
  kind === 'directory' ? namesIn(host, path).length === 0 : size === 0

function readAll(reading: Reading): Expression {
  const parts = [readPrimary(reading)]
  while (reading.words.length > 0 && !/^(-o|-or|\))$/.test(reading.words[0]!)) {
    if (/^(-a|-and)$/.test(reading.words[0]!)) reading.words.shift()
    parts.push(readPrimary(reading))
  }
  return (found, deeds) => parts.every((part) => part(found, deeds))
}

function readAny(reading: Reading): Expression {
  const parts = [readAll(reading)]
  while (/^(-o|-or)$/.test(reading.words[0] ?? '')) {
    reading.words.shift()
    parts.push(readAll(reading))
  }
  return (found, deeds) => parts.some((part) => part(found, deeds))
}

const quoted = (word: string): string => `'${word.replaceAll("'", "'\\''")}'`

/** Deletes children before their directory. */
const remove = (host: CommandHost, paths: readonly string[]): readonly string[] =>
  paths.toReversed().flatMap((path) => {
    const failed = host.files.remove(absolutePath(host.directory, path))
    return failed ? [`find: cannot delete '${path}': ${failed.failure}`] : []
  })

function search(host: CommandHost) {
  const args = host.argv.slice(1)
  const first = args.findIndex((arg) => /^([-!(]|-.*)/.test(arg))
  const paths = args.slice(0, first < 0 ? args.length : first)
  const reading: Reading = { words: first < 0 ? [] : args.slice(first), host, isActing: false }
  const expression = reading.words.length > 0 ? readAny(reading) : () => true
  if (reading.words.length > 0) throw wrong(`paths must precede expression: \`${reading.words[0]}'`)
  const deeds: Deeds = { printed: [], deleted: [], commands: [] }
  const missing: string[] = []
  for (const path of paths.length > 0 ? paths : ['.']) {
    const all = walk(host, path, 0)
    if (all.length === 0) missing.push(`find: ‘${path}’: No such file or directory`)
    for (const found of all) if (expression(found, deeds) && !reading.isActing) deeds.printed.push(found.path)
  }
  return { ...deeds, problems: [...missing, ...remove(host, deeds.deleted)] }
}

export const find: Command<number> = {
  about: 'Find files by -name, -type, -newer and others; -delete removes them, -exec runs a command on each.',
  run: (state, input, host) => {
    if (input.type === 'signal') return [0, { exit: 130 }]
    if (input.type === 'ended') return [0, { exit: state ?? 0 }]
    try {
      const { printed, commands, problems } = search(host)
      const [stdout, stderr, code] = [joinLines(printed), joinLines(problems), problems.length > 0 ? 1 : 0]
      const said = { ...(stdout && { stdout }), ...(stderr && { stderr }) }
      if (commands.length === 0) return [code, { ...said, exit: code }]
      const script = commands.map((words) => words.map(quoted).join(' ')).join('; ')
      return [code, { ...said, runs: { argv: ['sh', '-c', script] } }]
    } catch (thrown) {
      const { find: problem } = thrown as { readonly find?: string }
      if (problem === undefined) throw thrown
      return [1, { stderr: `find: ${problem}\n`, exit: 1 }]
    }
  },
}

/**
 * The `find` command: walks directory trees and evaluates an expression for each entry.
 *
 * Upstream: GNU findutils 4
 * Left out: -prune, -printf, -regex, ownership tests, times other than mtime.
 */
import { absolutePath, type Command, type CommandHost, type FileStat, isFileFailure, lstatKind } from '../command.ts'
import { matchesPattern } from '../pattern.ts'
import { joinLines } from './arguments.ts'

interface Entry {
  readonly path: string
  readonly depth: number
  readonly stat: FileStat
}

const ROOT: FileStat = { kind: 'directory', mode: 0o755, size: 0, modified: 0 }

const namesIn = ({ files }: CommandHost, path: string): readonly string[] => {
  const names = files.list(path)
  return isFileFailure(names) ? [] : names
}

function walk(host: CommandHost, path: string, depth: number): Entry[] {
  const absolute = absolutePath(host.directory, path)
  const stat = host.files.stat(absolute) ?? (absolute === '/' ? ROOT : undefined)
  if (!stat) return []
  const names = lstatKind(stat) === 'directory' ? namesIn(host, absolute) : []
  const below = names.flatMap((name) => walk(host, `${path === '/' ? '' : path}/${name}`, depth + 1))
  return [{ path, depth, stat }, ...below]
}

const nameOf = (path: string): string => path.replace(/\/+$/, '').replace(/^.*\//, '') || path

/** Compares with a numeric argument: `3` is exactly, `+3` more and `-3` less. */
function matchesCount(spec: string, value: number): boolean {
  const count = Math.abs(Number.parseInt(spec, 10))
  return spec.startsWith('+') ? value > count : spec.startsWith('-') ? value < count : value === count
}

const UNITS: Readonly<Record<string, number>> = { c: 1, k: 1024, M: 1024 ** 2, G: 1024 ** 3 }
const BLOCK = 512

const KINDS: Readonly<Record<string, string>> = { f: 'file', d: 'directory', l: 'link' }

const [MINUTE, DAY] = [60_000, 86_400_000]

/** Tests that take one argument. */
const TESTS: Readonly<Record<string, (entry: Entry, value: string, host: CommandHost) => boolean>> = {
  '-name': ({ path }, value) => matchesPattern(nameOf(path), value),
  '-iname': ({ path }, value) => matchesPattern(nameOf(path).toLowerCase(), value.toLowerCase()),
  '-path': ({ path }, value) => matchesPattern(path, value),
  '-type': ({ stat }, value) => KINDS[value] === lstatKind(stat),
  '-maxdepth': ({ depth }, value) => depth <= Number(value),
  '-mindepth': ({ depth }, value) => depth >= Number(value),
  '-mmin': ({ stat }, value, host) => matchesCount(value, Math.ceil((host.now() - stat.modified) / MINUTE)),
  '-mtime': ({ stat }, value, host) => matchesCount(value, Math.floor((host.now() - stat.modified) / DAY)),
  '-newer': ({ stat }, value, host) =>
    stat.modified > (host.files.stat(absolutePath(host.directory, value))?.modified ?? 0),
  '-size': ({ stat }, value) =>
    matchesCount(
      value,
      Math.ceil((stat.kind === 'directory' ? 8 * BLOCK : stat.size) / (UNITS[value.at(-1)!] ?? BLOCK)),
    ),
}

/** The actions collected during the walk. */
interface Actions {
  readonly printed: string[]
  readonly deleted: string[]
  readonly commands: string[][]
}

type Expression = (entry: Entry, actions: Actions) => boolean

/** Creates the error that the parser throws. */
const findError = (text: string): { readonly find: string } => ({ find: text })

interface Parser {
  readonly words: string[]
  readonly host: CommandHost
  /** Whether the expression has an action, which disables the implicit -print. */
  hasAction: boolean
}

function parseExec({ words }: Parser): Expression {
  const end = words.findIndex((token, at) => token === ';' || (token === '+' && words[at - 1] === '{}'))
  if (end < 0) throw findError("missing argument to `-exec'")
  const [command, last] = [words.splice(0, end), words.shift()]
  const batch: string[] = command.slice(0, -1)
  return ({ path }, { commands }) => {
    if (last === ';') commands.push(command.map((token) => token.replaceAll('{}', path)))
    else {
      if (!commands.includes(batch)) commands.push(batch)
      batch.push(path)
    }
    return true
  }
}

const collectInto =
  (list: keyof Pick<Actions, 'printed' | 'deleted'>): Expression =>
  ({ path }, actions) =>
    actions[list].push(path) > 0

function parsePrimary(parser: Parser): Expression {
  const { words, host } = parser
  const token = words.shift()
  if (token === undefined) throw findError('expected an expression')
  if (token === '!' || token === '-not') {
    const inner = parsePrimary(parser)
    return (entry, actions) => !inner(entry, actions)
  }
  if (token === '(') {
    const inner = parseOr(parser)
    if (words.shift() !== ')')
      throw findError("invalid expression; I was expecting to find a ')' somewhere but did not see one.")
    return inner
  }
  if (token === '-empty') return ({ path, stat }) => isEmpty(host, absolutePath(host.directory, path), stat)
  if (['-print', '-delete', '-exec'].includes(token)) {
    parser.hasAction = true
    return token === '-exec' ? parseExec(parser) : collectInto(token === '-print' ? 'printed' : 'deleted')
  }
  const test = TESTS[token]
  if (!test) throw findError(`unknown predicate \`${token}'`)
  const value = words.shift()
  if (value === undefined) throw findError(`missing argument to \`${token}'`)
  return (entry) => test(entry, value, host)
}

const isEmpty = (host: CommandHost, path: string, { kind, size }: FileStat): boolean =>
  kind === 'directory' ? namesIn(host, path).length === 0 : size === 0

function parseAnd(parser: Parser): Expression {
  const parts = [parsePrimary(parser)]
  while (parser.words.length > 0 && !/^(-o|-or|\))$/.test(parser.words[0]!)) {
    if (/^(-a|-and)$/.test(parser.words[0]!)) parser.words.shift()
    parts.push(parsePrimary(parser))
  }
  return (entry, actions) => parts.every((part) => part(entry, actions))
}

function parseOr(parser: Parser): Expression {
  const parts = [parseAnd(parser)]
  while (/^(-o|-or)$/.test(parser.words[0] ?? '')) {
    parser.words.shift()
    parts.push(parseAnd(parser))
  }
  return (entry, actions) => parts.some((part) => part(entry, actions))
}

const shellQuote = (token: string): string => `'${token.replaceAll("'", "'\\''")}'`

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
  const parser: Parser = { words: first < 0 ? [] : args.slice(first), host, hasAction: false }
  const expression = parser.words.length > 0 ? parseOr(parser) : () => true
  if (parser.words.length > 0) throw findError(`paths must precede expression: \`${parser.words[0]}'`)
  const actions: Actions = { printed: [], deleted: [], commands: [] }
  const missing: string[] = []
  for (const path of paths.length > 0 ? paths : ['.']) {
    const all = walk(host, path, 0)
    if (all.length === 0) missing.push(`find: ‘${path}’: No such file or directory`)
    for (const entry of all) if (expression(entry, actions) && !parser.hasAction) actions.printed.push(entry.path)
  }
  return { ...actions, problems: [...missing, ...remove(host, actions.deleted)] }
}

export const find: Command<number> = {
  description: 'Find files by -name, -type, -newer and others; -delete removes them, -exec runs a command on each.',
  run: (state, input, host) => {
    if (input.type === 'signal') return [0, { exit: 130 }]
    if (input.type === 'ended') return [0, { exit: state ?? 0 }]
    try {
      const { printed, commands, problems } = search(host)
      const [stdout, stderr, code] = [joinLines(printed), joinLines(problems), problems.length > 0 ? 1 : 0]
      const output = { ...(stdout && { stdout }), ...(stderr && { stderr }) }
      if (commands.length === 0) return [code, { ...output, exit: code }]
      const script = commands.map((words) => words.map(shellQuote).join(' ')).join('; ')
      return [code, { ...output, runs: { argv: ['sh', '-c', script] } }]
    } catch (thrown) {
      const { find: problem } = thrown as { readonly find?: string }
      if (problem === undefined) throw thrown
      return [1, { stderr: `find: ${problem}\n`, exit: 1 }]
    }
  },
}

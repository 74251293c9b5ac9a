/**
 * Writes the names of the real tools' options and subcommands: `node scripts/generate/tool-options.ts [TOOL…]` refreshes the
 * given tools, or all that it has written before. They and busybox must be on the PATH, and their manual pages in the folder that MANPATH names.
 */
import { spawnSync } from 'node:child_process'
import { globSync, readFileSync, writeFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import recorded from '../../engine/shell/options/real-names.generated.json' with { type: 'json' }
import { COMMAND_TREES, GO_MODULES, HIDDEN_SUBCOMMANDS, REAL_TOOLS, type RealTool } from './real-tools.ts'

interface Names {
  readonly options: Record<string, readonly string[]>
  readonly subcommands: Record<string, readonly string[]>
}

/** The headings of a manual page's entries, without roff's markup. */
function manualPage(name: string): string {
  const [path] = globSync(`${process.env.MANPATH ?? '/usr/share/man'}/man[18]/${name}{,_openbsd}.[18].gz`)
  if (!path) throw new Error(`the manual page of ${name} is not installed`)
  return gunzipSync(readFileSync(path))
    .toString()
    .replace(/^\.It Fl /gm, '-')
    .replace(/\\f[BIPR]|\\&|^\.[BI]R? /gm, '')
    .replaceAll('\\-', '-')
    .split('\n')
    .filter((line) => /^(\[!\] )?[-+]/.test(line))
    .join('\n')
}

/** Arguments are separated by spaces; a tab is a space inside an argument. */
function outputOf(line: string): string {
  const [program = '', ...args] = line.split(' ').map((word) => word.replaceAll('\t', ' '))
  if (program === 'man') return manualPage(args[0]!)
  const { stdout, stderr, error, status } = spawnSync(program, args, { encoding: 'utf8', input: '' })
  if (error || status === 127) throw new Error(`cannot run "${line}": ${error?.message ?? stderr}`)
  return stdout + stderr
}

const captures = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, name]) => name!)

const unique = (names: readonly string[]): string[] => [...new Set(names)].sort()

function optionsIn(help: string, hasWords = false): string[] {
  const text = help.replace(/\[no-?\]/g, '')
  const clusters = hasWords ? [] : captures(text, /\[-([A-Za-z\d#?]+)[\] ]/g).flatMap((group) => [...group])
  return [
    ...captures(text, /(?<![\w-])(--[A-Za-z\d](?:[\w.-]*[A-Za-z\d])?)/g),
    ...captures(text, hasWords ? /(?<![\w-])(-[A-Za-z\d][\w-]*)/g : /(?<![\w-])(-[A-Za-z\d#?:])(?![a-z\d-])/g),
    ...captures(text, /^ +(-n)[a-zH]+, /gm),
    ...clusters.map((letter) => `-${letter}`),
  ]
}

const APPLETS = outputOf('busybox --list').split('\n')

function addTool({ options, subcommands }: Names, name: string, tool: RealTool): void {
  const help = tool.help.map(outputOf).join('\n')
  const applet = APPLETS.includes(name) ? outputOf(`busybox ${name} --help`) : ''
  const queryOptions = name === 'dig' ? captures(help.replaceAll('[no]', ''), /(?<!\w)(\+[a-z][\w-]*)/g) : []
  options[name] = unique([...optionsIn(`${help}\n${applet}`, tool.hasWords), ...queryOptions, ...(tool.hidden ?? [])])
  if (tool.subcommands) subcommands[name] = unique(captures(help, tool.subcommands))
}

/** The subcommands that cobra offers for completion. */
function subcommandsOf(path: string): string[] {
  const [program, ...words] = path.split(' ')
  return captures(outputOf([program, '__complete', ...words, ''].join(' ')), /^([a-z][\w.-]*)\t(?!.* is a plugin )/gm)
}

/** Commands whose subcommands are not read one by one, and the subcommand that has their flags. */
const FLAGS_OF_CHILD: Readonly<Record<string, string>> = {
  'kubeadm certs renew': 'all',
  'kubeadm init phase': 'upload-certs',
}

/** Each command keeps only the options that the commands above it lack. */
function addTree(names: Names, path: string, inherited: readonly string[] = []): void {
  const help = outputOf(`${path} --help`)
  const parent = path.replace(/ \S+$/, '')
  const aliases = captures(help, /^Aliases:\n +(.*)/gm).flatMap((line) => line.split(', '))
  if (aliases.length > 0) names.subcommands[parent] = unique([...names.subcommands[parent]!, ...aliases])
  const flagHelp = path in FLAGS_OF_CHILD ? outputOf(`${path} ${FLAGS_OF_CHILD[path]} --help`) : help
  const flagLines = captures(flagHelp, /^\s+((?:-\w, )?--[\w.-]+)(?=[ =[\t])/gm).join('\n')
  const options = unique(optionsIn(flagLines)).filter((option) => !inherited.includes(option))
  if (options.length > 0) names.options[path] = options
  if (!/^(.*Commands.*|COMMANDS):$/m.test(help)) return
  const children = unique(subcommandsOf(path))
  if (children.length > 0) names.subcommands[path] = children
  if (path.endsWith(' phase') || path in FLAGS_OF_CHILD) return
  for (const child of children) if (child !== 'help') addTree(names, `${path} ${child}`, [...inherited, ...options])
}

/** Lists the flags and the subcommands of every level under the program's name. */
function addGoModule({ options, subcommands }: Names, name: string, module: string): void {
  const [folder] = captures(outputOf(`go mod download -json ${module}`), /"Dir": "(.*)"/g)
  const paths = globSync(`${folder}/**/*.go`).filter((path) => !path.endsWith('_test.go'))
  const source = paths.map((path) => readFileSync(path, 'utf8')).join('\n')
  const flags = [...source.matchAll(/Flags\(\)\.\w+\((?:[^"\n]*, )?"([\w-]+)"(?:, "(\w)")?/g)]
  options[name] = unique(['-h', ...flags.flatMap(([, long, short]) => [`--${long}`, ...(short ? [`-${short}`] : [])])])
  subcommands[name] = unique(['completion', 'help', ...captures(source, /\bUse: +"([a-z-]+)/g)])
}

/** Asks a server that listens only on a Unix socket of its own. `config|get` is a subcommand. */
function addRedis({ subcommands }: Names): void {
  const script =
    'cd "$(mktemp -d)"; redis-server --port 0 --unixsocket s --save "" > log & sleep 2; redis-cli -s s command list; kill $!; rm -r "$PWD"'
  const names = outputOf(`bash -c ${script.replaceAll(' ', '\t')}`)
  subcommands.redis = unique(captures(names, /^([\w-]+)$/gm))
  subcommands['redis config'] = unique(captures(names, /^config\|(\w+)$/gm))
}

/** The letters of the short options, then the other options; two leading hyphens are left out. */
function compact(options: readonly string[]): string {
  const letters = options.filter((option) => /^-.$/.test(option)).map((option) => option[1])
  const words = options.filter((option) => !/^-.$/.test(option)).map((option) => option.replace(/^--/, ''))
  return [letters.join(''), ...words].join(' ')
}

type Table = Readonly<Record<string, string>>

const toolOf = (command: string): string => command.split(' ')[0]!

const isChosen = (command: string): boolean => process.argv.length === 2 || process.argv.includes(toolOf(command))

function refresh(old: Table, entries: Names['options'], format: (names: readonly string[]) => string): Table {
  const commands = unique([...Object.keys(old).filter((command) => !isChosen(command)), ...Object.keys(entries)])
  return Object.fromEntries(
    commands.map((command) => [command, entries[command] ? format(entries[command]) : old[command]!]),
  )
}

function write(path: string, { options, subcommands }: Names): void {
  const url = new URL(`../../${path}`, import.meta.url)
  const old = JSON.parse(readFileSync(url, 'utf8')) as Record<keyof Names, Table>
  const tables = {
    options: refresh(old.options, options, compact),
    subcommands: refresh(old.subcommands, subcommands, (names) => names.join(' ')),
  }
  writeFileSync(url, `${JSON.stringify(tables, null, 1)}\n`)
}

const chosen = <Value>(table: Readonly<Record<string, Value>>): [string, Value][] =>
  Object.entries(table).filter(([name]) => isChosen(name))

const CONTAINER_ENGINES = ['docker', 'podman']

const ASKED_OTHERWISE = new Set(
  [...Object.keys({ ...REAL_TOOLS, ...GO_MODULES }), ...COMMAND_TREES, ...CONTAINER_ENGINES, 'redis', 'kubectl'].map(
    toolOf,
  ),
)

const withLongHelp = unique([...Object.keys(recorded.options).map(toolOf), ...process.argv.slice(2)]).filter(
  (name) => isChosen(name) && !ASKED_OTHERWISE.has(name),
)

const tools: Names = { options: {}, subcommands: {} }
for (const name of withLongHelp) addTool(tools, name, { help: [`${name} --help`] })
for (const [name, tool] of chosen(REAL_TOOLS)) addTool(tools, name, tool)
for (const [name, module] of chosen(GO_MODULES)) addGoModule(tools, name, module)
for (const name of COMMAND_TREES.filter(isChosen)) addTree(tools, name)
for (const name of CONTAINER_ENGINES.filter(isChosen)) tools.subcommands[name] = unique(subcommandsOf(name))
for (const [name, hidden] of chosen(HIDDEN_SUBCOMMANDS))
  tools.subcommands[name] = unique([...tools.subcommands[name]!, ...hidden])
if (isChosen('redis')) addRedis(tools)
write('engine/shell/options/real-names.generated.json', tools)

// kubectl declares every flag itself, so only a test needs its names.
const kubectl: Names = { options: {}, subcommands: {} }
if (isChosen('kubectl')) addTree(kubectl, 'kubectl')
write('tests/data/kubectl-names.generated.json', kubectl)

/**
 * Parser for the Corefile, which configures the zones and plugins of CoreDNS.
 *
 * Upstream: coredns/coredns, Corefile syntax
 * Left out: snippets, imports and environment variables. Plugins outside a cluster's standard Corefile are reported by
 * `unknownPlugins` and otherwise ignored.
 */
export interface Directive {
  readonly name: string
  readonly arguments: readonly string[]
  readonly block: readonly Directive[]
}

export interface ServerBlock {
  /** `cluster.local`, or `.` for everything else. */
  readonly zones: readonly string[]
  readonly port: number
  readonly plugins: readonly Directive[]
}

/** Splits a line into tokens and drops its comment. */
const tokenize = (line: string): readonly string[] =>
  line
    .replace(/(^|\s)#.*/, '')
    .split(/\s+/)
    .filter(Boolean)

interface Cursor {
  readonly lines: readonly (readonly string[])[]
  at: number
}

function readBlock(cursor: Cursor): Directive[] {
  const directives: Directive[] = []
  while (cursor.at < cursor.lines.length) {
    const tokens = cursor.lines[cursor.at++]!
    if (tokens[0] === '}') return directives
    const opens = tokens.at(-1) === '{'
    const [name, ...rest] = opens ? tokens.slice(0, -1) : tokens
    directives.push({ name: name!, arguments: rest, block: opens ? readBlock(cursor) : [] })
  }
  return directives
}

const ZONE = /^(?:dns:\/\/)?(.*?)(?::(\d+))?$/

function serverBlock({ name, arguments: more, block }: Directive): ServerBlock {
  const keys = [name, ...more].map((key) => ZONE.exec(key.replace(/,$/, ''))!)
  return { zones: keys.map(([, zone]) => zone || '.'), port: Number(keys[0]![2] ?? 53), plugins: block }
}

export function parseCorefile(text: string): readonly ServerBlock[] {
  const lines = text
    .split('\n')
    .map(tokenize)
    .filter((tokens) => tokens.length > 0)
  return readBlock({ lines, at: 0 }).map(serverBlock)
}

/** Plugins that do not affect responses. */
const PASSIVE_PLUGINS = [
  'errors',
  'log',
  'health',
  'ready',
  'prometheus',
  'loop',
  'reload',
  'cancel',
  'bufsize',
  'debug',
  'pprof',
]

const SIMULATED_PLUGINS = ['kubernetes', 'forward', 'cache', 'loadbalance']

/** Lists the plugins that are not simulated, so that the caller can warn about them. */
export const unknownPlugins = (blocks: readonly ServerBlock[]): readonly string[] => [
  ...new Set(
    blocks
      .flatMap(({ plugins }) => plugins.map(({ name }) => name))
      .filter((name) => !PASSIVE_PLUGINS.includes(name) && !SIMULATED_PLUGINS.includes(name)),
  ),
]

export const pluginOf = ({ plugins }: ServerBlock, name: string): Directive | undefined =>
  plugins.find((plugin) => plugin.name === name)

export const optionOf = ({ block }: Directive, name: string): readonly string[] | undefined =>
  block.find((directive) => directive.name === name)?.arguments

/**
 * A ZooKeeper ensemble that replicates writes as long as it has a quorum. Members find each other through a headless
 * Service and catch up from their peers.
 *
 * Upstream: kubernetes-zookeeper 1.0, ZooKeeper 3.4.10
 * Left out: leader election (the member that receives a request coordinates it), watches, sessions, sequential and
 * ephemeral znodes, ACLs. Data is stored as JSON.
 */
import type { Finished } from '../shell/command.ts'
import { dateText } from '../shell/commands/time.ts'
import type { HttpRequest } from '../std/http.ts'
import type { Millis } from '../std/time.ts'
import { ancestors, isProblem } from './file-tree.ts'
import { isFetchFailure, type Program, type ProgramHost, type ProgramOutput, type SignalName } from './program.ts'
import { plain } from './web-server.ts'

interface Entry {
  readonly data: string
  readonly created: number
  readonly createdAt: Millis
  readonly changed: number
  readonly changedAt: Millis
  readonly version: number
}

interface Stored {
  /** The zxid of the last transaction. */
  readonly last: number
  readonly entries: Readonly<Record<string, Entry>>
}

interface Settings {
  readonly dataDirectory: string
  readonly clientPort: number
  readonly serverPort: number
  /** The names of the other members. */
  readonly others: readonly string[]
}

const FIRST_CHANGE = 0x100000001

const ROOT: Entry = { data: '', created: 0, createdAt: 0, changed: 0, changedAt: 0, version: 0 }

const NOTHING: Stored = { last: FIRST_CHANGE, entries: { '/zookeeper': ROOT } }

function write(host: ProgramHost, path: string, text: string): void {
  const files = host.files()
  for (const directory of ancestors(path).slice(0, -1)) if (!files.stat(directory)) files.makeDirectory(directory)
  files.write(path, text)
}

const logPath = ({ dataDirectory }: Settings): string => `${dataDirectory}/version-2/log.${FIRST_CHANGE.toString(16)}`

function stored(host: ProgramHost, settings: Settings): Stored {
  const text = host.files().read(logPath(settings))
  return isProblem(text) || text === '' ? NOTHING : (JSON.parse(text) as Stored)
}

const keep = (host: ProgramHost, settings: Settings, now: Stored): void =>
  write(host, logPath(settings), JSON.stringify(now))

const asked = (path: string, body = ''): HttpRequest => ({
  method: 'POST',
  path,
  headers: [],
  body,
  remote: '127.0.0.1:50000',
  local: '',
})

/** Fetches a peer's data. Returns undefined if it is unreachable. */
function storedAt(host: ProgramHost, { serverPort }: Settings, member: string): Stored | undefined {
  const answer = host.fetch(member, serverPort, asked('/stored'))
  return isFetchFailure(answer) || answer.code !== 200 ? undefined : (JSON.parse(answer.body) as Stored)
}

interface Ensemble {
  readonly latest: Stored
  readonly reached: readonly string[]
  readonly hasMajority: boolean
}

function ensembleOf(host: ProgramHost, settings: Settings): Ensemble {
  let latest = stored(host, settings)
  const reached = settings.others.filter((member) => {
    const there = storedAt(host, settings, member)
    if (there && there.last > latest.last) latest = there
    return there !== undefined
  })
  return { latest, reached, hasMajority: 2 * (reached.length + 1) > settings.others.length + 1 }
}

interface Said {
  readonly text: string
  readonly next?: Stored
}

const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/'

const childrenOf = ({ entries }: Stored, path: string): readonly string[] =>
  Object.keys(entries).filter((other) => other !== path && parentOf(other) === path)

const timeText = (at: Millis): string => dateText(at, '%a %b %d %T UTC %Y')

const numberText = (change: number): string => `0x${change.toString(16)}`

function statText(now: Stored, path: string, { created, createdAt, changed, changedAt, version, data }: Entry): string {
  const children = childrenOf(now, path)
  const last = Math.max(created, ...children.map((child) => now.entries[child]!.created))
  return `cZxid = ${numberText(created)}
ctime = ${timeText(createdAt)}
mZxid = ${numberText(changed)}
mtime = ${timeText(changedAt)}
pZxid = ${numberText(last)}
cversion = ${children.length}
dataVersion = ${version}
aclVersion = 0
ephemeralOwner = 0x0
dataLength = ${data.length}
numChildren = ${children.length}
`
}

type Verb = (now: Stored, path: string, data: string, at: Millis) => Said

const missing = (path: string): Said => ({ text: `Node does not exist: ${path}\n` })

const withEntry = ({ entries }: Stored, last: number, path: string, entry: Entry): Stored => ({
  last,
  entries: { ...entries, [path]: entry },
})

const VERBS: Readonly<Record<string, Verb>> = {
  create: (now, path, data, at) => {
    if (now.entries[path]) return { text: `Node already exists: ${path}\n` }
    if (parentOf(path) !== '/' && !now.entries[parentOf(path)]) return missing(path)
    const last = now.last + 1
    const entry = { data, created: last, createdAt: at, changed: last, changedAt: at, version: 0 }
    return { text: `Created ${path}\n`, next: withEntry(now, last, path, entry) }
  },
  set: (now, path, data, at) => {
    const old = now.entries[path]
    if (!old) return missing(path)
    const last = now.last + 1
    const entry = { ...old, data, changed: last, changedAt: at, version: old.version + 1 }
    const next = withEntry(now, last, path, entry)
    return { text: statText(next, path, entry), next }
  },
  get: (now, path) => {
    const entry = now.entries[path]
    return entry ? { text: `${entry.data}\n${statText(now, path, entry)}` } : missing(path)
  },
  ls: (now, path) => {
    if (path !== '/' && !now.entries[path]) return missing(path)
    const names = childrenOf(now, path).map((child) => child.slice(child.lastIndexOf('/') + 1))
    return { text: `[${names.toReversed().join(', ')}]\n` }
  },
  delete: (now, path) => {
    if (!now.entries[path]) return missing(path)
    if (childrenOf(now, path).length > 0) return { text: `Node not empty: ${path}\n` }
    const { [path]: _gone, ...entries } = now.entries
    return { text: '', next: { last: now.last + 1, entries } }
  },
}

/** Reads and writes both require a quorum. */
function obey(host: ProgramHost, settings: Settings, [verb = '', path = '/', ...words]: readonly string[]): string {
  const { latest, reached, hasMajority } = ensembleOf(host, settings)
  if (!hasMajority) return `KeeperErrorCode = ConnectionLoss for ${path}\n`
  const { text, next } = VERBS[verb]!(latest, path, words.join(' '), host.now())
  if (!next) return text
  keep(host, settings, next)
  for (const member of reached) host.fetch(member, settings.serverPort, asked('/keep', JSON.stringify(next)))
  return text
}

const option = (argv: readonly string[], name: string, otherwise: string): string =>
  argv.find((word) => word.startsWith(`--${name}=`))?.slice(name.length + 3) ?? otherwise

const configuration = (
  argv: readonly string[],
  members: readonly string[],
): string => `#This file was autogenerated DO NOT EDIT
clientPort=${option(argv, 'client_port', '2181')}
dataDir=${option(argv, 'data_dir', '/var/lib/zookeeper/data')}
dataLogDir=${option(argv, 'data_log_dir', '/var/lib/zookeeper/log')}
tickTime=${option(argv, 'tick_time', '2000')}
initLimit=${option(argv, 'init_limit', '10')}
syncLimit=${option(argv, 'sync_limit', '5')}
maxClientCnxns=${option(argv, 'max_client_cnxns', '60')}
minSessionTimeout=${option(argv, 'min_session_timeout', '4000')}
maxSessionTimeout=${option(argv, 'max_session_timeout', '40000')}
autopurge.snapRetainCount=${option(argv, 'snap_retain_count', '3')}
autopurge.purgeInteval=${option(argv, 'purge_interval', '0')}
${members.map((member, at) => `server.${at + 1}=${member}:2888:3888\n`).join('')}`

const LOGGING = `zookeeper.root.logger=CONSOLE
zookeeper.console.threshold=INFO
log4j.rootLogger=\${zookeeper.root.logger}
log4j.appender.CONSOLE=org.apache.log4j.ConsoleAppender
log4j.appender.CONSOLE.Threshold=\${zookeeper.console.threshold}
log4j.appender.CONSOLE.layout=org.apache.log4j.PatternLayout
log4j.appender.CONSOLE.layout.ConversionPattern=%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n
`

/** Splits the Pod's FQDN, `zk-0.zk-hs.default.svc.cluster.local`, into the hostname and the rest. */
function namesOf(host: ProgramHost): readonly [name: string, domain: string] {
  const hosts = host.files().read('/etc/hosts')
  const words = isProblem(hosts) ? [] : hosts.split(/\s+/)
  const full = words.find((word) => word.startsWith(`${host.hostname}.`)) ?? host.hostname
  return [host.hostname, full.slice(host.hostname.length)]
}

function begin(host: ProgramHost): readonly [Settings | undefined, ProgramOutput] {
  const [name, domain] = namesOf(host)
  const [, set, ordinal] = /^(.*)-(\d+)$/.exec(name) ?? []
  if (set === undefined) return [undefined, { stdout: `Failed to parse name and ordinal of Pod\n`, exit: 1 }]
  const { argv } = host
  const members = Array.from({ length: Number(option(argv, 'servers', '1')) }, (_, at) => `${set}-${at}${domain}`)
  const id = Number(ordinal) + 1
  const settings: Settings = {
    dataDirectory: option(argv, 'data_dir', '/var/lib/zookeeper/data'),
    clientPort: Number(option(argv, 'client_port', '2181')),
    serverPort: Number(option(argv, 'server_port', '2888')),
    others: members.filter((_member, at) => at !== Number(ordinal)),
  }
  const directory = option(argv, 'conf_dir', '/opt/zookeeper/conf')
  write(host, `${directory}/zoo.cfg`, configuration(argv, members.length > 1 ? members : []))
  write(host, `${directory}/log4j.properties`, LOGGING)
  write(host, `${settings.dataDirectory}/myid`, `${id}\n`)
  keep(host, settings, ensembleOf(host, settings).latest)
  const when = dateText(host.now(), '%F %T,000')
  const line = (where: string, text: string) => `${when} [myid:${id}] - INFO  [${where}] - ${text}\n`
  const stdout =
    line('main:QuorumPeerConfig@134', `Reading configuration from: ${directory}/zoo.cfg`) +
    line('main:NIOServerCnxnFactory@89', `binding to port 0.0.0.0/0.0.0.0:${settings.clientPort}`)
  const election = Number(option(argv, 'election_port', '3888'))
  return [settings, { stdout, listens: [settings.clientPort, settings.serverPort, election] }]
}

function answer(host: ProgramHost, settings: Settings, { path, body }: HttpRequest): string {
  if (path === '/do') return obey(host, settings, JSON.parse(body) as readonly string[])
  if (path === '/keep') keep(host, settings, JSON.parse(body) as Stored)
  return JSON.stringify(stored(host, settings))
}

const ENDS: Partial<Readonly<Record<SignalName, number>>> = { SIGTERM: 143, SIGINT: 130 }

export const zookeeper: Program<Settings | undefined> = {
  run: (settings, input, host) => {
    if (input.type === 'start' || !settings) return begin(host)
    if (input.type === 'signal') return [settings, { exit: ENDS[input.signal] ?? 137 }]
    if (input.type !== 'http') return [settings, {}]
    return [settings, { response: plain(answer(host, settings, input.request)) }]
  },
}

const GREETING = `Connecting to localhost:2181

WATCHER::

WatchedEvent state:SyncConnected type:None path:null
`

const USAGE = `ZooKeeper -server host:port cmd args\n${Object.keys(VERBS)
  .map((verb) => `\t${verb} path\n`)
  .join('')}`

function commandLine(host: ProgramHost): Finished {
  const words = host.argv.slice(host.argv[1] === '-server' ? 3 : 1)
  if (!Object.hasOwn(VERBS, words[0] ?? '')) return { out: GREETING + USAGE, code: 1 }
  const said = host.fetch('127.0.0.1', 2181, asked('/do', JSON.stringify(words)))
  if (isFetchFailure(said)) return { out: 'Connecting to localhost:2181\nConnection refused\n', code: 1 }
  return { out: GREETING + said.body }
}

const once = (run: (host: ProgramHost) => Finished): Program<null> => ({
  run: (_state, input, host) => {
    if (input.type !== 'start') return [null, {}]
    const { out = '', code = 0 } = run(host)
    return [null, { ...(out && { stdout: out }), exit: code }]
  },
})

export const ZOOKEEPER = {
  zookeeper,
  'zookeeper-cli': once(commandLine),
  'zookeeper-ready': once((host) => ({ code: host.isListening(Number(host.argv[1] ?? 2181)) ? 0 : 1 })),
} as const

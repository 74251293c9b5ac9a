/**
 * A ZooKeeper ensemble that replicates writes as long as it has a quorum. Members find each other through a headless
 * Service and catch up from their peers.
 *
 * Upstream: kubernetes-zookeeper 1.0, ZooKeeper 3.4.10
 * Left out: leader election (the member that receives a request coordinates it), watches, sessions, sequential and
 * ephemeral znodes, ACLs. Data is stored as JSON.
 */

import type { CommandResult as Finished } from '../shell/command.ts'
import { strftime } from '../shell/commands/strftime.ts'
import { expectObject, tryObject } from '../std/foreign-data.ts'
import type { HttpRequest } from '../std/http.ts'
import { getOwn } from '../std/own.ts'
import { isWithin } from '../std/paths.ts'
import type { Millis } from '../std/time.ts'
import { makeDirectories } from './entrypoint.ts'
import { ancestors, isFileError } from './file-tree.ts'
import { isFetchFailure, type Program, type ProgramHost, type ProgramOutput, type SignalName } from './program.ts'
import { isProbe, textResponse } from './web-server.ts'

interface Znode {
  readonly data: string
  readonly created: number
  readonly createdAt: Millis
  readonly changed: number
  readonly changedAt: Millis
  readonly version: number
}

interface DataTree {
  /** The zxid of the last transaction. */
  readonly last: number
  readonly entries: Readonly<Record<string, Znode>>
}

interface Settings {
  readonly dataDirectory: string
  readonly clientPort: number
  readonly serverPort: number
  /** The names of the other members. */
  readonly others: readonly string[]
}

const FIRST_ZXID = 0x100000001

const ROOT: Znode = { data: '', created: 0, createdAt: 0, changed: 0, changedAt: 0, version: 0 }

const INITIAL_TREE: DataTree = { last: FIRST_ZXID, entries: { '/zookeeper': ROOT } }

function write(host: ProgramHost, path: string, text: string): void {
  const files = host.files()
  for (const directory of ancestors(path).slice(0, -1)) if (!files.stat(directory)) files.makeDirectory(directory)
  files.write(path, text)
}

const logPath = ({ dataDirectory }: Settings): string => `${dataDirectory}/version-2/log.${FIRST_ZXID.toString(16)}`

function loadTree(host: ProgramHost, settings: Settings): DataTree {
  const text = host.files().read(logPath(settings))
  return isFileError(text) || text === ''
    ? INITIAL_TREE
    : expectObject<DataTree>(text, `the transaction log ${logPath(settings)} is corrupt`, 'entries')
}

const saveTree = (host: ProgramHost, settings: Settings, tree: DataTree): void =>
  write(host, logPath(settings), JSON.stringify(tree))

const peerRequest = (path: string, body = ''): HttpRequest => ({
  method: 'POST',
  path,
  headers: [],
  body,
  remote: '127.0.0.1:50000',
  local: '',
})

/** Fetches a peer's data. Returns undefined if it is unreachable. */
function fetchTree(host: ProgramHost, { serverPort }: Settings, member: string): DataTree | undefined {
  const answer = host.fetch(member, serverPort, peerRequest('/stored'))
  return isFetchFailure(answer) || answer.code !== 200 ? undefined : tryObject<DataTree>(answer.body, 'entries')
}

interface Ensemble {
  readonly latest: DataTree
  readonly reached: readonly string[]
  readonly hasMajority: boolean
}

function ensembleOf(host: ProgramHost, settings: Settings): Ensemble {
  let latest = loadTree(host, settings)
  const reached = settings.others.filter((member) => {
    const peerTree = fetchTree(host, settings, member)
    if (peerTree && peerTree.last > latest.last) latest = peerTree
    return peerTree !== undefined
  })
  return { latest, reached, hasMajority: 2 * (reached.length + 1) > settings.others.length + 1 }
}

interface CommandResult {
  readonly text: string
  readonly next?: DataTree
}

const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/'

const childrenOf = ({ entries }: DataTree, path: string): readonly string[] =>
  Object.keys(entries).filter((other) => other !== path && parentOf(other) === path)

const formatTime = (at: Millis): string => strftime(at, '%a %b %d %T UTC %Y')

const formatZxid = (change: number): string => `0x${change.toString(16)}`

function formatStat(
  tree: DataTree,
  path: string,
  { created, createdAt, changed, changedAt, version, data }: Znode,
): string {
  const children = childrenOf(tree, path)
  const last = Math.max(created, ...children.map((child) => tree.entries[child]!.created))
  return `cZxid = ${formatZxid(created)}
ctime = ${formatTime(createdAt)}
mZxid = ${formatZxid(changed)}
mtime = ${formatTime(changedAt)}
pZxid = ${formatZxid(last)}
cversion = ${children.length}
dataVersion = ${version}
aclVersion = 0
ephemeralOwner = 0x0
dataLength = ${data.length}
numChildren = ${children.length}
`
}

type ZkCommand = (tree: DataTree, path: string, data: string, at: Millis) => CommandResult

const noNode = (path: string): CommandResult => ({ text: `Node does not exist: ${path}\n` })

const withEntry = ({ entries }: DataTree, last: number, path: string, entry: Znode): DataTree => ({
  last,
  entries: { ...entries, [path]: entry },
})

const COMMANDS: Readonly<Record<string, ZkCommand>> = {
  create: (tree, path, data, at) => {
    if (getOwn(tree.entries, path)) return { text: `Node already exists: ${path}\n` }
    if (parentOf(path) !== '/' && !getOwn(tree.entries, parentOf(path))) return noNode(path)
    const last = tree.last + 1
    const entry = { data, created: last, createdAt: at, changed: last, changedAt: at, version: 0 }
    return { text: `Created ${path}\n`, next: withEntry(tree, last, path, entry) }
  },
  set: (tree, path, data, at) => {
    const old = getOwn(tree.entries, path)
    if (!old) return noNode(path)
    const last = tree.last + 1
    const entry = { ...old, data, changed: last, changedAt: at, version: old.version + 1 }
    const next = withEntry(tree, last, path, entry)
    return { text: formatStat(next, path, entry), next }
  },
  get: (tree, path) => {
    const entry = getOwn(tree.entries, path)
    return entry ? { text: `${entry.data}\n${formatStat(tree, path, entry)}` } : noNode(path)
  },
  ls: (tree, path) => {
    if (path !== '/' && !getOwn(tree.entries, path)) return noNode(path)
    const names = childrenOf(tree, path).map((child) => child.slice(child.lastIndexOf('/') + 1))
    return { text: `[${names.toReversed().join(', ')}]\n` }
  },
  delete: (tree, path) => {
    if (!getOwn(tree.entries, path)) return noNode(path)
    if (childrenOf(tree, path).length > 0) return { text: `Node not empty: ${path}\n` }
    const { [path]: _gone, ...entries } = tree.entries
    return { text: '', next: { last: tree.last + 1, entries } }
  },
}

/** Reads and writes both require a quorum. */
function executeCommand(
  host: ProgramHost,
  settings: Settings,
  [verb = '', path = '/', ...words]: readonly string[],
): string {
  const { latest, reached, hasMajority } = ensembleOf(host, settings)
  if (!hasMajority) return `KeeperErrorCode = ConnectionLoss for ${path}\n`
  const { text, next } = COMMANDS[verb]!(latest, path, words.join(' '), host.now())
  if (!next) return text
  saveTree(host, settings, next)
  for (const member of reached) host.fetch(member, settings.serverPort, peerRequest('/keep', JSON.stringify(next)))
  return text
}

const option = (argv: readonly string[], name: string, fallback: string): string =>
  argv.find((word) => word.startsWith(`--${name}=`))?.slice(name.length + 3) ?? fallback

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
  const words = isFileError(hosts) ? [] : hosts.split(/\s+/)
  const full = words.find((word) => word.startsWith(`${host.hostname}.`)) ?? host.hostname
  return [host.hostname, full.slice(host.hostname.length)]
}

function start(host: ProgramHost): readonly [Settings | undefined, ProgramOutput] {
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
  const denied = makeDirectories(host.files(), settings.dataDirectory)
  if (denied && host.files().mounts.some(({ at }) => at !== '' && isWithin(settings.dataDirectory, at)))
    return [undefined, { stderr: denied, exit: 1 }]
  write(host, `${settings.dataDirectory}/myid`, `${id}\n`)
  saveTree(host, settings, ensembleOf(host, settings).latest)
  const when = strftime(host.now(), '%F %T,000')
  const line = (where: string, text: string) => `${when} [myid:${id}] - INFO  [${where}] - ${text}\n`
  const stdout =
    line('main:QuorumPeerConfig@134', `Reading configuration from: ${directory}/zoo.cfg`) +
    line('main:NIOServerCnxnFactory@89', `binding to port 0.0.0.0/0.0.0.0:${settings.clientPort}`)
  const election = Number(option(argv, 'election_port', '3888'))
  return [settings, { stdout, listens: [settings.clientPort, settings.serverPort, election] }]
}

function answer(host: ProgramHost, settings: Settings, { path, body }: HttpRequest): string {
  if (path === '/do') return executeCommand(host, settings, JSON.parse(body) as readonly string[])
  if (path === '/keep') saveTree(host, settings, JSON.parse(body) as DataTree)
  return JSON.stringify(loadTree(host, settings))
}

const EXIT_CODES: Partial<Readonly<Record<SignalName, number>>> = { SIGTERM: 143, SIGINT: 130 }

export const zookeeper: Program<Settings | undefined> = {
  run: (settings, input, host) => {
    if (input.type === 'start' || !settings) return start(host)
    if (input.type === 'signal') return [settings, { exit: EXIT_CODES[input.signal] ?? 137 }]
    if (input.type !== 'http' || isProbe(input.request)) return [settings, {}]
    return [settings, { response: textResponse(answer(host, settings, input.request)) }]
  },
}

const GREETING = `Connecting to localhost:2181

WATCHER::

WatchedEvent state:SyncConnected type:None path:null
`

const USAGE = `ZooKeeper -server host:port cmd args\n${Object.keys(COMMANDS)
  .map((verb) => `\t${verb} path\n`)
  .join('')}`

function runCli(host: ProgramHost): Finished {
  const words = host.argv.slice(host.argv[1] === '-server' ? 3 : 1)
  if (!Object.hasOwn(COMMANDS, words[0] ?? '')) return { out: GREETING + USAGE, code: 1 }
  const response = host.fetch('127.0.0.1', 2181, peerRequest('/do', JSON.stringify(words)))
  if (isFetchFailure(response)) return { out: 'Connecting to localhost:2181\nConnection refused\n', code: 1 }
  return { out: GREETING + response.body }
}

const oneShot = (run: (host: ProgramHost) => Finished): Program<null> => ({
  run: (_state, input, host) => {
    if (input.type !== 'start') return [null, {}]
    const { out = '', code = 0 } = run(host)
    return [null, { ...(out && { stdout: out }), exit: code }]
  },
})

export const ZOOKEEPER = {
  zookeeper,
  'zookeeper-cli': oneShot(runCli),
  'zookeeper-ready': oneShot((host) => ({ code: host.isListening(Number(host.argv[1] ?? 2181)) ? 0 : 1 })),
} as const

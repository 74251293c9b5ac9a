/**
 * etcdctl, which talks to etcd directly and bypasses the API server: `kubectl exec -n kube-system etcd-control-plane --
 * etcdctl …`
 *
 * Upstream: go.etcd.io/etcd, etcdctl/ctlv3/command (output of v3.6)
 * Left out: leases, locks, elections, transactions, watches, users and roles; `-w protobuf`.
 */
import { base64OfText, textOfBase64 } from '../../std/base64.ts'
import { type Millis, microTimestamp } from '../../std/time.ts'
import type { Program, ProgramHost } from '../program.ts'
import { ask, type Body, type Call, endpointsOf, type Failure, isFailure } from './client.ts'
import { type Line, readLine } from './line.ts'
import { box, listed, sizeText } from './print.ts'

export interface Said {
  readonly out?: string
  readonly err?: string
  readonly exit?: number
  readonly after?: Millis
}

type Run = (line: Line, host: ProgramHost, words: readonly string[]) => Said

/** etcdctl's ExitBadArgs. */
const BAD_ARGUMENTS = 128

const misused = (text: string): Said => ({ err: `Error: ${text}\n`, exit: BAD_ARGUMENTS })

const failed = ({ failure, log = '', after, exit = 1 }: Failure): Said => ({
  err: `${log}Error: ${failure}\n`,
  exit,
  ...(after && { after }),
})

/** Tries the endpoints in order and returns the first response. */
function answerOf(line: Line, host: ProgramHost, call: Call): Body | Failure {
  const answers = endpointsOf(line, host).map((endpoint) => () => ask(line, host, endpoint, call))
  let last: Body | Failure = { failure: 'no endpoint' }
  for (const answer of answers) {
    last = answer()
    if (!isFailure(last) || !last.after) return last
  }
  return last
}

const inHex = (decimal: unknown): string => BigInt(String(decimal)).toString(16)

/** 64-bit integers are strings on the wire but are printed as numbers. */
const NUMBER = /"((?!key|value)\w+)":"(\d+)"/g

const jsonOf = (answer: Body): string => `${JSON.stringify(answer).replaceAll(NUMBER, '"$1":$2')}\n`

interface Member {
  readonly ID: string
  readonly name: string
  readonly peerURLs: readonly string[]
  readonly clientURLs: readonly string[]
  readonly isLearner?: boolean
}

const MEMBERS: Call = { path: '/v3/cluster/member/list', method: 'Cluster/MemberList' }

const printed = (line: Line, titles: readonly string[], rows: readonly (readonly string[])[]): string =>
  line.values['write-out'] === 'table' ? box(titles, rows) : listed(rows)

const listMembers: Run = (line, host) => {
  const answer = answerOf(line, host, MEMBERS)
  if (isFailure(answer)) return failed(answer)
  if (line.values['write-out'] === 'json') return { out: jsonOf(answer) }
  const rows = (answer.members as readonly Member[]).map(({ ID, name, peerURLs, clientURLs, isLearner = false }) => [
    inHex(ID),
    'started',
    name,
    peerURLs.join(','),
    clientURLs.join(','),
    String(isLearner),
  ])
  return { out: printed(line, ['ID', 'STATUS', 'NAME', 'PEER ADDRS', 'CLIENT ADDRS', 'IS LEARNER'], rows) }
}

const HEX = /^[0-9a-f]+$/i

/** Builds a subcommand that acts on one member by ID. */
const changing =
  (what: 'Remove' | 'Promote', told: string): Run =>
  (line, host, [id = '']) => {
    if (id === '') return misused('member ID is not provided')
    if (!HEX.test(id))
      return misused(
        `bad member ID arg (strconv.ParseUint: parsing ${JSON.stringify(id)}: invalid syntax), expecting ID in Hex`,
      )
    const call = { path: `/v3/cluster/member/${what.toLowerCase()}`, method: `Cluster/Member${what}` }
    const answer = answerOf(line, host, { ...call, body: { ID: BigInt(`0x${id}`).toString() } })
    return isFailure(answer)
      ? failed(answer)
      : { out: `Member ${id.padStart(16)} ${told} cluster ${clusterOf(answer)}\n` }
  }

const clusterOf = (answer: Body): string => inHex((answer.header as Body).cluster_id).padStart(16)

/** Adds a member and prints the environment variables to start it with. */
const addMember: Run = (line, host, [name]) => {
  const urls = line.values['peer-urls']
  if (name === undefined) return misused('member name not provided')
  if (!urls) return misused('member peer urls not provided')
  const isLearner = line.switches.has('learner')
  const body = { peerURLs: urls.split(','), isLearner }
  const answer = answerOf(line, host, { path: '/v3/cluster/member/add', method: 'Cluster/MemberAdd', body })
  if (isFailure(answer)) return failed(answer)
  const { ID } = answer.member as Member
  const everyone = (answer.members as readonly Member[]).map(
    (member) => `${member.ID === ID ? name : member.name}=${member.peerURLs.join(',')}`,
  )
  const added = `Member ${inHex(ID).padStart(16)} added${isLearner ? ' as learner ' : ' '}to cluster ${clusterOf(answer)}`
  const settings = `ETCD_NAME="${name}"\nETCD_INITIAL_CLUSTER="${everyone.join(',')}"\nETCD_INITIAL_ADVERTISE_PEER_URLS="${urls}"`
  return { out: `${added}\n\n${settings}\nETCD_INITIAL_CLUSTER_STATE="existing"\n` }
}

/** The `--endpoints`, or with `--cluster` the client URLs of all members. */
function placesOf(line: Line, host: ProgramHost): readonly string[] | Failure {
  if (!line.switches.has('cluster')) return endpointsOf(line, host)
  const answer = answerOf(line, host, MEMBERS)
  return isFailure(answer) ? answer : (answer.members as readonly Member[]).flatMap(({ clientURLs }) => clientURLs)
}

const STATUS = `ENDPOINT,ID,VERSION,STORAGE VERSION,DB SIZE,IN USE,PERCENTAGE NOT IN USE,QUOTA,IS LEADER,IS LEARNER,RAFT TERM,RAFT INDEX,RAFT APPLIED INDEX,ERRORS,DOWNGRADE TARGET VERSION,DOWNGRADE ENABLED`

function statusRow(endpoint: string, answer: Body): readonly string[] {
  const { member_id: id } = answer.header as Body
  const [size, used, quota] = [answer.dbSize, answer.dbSizeInUse, answer.dbSizeQuota].map((bytes) =>
    sizeText(Number(bytes)),
  )
  const unused = Math.round((1 - Number(answer.dbSizeInUse) / Number(answer.dbSize)) * 100)
  const errors = (answer.errors as readonly string[] | undefined) ?? []
  const raft = [answer.raftTerm, answer.raftIndex, answer.raftAppliedIndex].map(String)
  const is = [answer.leader === id, answer.isLearner === true].map(String)
  const versions = [String(answer.version), String(answer.storageVersion)]
  return [
    endpoint,
    inHex(id),
    ...versions,
    size!,
    used!,
    `${unused}%`,
    quota!,
    ...is,
    ...raft,
    errors.join(', '),
    '',
    'false',
  ]
}

/** Calls every endpoint and separates the responses from the failures. */
function eachEndpoint(
  line: Line,
  host: ProgramHost,
  call: Call,
  row: (endpoint: string, answer: Body) => readonly string[],
) {
  const places = placesOf(line, host)
  if (isFailure(places)) return places
  const answers = places.map((endpoint) => [endpoint, ask(line, host, endpoint, call)] as const)
  const failures = answers.flatMap(([endpoint, answer]) => (isFailure(answer) ? [{ endpoint, ...answer }] : []))
  const well = answers.flatMap(([endpoint, answer]) => (isFailure(answer) ? [] : [{ endpoint, answer }]))
  return { well, rows: well.map(({ endpoint, answer }) => row(endpoint, answer)), failures }
}

/** Builds a subcommand that prints one row per endpoint. `name` is the response's key in JSON output. */
const showing =
  (name: string, call: Call, titles: string, row: (endpoint: string, answer: Body) => readonly string[]): Run =>
  (line, host) => {
    const found = eachEndpoint(line, host, call, row)
    if (isFailure(found)) return failed(found)
    const { well, rows, failures } = found
    const isJson = line.values['write-out'] === 'json'
    const objects = well.map(({ endpoint, answer }) => jsonOf({ Endpoint: endpoint, [name]: answer }).trim())
    const lost = failures.map(
      ({ endpoint, failure, log = '' }) => `${log}Failed to get the status of endpoint ${endpoint} (${failure})\n`,
    )
    return {
      out: isJson ? `[${objects.join(',')}]\n` : rows.length > 0 ? printed(line, titles.split(','), rows) : '',
      err: lost.join(''),
      exit: lost.length > 0 ? 1 : 0,
      after: Math.max(0, ...failures.map(({ after = 0 }) => after)),
    }
  }

/** A plausible duration to print, because simulated calls take no time. */
const took = (host: ProgramHost, what: string): string =>
  `${(3 + host.draw('took', what, host.now()) * 9).toFixed(6)}ms`

const HEALTH: Call = { path: '/v3/kv/range', method: 'KV/Range', body: { key: base64OfText('health') } }

const health: Run = (line, host) => {
  const places = placesOf(line, host)
  if (isFailure(places)) return failed(places)
  const found = places.map((endpoint) => ({ endpoint, answer: ask(line, host, endpoint, HEALTH) }))
  const rows = found.map(({ endpoint, answer }) =>
    isFailure(answer)
      ? { endpoint, well: false, took: '5.001037s', error: answer.failure, log: answer.log ?? '' }
      : { endpoint, well: true, took: took(host, endpoint), error: '', log: '' },
  )
  const isWhole = rows.every(({ well }) => well)
  const table = () =>
    box(
      ['ENDPOINT', 'HEALTH', 'TOOK', 'ERROR'],
      rows.map((row) => [row.endpoint, String(row.well), row.took, row.error]),
    )
  const sentence = (row: (typeof rows)[number]) =>
    row.well
      ? `${row.endpoint} is healthy: successfully committed proposal: took = ${row.took}\n`
      : `${row.endpoint} is unhealthy: failed to commit proposal: ${row.error}\n`
  const isTable = line.values['write-out'] === 'table'
  const told = (well: boolean) =>
    rows
      .filter((row) => row.well === well)
      .map(sentence)
      .join('')
  return {
    out: isTable ? table() : told(true),
    err: `${rows.map(({ log }) => log).join('')}${isTable ? '' : told(false)}${isWhole ? '' : 'Error: unhealthy cluster\n'}`,
    exit: isWhole ? 0 : 1,
    after: isWhole ? 0 : 5000,
  }
}

interface KeyValue {
  readonly key: string
  readonly value?: string
}

/** The end of the key range for a prefix, like clientv3.GetPrefixRangeEnd. */
const afterAll = (prefix: string): string =>
  prefix === '' ? '\0' : prefix.slice(0, -1) + String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1)

function rangeOf({ switches }: Line, [key = '', end]: readonly string[]): Body {
  const [from, to] = switches.has('prefix')
    ? [key || '\0', afterAll(key)]
    : [key, switches.has('from-key') ? '\0' : end]
  return { key: base64OfText(from), ...(to !== undefined && { range_end: base64OfText(to) }) }
}

const pairText = ({ key, value = '' }: KeyValue, isValueOnly = false): string =>
  `${isValueOnly ? '' : `${textOfBase64(key)}\n`}${textOfBase64(value)}\n`

const get: Run = (line, host, words) => {
  if (words.length === 0 || words.length > 2)
    return misused('get command needs one argument as key and an optional argument as range_end')
  const { switches, values } = line
  if (switches.has('count-only') && values['write-out'] !== 'fields')
    return misused('--count-only is only for `--write-out=fields`')
  const body = {
    ...rangeOf(line, words),
    ...(switches.has('keys-only') && { keys_only: true }),
    ...(switches.has('count-only') && { count_only: true }),
    ...(values.limit && { limit: values.limit }),
    ...(values.rev && { revision: values.rev }),
    ...(values.consistency === 's' && { serializable: true }),
  }
  const answer = answerOf(line, host, { path: '/v3/kv/range', method: 'KV/Range', body })
  if (isFailure(answer)) return failed(answer)
  if (values['write-out'] === 'json') return { out: jsonOf(answer) }
  const kvs = (answer.kvs as readonly KeyValue[] | undefined) ?? []
  if (values['write-out'] === 'fields') return { out: fieldsOf(answer, kvs) }
  return { out: kvs.map((pair) => pairText(pair, switches.has('print-value-only'))).join('') }
}

const FIELDS: Readonly<Record<string, string>> = {
  create_revision: 'CreateRevision',
  mod_revision: 'ModRevision',
  version: 'Version',
}

function fieldsOf(answer: Body, kvs: readonly KeyValue[]): string {
  const { cluster_id: cluster, member_id: member, revision, raft_term: term } = answer.header as Body
  const head = Object.entries({ ClusterID: cluster, MemberID: member, Revision: revision, RaftTerm: term })
  const pairs = kvs.flatMap((pair) => [
    ['Key', JSON.stringify(textOfBase64(pair.key))],
    ...Object.entries(FIELDS).map(([name, title]) => [title, (pair as unknown as Body)[name]]),
    ['Value', JSON.stringify(textOfBase64(pair.value ?? ''))],
    ['Lease', 0],
  ])
  const rest = [
    ['More', answer.more === true],
    ['Count', answer.count],
  ]
  return [...head, ...pairs, ...rest].map(([title, value]) => `"${title}" : ${value}\n`).join('')
}

const put: Run = (line, host, [key, value]) => {
  if (key === undefined || value === undefined)
    return misused('put command needs 1 argument and input from stdin or 2 arguments')
  const body = { key: base64OfText(key), value: base64OfText(value), prev_kv: line.switches.has('prev-kv') }
  const answer = answerOf(line, host, { path: '/v3/kv/put', method: 'KV/Put', body })
  if (isFailure(answer)) return failed(answer)
  return { out: `OK\n${answer.prev_kv ? pairText(answer.prev_kv as KeyValue) : ''}` }
}

const del: Run = (line, host, words) => {
  if (words.length === 0) return misused('del command needs one argument as key and an optional argument as range_end')
  const body = rangeOf(line, words)
  const answer = answerOf(line, host, { path: '/v3/kv/deleterange', method: 'KV/DeleteRange', body })
  return isFailure(answer) ? failed(answer) : { out: `${answer.deleted}\n` }
}

/** Only the leader can transfer leadership, so it must be among the endpoints. */
const moveLeader: Run = (line, host, [id]) => {
  if (id === undefined) return misused('move-leader command needs 1 argument')
  if (!HEX.test(id)) return misused(`strconv.ParseUint: parsing ${JSON.stringify(id)}: invalid syntax`)
  const endpoints = endpointsOf(line, host)
  const leading = endpoints.find((endpoint) => {
    const status = ask(line, host, endpoint, STATUS_CALL)
    return !isFailure(status) && status.leader === (status.header as Body).member_id
  })
  if (leading === undefined) return misused(`no leader endpoint given at [${endpoints.join(' ')}]`)
  const before = ask(line, host, leading, STATUS_CALL) as Body
  const call = { path: '/v3/maintenance/transfer-leadership', method: 'Maintenance/MoveLeader' }
  const answer = ask(line, host, leading, { ...call, body: { targetID: BigInt(`0x${id}`).toString() } })
  if (isFailure(answer)) return failed(answer)
  return { out: `Leadership transferred from ${inHex(before.leader)} to ${id}\n` }
}

const STATUS_CALL: Call = { path: '/v3/maintenance/status', method: 'Maintenance/Status' }

const defrag: Run = (line, host) => {
  const places = placesOf(line, host)
  if (isFailure(places)) return failed(places)
  const call = { path: '/v3/maintenance/defragment', method: 'Maintenance/Defragment' }
  const answers = places.map((endpoint) => ({ endpoint, answer: ask(line, host, endpoint, call) }))
  const well = answers.filter(({ answer }) => !isFailure(answer))
  return {
    out: well
      .map(({ endpoint }) => `Finished defragmenting etcd member[${endpoint}]. took ${took(host, endpoint)}\n`)
      .join(''),
    err: answers
      .map(({ endpoint, answer }) =>
        isFailure(answer) ? `Failed to defragment etcd member[${endpoint}]. took 5.001s. (${answer.failure})\n` : '',
      )
      .join(''),
    exit: well.length === answers.length ? 0 : 1,
  }
}

const compaction: Run = (line, host, [revision]) => {
  if (revision === undefined) return misused('compaction command needs 1 argument')
  const call = { path: '/v3/kv/compaction', method: 'KV/Compact', body: { revision } }
  const answer = answerOf(line, host, call)
  return isFailure(answer) ? failed(answer) : { out: `compacted revision ${revision}\n` }
}

interface Alarm {
  readonly memberID: string
  readonly alarm: string
}

const alarms =
  (action: 'GET' | 'DEACTIVATE'): Run =>
  (line, host) => {
    const call = { path: '/v3/maintenance/alarm', method: 'Maintenance/Alarm', body: { action } }
    const answer = answerOf(line, host, call)
    if (isFailure(answer)) return failed(answer)
    const raised = (answer.alarms as readonly Alarm[] | undefined) ?? []
    return { out: raised.map(({ memberID, alarm }) => `memberID:${memberID} alarm:${alarm} \n`).join('') }
  }

/** The log lines of `snapshot save`. */
function savingLog(host: ProgramHost, path: string, endpoint: string, bytes: number): string {
  const part = `"path":"${path}.part"`
  const from = `"endpoint":"${endpoint}"`
  const taken = `${from},"size":"${sizeText(bytes)}","took":"${took(host, path)}","etcd-version":"3.6.0"`
  const steps: readonly (readonly [string, string, string])[] = [
    ['snapshot/v3_snapshot.go:83', 'created temporary db file', part],
    ['snapshot/v3_snapshot.go:96', 'fetching snapshot', from],
    ['snapshot/v3_snapshot.go:111', 'fetched snapshot', taken],
    ['snapshot/v3_snapshot.go:121', 'saved', `"path":"${path}"`],
  ]
  const at = microTimestamp(host.now())
  return steps
    .map(([caller, msg, more]) => `{"level":"info","ts":"${at}","caller":"${caller}","msg":"${msg}",${more}}\n`)
    .join('')
}

/** The snapshot file holds only metadata, but reports the size of the database. */
const saveSnapshot: Run = (line, host, words) => {
  const [path] = words
  if (path === undefined || words.length > 1) return misused('snapshot save expects one argument <filename>')
  const answer = answerOf(line, host, { path: '/v3/maintenance/snapshot', method: 'Maintenance/Snapshot' })
  if (isFailure(answer)) return failed(answer)
  const { header: _, ...content } = answer
  const log = savingLog(host, path, endpointsOf(line, host)[0]!, Number(content.totalSize))
  const problem = host.files().write(path, JSON.stringify(content), 0o600, Number(content.totalSize))
  if (problem)
    return { err: `Error: could not open ${path}.part (open ${path}.part: no such file or directory)\n`, exit: 5 }
  return { err: log, out: `Snapshot saved at ${path}\nServer version 3.6.0\n` }
}

export const versionOf = (program: string): Said => ({ out: `${program} version: 3.6.8\nAPI version: 3.6\n` })

const COMMANDS: Readonly<Record<string, Run>> = {
  'alarm disarm': alarms('DEACTIVATE'),
  'alarm list': alarms('GET'),
  compaction,
  defrag,
  del,
  'endpoint hashkv': showing(
    'HashKV',
    { path: '/v3/maintenance/hash', method: 'Maintenance/HashKV' },
    'ENDPOINT,HASH,HASH REVISION',
    (endpoint, answer) => [endpoint, String(answer.hash), String(answer.hash_revision)],
  ),
  'endpoint health': health,
  'endpoint status': showing('Status', STATUS_CALL, STATUS, statusRow),
  get,
  'member add': addMember,
  'member list': listMembers,
  'member promote': changing('Promote', 'promoted in'),
  'member remove': changing('Remove', 'removed from'),
  'move-leader': moveLeader,
  put,
  'snapshot save': saveSnapshot,
  version: () => versionOf('etcdctl'),
}

const USAGE = `NAME:\n  etcdctl - A simple command line client for etcd3.\n\nUSAGE:\n  etcdctl [flags]\n\nVERSION:\n  3.6.8\n\nAPI VERSION:\n  3.6\n\nCOMMANDS:\n`

function run(host: ProgramHost): Said {
  const line = readLine(host)
  if (typeof line === 'string') return { err: `Error: unknown flag: ${line}\n`, exit: 1 }
  const [first, second] = line.words
  if (first === undefined || first === 'help' || line.switches.has('help'))
    return {
      out: `${USAGE}${Object.keys(COMMANDS)
        .map((name) => `  ${name}\n`)
        .join('')}`,
    }
  const name = [`${first} ${second}`, first].find((known) => Object.hasOwn(COMMANDS, known))
  if (name) return COMMANDS[name]!(line, host, line.words.slice(name.split(' ').length))
  return { err: `Error: unknown command "${first}" for "etcdctl"\nRun 'etcdctl --help' for usage.\n`, exit: 1 }
}

/** Wraps a function as a program that exits at once or after the result's delay. */
export const saying = (say: (host: ProgramHost) => Said): Program<Said> => ({
  run: (waiting, input, host) => {
    const { out, err, exit = 0, after = 0 } = waiting ?? say(host)
    if (input.type === 'start' && after > 0)
      return [{ ...(out && { out }), ...(err && { err }), exit }, { wakeAt: host.now() + after }]
    if (input.type === 'signal') return [{}, { exit: 130 }]
    if (waiting && input.type !== 'woke') return [waiting, {}]
    return [{}, { ...(out && { stdout: out }), ...(err && { stderr: err }), exit }]
  },
})

export const etcdctl = saying(run)

/**
 * An etcd member's client endpoint: authenticates and routes requests. As in etcd's JSON gateway, 64-bit integers are
 * strings, and keys and values are base64.
 *
 * Upstream: go.etcd.io/etcd, server/etcdserver/api/v3rpc, and its JSON gateway
 * Left out: users and roles.
 */
import { isAnswering } from '../../etcd/raft/group.ts'
import type { Member } from '../../etcd/raft/member.ts'
import { readCertificate } from '../../std/certificate.ts'
import { sha1 } from '../../std/digests.ts'
import type { HttpRequest, HttpResponse } from '../../std/http.ts'
import { getSorted } from '../../std/sorted.ts'
import { storeOf, type World } from '../world.ts'
import { alarms, compact, defragment, hash, snapshot, status } from './etcd-care.ts'
import { put, range, remove } from './etcd-keys.ts'
import { addMember, listMembers, promoteMember, removeMember, transfer } from './etcd-members.ts'
import { decimal, memberId } from './identity.ts'
import { type Answer, type Body, type Desk, type Question, TIMED_OUT } from './question.ts'
import { planeOf, wiresOf } from './reach.ts'

const clusterId = ({ seed }: World): string => decimal(sha1(`etcd-cluster ${seed}`).slice(0, 16))

const header = (world: World, member: Member): Body => ({
  cluster_id: clusterId(world),
  member_id: memberId(world, member.name),
  revision: String(storeOf(world).revision),
  raft_term: String(member.term),
})

/** Served from the member's local state, with or without a leader. */
const LOCAL: Readonly<Record<string, Question>> = {
  '/v3/maintenance/status': status,
  '/v3/maintenance/snapshot': snapshot,
  '/v3/maintenance/hash': hash,
  '/v3/maintenance/defragment': defragment,
}

/** A leader appends these to its log even without a quorum, so they may never be committed. */
const WRITES: Readonly<Record<string, Question>> = {
  '/v3/kv/put': put,
  '/v3/kv/deleterange': remove,
}

/** These require a quorum. */
const AGREED: Readonly<Record<string, Question>> = {
  '/v3/cluster/member/add': addMember,
  '/v3/cluster/member/list': listMembers,
  '/v3/cluster/member/promote': promoteMember,
  '/v3/cluster/member/remove': removeMember,
  '/v3/kv/range': range,
  '/v3/kv/compaction': compact,
  '/v3/maintenance/alarm': alarms,
  '/v3/maintenance/transfer-leadership': transfer,
}

const CLIENTS: ReadonlySet<string> = new Set(['kube-apiserver-etcd-client', 'kube-etcd-healthcheck-client'])

const AUTHORITY = '/etc/kubernetes/pki/etcd/ca.crt'

/** Requires a client certificate issued by the etcd CA. */
function refusal(world: World, { certificate }: HttpRequest): string | undefined {
  const shown = certificate === undefined ? undefined : readCertificate(certificate)?.commonName
  if (shown === undefined) return 'error reading server preface: remote error: tls: certificate required'
  const isKnown = CLIENTS.has(shown) || getSorted(planeOf(world).etcd, shown) !== undefined
  return isKnown ? undefined : 'error reading server preface: remote error: tls: unknown certificate authority'
}

function answerTo(desk: Desk, member: Member, path: string, body: Body): Answer | undefined {
  const local = LOCAL[path] ?? WRITES[path] ?? (body.serializable ? AGREED[path] : undefined)
  const question = local ?? AGREED[path]
  if (!question) return undefined
  return local || isAnswering(planeOf(desk.world).etcd, member.name, wiresOf(desk.world))
    ? question(desk, member, body)
    : TIMED_OUT
}

/** The response carries the server's CA certificate, as a TLS handshake would. */
export function answerEtcd(desk: Desk, machine: string, request: HttpRequest): HttpResponse {
  const certificate = getSorted(getSorted(desk.world.machines, machine)!.files, AUTHORITY)?.text ?? ''
  const refused = refusal(desk.world, request)
  if (refused) return { code: 0, body: refused, certificate }
  const member = getSorted(planeOf(desk.world).etcd, machine)!
  const answer = answerTo(desk, member, request.path, JSON.parse(request.body || '{}') as Body)
  if (!answer) return { code: 404, body: 'Not Found', certificate }
  const after = getSorted(planeOf(desk.world).etcd, machine)!
  const body = 'error' in answer ? answer : { header: header(desk.world, after), ...answer }
  return { code: 'error' in answer ? 500 : 200, body: JSON.stringify(body), certificate }
}

/**
 * etcd's Cluster API: lists, adds, promotes and removes members, and transfers leadership.
 *
 * Upstream: go.etcd.io/etcd, server/etcdserver/api/v3rpc/member.go
 * Left out: having to empty a removed member's data directory before adding it again; here that is automatic.
 */
import { talkOver } from '../../etcd/raft/group.ts'
import { everyoneIn, type Member, newMember } from '../../etcd/raft/member.ts'
import { getSorted, hasSorted, setSorted, sortedValues } from '../../std/sorted.ts'
import type { World } from '../world.ts'
import { obey, withPlane } from './control-plane.ts'
import { addressOf, memberId, peerUrl } from './identity.ts'
import { type Body, type Question, write } from './question.ts'
import { planeOf, wiresOf } from './reach.ts'

const byId = (world: World) => (one: string, other: string) =>
  BigInt(memberId(world, one)) < BigInt(memberId(world, other)) ? -1 : 1

export const listMembers: Question = ({ world }, { membership }) => ({
  members: [...everyoneIn(membership)].sort(byId(world)).map((name) => ({
    ID: memberId(world, name),
    name,
    peerURLs: [peerUrl(world, name)],
    clientURLs: [`https://${addressOf(world, name)}:2379`],
    ...(membership.learners.includes(name) && { isLearner: true }),
  })),
})

const named = (world: World, { membership }: Member, id: unknown): string | undefined =>
  everyoneIn(membership).find((name) => memberId(world, name) === id)

export const transfer: Question = (desk, member, { targetID }) => {
  const to = named(desk.world, member, targetID)
  if (to === undefined || !member.membership.voters.includes(to)) return { error: 'etcdserver: bad leader transferee' }
  const { etcd } = planeOf(desk.world)
  const [members, orders] = talkOver(etcd, member.name, { type: 'transfer/asked', to }, wiresOf(desk.world))
  desk.world = obey(withPlane(desk.world, { etcd: members }), orders)
  return {}
}

export const removeMember: Question = (desk, member, { ID }) => {
  const gone = named(desk.world, member, ID)
  if (gone === undefined) return { error: 'etcdserver: member not found' }
  const without = (names: readonly string[]) => names.filter((name) => name !== gone)
  const { voters, learners } = member.membership
  write(desk, member, { membership: { voters: without(voters), learners: without(learners) } })
  return listMembers(desk, getSorted(planeOf(desk.world).etcd, member.name)!, {})
}

const ONE_AFTER_THE_OTHER = { error: 'etcdserver: unhealthy cluster' }

const API_SERVER = '/etc/kubernetes/manifests/kube-apiserver.yaml'

/** The control plane machine with this peer URL. */
const machineAt = (world: World, url: string | undefined): string | undefined =>
  sortedValues(world.machines).find(({ name, files }) => peerUrl(world, name) === url && hasSorted(files, API_SERVER))
    ?.name

/** A new member starts with empty state, even if it was a member before. */
function withNewcomer(world: World, name: string): World {
  const { etcd, running } = planeOf(world)
  const fresh = newMember(name, { voters: [], learners: [] })
  return withPlane(world, {
    etcd: setSorted(etcd, name, fresh),
    running: hasSorted(running, name) ? running : setSorted(running, name, {}),
  })
}

export const addMember: Question = (desk, member, { peerURLs, isLearner = false }) => {
  const [url] = peerURLs as readonly string[]
  const name = machineAt(desk.world, url)
  if (name === undefined) return { error: `kubefold models members of etcd only on control planes, not at ${url}` }
  const { voters, learners } = member.membership
  if (everyoneIn(member.membership).includes(name)) return { error: 'etcdserver: Peer URLs already exists' }
  if (isLearner && learners.length > 0) return { error: 'etcdserver: too many learner members in cluster' }
  const membership = isLearner ? { voters, learners: [...learners, name] } : { voters: [...voters, name], learners }
  desk.world = withNewcomer(desk.world, name)
  if (!write(desk, member, { membership })) return ONE_AFTER_THE_OTHER
  const all = listMembers(desk, getSorted(planeOf(desk.world).etcd, member.name)!, {}) as Body
  return { ...all, member: { ID: memberId(desk.world, name), peerURLs, ...(isLearner === true && { isLearner }) } }
}

const READY = 0.9

/** A learner must catch up first. Otherwise it would raise the quorum without being able to acknowledge writes. */
export const promoteMember: Question = (desk, member, { ID }) => {
  const name = named(desk.world, member, ID)
  const { voters, learners } = member.membership
  if (name === undefined) return { error: 'etcdserver: member not found' }
  if (!learners.includes(name)) return { error: 'etcdserver: can only promote a learner member' }
  const { etcd } = planeOf(desk.world)
  if (getSorted(etcd, name)!.committed < member.committed * READY)
    return { error: 'etcdserver: can only promote a learner member which is in sync with leader' }
  write(desk, member, {
    membership: { voters: [...voters, name], learners: learners.filter((other) => other !== name) },
  })
  return listMembers(desk, getSorted(planeOf(desk.world).etcd, member.name)!, {})
}

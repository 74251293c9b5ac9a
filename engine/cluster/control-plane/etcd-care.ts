/**
 * etcd's Maintenance API: status, hash, snapshot, compaction, defragmentation and alarms.
 *
 * Upstream: go.etcd.io/etcd, server/etcdserver/api/v3rpc/maintenance.go
 * Left out: downgrades.
 */
import { leaderFor } from '../../etcd/raft/group.ts'
import { sha1 } from '../../std/digests.ts'
import { emptySorted, setSorted } from '../../std/sorted.ts'
import { storeOf } from '../world.ts'
import { withPlane } from './control-plane.ts'
import { FUTURE, ownKeys } from './etcd-keys.ts'
import { memberId } from './identity.ts'
import type { Desk, Question } from './question.ts'
import { planeOf, wiresOf } from './reach.ts'
import { type Entry, entriesOf, wholeServer } from './registry.ts'
import type { Snapshot } from './slice.ts'
import { alarmIn, bytesInUse, bytesOfFile, compacted, compactedAt, defragmented, disarmed, quotaOf } from './space.ts'

/**
 * Lists all stored entries. Lazily created bootstrap objects are kept in the world, so later calls do not recreate
 * them.
 */
function allEntries(desk: Desk): readonly Entry[] {
  desk.world = { ...desk.world, server: wholeServer(desk.world) }
  return entriesOf(desk.world)
}

export const status: Question = (desk, member) => {
  allEntries(desk)
  const { world } = desk
  const alarm = alarmIn(world)
  const leader = leaderFor(planeOf(world).etcd, member.name, wiresOf(world))
  return {
    version: '3.6.8',
    storageVersion: '3.6.0',
    dbSize: String(bytesOfFile(world, member.name)),
    dbSizeInUse: String(bytesInUse(world, member.name)),
    dbSizeQuota: String(quotaOf(world, member.name)),
    leader: leader ? memberId(world, leader.name) : '0',
    raftIndex: String(member.committed),
    raftAppliedIndex: String(member.committed),
    raftTerm: String(member.term),
    ...(member.membership.learners.includes(member.name) && { isLearner: true }),
    errors: [
      ...(leader ? [] : ['etcdserver: no leader']),
      ...(alarm === undefined ? [] : [`memberID:${memberId(world, alarm)} alarm:NOSPACE `]),
    ],
  }
}

const hashOf = (entries: readonly Entry[]): number =>
  Number.parseInt(
    sha1(entries.map(({ key, object }) => `${key} ${object.metadata.resourceVersion}`).join()).slice(0, 8),
    16,
  )

export const hash: Question = ({ world }) => ({
  hash: hashOf(entriesOf(world)),
  hash_revision: String(storeOf(world).revision),
})

/** The snapshot file holds only an ID; the contents are kept in the control plane's state. */
export const snapshot: Question = (desk, member) => {
  const entries = allEntries(desk)
  const { world } = desk
  const sum = hashOf(entries)
  const { snapshots = emptySorted<Snapshot>(), keys } = planeOf(world)
  desk.world = withPlane(world, {
    snapshots: setSorted(snapshots, String(sum), { store: storeOf(world), ...(keys && { keys }) }),
  })
  return {
    hash: sum,
    revision: storeOf(world).revision,
    totalKey: entries.length + ownKeys(world, member.name).length,
    totalSize: bytesInUse(world, member.name),
    version: '3.6.0',
  }
}

export const compact: Question = (desk, _member, { revision }) => {
  const upTo = Number(revision)
  if (upTo > storeOf(desk.world).revision) return FUTURE
  if (upTo <= compactedAt(desk.world)) return { error: 'etcdserver: mvcc: required revision has been compacted' }
  allEntries(desk)
  desk.world = compacted(desk.world, upTo)
  return {}
}

export const defragment: Question = (desk, { name }) => {
  desk.world = defragmented(desk.world, name)
  return {}
}

/** Lists the alarms. After DEACTIVATE, lists those that were cleared. */
export const alarms: Question = (desk, _member, { action }) => {
  const raisedBy = alarmIn(desk.world)
  if (action === 'DEACTIVATE') desk.world = disarmed(desk.world)
  return raisedBy === undefined ? {} : { alarms: [{ memberID: memberId(desk.world, raisedBy), alarm: 'NOSPACE' }] }
}

/** Seeded bugs in etcd's Raft and in leader election. */
import type { Patch, SeededBug } from './seed.ts'

const bug = (name: string, patch: Patch, violates: string, maxActions = 4): SeededBug => ({
  name,
  patches: [patch],
  preset: 'three-control-planes',
  violates,
  maxActions,
})

export const CONTROL_PLANE_BUGS: readonly SeededBug[] = [
  bug(
    'etcd: a member votes for a candidate whose log is behind',
    { file: 'etcd/raft/election.ts', replace: '!isBehind(last, lastPosition(member.log))', with: 'true' },
    'an etcd leader has every committed entry',
    7,
  ),
  bug(
    'etcd: a restart loses the vote',
    {
      file: 'etcd/raft/member.ts',
      replace: '({ ...member, ...INITIAL_VOLATILE_STATE })',
      with: '{ ...member, ...INITIAL_VOLATILE_STATE, votedFor: null }',
    },
    'an etcd member keeps its term and its vote',
  ),
  bug(
    'etcd: a leader commits an entry before a majority stores it',
    { file: 'etcd/raft/replication.ts', replace: 'matches[quorumOf(membership) - 1]!', with: 'matches[0]!' },
    'a committed etcd entry is stored by a majority',
  ),
  bug(
    'etcd: a member serves reads without a quorum',
    {
      file: 'cluster/control-plane/etcd-server.ts',
      replace: 'canServe(controlPlaneOf(ctx.world).etcd, member.name, raftNetworkOf(ctx.world))',
      with: 'true',
    },
    'reads and acknowledged writes through etcd are linearizable',
  ),
  bug(
    'leader election: a candidate does not wait for the Lease to expire',
    { file: 'cluster/control-plane/leader-election.ts', replace: 'holder ? LEASE_DURATION : 0', with: '0' },
    'a Lease changes its holder only after it has expired',
  ),
  bug(
    'leader election: controllers keep running after their leader has exited',
    {
      file: 'cluster/control-plane/leader-election.ts',
      replace: '!runs && isRunning(before, lease, holder)',
      with: 'false',
    },
    'only the holder of a Lease writes',
  ),
]

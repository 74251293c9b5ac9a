/** Counts the votes of the latest Raft term, for the etcd pane. */
import type { MemberView } from '../../ui/cluster/etcd-members.ts'

export interface VoteCount {
  readonly term: number
  readonly candidate: string
  readonly voters: readonly string[]
  readonly quorum: number
}

/** One count for each member that has a vote in the highest term. */
export function voteCountsOf(members: readonly MemberView[]): readonly VoteCount[] {
  const term = Math.max(...members.map((member) => member.term))
  return members.flatMap(({ name: candidate, quorum }) => {
    const voters = members.filter((one) => one.term === term && one.votedFor === candidate).map(({ name }) => name)
    return voters.length > 0 ? { term, candidate, voters, quorum } : []
  })
}

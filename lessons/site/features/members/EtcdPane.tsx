/**
 * The etcd members: their connectivity, the leader, the votes, and the tail of each Raft log. Each entry shows its
 * term, and uncommitted entries have a different border.
 */

import { useScene } from '../../session/use-ui-state.ts'
import type { EntryView, MemberRole, MemberView } from '../../ui/cluster/etcd-members.ts'
import type { StringKey, Strings } from '../../ui/strings.ts'
import { type VoteCount, voteCountsOf } from './election.ts'

const WIDTH = 300
const HEIGHT = 170
const RADIUS = 56

const positionOf = (at: number, count: number) => {
  const angle = (at / count) * 2 * Math.PI - Math.PI / 2
  return { x: WIDTH / 2 + RADIUS * 1.5 * Math.cos(angle), y: HEIGHT / 2 + 12 + RADIUS * Math.sin(angle) }
}

type Point = ReturnType<typeof positionOf>

/** An arrow on the link from a voter to its candidate. */
function Vote({ from, to }: { readonly from: Point; readonly to: Point }) {
  const end = Math.hypot(to.x - from.x, to.y - from.y) - 24
  const degrees = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI
  const transform = `translate(${from.x} ${from.y}) rotate(${degrees})`
  return <path class="vote" transform={transform} d={`M23 0H${end}m-8-5 8 5-8 5`} />
}

/** Decorative: the text and the table have the same information. */
function Ring({
  members,
  voteCounts,
}: {
  readonly members: readonly MemberView[]
  readonly voteCounts: readonly VoteCount[]
}) {
  const positioned = members.map((member, at) => ({ member, ...positionOf(at, members.length) }))
  const pointOf = (name: string): Point => positioned.find(({ member }) => member.name === name)!
  return (
    <svg class="member-ring" viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden="true">
      {positioned.flatMap((one, at) =>
        positioned.slice(at + 1).map((other) => {
          const isConnected = one.member.reachable.includes(other.member.name)
          const name = `${one.member.name} ${other.member.name}`
          return (
            <line key={name} x1={one.x} y1={one.y} x2={other.x} y2={other.y} class={isConnected ? 'whole' : 'cut'} />
          )
        }),
      )}
      {voteCounts.flatMap(({ candidate, voters }) =>
        voters
          .filter((voter) => voter !== candidate)
          .map((voter) => <Vote key={voter} from={pointOf(voter)} to={pointOf(candidate)} />),
      )}
      {positioned.map(({ member, x, y }) => (
        <g key={member.name} class={`member ${member.role}`}>
          <circle cx={x} cy={y} r={19} />
          <text x={x} y={y + 5}>
            {member.name.replace(/^.*-(?=\d+$)/, '')}
          </text>
        </g>
      ))}
    </svg>
  )
}

const ROLES: Readonly<Record<MemberRole, StringKey>> = {
  leads: 'leader',
  follows: 'follower',
  asks: 'candidate',
  learns: 'learner',
  off: 'memberOff',
}

/** Term colours repeat every six terms. */
const entryClass = ({ term, committed }: EntryView): string =>
  term === undefined ? 'none' : `term-${term % 6}${committed ? ' agreed' : ''}`

function Row({ member, strings }: { readonly member: MemberView; readonly strings: Strings }) {
  return (
    <tr class={member.role}>
      <th scope="row">{member.name}</th>
      <td>{strings[ROLES[member.role]]}</td>
      <td>{member.term}</td>
      <td>{member.votedFor ?? '–'}</td>
      {member.entries.map((entry) => (
        <td key={entry.index} class={`entry ${entryClass(entry)}`}>
          {entry.term}
          {entry.term !== undefined && !entry.committed && <span class="visually-hidden">, {strings.uncommitted}</span>}
        </td>
      ))}
    </tr>
  )
}

function Votes({ voteCount, strings }: { readonly voteCount: VoteCount; readonly strings: Strings }) {
  const { term, candidate, voters, quorum } = voteCount
  return (
    <dl class="votes">
      <dt>{strings.term}</dt>
      <dd>{term}</dd>
      <dt>{strings.candidateName}</dt>
      <dd>{candidate}</dd>
      <dt>{strings.votes}</dt>
      <dd>{`${voters.length} (${strings.quorum} ${quorum})`}</dd>
    </dl>
  )
}

export function EtcdPane({ strings }: { readonly strings: Strings }) {
  const members = useScene()?.members
  if (!members) return <p class="opening">{strings.opening}</p>
  const voteCounts = voteCountsOf(members)
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard
    <section class="members" aria-label={strings.members} tabIndex={0}>
      <div class="election">
        <Ring members={members} voteCounts={voteCounts} />
        {voteCounts.map((voteCount) => (
          <Votes key={voteCount.candidate} voteCount={voteCount} strings={strings} />
        ))}
      </div>
      <table>
        <thead>
          <tr>
            <th scope="col">{strings.name}</th>
            <th scope="col">{strings.status}</th>
            <th scope="col">{strings.term}</th>
            <th scope="col">{strings.votedFor}</th>
            {members[0]!.entries.map(({ index }) => (
              <th key={index} scope="col" class="index">
                {index}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {members.map((member) => (
            <Row key={member.name} member={member} strings={strings} />
          ))}
        </tbody>
      </table>
      <p>{strings.membersLegend}</p>
    </section>
  )
}

/** The ends of the etcd members' logs, with equal indexes in one column. */
import type { JSX } from 'preact'
import type { EntryView } from '../../../ui/cluster/etcd-members.ts'
import type { FrameMember, FrameNode } from '../protocol.ts'
import type { FigureStrings } from './strings.ts'
import type { ViewProps } from './wording.ts'

const ENTRIES_SHOWN = 7

function Entry({
  entry: { term, committed },
  strings,
}: {
  readonly entry: EntryView
  readonly strings: FigureStrings
}): JSX.Element {
  if (term === undefined) return <td />
  return (
    <td class={committed ? 'is-committed' : 'is-uncommitted'}>
      {term}
      <span class="visually-hidden"> {committed ? strings.committed : strings.uncommitted}</span>
    </td>
  )
}

const Role = ({
  role,
  fault,
  strings,
}: Pick<FrameMember, 'role'> & Pick<FrameNode, 'fault'> & Pick<ViewProps, 'strings'>): JSX.Element => (
  <span class="live-role">
    {role === 'leads' ? <b>{strings.roles.leads}</b> : strings.roles[role]}
    {fault && <b class="is-bad"> {strings.faults[fault]}</b>}
  </span>
)

export const MemberLogs = ({ frame: { members, nodes }, strings }: ViewProps): JSX.Element => (
  <div class="live-logs">
    <table>
      <thead>
        <tr>
          <th scope="row">{strings.log}</th>
          {members[0]?.entries.slice(-ENTRIES_SHOWN).map(({ index }) => (
            <th key={index} scope="col">
              {index}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {members.map(({ name, role, entries }) => (
          <tr key={name}>
            <th scope="row">
              {name} <Role role={role} fault={nodes.find((node) => node.name === name)?.fault} strings={strings} />
            </th>
            {entries.slice(-ENTRIES_SHOWN).map((entry) => (
              <Entry key={entry.index} entry={entry} strings={strings} />
            ))}
          </tr>
        ))}
      </tbody>
    </table>
    <div class="live-legend">
      <small>
        <i class="is-committed" />
        {strings.committed}
      </small>
      <small>
        <i class="is-uncommitted" />
        {strings.uncommitted}
      </small>
      <small>{strings.entryHint}</small>
    </div>
  </div>
)

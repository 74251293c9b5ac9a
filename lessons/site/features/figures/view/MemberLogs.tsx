/** The ends of the etcd members' logs, with equal indexes in one column. */
import type { JSX } from 'preact'
import type { EntryView } from '../../../ui/cluster/etcd-members.ts'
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

export const MemberLogs = ({ frame: { members }, strings }: ViewProps): JSX.Element => (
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
        {members.map(({ name, entries }) => (
          <tr key={name}>
            <th scope="row">{name}</th>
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

/**
 * The map's entries in the workspace's menu.
 *
 * - "Group Pods by node" draws the Pods on their nodes. A machine that has not joined the cluster has a dashed outline.
 * - "Show system components" adds the control plane and the system's Pods. A component that fails is drawn in any case.
 * - "Details on the Map" chooses a topic.
 */
import type { JSX } from 'preact'
import { useContext } from 'preact/hooks'
import { showSystem } from '../../session/state.ts'
import { useIsDump, useUiState } from '../../session/use-ui-state.ts'
import { OffersWhy } from '../../session/why.ts'
import type { MapProps } from './MapPane.tsx'
import { MAP_STRINGS } from './strings.ts'
import { chooseSubject, useSubject } from './subject.ts'
import { TOPICS } from './topics.ts'

export function MapOptions(props: MapProps): JSX.Element {
  const strings = MAP_STRINGS[props.language]
  const { view, topic } = useSubject(props)
  const showsSystem = useUiState((state) => state.system)
  const isDump = useIsDump()
  const offersTopics = useContext(OffersWhy) && !isDump
  const switchView = (): void => chooseSubject({ view: view === 'nodes' ? 'applications' : 'nodes' })
  const chooseTopic = (name: string): void => chooseSubject({ topic: TOPICS.find((known) => known === name) })
  return (
    <>
      <label>
        <input type="checkbox" checked={view === 'nodes'} onChange={switchView} />
        {strings.groupByNode}
      </label>
      <label>
        <input type="checkbox" checked={showsSystem} onChange={() => showSystem(!showsSystem)} />
        {strings.showSystem}
      </label>
      {offersTopics && (
        <label>
          {strings.topic}
          <select value={topic ?? ''} onChange={({ currentTarget }) => chooseTopic(currentTarget.value)}>
            <option value="">{strings.noTopic}</option>
            {TOPICS.map((name) => (
              <option key={name} value={name}>
                {strings.topics[name]}
              </option>
            ))}
          </select>
        </label>
      )}
    </>
  )
}

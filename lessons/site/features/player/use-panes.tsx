/** The panes of a live player, and the tracks of the reader's conditions. The map and the editor are loaded when they are opened. */

import type { ComponentType, JSX } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import type { PropertyTrack } from '#engine/check/model/recorded-run.ts'
import type { SourceTarget } from '#shared/player/lane.ts'
import type { PlayerProps } from '#shared/player/player.ts'
import type { Language } from '../../platform/language.ts'
import { lazyComponent } from '../../ui/lazy-component.tsx'
import type { ConditionError } from '../conditions/errors.ts'
import { useAnswer } from './connection.ts'
import { FilesPane } from './FilesPane.tsx'
import { type PaneProps, Waiting } from './parts.tsx'
import { LIVE_STRINGS } from './strings.ts'
import { TerminalPane } from './TerminalPane.tsx'
import type { LiveRun, Shown } from './use-live-run.ts'

interface Panes {
  readonly panes: PlayerProps['panes']
  readonly tracks: readonly PropertyTrack[]
}

const lazyPane = <Props extends PaneProps>(load: () => Promise<ComponentType<Props>>): ComponentType<Props> =>
  lazyComponent(load, { loading: ({ language }) => <Waiting answer={{}} language={language} /> })

const MapPane = lazyPane(async () => (await import('./MapPane.tsx')).MapPane)
const ConditionsPane = lazyPane(async () => (await import('./ConditionsPane.tsx')).ConditionsPane)

const NO_RESULTS: ReadonlyMap<string, PropertyTrack | ConditionError> = new Map()

export function usePanes({ ask }: Shown, { view: { conditions }, change }: LiveRun, language: Language): Panes {
  const [lines, setLines] = useState<readonly string[]>([])
  const { value } = useAnswer(async () => {
    const entries = conditions.map(async (text) => [text, await ask('condition', text, language)] as const)
    return { ask, results: new Map(await Promise.all(entries)) }
  }, [ask, conditions])
  const results = value?.ask === ask && conditions.length > 0 ? value.results : NO_RESULTS
  const tracks = useMemo(() => [...results.values()].filter((result) => 'changes' in result), [results])
  const pane = (
    id: 'map' | 'terminal' | 'conditions' | 'files',
    render: (props: PaneProps, target?: SourceTarget) => JSX.Element,
  ) => ({
    id,
    title: LIVE_STRINGS[language][id],
    showsSource: id === 'files',
    render: (frame: number, target?: SourceTarget) => render({ ask, frame, language }, target),
  })
  const panes = [
    pane('map', (props) => <MapPane {...props} />),
    pane('terminal', (props) => <TerminalPane {...props} lines={lines} setLines={setLines} />),
    pane('conditions', (props) => (
      <ConditionsPane
        {...props}
        conditions={conditions}
        results={results}
        setConditions={(next) => change({ conditions: next })}
      />
    )),
    pane('files', (props, target) => <FilesPane {...props} target={target} />),
  ]
  return { panes, tracks }
}

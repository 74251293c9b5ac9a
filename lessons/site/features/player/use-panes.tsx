/** The panes of a live player, and the tracks of the reader's conditions. The editor is loaded when it is opened. */

import type { JSX } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import type { PropertyTrack } from '#engine/check/model/runs/recorded-run.ts'
import type { Pane } from '#shared/player/card.ts'
import { lazyComponent } from '../../ui/lazy-component.tsx'
import type { ConditionError } from '../conditions/errors.ts'
import { useAnswer } from './connection.ts'
import { FaultsPane } from './FaultsPane.tsx'
import { FilesPane } from './FilesPane.tsx'
import type { ShownProps } from './LivePlayer.tsx'
import { type PaneProps, Waiting } from './parts.tsx'
import { SharePane } from './SharePane.tsx'
import { LIVE_STRINGS } from './strings.ts'
import { TerminalPane } from './TerminalPane.tsx'

interface Panes {
  readonly panes: readonly Pane[]
  readonly tracks: readonly PropertyTrack[]
}

const ConditionsPane = lazyComponent(async () => (await import('./ConditionsPane.tsx')).ConditionsPane, {
  loading: ({ language }) => <Waiting answer={{}} language={language} />,
})

const NO_RESULTS: ReadonlyMap<string, PropertyTrack | ConditionError> = new Map()

export function usePanes(player: ShownProps): Panes {
  const { language, plan } = player.given
  const { ask } = player.shown
  const { conditions } = player.live.view
  const [lines, setLines] = useState<readonly string[]>([])
  const { value } = useAnswer(async () => {
    const entries = conditions.map(async (text) => [text, await ask('condition', text, language)] as const)
    return { ask, results: new Map(await Promise.all(entries)) }
  }, [ask, conditions])
  const results = value?.ask === ask && conditions.length > 0 ? value.results : NO_RESULTS
  const tracks = useMemo(() => [...results.values()].filter((result) => 'changes' in result), [results])
  const pane = (
    id: 'faults' | 'terminal' | 'conditions' | 'files' | 'share',
    render: (props: PaneProps) => JSX.Element,
  ): Pane => ({
    id,
    title: LIVE_STRINGS[language][id],
    render: (frame) => render({ ask, frame, language }),
  })
  const panes = [
    ...(plan.faults.length > 0 ? [pane('faults', () => <FaultsPane {...player} />)] : []),
    pane('terminal', (props) => <TerminalPane {...props} lines={lines} setLines={setLines} />),
    pane('conditions', (props) => (
      <ConditionsPane
        {...props}
        conditions={conditions}
        results={results}
        setConditions={(next) => player.live.change({ conditions: next })}
      />
    )),
    pane('files', (props) => <FilesPane {...props} />),
    pane('share', ({ frame }) => <SharePane {...player} frame={frame} />),
  ]
  return { panes, tracks }
}

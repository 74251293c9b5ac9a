/** Plays the run that a search has found. */
import type { ComponentChildren, JSX } from 'preact'
import type { PlayerProps } from '#shared/player/player.ts'
import { lazyComponent } from '../../ui/lazy-component.tsx'
import { Waiting } from '../player/parts.tsx'
import type { ShownPlayback } from '../search/state.ts'
import { type Setting, withoutSpoilers } from './setting.ts'

interface CounterexampleProps {
  readonly setting: Setting
  readonly playback: ShownPlayback
  readonly note?: string
  readonly actions: ComponentChildren
}

const LivePlayer = lazyComponent(async () => (await import('../player/LivePlayer.tsx')).LivePlayer, {
  loading: ({ language }) => <Waiting answer={{}} language={language} />,
})

export function Counterexample({ setting, playback, note, actions }: CounterexampleProps): JSX.Element {
  const { source, language, connection, showsConditions, tools, panes = [] } = setting
  // The player's own files include the whole Check.
  const hidden = showsConditions ? ['files'] : ['files', 'conditions']
  const adapt = (player: PlayerProps): PlayerProps => ({
    ...player,
    run: withoutSpoilers(player.run, showsConditions),
    panes: [...panes, ...player.panes!.filter(({ id }) => !hidden.includes(id))],
    // The details explain the cause, which the learner may want to find for themselves.
    initialPane: 'terminal',
    note: player.note || note,
    playsAtFirst: true,
    actions,
    tools,
  })
  return <LivePlayer {...playback} {...{ source, language, connection, adapt }} />
}

/** Plays a run that breaks a promise. */
import type { ComponentChildren, JSX } from 'preact'
import { useMemo } from 'preact/hooks'
import type { RecordedRun } from '#engine/check/model/runs/recorded-run.ts'
import type { PlayerProps } from '#shared/player/player.ts'
import { headlineOf } from '#shared/player/story.ts'
import { PLAYER_STRINGS } from '#shared/player/strings.ts'
import { lazyComponent } from '../../ui/lazy-component.tsx'
import { Waiting } from '../player/parts.tsx'
import type { ShownPlayback } from '../search/state.ts'
import { guardSentence } from './breach.ts'
import { withLabels } from './labels.ts'
import { type Setting, withoutSpoilers } from './setting.ts'

interface CounterexampleProps {
  readonly setting: Setting
  readonly playback: ShownPlayback
  /** These three are about the given run, and give way when the reader edits its faults. */
  readonly verdictText?: string | undefined
  readonly preface?: string | undefined
  readonly note?: string | undefined
  readonly actions: ComponentChildren
}

const LivePlayer = lazyComponent(async () => (await import('../player/LivePlayer.tsx')).LivePlayer, {
  loading: ({ language }) => <Waiting answer={{}} language={language} />,
})

export function Counterexample({ setting, playback, actions, ...words }: CounterexampleProps): JSX.Element {
  const { source, language, connection, showsConditions, tools, title, panes = [] } = setting
  // The player's own files include the whole Check.
  const hidden = showsConditions ? ['files'] : ['files', 'conditions']
  // Other frames would count as a new run, and so would stop the player.
  const labelledFrames = useMemo(() => new WeakMap<RecordedRun['frames'], RecordedRun['frames']>(), [])
  function shownRun(recorded: RecordedRun): RecordedRun {
    // The titles are missing while the condition is the learner's own.
    const labelled = source.titles ? withLabels(recorded, setting.labels) : recorded
    const frames = labelledFrames.get(recorded.frames) ?? labelled.frames
    labelledFrames.set(recorded.frames, frames)
    return withoutSpoilers({ ...labelled, frames }, showsConditions)
  }
  function adapt(player: PlayerProps): PlayerProps {
    const run = shownRun(player.run)
    const { verdictText, preface, note = player.note }: typeof words = player.note ? {} : words
    const headline = headlineOf(run, undefined, player.origin, PLAYER_STRINGS[language])
    return {
      ...player,
      run,
      headline: { ...headline, ...(source.titles && { title }), ...(verdictText && { verdictText }) },
      preface: guardSentence(run, language) ?? preface,
      panes: [...panes, ...player.panes!.filter(({ id }) => !hidden.includes(id))],
      // The details explain the cause, which the learner may want to find for themselves.
      initialPane: 'terminal',
      playsAtFirst: true,
      note,
      actions,
      tools,
    }
  }
  return <LivePlayer {...playback} {...{ source, language, connection, adapt }} />
}

/** Every recorded change of a run, as a list that the reader can filter. A row moves the cursor. */
import { type ComponentChildren, h } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import type { RecordedRun } from '#engine/check/model/recorded-run.ts'
import type { Track } from '#engine/check/model/run-frames.ts'
import { el } from '../markup.ts'
import { nodeStatusText, podStatusText } from './cards.ts'
import type { View } from './lane.ts'
import { timeText, withoutBackticks } from './parts.ts'
import { shortName } from './pod-names.ts'
import { lastFrameOf } from './run.ts'
import type { PlayerStrings } from './strings.ts'

interface Change {
  readonly frame: number
  readonly subject: string
  readonly text: string
}

const MAX_ROWS = 500

export function changesOf(run: RecordedRun, strings: PlayerStrings): readonly Change[] {
  const { frames, markers, properties } = run
  const listed = <State>(kind: string, tracks: readonly Track<State>[], textOf: (state: State) => string): Change[] =>
    tracks.flatMap(({ label, changes }) =>
      changes
        .map(({ frame, state }) => ({ frame, subject: `${kind} ${label}`, text: state ? textOf(state) : strings.gone }))
        .filter(({ frame, text }, index, all) => frame > 0 && text !== all[index - 1]?.text),
    )
  const actions = markers
    .filter(({ effect }) => !effect)
    .map(({ type, at, label }) => {
      const frame = frames.times.findIndex((time, index) => index > 0 && time >= at)
      return {
        frame: frame < 0 ? lastFrameOf(run) : frame,
        subject: strings.markers[type],
        text: withoutBackticks(label[strings.language]),
      }
    })
  const titled = properties.map(({ title, changes }) => ({ label: withoutBackticks(title[strings.language]), changes }))
  return [
    ...actions,
    ...listed('Node', frames.nodes, (state) => nodeStatusText(strings, state) || strings.ready),
    ...listed('Pod', frames.pods, (state) => `${podStatusText(strings, state)} · ${state.node ?? strings.unscheduled}`),
    ...listed('Service', frames.services, ({ type, backends }) =>
      [strings.services[type], ...backends.map(({ pod }) => shortName(pod))].join(' · '),
    ),
    ...listed(strings.traffic, frames.sources, ({ failure }) => (failure ? strings.requestsFail : strings.noErrors)),
    ...listed(strings.property, titled, ({ type }) => strings.states[type]),
  ].sort((one, other) => one.frame - other.frame)
}

export function ChangeList({ view: { run, cursor, strings } }: { readonly view: View }): ComponentChildren {
  const [filter, setFilter] = useState('')
  const all = useMemo(() => changesOf(run, strings), [run])
  const words = filter.toLowerCase().split(' ')
  const found = all.filter(({ subject, text }) =>
    words.every((word) => `${subject} ${text}`.toLowerCase().includes(word)),
  )
  const rows = found
    .slice(0, MAX_ROWS)
    .map(({ frame, subject, text }) =>
      el(
        'li',
        h(
          'button',
          { type: 'button', 'aria-current': frame === cursor.frame, onClick: () => cursor.toFrame(frame) },
          el('span', timeText(run.frames.times[frame]!)),
          el('b', subject),
          el('span', text),
        ),
      ),
    )
  const onInput = (event: Event): void => setFilter((event.target as HTMLInputElement).value)
  return el(
    'div.player-changes',
    el(
      'p',
      el('label', strings.filter, h('input', { type: 'search', value: filter, onInput })),
      h('span', { role: 'status' }, strings.shownChanges(rows.length, all.length)),
    ),
    el('ol', rows),
  )
}

/** The home page's live cluster. Its first frame is rendered at build time, so it is a picture without JavaScript. */
import { useRef } from 'preact/hooks'
import type { Language } from '../page/strings.ts'
import { Board } from './Board.tsx'
import type { DemoFrame } from './protocol.ts'
import { HOME_STRINGS, type HomeStrings } from './strings.ts'
import { type DemoControls, useDemo } from './use-demo.ts'

interface PartProps {
  readonly demo: DemoControls
  readonly strings: HomeStrings
}

const ICONS = {
  play: 'M5 3l8 5-8 5z',
  pause: 'M5.5 3v10M10.5 3v10',
  delete: 'M4 4l8 8M12 4l-8 8',
  network: 'M9 1.5L3.5 9H8l-1 5.5L12.5 7H8z',
  rollout: 'M8 13.5v-11M3.5 7L8 2.5 12.5 7',
} as const

const Icon = ({ name }: { readonly name: keyof typeof ICONS }) => (
  <svg viewBox="0 0 16 16" aria-hidden="true">
    <path d={ICONS[name]} />
  </svg>
)

function StatusBar({ demo: { frame, state, togglePause }, strings }: PartProps) {
  const toggle = state === 'live' || state === 'loading' ? 'pause' : 'play'
  return (
    <div class="live-bar">
      <span class="live-state">{strings.states[state]}</span>
      <span class="live-served">
        <b>{frame.served}</b> {strings.served}
      </span>
      <span class={`live-failed${frame.failed > 0 ? ' is-bad' : ''}`}>
        <b>{frame.failed}</b> {strings.failed}
      </span>
      <button type="button" aria-label={strings[toggle]} title={strings[toggle]} onClick={togglePause}>
        <Icon name={toggle} />
      </button>
    </div>
  )
}

function Actions({ demo: { frame, perform }, strings }: PartProps) {
  const isCut = frame.nodes.some((node) => node.isCut)
  return (
    <div class="live-actions">
      <button type="button" onClick={() => perform({ type: 'delete' })}>
        <Icon name="delete" />
        {strings.deleteAny}
      </button>
      <button
        type="button"
        class={isCut ? 'is-on' : undefined}
        onClick={() => perform({ type: isCut ? 'reconnect' : 'disconnect' })}
      >
        <Icon name="network" />
        {isCut ? strings.reconnect(frame.node) : strings.disconnectAny}
      </button>
      <button type="button" onClick={() => perform({ type: 'rollout' })}>
        <Icon name="rollout" />
        {strings.rollOut}
      </button>
    </div>
  )
}

export function LiveCluster({ still, language }: { readonly still: DemoFrame; readonly language: Language }) {
  const element = useRef<HTMLFieldSetElement>(null)
  const demo = useDemo(still, element)
  const { frame, state } = demo
  const strings = HOME_STRINGS[language]
  return (
    <fieldset class="live" ref={element} aria-label={strings.title} data-state={state} disabled={state === 'broken'}>
      <StatusBar demo={demo} strings={strings} />
      <Board frame={frame} strings={strings} perform={demo.perform} />
      <Actions demo={demo} strings={strings} />
      <div class="live-story" role="status">
        <p>
          {state === 'broken' ? strings.broken : strings.phases(frame)[frame.phase]}
          {frame.speed > 1 && <span class="visually-hidden"> {strings.fast(frame.speed)}</span>}
        </p>
        <code>{frame.command}</code>
      </div>
    </fieldset>
  )
}

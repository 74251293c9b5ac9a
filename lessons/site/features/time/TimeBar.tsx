/** The timeline: pause, step, speed, and rewinding to an earlier state. */
import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { sendCommand } from '../../session/cluster-worker.ts'
import type { Frame } from '../../session/messages.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import { ICONS } from '../../ui/icons.tsx'
import type { Strings } from '../../ui/strings.ts'
import { clockText } from './clock-text.ts'

const SPEEDS = [1, 10, 100] as const

interface ButtonProps {
  readonly icon: keyof typeof ICONS
  readonly label: string
  readonly hint?: string
  readonly onClick: () => void
}

const BarButton = ({ icon, label, hint = label, onClick }: ButtonProps): JSX.Element => (
  <button type="button" class="bar-button" onClick={onClick} title={hint} aria-label={label}>
    {ICONS[icon]}
  </button>
)

/** Sends at most one seek per animation frame. */
function useScrubbing(): (at: number) => void {
  const pendingTime = useRef<number | undefined>(undefined)
  return (at) => {
    if (pendingTime.current === undefined)
      requestAnimationFrame(() => {
        sendCommand({ type: 'seek', at: pendingTime.current })
        pendingTime.current = undefined
      })
    pendingTime.current = at
  }
}

function Scrubber({ frame, strings }: { readonly frame: Frame; readonly strings: Strings }) {
  const seek = useScrubbing()
  return (
    <input
      type="range"
      class="scrubber"
      aria-label={strings.timeLabel}
      aria-valuetext={clockText(frame.now - frame.start)}
      min={frame.start}
      max={Math.max(frame.end, frame.start + 1)}
      step={100}
      value={frame.now}
      onInput={({ currentTarget }) => seek(Number(currentTarget.value))}
      style={{ '--done': `${(100 * (frame.now - frame.start)) / Math.max(1, frame.end - frame.start)}%` }}
    />
  )
}

function PastBanner({ strings }: { readonly strings: Strings }) {
  return (
    <div class="past" role="status">
      <span>{strings.past}</span>
      <button type="button" onClick={() => sendCommand({ type: 'branch' })}>
        {strings.branch}
      </button>
      <button type="button" onClick={() => sendCommand({ type: 'seek', at: undefined })}>
        {strings.toPresent}
      </button>
    </div>
  )
}

const setSpeed = (speed: number): void => sendCommand({ type: 'setSpeed', speed })

function Playback({ strings, speed }: { readonly strings: Strings; readonly speed: number }): JSX.Element {
  const resumesAt = useRef(1)
  if (speed > 0) resumesAt.current = speed
  const action = speed > 0 ? 'pause' : 'play'
  const step = (): void => {
    if (speed > 0) setSpeed(0)
    sendCommand({ type: 'step' })
  }
  return (
    <>
      <BarButton icon={action} label={strings[action]} onClick={() => setSpeed(speed > 0 ? 0 : resumesAt.current)} />
      <BarButton icon="step" label={strings.step} hint={strings.stepHint} onClick={step} />
    </>
  )
}

interface TimeBarProps {
  readonly strings: Strings
  /** Time can only run forwards. */
  readonly strict: boolean
  readonly takesFocus: boolean
  readonly close: () => void
}

export function TimeBar({ strings, strict, takesFocus, close }: TimeBarProps): JSX.Element | null {
  const frame = useUiState((state) => state.frame)
  const [stepped, setStepped] = useState('')
  useEffect(() => setStepped((previous) => frame?.stepped ?? (frame?.speed === 0 ? previous : '')), [frame])
  const bar = useRef<HTMLDivElement>(null)
  useEffect(() => void (takesFocus && bar.current?.querySelector('input')?.focus()), [takesFocus])
  if (!frame) return null
  const resume = (): void => {
    if (frame.isViewingPast) sendCommand({ type: 'seek', at: undefined })
    setSpeed(1)
    close()
  }
  return (
    <div ref={bar} class="time-bar" role="toolbar" aria-label={strings.timeLabel}>
      {frame.isViewingPast && <PastBanner strings={strings} />}
      <div class="time-row">
        {!strict && <Playback strings={strings} speed={frame.speed} />}
        {!strict && <Scrubber frame={frame} strings={strings} />}
        <fieldset class="speeds" aria-label={strings.speed}>
          {SPEEDS.map((speed) => (
            <button key={speed} type="button" aria-pressed={frame.speed === speed} onClick={() => setSpeed(speed)}>
              {`×${speed}`}
            </button>
          ))}
        </fieldset>
        <BarButton icon="close" label={strings.closeTimeline} onClick={resume} />
      </div>
      {stepped !== '' && (
        <p class="stepped" role="status">
          <code>{stepped}</code>
        </p>
      )}
    </div>
  )
}

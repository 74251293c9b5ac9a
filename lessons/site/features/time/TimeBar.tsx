/** The time controls: pause, step, speed, scrubbing through the past, and branching from it. */
import { useEffect, useRef, useState } from 'preact/hooks'
import { sendCommand, sessionQueries } from '../../session/cluster-worker.ts'
import type { Frame } from '../../session/messages.ts'
import { copyLink } from '../../session/share.ts'
import { startOver } from '../../session/stage.ts'
import { getState, notify } from '../../session/state.ts'
import { useUiState } from '../../session/use-ui-state.ts'
import { ICONS } from '../../ui/icons.tsx'
import type { Strings } from '../../ui/strings.ts'

const SPEEDS = [1, 10, 100] as const

/** `1:02:03.4` */
export function clockText(millis: number): string {
  const tenths = Math.floor(millis / 100)
  const hours = Math.floor(tenths / 36_000)
  const minutes = Math.floor(tenths / 600) % 60
  const seconds = Math.floor(tenths / 10) % 60
  const short = `${String(minutes).padStart(2, '0')}:${String(seconds).padStart(2, '0')}.${tenths % 10}`
  return hours > 0 ? `${hours}:${short}` : short
}

interface ButtonProps {
  readonly icon?: keyof typeof ICONS
  readonly label: string
  readonly hint?: string
  readonly onClick: () => void
  readonly pressed?: boolean
  readonly disabled?: boolean
  readonly showsLabel?: boolean
}

export function BarButton({ icon, label, hint, onClick, pressed, disabled, showsLabel }: ButtonProps) {
  return (
    <button
      type="button"
      class={`bar-button${showsLabel ? ' worded' : ''}`}
      data-action={icon}
      onClick={onClick}
      title={hint ?? label}
      aria-label={label}
      aria-pressed={pressed}
      disabled={disabled}
    >
      {icon && ICONS[icon]}
      {showsLabel && <span>{label}</span>}
    </button>
  )
}

async function share(strings: Strings): Promise<void> {
  notify(await copyLink(await sessionQueries.link(), strings))
}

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

/** Remembers the speed at which playback resumes. */
function usePlayback(speed: number): readonly [playing: boolean, toggle: () => void] {
  const [last, setLast] = useState(1)
  useEffect(() => {
    if (speed > 0) setLast(speed)
  }, [speed])
  return [speed > 0, () => sendCommand({ type: 'setSpeed', speed: speed > 0 ? 0 : last })]
}

const EMPTY_FRAME: Frame = {
  now: 0,
  start: 0,
  end: 0,
  isViewingPast: false,
  speed: 1,
  settling: false,
  factCount: 0,
  prompt: '',
  busy: false,
  second: { prompt: '', busy: false, isUsed: false },
  editing: undefined,
  undoable: false,
  redoable: false,
}

interface ControlsProps {
  readonly strings: Strings
  readonly frame: Frame
  readonly isReady: boolean
  readonly exam: boolean
  readonly strict: boolean
}

/** Play, pause, step, speed and run until idle. */
function PlaybackControls({ strings, frame, isReady, strict }: ControlsProps) {
  const [isPlaying, toggle] = usePlayback(frame.speed)
  const step = () => {
    if (getState().frame?.speed !== 0) sendCommand({ type: 'setSpeed', speed: 0 })
    sendCommand({ type: 'step' })
  }
  return (
    <>
      {!strict && (
        <BarButton
          icon={isPlaying ? 'pause' : 'play'}
          label={isPlaying ? strings.pause : strings.play}
          onClick={toggle}
          disabled={!isReady}
        />
      )}
      {!strict && (
        <BarButton icon="step" label={strings.step} hint={strings.stepHint} onClick={step} disabled={!isReady} />
      )}
      <fieldset class="speeds" aria-label={strings.speed}>
        {SPEEDS.map((speed) => (
          <button
            key={speed}
            type="button"
            aria-pressed={frame.speed === speed}
            onClick={() => sendCommand({ type: 'setSpeed', speed })}
            disabled={!isReady}
          >
            {`×${speed}`}
          </button>
        ))}
      </fieldset>
      <BarButton
        icon="quiet"
        label={strings.quiet}
        showsLabel
        hint={strings.quietHint}
        onClick={() => sendCommand({ type: 'settle' })}
        pressed={frame.settling}
        disabled={!isReady}
      />
    </>
  )
}

/** Undo, redo, share and reset. */
function HistoryControls({ strings, frame, isReady, exam }: ControlsProps) {
  return (
    <>
      <BarButton
        icon="undo"
        label={strings.undo}
        showsLabel
        hint={strings.undoHint}
        onClick={() => sendCommand({ type: 'undo' })}
        disabled={!frame.undoable}
      />
      <BarButton
        icon="redo"
        label={strings.redo}
        onClick={() => sendCommand({ type: 'redo' })}
        disabled={!frame.redoable}
      />
      {!exam && (
        <BarButton
          icon="share"
          label={strings.share}
          hint={strings.shareHint}
          onClick={() => void share(strings)}
          disabled={!isReady}
        />
      )}
      <BarButton icon="reset" label={strings.startOver} showsLabel onClick={() => startOver()} />
    </>
  )
}

interface TimeBarProps {
  readonly strings: Strings
  readonly help: () => void
  readonly exam: boolean
  /** Time can only run forwards, and nothing can be undone. */
  readonly strict?: boolean
}

export function TimeBar({ strings, help, exam, strict = false }: TimeBarProps) {
  const shown = useUiState((state) => state.frame)
  const frame = shown ?? EMPTY_FRAME
  const controlsProps = { strings, frame, exam, strict, isReady: shown !== undefined }
  const [stepped, setStepped] = useState('')
  useEffect(() => setStepped((previous) => frame.stepped ?? (frame.speed > 0 ? '' : previous)), [frame])
  return (
    <div class="time-bar" role="toolbar" aria-label={strings.timeLabel}>
      {frame.isViewingPast && <PastBanner strings={strings} />}
      <div class="time-row">
        <PlaybackControls {...controlsProps} />
        {!strict && <Scrubber frame={frame} strings={strings} />}
        <output class="clock" aria-label={strings.timeLabel} aria-live="off">
          {clockText(frame.now - frame.start)}
        </output>
        {!strict && <HistoryControls {...controlsProps} />}
        <BarButton icon="keys" label={strings.keysHelp} hint={`${strings.keysHelp} (?)`} onClick={help} />
      </div>
      {stepped !== '' && (
        <p class="stepped" role="status">
          <code>{stepped}</code>
        </p>
      )}
    </div>
  )
}

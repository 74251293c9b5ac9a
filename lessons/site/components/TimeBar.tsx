/** The time controls: pause, step, speed, scrubbing through the past, and branching from it. */
import { useEffect, useRef, useState } from 'preact/hooks'
import { getState, notify, queryWorker, sendCommand, startOver } from '../page/connection.ts'
import { linkFor } from '../page/link.ts'
import type { Strings } from '../page/strings.ts'
import { useUiState } from '../page/use-shown.ts'
import type { Frame } from '../worker/messages.ts'
import { ICONS } from './icons.tsx'

const SPEEDS = [1, 10, 100] as const

/** `1:02:03.4` */
export function clockText(millis: number): string {
  const tenths = Math.floor(millis / 100)
  const [hours, minutes, seconds] = [
    Math.floor(tenths / 36_000),
    Math.floor(tenths / 600) % 60,
    Math.floor(tenths / 10) % 60,
  ]
  const short = `${String(minutes).padStart(2, '0')}:${String(seconds).padStart(2, '0')}.${tenths % 10}`
  return hours > 0 ? `${hours}:${short}` : short
}

interface ButtonProps {
  readonly icon?: keyof typeof ICONS
  readonly says: string
  readonly hint?: string
  readonly act: () => void
  readonly pressed?: boolean
  readonly disabled?: boolean
  readonly worded?: boolean
}

export function BarButton({ icon, says, hint, act, pressed, disabled, worded }: ButtonProps) {
  return (
    <button
      type="button"
      class={`bar-button${worded ? ' worded' : ''}`}
      onClick={act}
      title={hint ?? says}
      aria-label={says}
      aria-pressed={pressed}
      disabled={disabled}
    >
      {icon && ICONS[icon]}
      {worded && <span>{says}</span>}
    </button>
  )
}

async function share(words: Strings): Promise<void> {
  const link = await linkFor(await queryWorker({ asks: 'link' }), location.href)
  history.replaceState(undefined, '', link)
  const copied = await navigator.clipboard?.writeText(link).then(
    () => true,
    () => false,
  )
  notify(copied ? words.copied : words.linkHere)
}

/** Sends at most one seek per animation frame. */
function useScrubbing(): (at: number) => void {
  const pendingTime = useRef<number | undefined>(undefined)
  return (at) => {
    if (pendingTime.current === undefined)
      requestAnimationFrame(() => {
        sendCommand({ order: 'look', at: pendingTime.current })
        pendingTime.current = undefined
      })
    pendingTime.current = at
  }
}

function Scrubber({ frame, words }: { readonly frame: Frame; readonly words: Strings }) {
  const seek = useScrubbing()
  return (
    <input
      type="range"
      class="scrubber"
      aria-label={words.timeLabel}
      aria-valuetext={clockText(frame.now - frame.begins)}
      min={frame.begins}
      max={Math.max(frame.ends, frame.begins + 1)}
      step={100}
      value={frame.now}
      onInput={({ currentTarget }) => seek(Number(currentTarget.value))}
      style={{ '--done': `${(100 * (frame.now - frame.begins)) / Math.max(1, frame.ends - frame.begins)}%` }}
    />
  )
}

function PastBanner({ words }: { readonly words: Strings }) {
  return (
    <div class="past" role="status">
      <span>{words.past}</span>
      <button type="button" onClick={() => sendCommand({ order: 'branch' })}>
        {words.branch}
      </button>
      <button type="button" onClick={() => sendCommand({ order: 'look', at: undefined })}>
        {words.toPresent}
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
  return [speed > 0, () => sendCommand({ order: 'pace', speed: speed > 0 ? 0 : last })]
}

const EMPTY_FRAME: Frame = {
  now: 0,
  begins: 0,
  ends: 0,
  looking: false,
  speed: 1,
  settling: false,
  happened: 0,
  prompt: '',
  busy: false,
  editing: undefined,
  undoable: false,
  redoable: false,
}

interface ControlsProps {
  readonly words: Strings
  readonly frame: Frame
  readonly isReady: boolean
  readonly exam: boolean
}

/** Play, pause, step, speed and run until idle. */
function PlaybackControls({ words, frame, isReady }: ControlsProps) {
  const [isPlaying, toggle] = usePlayback(frame.speed)
  const step = () => {
    if (getState().frame?.speed !== 0) sendCommand({ order: 'pace', speed: 0 })
    sendCommand({ order: 'step' })
  }
  return (
    <>
      <BarButton
        icon={isPlaying ? 'pause' : 'play'}
        says={isPlaying ? words.pause : words.play}
        act={toggle}
        disabled={!isReady}
      />
      <BarButton icon="step" says={words.step} hint={words.stepHint} act={step} disabled={!isReady} />
      <fieldset class="speeds" aria-label={words.speed}>
        {SPEEDS.map((speed) => (
          <button
            key={speed}
            type="button"
            aria-pressed={frame.speed === speed}
            onClick={() => sendCommand({ order: 'pace', speed })}
            disabled={!isReady}
          >
            {`×${speed}`}
          </button>
        ))}
      </fieldset>
      <BarButton
        icon="quiet"
        says={words.quiet}
        hint={words.quietHint}
        act={() => sendCommand({ order: 'settle' })}
        pressed={frame.settling}
        disabled={!isReady}
      />
    </>
  )
}

/** Undo, redo, share and reset. */
function HistoryControls({ words, frame, isReady, exam }: ControlsProps) {
  return (
    <>
      <BarButton
        icon="undo"
        says={words.undo}
        hint={words.undoHint}
        act={() => sendCommand({ order: 'undo' })}
        disabled={!frame.undoable}
      />
      <BarButton icon="redo" says={words.redo} act={() => sendCommand({ order: 'redo' })} disabled={!frame.redoable} />
      {!exam && (
        <BarButton
          icon="share"
          says={words.share}
          hint={words.shareHint}
          act={() => void share(words)}
          disabled={!isReady}
        />
      )}
      <BarButton icon="reset" says={words.startOver} act={() => startOver()} />
    </>
  )
}

interface TimeBarProps {
  readonly words: Strings
  readonly help: () => void
  readonly exam: boolean
}

export function TimeBar({ words, help, exam }: TimeBarProps) {
  const shown = useUiState((shown) => shown.frame)
  const frame = shown ?? EMPTY_FRAME
  const controlsProps = { words, frame, exam, isReady: shown !== undefined }
  const [stepped, setStepped] = useState('')
  useEffect(() => setStepped((previous) => frame.stepped ?? (frame.speed > 0 ? '' : previous)), [frame])
  return (
    <div class="time-bar" role="toolbar" aria-label={words.timeLabel}>
      {frame.looking && <PastBanner words={words} />}
      <div class="time-row">
        <PlaybackControls {...controlsProps} />
        <Scrubber frame={frame} words={words} />
        <output class="clock" aria-label={words.timeLabel} aria-live="off">
          {clockText(frame.now - frame.begins)}
        </output>
        <HistoryControls {...controlsProps} />
        <BarButton icon="keys" says={words.keysHelp} hint={`${words.keysHelp} (?)`} act={help} />
      </div>
      {stepped !== '' && (
        <p class="stepped" role="status">
          <code>{stepped}</code>
        </p>
      )}
    </div>
  )
}

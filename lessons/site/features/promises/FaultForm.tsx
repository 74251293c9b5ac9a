/** The choice of the next fault of an attack: its kind, its target, its start and its duration. */
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { Millis } from '#engine/std/time.ts'
import { timeText } from '#shared/player/parts.ts'
import { useAnswer } from '../player/connection.ts'
import { roomForNext } from './budget.ts'
import { SEED, type StageProps } from './parts.tsx'

export const targetText = (target: string): string => target.replace(/^default\//, '')

interface SelectProps<Value> {
  readonly label: string
  readonly options: readonly Value[]
  readonly value: Value | undefined
  readonly textOf: (value: Value) => string
  readonly onChange: (value: Value) => void
}

function Select<Value>({ label, options, value, textOf, onChange }: SelectProps<Value>): JSX.Element {
  return (
    <label>
      <span>{label}</span>
      <select
        value={String(value)}
        disabled={options.length === 0}
        onChange={({ currentTarget }) => onChange(options[currentTarget.selectedIndex]!)}
      >
        {options.map((option) => (
          <option key={option} value={String(option)}>
            {textOf(option)}
          </option>
        ))}
      </select>
    </label>
  )
}

interface TimeSliderProps {
  readonly label: string
  readonly min: Millis
  readonly max: Millis
  readonly value: Millis
  readonly onChange: (value: Millis) => void
}

const TimeSlider = ({ label, min, max, value, onChange }: TimeSliderProps): JSX.Element => (
  <label>
    <span>
      {label} <b aria-hidden="true">{timeText(value)}</b>
    </span>
    <input
      type="range"
      min={min}
      max={max}
      step={1000}
      value={value}
      aria-valuetext={timeText(value)}
      onInput={({ currentTarget }) => onChange(currentTarget.valueAsNumber)}
    />
  </label>
)

export function FaultForm({ task, original, language, strings, connection, work, change }: StageProps): JSX.Element {
  const { budget } = task
  const kinds = budget.kinds.map((one) => one.kind)
  const [kind, setKind] = useState(kinds[0]!)
  const [wantedTarget, setTarget] = useState('')
  const [wantedTime, setTime] = useState(0)
  const [duration, setDuration] = useState(budget.durations.at(-1)!)
  const { earlier, earliest } = roomForNext(work.faults, budget)
  const at = Math.max(earliest, wantedTime)
  const ask = connection.about({ source: original, plan: { seed: SEED, faults: earlier } })
  const { value, error, isPending } = useAnswer(() => ask('possibleFaults', at), [JSON.stringify(earlier), at])
  const possible = value?.find(({ fault }) => fault === kind)
  const targets = possible?.targets ?? []
  const target = targets.includes(wantedTarget) ? wantedTarget : targets[0]
  const lasts = Boolean(possible?.duration)
  const inject = (): void => {
    if (isPending || !possible || target === undefined) return
    const { targets: _targets, ...settings } = possible
    change({ faults: [...earlier, { ...settings, target, at, duration: lasts ? duration : 0 }] })
  }
  const description = budget.kinds[kinds.indexOf(kind)]!.description[language]
  return (
    <div class="promise-form">
      <div class="promise-fields">
        <Select label={strings.fault} options={kinds} value={kind} textOf={String} onChange={setKind} />
        <Select label={strings.target} options={targets} value={target} textOf={targetText} onChange={setTarget} />
        {lasts && budget.durations.length > 1 && (
          <Select
            label={strings.duration}
            options={budget.durations}
            value={duration}
            textOf={timeText}
            onChange={setDuration}
          />
        )}
        <TimeSlider label={strings.start} min={earliest} max={budget.period} value={at} onChange={setTime} />
      </div>
      <div class="promise-row">
        <p aria-live="polite">{error ?? (value && target === undefined ? strings.noTarget : description)}</p>
        <button
          type="button"
          class={work.passed.includes('attack') ? '' : 'main'}
          aria-disabled={isPending || target === undefined}
          onClick={inject}
        >
          {earlier.length < work.faults.length ? strings.replace : strings.inject}
        </button>
      </div>
    </div>
  )
}

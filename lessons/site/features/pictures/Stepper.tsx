/**
 * Back, next and play controls that move through the steps of a diagram, with a sentence that explains the current
 * step.
 */
import type { ComponentChildren } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { Language } from '../../platform/language.ts'
import './pictures.css'

const EN = { back: 'Back', next: 'Next', play: 'Play', pause: 'Pause', step: 'Step' }

const ZH_CN: typeof EN = { back: '上一步', next: '下一步', play: '播放', pause: '暂停', step: '步骤' }

const STRINGS = { en: EN, 'zh-cn': ZH_CN } as const

const PLAY_MILLIS = 1800

interface StepperProps {
  readonly language: Language
  readonly index: number
  readonly count: number
  readonly select: (index: number) => void
  readonly showsNumber?: boolean
  readonly children: ComponentChildren
}

/** The selected step of a chart. While the last one is selected, the selection follows new steps. */
export function useLatestStep(count: number): readonly [number, (index: number) => void] {
  const [chosen, setChosen] = useState(Number.POSITIVE_INFINITY)
  return [Math.min(chosen, count - 1), (index) => setChosen(index >= count - 1 ? Number.POSITIVE_INFINITY : index)]
}

export function Stepper({ language, index, count, select, showsNumber = true, children }: StepperProps) {
  const strings = STRINGS[language]
  const [isPlaying, setPlaying] = useState(false)
  const [hasFocus, setFocus] = useState(false)
  const isLast = index >= count - 1
  useEffect(() => {
    if (isLast) setPlaying(false)
    if (!isPlaying || isLast) return
    const timer = setTimeout(() => select(index + 1), PLAY_MILLIS)
    return () => clearTimeout(timer)
  }, [isPlaying, index, isLast])
  const go = (to: number) => {
    setPlaying(false)
    select(Math.max(0, Math.min(to, count - 1)))
  }
  const togglePlay = () => {
    if (isLast) select(0)
    setPlaying(!isPlaying && count > 1)
  }
  return (
    <div class="stepper" onFocusIn={() => setFocus(true)} onFocusOut={() => setFocus(false)}>
      <div class="stepper-buttons">
        <button type="button" aria-disabled={index === 0} onClick={() => go(index - 1)}>
          {strings.back}
        </button>
        <button type="button" class="primary" aria-disabled={isLast} onClick={() => go(index + 1)}>
          {strings.next}
        </button>
        <button type="button" onClick={togglePlay}>
          {isPlaying ? strings.pause : strings.play}
        </button>
        <input
          type="range"
          aria-label={strings.step}
          min={1}
          max={count}
          value={index + 1}
          onInput={({ currentTarget }) => go(Number(currentTarget.value) - 1)}
        />
        {showsNumber && <span class="stepper-count">{`${index + 1} / ${count}`}</span>}
      </div>
      <p class="stepper-sentence" aria-live={hasFocus ? 'polite' : 'off'}>
        {children}
      </p>
    </div>
  )
}

/** Renders the parts of a sentence between backticks as code. */
export const Sentence = ({ text }: { readonly text: string }) => (
  <>{text.split('`').map((part, index) => (index % 2 === 1 ? <code key={index}>{part}</code> : part))}</>
)

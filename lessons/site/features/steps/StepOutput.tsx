/** The reader's own output below a command of the essay, and what the page has to say about it. */
import { type JSX, render } from 'preact'
import { isTableRow } from '../../session/table-row.ts'
import { AdviceView } from './AdviceView.tsx'
import { type Advice, adviceFor, blockedAdvice } from './advice.ts'
import { type Guide, useGuide } from './guide.ts'
import type { LiveOutput } from './model.ts'
import { OUTPUT_ELEMENTS, STEP_ELEMENTS } from './page-steps.ts'
import type { StepStrings } from './strings.ts'

function OutputText({ text, notes, isPressed }: LiveOutput): JSX.Element {
  const lines = text === '' ? [] : text.replace(/\n$/, '').split('\n')
  return (
    <div class={isPressed ? 'live-output is-pressed' : 'live-output'}>
      {lines.map((line, index) => (
        <div key={index} class={isTableRow(line) ? 'live-line table-row' : 'live-line'}>
          <div class="code">{line || '\n'}</div>
        </div>
      ))}
      {notes.map((note) => (
        <div key={note} class="output-note">
          {note}
        </div>
      ))}
    </div>
  )
}

function adviceAt(step: number, { progress, blocked }: Guide, strings: StepStrings): Advice | undefined {
  if (blocked?.step === step) return blockedAdvice(step, blocked, strings)
  const slip = progress?.outputs[step]?.slip
  return slip && adviceFor(slip, progress, strings)
}

function StepOutput({ step, strings }: { readonly step: number; readonly strings: StepStrings }): JSX.Element {
  const guide = useGuide()
  const output = guide.progress?.outputs[step]
  const advice = adviceAt(step, guide, strings)
  // A catch-up fills many blocks at once, and a screen reader should not read them all.
  return (
    <div aria-live={output?.isPressed || advice ? 'polite' : 'off'}>
      {output && <OutputText {...output} />}
      {advice && <AdviceView {...advice} takesFocus={STEP_ELEMENTS[step]!.querySelector('button')!} />}
    </div>
  )
}

/** Returns the function that brings the printed outputs back. */
export function showLiveOutputs(strings: StepStrings): () => void {
  for (const [step, element] of OUTPUT_ELEMENTS) render(<StepOutput step={step} strings={strings} />, element)
  return () => {
    for (const element of OUTPUT_ELEMENTS.values()) render(null, element)
  }
}

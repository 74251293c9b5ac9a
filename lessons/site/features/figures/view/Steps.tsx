/** The steps of a program that runs in a figure, as a row in which the present one is marked. */
import type { JSX } from 'preact'
import { unmetConditions } from '../file/conditions.ts'
import type { Conditions, Figure } from '../file/figure.ts'
import type { ViewProps } from './wording.ts'

type Step = Figure['show']['steps'][number]

export function shownSteps({ figure, frame }: ViewProps): { steps: readonly Step[]; present: Step | undefined } {
  const holds = (conditions: Conditions): boolean => unmetConditions(frame.measures, conditions).length === 0
  const steps = figure.show.steps.filter(({ only }) => holds(only))
  return { steps, present: steps.find(({ when }) => holds(when)) }
}

export function Steps(props: ViewProps): JSX.Element {
  const { translate } = props
  const { steps, present } = shownSteps(props)
  return (
    <ol class="live-steps">
      {steps.map((step) => (
        <li
          key={translate(step.label)}
          class={step.gap ? 'is-gap' : undefined}
          aria-current={step === present ? 'step' : undefined}
        >
          {translate(step.label)}
        </li>
      ))}
    </ol>
  )
}

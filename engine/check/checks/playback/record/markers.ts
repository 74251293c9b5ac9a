/** Puts the steps and faults of a run on its time axis, with the faults of the plan that did not happen. */
import { code } from '../../../../diagnosis/text/cause-text.ts'
import { type Fault, totalDurationOf } from '../../../../search/faults/catalogue.ts'
import { byTime } from '../../../../search/plan.ts'
import type { Millis } from '../../../../std/time.ts'
import type { Marker, Sentence } from '../../../model/runs/recorded-run.ts'
import type { RunPlan } from '../../../model/runs/run-plan.ts'
import { say } from '../../causes/words/sentences.ts'
import type { Step } from '../../file/check-file.ts'
import type { RunListener } from '../../run/check-run.ts'
import { stepLabel } from '../story/labels.ts'
import { planIndexOf } from './plan-steps.ts'

export interface MarkerWatch extends RunListener {
  readonly list: () => readonly Marker[]
}

/** Only the first words of a command fit under the chart, so its name says more. The step's moment has the command. */
const labelOf = (step: Step | Fault): Sentence =>
  'run' in step && step.name ? say(code(step.name), code(step.name)) : stepLabel(step)

function markerOf(step: Step | Fault, at: Millis): Marker {
  const ramp = 'traffic' in step ? step.over : 0
  const length = 'fault' in step ? totalDurationOf(step) : ramp
  return {
    type: 'fault' in step ? 'fault' : 'step',
    at,
    ...(length > 0 && { until: at + length }),
    label: labelOf(step),
    ...('fault' in step && { fault: { type: step.fault, target: step.target } }),
  }
}

/** `start` is the time of the world at which the run begins. */
export function watchMarkers({ faults }: RunPlan, start: Millis): MarkerWatch {
  const markers = new Map<Step, Marker>()
  return {
    onStep(step, now) {
      const planIndex = planIndexOf(step)
      markers.set(step, { ...markerOf(step, now - start), ...(planIndex !== undefined && { planIndex }) })
    },
    onWaitEnd(step, now) {
      markers.set(step, { ...markers.get(step)!, until: now - start })
    },
    list() {
      const injected = new Set([...markers.keys()].map(planIndexOf))
      const others = faults.flatMap((fault, planIndex): readonly Marker[] =>
        injected.has(planIndex)
          ? []
          : [{ ...markerOf(fault, fault.at), planIndex, effect: fault.isOff ? 'off' : 'missed' }],
      )
      return byTime([...markers.values(), ...others])
    },
  }
}

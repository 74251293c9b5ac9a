/** The formula of the HorizontalPodAutoscaler, with the numbers of one decision. */
import type { Language } from '../../../platform/language.ts'
import { Sentence } from '../Stepper.tsx'
import type { Decision } from './autoscaler.ts'
import { RECONCILE_STRINGS } from './strings.ts'

const Term = ({ value, label }: { readonly value: string | number; readonly label: string }) => (
  <span class="term">
    <b>{value}</b> <small>{label}</small>
  </span>
)

export function Formula({ decision, language }: { readonly decision: Decision; readonly language: Language }) {
  const strings = RECONCILE_STRINGS[language]
  const { metric, currentReplicas, recommended, desiredReplicas, reasons, problem } = decision
  if (problem || metric.ratio === undefined) return <p class="formula-notes">{problem ?? strings.noMetrics}</p>
  const result = Math.ceil(metric.ratio * currentReplicas)
  const isTolerated = recommended === currentReplicas && Math.abs(metric.ratio - 1) <= decision.tolerance + 1e-9
  const notes = [
    ...(recommended === undefined || recommended === result
      ? []
      : [strings[isTolerated ? 'tolerated' : 'dampened'](recommended)]),
    ...reasons.flatMap((reason) => strings.reasons[reason] ?? []),
  ]
  return (
    <>
      <p class="formula">
        ceil( <Term value={currentReplicas} label={strings.replicas} /> ×{' '}
        <Term value={metric.current!} label={strings.current(metric.name)} /> ÷{' '}
        <Term value={metric.target} label={strings.target} /> ) = <Term value={result} label={strings.result} />
      </p>
      <p class="formula-notes">
        <Sentence text={notes.join(' ')} /> <b>{strings.decision(desiredReplicas)}</b>
      </p>
    </>
  )
}

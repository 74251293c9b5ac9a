/**
 * Avoids reporting one problem twice. A lint predicts a problem, and a scenario, such as a simulated node drain, can demonstrate it. When
 * a scenario does, its finding replaces that of the lint.
 */

import type { DisruptionCause } from '../../../diagnosis/causes/outages/catalogue.ts'
import { predictingLintsOf } from '../../../diagnosis/causes/outages/catalogue.ts'
import type { DeployedWorkload } from '../../deploy/monitor/workload.ts'
import { isCertainOutage } from '../../findings/scenarios/disruption-cause.ts'
import { type Finding, type Place, placeText } from '../../model/findings/finding.ts'
import type { LocatedCause } from './experiment.ts'

export interface ConfirmedLint {
  readonly lint: string
  readonly object: string
  readonly place: Place
}

export const lintsPredicting = (cause: DisruptionCause): readonly string[] =>
  predictingLintsOf(cause).map(({ name }) => name)

/** Only an error confirms a lint. */
export function lintsConfirmedBy(
  { title }: DeployedWorkload,
  { cause, place }: LocatedCause,
): readonly ConfirmedLint[] {
  const replaced = predictingLintsOf(cause).filter(({ isKept }) => !isKept)
  if (replaced.length === 0 || !isCertainOutage(cause)) return []
  return replaced.map(({ name }) => ({ lint: name, object: title, place }))
}

/** A lint may name another object than the scenario does, such as the PodDisruptionBudget, and then points at the same field. */
export const withoutConfirmed = (
  findings: readonly Finding[],
  confirmed: readonly ConfirmedLint[],
): readonly Finding[] =>
  findings.filter(
    (finding) =>
      !confirmed.some(
        ({ lint, object, place }) =>
          lint === finding.rule && (object === finding.object || placeText(place) === placeText(finding.place)),
      ),
  )

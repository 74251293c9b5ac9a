/** Several lints predict what a scenario can show. When it does, its finding replaces theirs, so that a root cause appears once. */
import { own } from '../../std/own.ts'
import { type Finding, type Place, placeText } from '../manifests/finding.ts'
import type { Cause } from './trial.ts'
import type { Workload } from './workload.ts'

export interface ConfirmedLint {
  readonly lint: string
  readonly object: string
  readonly place: Place
}

/** By the id of the cause, up to its colon. */
const LINTS: Readonly<Record<string, string>> = {
  readiness: 'no-readiness-probe',
  budget: 'blocked-drain',
  'co-located': 'one-node',
  'exclusive-volume': 'stuck-rollout',
  quota: 'stuck-rollout',
  surge: 'stuck-rollout',
  'replicas-with-autoscaler': 'replicas-and-autoscaler',
}

export function lintsConfirmedBy({ title }: Workload, { id, place, severity }: Cause): readonly ConfirmedLint[] {
  const lint = own(LINTS, id.split(':')[0]!)
  return lint && severity === 'error' ? [{ lint, object: title, place }] : []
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
          lint === finding.lint && (object === finding.object || placeText(place) === placeText(finding.place)),
      ),
  )

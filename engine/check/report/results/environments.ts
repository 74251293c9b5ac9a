/**
 * Computes the outcome of each application in the report of `kubefold check`, and groups the applications by
 * environment.
 */
import { groupBy } from '../../../std/group-by.ts'
import { levelOf } from '../../model/findings/finding-level.ts'
import type { ApplicationResult, Report } from '../../model/results/report.ts'
import { checkedObjectsOf, gapOf, isWorkload, uncheckedWorkloadsOf } from './coverage.ts'

export type ApplicationOutcome = 'passed' | 'failed' | 'inconclusive' | 'not checked' | 'unchanged'

export function applicationOutcome(application: ApplicationResult): ApplicationOutcome {
  const { findings, accepted = [], objects, change } = application
  const levels = findings.map(levelOf)
  if (levels.includes('error')) return 'failed'
  if (levels.includes('inconclusive')) return 'inconclusive'
  if (change?.status === 'unchanged') return 'unchanged'
  const checked = checkedObjectsOf(application)
  if (uncheckedWorkloadsOf(application).length > 0 && !checked.some(isWorkload)) return 'not checked'
  if (application.unchecked && checked.length === 0) return 'not checked'
  if (objects.some(({ isValidated }) => isValidated !== false)) return 'passed'
  const isLeftOut = [...findings, ...accepted].some((one) => gapOf(one) || (one.severity === 'error' && !one.object))
  return isLeftOut || objects.length > 0 ? 'not checked' : 'passed'
}

export interface EnvironmentResult {
  /** Undefined for the applications that belong to no environment. */
  readonly name: string | undefined
  readonly applications: readonly ApplicationResult[]
}

/** Sorted by name. The applications without an environment come last. */
export const environmentsOf = ({ applications }: Report): readonly EnvironmentResult[] =>
  // The prefixes `a` and `b` only serve the sorting.
  [...groupBy(applications, ({ environment }) => (environment === undefined ? 'b' : `a${environment}`))]
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([, same]) => ({ name: same[0]!.environment, applications: same }))

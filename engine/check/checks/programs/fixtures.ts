/** Builders for the tests of ordinary programs. */

import { findingText } from '../../model/findings/finding.ts'
import type { CheckResult } from '../../model/results/check-result.ts'
import { runCheckOf, type WorkloadFields, workload } from '../exhaustive-fixtures.ts'

export const PROBE = { readinessProbe: { httpGet: { path: '/ready', port: 80 }, periodSeconds: 2 } }
export const HOOK = { lifecycle: { preStop: { sleep: { seconds: 5 } } } }

/** A Deployment with its Service. With `PROBE` and `HOOK`, its release loses no request. */
export const server = (name: string, container: object, fields: WorkloadFields = {}): readonly object[] =>
  workload(name, { ...fields, container })

export const USERS = { traffic: [{ name: 'users', url: 'http://web/', rate: '50/s' }] }
export const NO_FAILURES = { expect: [{ always: "failedRequests('users') == 0" }] }

export const restartOf = (name: string): object => ({ steps: [{ run: `kubectl rollout restart deployment/${name}` }] })

export interface ProgramResult extends CheckResult {
  /** For each expectation, its conditions, or else its verdict. */
  readonly verdicts: readonly (string | readonly string[])[]
  readonly text: string
}

/** One short run, unless `spec` says otherwise. */
export function checkPrograms(spec: object, objects: readonly object[]): ProgramResult {
  const result = runCheckOf({ runs: 1, duration: '50s', ...spec }, objects)
  const verdicts = result.expectations.map(({ verdict, onlyIf }) => onlyIf ?? verdict)
  return { ...result, verdicts, text: result.findings.map(findingText).join('\n') }
}

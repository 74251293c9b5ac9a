/** Runs the built-in scenarios against a deployed application. */
import type { Deployed } from '../cluster/deploy.ts'
import type { Assumption } from '../manifests/assumption.ts'
import type { Finding } from '../manifests/finding.ts'
import type { ScenarioName, ScenarioResult } from './result.ts'

export interface ScenarioReport {
  readonly results: readonly ScenarioResult[]
  readonly findings: readonly Finding[]
  readonly assumptions: readonly Assumption[]
}

export function runScenarios(
  _deployed: Deployed,
  names: readonly ScenarioName[],
  _onProgress?: (text: string) => void,
): ScenarioReport {
  const results = names.map((scenario) => ({ scenario, skipped: 'not implemented yet', workloads: [] }))
  return { results, findings: [], assumptions: [] }
}

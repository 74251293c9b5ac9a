/** Checks the manifests of one file with default settings, for the checker page of the course. */

import { counted } from '../../std/plural.ts'
import { DEFAULT_CONFIG } from '../model/applications/config.ts'
import type { Finding } from '../model/findings/finding.ts'
import type { Assumption } from '../model/objects/assumption.ts'
import type { Manifest } from '../model/objects/manifest.ts'
import { checkApplication } from './application.ts'

export interface ManifestsResult {
  /** A one-line summary. */
  readonly summary: string
  readonly findings: readonly Finding[]
  readonly assumptions: readonly Assumption[]
}

export function checkManifests(manifests: readonly Manifest[], seed: number): ManifestsResult {
  const application = { name: '', type: 'manifests', path: '', manifests, findings: [], assumptions: [] } as const
  const environment = { config: DEFAULT_CONFIG, existing: [] }
  const { objects, findings, assumptions } = checkApplication(application, { environment, seed })
  const unready = objects.filter(({ verdict }) => verdict === 'not ready').length
  const count = `${counted(objects.length, 'object')} applied`
  const readiness = unready === 0 ? 'all ready' : `${unready} not ready`
  return { summary: `${count}; ${readiness}`, findings, assumptions }
}

/** Groups the applications of a revision by the unit that rendered them, and gives each the result that a summary keeps. */

import { lazy } from '../../../std/cache.ts'
import type { ApplicationOptions } from '../../deploy/cluster/installation.ts'
import type { Revision } from '../../load/revision.ts'
import type { Application } from '../../model/application.ts'
import type { ResultCache } from '../../model/query-store.ts'
import type { UnchangedResult } from '../../model/summary.ts'
import { environmentFindingsFinder } from '../../rules/environment/environment-findings.ts'
import { resultWithoutSimulation, toolOf } from '../select/unchanged-result.ts'
import { lacksObjects } from '../select/unrendered.ts'
import { applicationDigest, environmentDigestFinder } from './digests.ts'

/** The applications that one revision has from a unit, in the unit's order. */
export interface Deployment {
  readonly applications: Application[]
  readonly resultOf: (application: Application) => UnchangedResult
}

/** By the token of their unit. */
export function deploymentsOf(
  cache: ResultCache,
  { applications }: Revision,
  options: ApplicationOptions,
): ReadonlyMap<symbol, Deployment> {
  const environmentFindingsOf = lazy(() => environmentFindingsFinder(applications))
  const environmentDigestOf = environmentDigestFinder(cache, applications)
  const resultOf = (application: Application): UnchangedResult => ({
    findings: [...resultWithoutSimulation(application, options).findings, ...environmentFindingsOf()(application)],
    tool: toolOf(application),
    lacksObjects: lacksObjects(application),
    digest: applicationDigest(cache, application),
    environmentDigest: environmentDigestOf(application),
  })
  const deployments = new Map<symbol, Deployment>()
  for (const application of applications) {
    const { origin } = application
    if (!origin) continue
    if (!deployments.has(origin.unit)) deployments.set(origin.unit, { applications: [], resultOf })
    deployments.get(origin.unit)!.applications[origin.index] = application
  }
  return deployments
}

/** Checks all applications of a repository, each in a cluster of its own. */
import { type ApplicationOptions, checkApplication } from './application.ts'
import { peerFinder } from './environments.ts'
import { BATCH_IDS, type Executor, IN_ORDER, mapWith } from './executor.ts'
import type { Assumption } from './manifests/assumption.ts'
import type { Finding } from './manifests/finding.ts'
import { inventoryOf } from './manifests/inventory.ts'
import type { ApplicationResult } from './report.ts'
import type { Application } from './sources/application.ts'

/** `--no-assumptions` */
export const assumptionError = ({ subject, message, place }: Assumption): Finding => ({
  severity: 'error',
  rule: 'assumption',
  place,
  message: `assumption about ${subject}`,
  because: [message],
  fix: 'Describe it in kubefold.yaml, or run without --no-assumptions.',
})

/**
 * A folder of plain manifests may be only a part of what is deployed, so it may use objects of the other applications.
 * A chart or a kustomization lists its own contents. What Flux or Argo CD deploys uses the objects of its environment.
 *
 * @param isSelected Only these applications are checked. The others still provide objects.
 */
export function checkApplications(
  applications: readonly Application[],
  options: ApplicationOptions,
  executor: Executor = IN_ORDER,
  isSelected: (application: Application) => boolean = () => true,
): readonly ApplicationResult[] {
  const isSplit =
    applications.length > 1 && applications.some(({ type, deployedBy }) => type === 'manifests' || deployedBy)
  const everything = isSplit ? inventoryOf(applications.flatMap(({ manifests }) => manifests)) : undefined
  const [peersOf, selected] = [peerFinder(applications), applications.filter(isSelected)]
  return mapWith(executor, BATCH_IDS.applications, selected, (application, index) => {
    const label = selected.length > 1 ? `${application.name} (${index + 1} of ${selected.length})` : application.name
    const onProgress = (text: string): void => options.onProgress?.(`${label}: ${text}`)
    onProgress('validating')
    const peers = peersOf(application)
    const isPart = application.type === 'manifests' || application.deployedBy !== undefined
    const neighbours = application.environment ? peers?.inventory : isPart ? everything : undefined
    return checkApplication(application, { ...options, peers, neighbours, onProgress })
  })
}

/** Checks all applications of a repository, each in a cluster of its own. */
import { type ApplicationOptions, checkApplication } from './application.ts'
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
 * A chart or a kustomization lists its own contents.
 */
export function checkApplications(
  applications: readonly Application[],
  options: ApplicationOptions,
  executor: Executor = IN_ORDER,
): readonly ApplicationResult[] {
  const isSplit = applications.length > 1 && applications.some(({ type }) => type === 'manifests')
  const everything = isSplit ? inventoryOf(applications.flatMap(({ manifests }) => manifests)) : undefined
  return mapWith(executor, BATCH_IDS.applications, applications, (application, index) => {
    const label =
      applications.length > 1 ? `${application.name} (${index + 1} of ${applications.length})` : application.name
    const onProgress = (text: string): void => options.onProgress?.(`${label}: ${text}`)
    onProgress('validating')
    const neighbours = application.type === 'manifests' ? everything : undefined
    return checkApplication(application, { ...options, neighbours, onProgress })
  })
}

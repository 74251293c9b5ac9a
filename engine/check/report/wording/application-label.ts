/** Names an application in a sentence about one of its findings or objects. */
import { baseName, parentOf } from '../../model/files/paths.ts'
import type { ApplicationResult } from '../../model/results/report.ts'

const FILE_EXTENSION = /\.[a-z]+$/i

/**
 * One of several alternatives in a folder is named after the file that sets it apart, but has other files too. Its name alone would seem
 * to say that this file holds the finding.
 */
export function applicationLabel({
  type,
  name,
  path,
  deployedBy,
}: Pick<ApplicationResult, 'type' | 'name' | 'path' | 'deployedBy'>): string {
  const isAlternative = type === 'manifests' && !deployedBy && name !== path && FILE_EXTENSION.test(name)
  return isAlternative ? `${parentOf(name)} (variant with ${baseName(name)})` : name
}

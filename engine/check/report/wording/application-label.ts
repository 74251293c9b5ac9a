/** Names an application in a sentence about one of its findings or objects. */
import { baseName, parentOf } from '../../model/files/paths.ts'
import type { ApplicationResult } from '../../model/results/report.ts'

const FILE_EXTENSION = /\.[a-z]+$/i

/**
 * Usually the label is the name of the application. The exception is a folder with files that are alternatives, such as
 * `k8s/web-dev.yaml` and `k8s/web-prod.yaml`. Each of those forms an application together with the other files of the folder, and gives
 * it its name. "Found in k8s/web-dev.yaml" would mislead if the finding is in `k8s/db.yaml`, so the label is `k8s (variant with
 * web-dev.yaml)`.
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

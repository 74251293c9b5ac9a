/** Lints that compare the volumes of a Pod with the mounts of its containers. */

import type { Container, Pod, StatefulSet, Volume } from '../../../api/types.generated.ts'
import { unmountedVolumesOf } from '../../../links/unmounted-volumes.ts'
import { objectSourceOf } from '../../../node/kubelet/volumes/projection.ts'
import { didYouMean } from '../../../std/did-you-mean.ts'
import { isWithin } from '../../../std/paths.ts'
import { configLookupIn } from '../../deploy/container/config-objects.ts'
import { pathInVolume, projectedFilesOf } from '../../deploy/container/mounts.ts'
import { mayBeMeant } from '../../findings/doubts.ts'
import { joinNames, quote } from '../../findings/wording.ts'
import { clusterInventoriesOf } from './input/cluster-index.ts'
import type { LintContext, LintResult, Lints } from './input/lint.ts'
import type { LintInput } from './input/lint-input.ts'
import { hasBuiltInKind } from './input/subjects.ts'

/** The paths of the files of a volume. Undefined if they are not all known, or if the Pod also starts without them. */
export function filesOfVolume(lintInput: LintInput, namespace: string, volume: Volume): readonly string[] | undefined {
  if ([volume, ...(volume.projected?.sources ?? [])].some((source) => objectSourceOf(source)?.optional))
    return undefined
  const { files, isComplete } = projectedFilesOf(volume, configLookupIn(clusterInventoriesOf(lintInput), namespace))
  return isComplete && files.length > 0 ? files.map(({ path }) => path) : undefined
}

const unknownSubPaths = (
  { name: container, volumeMounts = [] }: Container,
  { lintInput, pod }: LintContext,
): LintResult =>
  volumeMounts.flatMap(({ name, subPath }) => {
    const volume = subPath && pod?.spec.volumes?.find((candidate) => candidate.name === name)
    const files = volume && filesOfVolume(lintInput, pod?.metadata.namespace ?? 'default', volume)
    if (!subPath || !files || files.some((file) => isWithin(pathInVolume(file), pathInVolume(subPath)))) return []
    const available = joinNames(files.map(quote))
    const message = `container "${container}" mounts subPath "${subPath}" of volume "${name}", which has only ${available}`
    return [{ message, value: subPath, fix: didYouMean(subPath, files) }]
  })

function unmountedVolumes(pod: Pod, { object }: LintContext): LintResult {
  // An operator may add the container that mounts the volume.
  if (!hasBuiltInKind(object)) return undefined
  const templates = object.kind === 'StatefulSet' ? ((object as StatefulSet).spec?.volumeClaimTemplates ?? []) : []
  // An unmounted claim loses data.
  const holdsConfiguration = (name: string): boolean =>
    (pod.spec.volumes ?? []).some((volume) => volume.name === name && !volume.persistentVolumeClaim)
  return unmountedVolumesOf(pod, templates).map((name) => ({
    message: `no container mounts volume "${name}"`,
    value: name,
    doubt: holdsConfiguration(name) && mayBeMeant('the configuration may reach the container in another way'),
  }))
}

export const VOLUMES: Lints = {
  'unknown-sub-path': {
    subject: 'Container',
    description: 'The subPath of a volumeMount names a file that the ConfigMap or Secret volume does not contain.',
    why: 'The kubelet mounts an empty directory in place of the file, so the container fails to start or runs without its configuration.',
    fix: 'Set subPath to a key of the ConfigMap or Secret, or to the path of one of the items of the volume.',
    field: 'volumeMounts',
    check: unknownSubPaths,
  },
  'unmounted-volume': {
    subject: 'Pod',
    description:
      'A Pod declares a PersistentVolumeClaim, ConfigMap or Secret volume, but none of its containers mounts that volume.',
    why: "The application does not see the volume's files, and what it writes to the intended path is lost when the container restarts.",
    fix: 'Add a volumeMount to the container that needs the volume, or remove the volume.',
    field: 'spec.volumes',
    check: unmountedVolumes,
  },
}

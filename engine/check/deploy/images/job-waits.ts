/**
 * Finds the kubectl images with which init containers wait for a Job. A stand-in would succeed at once, so a Check could
 * not judge the order of the two. Other uses of these images keep their stand-in, because they often need an operator or
 * an object that is not in the files.
 *
 * Such an init container really runs its command, so it needs the permission to read Jobs. One that waits with another
 * program keeps its stand-in, and needs an `exitCode` of its own in order to fail.
 */
import type { Container } from '../../../api/types.generated.ts'
import { isInvalidReference, parseImage } from '../../../images/registry/image-reference.ts'
import type { ImageSettings } from '../../../images/registry/image-settings.ts'
import { unique } from '../../../std/lists.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import type { Manifest } from '../../model/objects/manifest.ts'

const KUBECTL_REPOSITORY = /[/-]kubectl$|\/alpine\/k8s$/

const mentionsJob = ({ command = [], args = [] }: Container): boolean =>
  /\bjobs?\b/i.test([...command, ...args].join(' '))

export function withJobWaits(settings: ImageSettings, manifests: readonly Manifest[]): ImageSettings {
  const index = indexManifests(manifests)
  if (index.all('Job').length === 0) return settings
  const names = index.workloads
    .flatMap(({ spec }) => spec.initContainers ?? [])
    .filter(mentionsJob)
    .map(({ image = '' }) => parseImage(image))
    .flatMap((reference) =>
      !isInvalidReference(reference) && KUBECTL_REPOSITORY.test(reference.repository) ? reference.name : [],
    )
  return names.length > 0 ? { ...settings, kubectlImages: unique(names) } : settings
}

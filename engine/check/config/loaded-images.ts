/** Finds the images that no registry has, and that someone has probably loaded into the nodes by hand. `kubefold init` lists them. */

import { allContainers } from '../../api/pod-template.ts'
import type { Container } from '../../api/types.generated.ts'
import { withoutTagAndDigest } from '../../images/registry/image-reference.ts'
import { pullPolicyOf } from '../../kinds/core/pod/image-name.ts'
import { groupBy } from '../../std/group-by.ts'
import { originOutsideRegistries } from '../deploy/setup/built-images.ts'
import { classifyImage } from '../load/prepare/image-class.ts'
import type { Application } from '../model/applications/application.ts'
import type { Environment } from '../model/applications/environment.ts'
import type { ManifestIndex } from '../model/objects/inventory.ts'

/**
 * Whether the container may run an image that was loaded into its node: no registry is known to have the name, and it
 * resembles no known image, as `ngnix` does. The pull policy must not be `Always`, with which the kubelet ignores the
 * copy on its node.
 */
function mayBeLoaded({ image = '', imagePullPolicy }: Container): boolean {
  const found = classifyImage(image, { unknownImages: 'stand-in', rules: [] })
  const isOwnName = found.type === 'unavailable' && found.cause.type === 'unknown-name' && !found.cause.similarImage
  return isOwnName && (imagePullPolicy ?? pullPolicyOf(image)) !== 'Always'
}

/**
 * Returns the names of those images, without their tags. An image is left out if a check would run it anyway, as it
 * does one that the repository builds.
 * @param indexes The valid manifests of each application.
 */
export function loadedImagesOf(
  applications: readonly Application[],
  indexes: readonly ManifestIndex[],
  environment: Environment,
): readonly string[] {
  const unexplained = applications.flatMap(({ builtImages }, index) =>
    indexes[index]!.workloads.flatMap((workload) => allContainers(workload)).filter(
      (one) => one.imagePullPolicy !== 'Never' && !originOutsideRegistries(one, { builtImages, environment }),
    ),
  )
  // A rule applies to every container with that image, so it must not hide the failure of one of them.
  return [...groupBy(unexplained, ({ image = '' }) => withoutTagAndDigest(image))]
    .filter(([, containers]) => containers.every(mayBeLoaded))
    .map(([name]) => name)
}

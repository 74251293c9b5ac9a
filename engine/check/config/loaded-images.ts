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

/** With `Always`, the kubelet ignores the copy on its node. A name such as `ngnix` is more likely a mistake. */
function mayBeLoaded({ image = '', imagePullPolicy }: Container): boolean {
  const found = classifyImage(image, { unknownImages: 'stand-in', rules: [] })
  const isOwnName = found.type === 'unavailable' && found.cause.type === 'unknown-name' && !found.cause.similarImage
  return isOwnName && (imagePullPolicy ?? pullPolicyOf(image)) !== 'Always'
}

/**
 * The names, without tags, of those that a check would not run otherwise.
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

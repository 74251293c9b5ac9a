/**
 * Says what kubefold has guessed about the volumes of a Check whose manifests lack their StorageClass.
 *
 * For example, a claim names the class `gp2`, which no manifest defines. kubefold makes up a class whose volumes can be
 * used on any node, although the name suggests disks that stay in one zone. `run/moved-volumes.ts` keeps a Check from
 * passing only for that reason.
 */
import { DISK_DRIVER } from '../../controllers/csi/disks.ts'
import { TOPOLOGY_KEY } from '../../controllers/csi/topology.ts'
import { jsonAtPath } from '../../std/json-value.ts'
import type { DeployedCluster } from '../deploy/cluster/deploy.ts'
import { findStorageClass, guessedScopeOf, type VolumeScope } from '../deploy/setup/storage-classes.ts'
import type { Assumption } from '../model/objects/assumption.ts'
import { nameOf, titleOf } from '../model/objects/identity.ts'
import { claimsOf } from '../model/objects/references.ts'

/**
 * Maps each made-up class whose volumes can be used on any node to the scope that its name suggests, such as `zone`.
 */
export const guessedVolumeScopesOf = ({ setup }: DeployedCluster): ReadonlyMap<string, VolumeScope> =>
  new Map(
    setup.placeholders.flatMap((placeholder) => {
      const { object } = placeholder
      if (object.provisioner !== DISK_DRIVER || jsonAtPath(object, 'metadata', 'annotations', TOPOLOGY_KEY)) return []
      const name = nameOf(placeholder) ?? ''
      const scope = guessedScopeOf(name)
      return scope ? [[name, scope] as const] : []
    }),
  )

/**
 * Returns an assumption for each claim whose volume is tied to one node only because kubefold chose the default
 * StorageClass.
 */
export function localStorageAssumptions({ inferredAddOns, setup }: DeployedCluster): readonly Assumption[] {
  if (!inferredAddOns.includes('local-path-storage') || findStorageClass(undefined, setup.knownObjects)) return []
  return claimsOf(setup.knownObjects)
    .filter(({ spec }) => typeof spec.storageClassName !== 'string' && !spec.volumeName)
    .map(({ owner: { manifest }, path }) => ({
      topic: 'add-ons',
      subject: titleOf(manifest),
      message:
        'The cluster was assumed to have a default StorageClass that keeps each volume, and its Pods, on one node.',
      place: manifest.placeOf(path.map(String)),
    }))
}

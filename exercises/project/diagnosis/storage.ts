/** Why the database lost its files, although the learner gave it storage. */
import type { PersistentVolumeClaim } from '../../../engine/api/types.generated.ts'
import type { World } from '../../../engine/cluster/world.ts'
import { normalizePath } from '../../../engine/images/file-tree.ts'
import { MYSQL_DATA } from '../../../engine/images/products/mysql.ts'
import type { TrialCause } from '../result.ts'
import { MYSQL_IMAGE } from '../trials/orders.ts'
import { podsBehind, shopObjects } from '../trials/shop.ts'
import { firstCause } from './general.ts'

export function whyOrderLost(world: World): TrialCause | undefined {
  const { containers, volumes = [] } = podsBehind(world, 'db')[0]!.spec
  const mounts = containers.find(({ image = '' }) => MYSQL_IMAGE.test(image))?.volumeMounts ?? []
  const dataMount = mounts.find(({ mountPath = '' }) => normalizePath(mountPath) === MYSQL_DATA)
  const dataVolume = volumes.find(({ name }) => name === dataMount?.name)
  if (dataVolume?.persistentVolumeClaim) return undefined
  if (dataVolume) return { says: 'not-a-claim', values: { name: dataVolume.name ?? '' } }
  const misplaced = firstCause(world, [{ type: 'cluster', namespace: 'default' }], ['app-data-outside-volume'])
  if (misplaced) return misplaced
  const [claim] = shopObjects<PersistentVolumeClaim>(world, 'persistentvolumeclaims')
  return claim && { says: 'unmounted-claim', values: { name: claim.metadata.name } }
}

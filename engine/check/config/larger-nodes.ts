/**
 * Proposes `cluster.nodes` for applications with a Pod that is too large for an ordinary cluster.
 *
 * Without a Config, kubefold makes its nodes as large as the Pods need. With the self-contained Config of `kubefold init`, nodes have an
 * ordinary size, so a Pod that requests 500Gi of memory stays Pending. If the two sets of nodes differ, `init` offers the larger ones.
 */

import { byteQuantity } from '../../api/quantity-units.ts'
import { flowYaml } from '../../std/flow-yaml.ts'
import { isSameList, unique } from '../../std/lists.ts'
import { inferNodePools } from '../deploy/setup/infer-nodes.ts'
import type { NodePool } from '../model/applications/config.ts'
import type { ManifestIndex } from '../model/objects/inventory.ts'

const poolYaml = ({ count, milliCpu, memoryBytes, ephemeralBytes, zones, labels, resources }: NodePool): string =>
  flowYaml({
    count,
    cpu: milliCpu / 1000,
    memory: byteQuantity(memoryBytes),
    ...(ephemeralBytes && { ephemeralStorage: byteQuantity(ephemeralBytes) }),
    zones,
    ...(Object.keys(labels).length > 0 && { labels }),
    ...(Object.keys(resources).length > 0 && { resources }),
  })

/** Returns the entries for `cluster.nodes`, each as one line of YAML. There are none if ordinary nodes are enough. */
export function largerNodesFor(applications: readonly ManifestIndex[]): readonly string[] {
  const poolsIf = (isSelfContained: boolean): readonly string[] =>
    unique(applications.flatMap((index) => inferNodePools(index, { isSelfContained })).map(poolYaml))
  const largeEnough = poolsIf(false)
  const ordinary = poolsIf(true)
  return isSameList(largeEnough, ordinary) ? [] : largeEnough
}

/** Lists the worker nodes that a Pod's nodeSelector and required node affinity allow. */
import type { Pod } from '../../../api/types.generated.ts'
import type { World } from '../../../cluster/world.ts'
import { matchesRequiredNodeAffinity } from '../../../scheduler/node-selector.ts'
import { nodeLabelsOf, workerNodes } from '../../../search/faults/targets.ts'

export const allowedNodesOf = (world: World, pod: Pod): readonly string[] =>
  workerNodes(world).filter((name) => matchesRequiredNodeAffinity(pod, { name, labels: nodeLabelsOf(world, name) }))

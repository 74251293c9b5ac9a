/** The chains of a whole cluster, without what is only starting. */

import type { World } from '../../engine/cluster/world.ts'
import { isTransient } from '../../engine/diagnosis/causes/lookup.ts'
import { diagnose } from '../../engine/diagnosis/diagnose.ts'
import { type Chain, rootOf } from '../../engine/diagnosis/model/chain.ts'

export const faultsIn = (world: World): readonly Chain[] =>
  diagnose(world, { type: 'cluster' }).filter((chain) => !isTransient(rootOf(chain).cause))

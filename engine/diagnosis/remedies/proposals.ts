/** From a chain of causes to the changes that may cure it. */

import type { World } from '../../cluster/world.ts'
import { stringifyJson } from '../../std/int64.ts'
import { distinctBy } from '../../std/lists.ts'
import { definitionOf } from '../causes/lookup.ts'
import { type Chain, rootOf } from '../model/chain.ts'
import type { Proposal } from './proposal.ts'

/** The most likely comes first. None of them has been tried. */
export function proposalsFor(world: World, chain: Chain): readonly Proposal[] {
  const root = rootOf(chain)
  const propose = definitionOf(root.cause).remedies
  const proposals = (propose?.({ ...root, world, chain }) ?? []).filter((steps) => steps.length > 0)
  return distinctBy(proposals, (steps) => stringifyJson(steps))
}

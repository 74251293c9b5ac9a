/** From a chain of causes to the changes that may cure it. */

import { storeOf, type World } from '../../cluster/world.ts'
import { stringifyJson } from '../../std/int64.ts'
import { jsonAtPath, jsonEquals } from '../../std/json-value.ts'
import { distinctBy } from '../../std/lists.ts'
import { definitionOf } from '../causes/lookup.ts'
import { type Chain, rootOf } from '../model/chain.ts'
import { storedObject } from '../refusals/sender.ts'
import type { Proposal, Step } from './proposal.ts'

function setsPresentValue(world: World, step: Step): boolean {
  if (step.type !== 'set') return false
  const object = storedObject(storeOf(world), step.target)
  return object !== undefined && jsonEquals(jsonAtPath(object, ...step.path), step.value)
}

/** Leaves out the edits that change nothing. If that was all of them, then the restart that would apply them has no purpose either. */
function withoutIdleEdits(world: World, proposal: Proposal): Proposal {
  const steps = proposal.filter((step) => !setsPresentValue(world, step))
  return steps.length < proposal.length && steps.every(({ type }) => type === 'restart') ? [] : steps
}

/** The most likely comes first. None of them has been tried. */
export function proposalsFor(world: World, chain: Chain): readonly Proposal[] {
  const root = rootOf(chain)
  const propose = definitionOf(root.cause).remedies
  const proposals = (propose?.({ ...root, world, chain }) ?? [])
    .map((steps) => withoutIdleEdits(world, steps))
    .filter((steps) => steps.length > 0)
  return distinctBy(proposals, (steps) => stringifyJson(steps))
}

/**
 * The remedy for a chain: the first proposal that passes its trial. It simulates minutes, so it is computed only on request.
 *
 * That request is `--fix`. `proposalsFor` turns the chain into lists of `Edit`s and operations. If an edit of a Pod template cures a
 * failing probe or a container that keeps stopping, a second trial only replaces the Pods, to see whether the edit was needed. The `fix`
 * sentence of a cause is only a suggestion, for when no trial decides.
 */

import type { World } from '../../cluster/world.ts'
import type { Chain } from '../model/chain.ts'
import type { Topic } from '../questions/findings.ts'
import { attemptsFor } from './attempts.ts'
import { conclusionOf } from './conclusion.ts'
import type { Trial } from './trial.ts'

/** The result of `conclusionOf`. */
export type Remedy = Trial

const UNTRIED: Remedy = { verdict: 'undecided', commands: [] }

/** Further causes keep their suggestions until these have been dealt with. */
const MAX_CHAINS = 3

function remedyFor(world: World, topic: Topic, chain: Chain): Remedy | undefined {
  const attempts = attemptsFor(world, topic, chain)
  return attempts && conclusionOf(chain, attempts)
}

/** Returns a function that finds the remedies for the chains of one answer, in the order in which they are shown. */
export function remedyFinder(world: World, topic: Topic): (chain: Chain) => Remedy {
  const found = new Map<Chain, Remedy>()
  return (chain) => {
    const remedy = found.get(chain) ?? (found.size < MAX_CHAINS ? remedyFor(world, topic, chain) : undefined)
    if (remedy) found.set(chain, remedy)
    return remedy ?? UNTRIED
  }
}

/** Lookups in a world that may have been observed, and so may lack what was not read. */

import { isObserved, storeOf, type World } from '../../cluster/world.ts'
import { isUnread, type Lookup, requireAnswered } from '../../etcd/coverage.ts'
import { lenientStore } from '../../etcd/store.ts'
import { memoize } from '../../std/cache.ts'
import type { Chain } from '../model/chain.ts'

const withLenientStore = memoize(
  (world: World): World => ({ ...world, server: { ...world.server, store: lenientStore(storeOf(world)) } }),
)

/** For a hint or an order, which may rest on what has been seen. A cause must not rest on an absence in this world. */
export const lenientWorld = (world: World): World =>
  isObserved(world) && !storeOf(world).coverage?.isLenient ? withLenientStore(world) : world

export function requireRead(world: World, lookup: Lookup): void {
  const { coverage } = storeOf(world)
  if (coverage) requireAnswered(coverage, lookup)
}

export function orUnread(chains: () => readonly Chain[]): readonly Chain[] {
  try {
    return chains()
  } catch (thrown) {
    if (!isUnread(thrown)) throw thrown
    return [[{ cause: { type: 'unread', lookup: thrown.lookup }, evidence: [] }]]
  }
}

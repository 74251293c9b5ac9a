/**
 * Lookups in an observed world, which is one that was read from a real cluster or from a dump of one, and so may lack objects.
 *
 * Suppose that a Pod mounts the Secret `tls`, and that the user may not list Secrets. To answer "there is no such Secret" would blame the
 * wrong thing. So the store of an observed world throws when it is asked for something that was not read (`engine/etcd/coverage.ts`). A caller
 * either turns that into the cause `unread` with `orUnread`, or makes do with what was read by asking `lenientWorld`. In a simulated world,
 * nothing is unread.
 */

import { isObserved, storeOf, type World } from '../../cluster/world.ts'
import { isUnread, type Lookup, requireAnswered } from '../../etcd/coverage.ts'
import { lenientStore } from '../../etcd/store.ts'
import { memoize } from '../../std/cache.ts'
import type { Chain } from '../model/chain.ts'

const withLenientStore = memoize(
  (world: World): World => ({ ...world, server: { ...world.server, store: lenientStore(storeOf(world)) } }),
)

/**
 * The same world, in which a lookup never throws: what was not read seems not to exist. Use it for a hint or an order, such as a similar name.
 * Never conclude from it that an object is missing.
 */
export const lenientWorld = (world: World): World =>
  isObserved(world) && !storeOf(world).coverage?.isLenient ? withLenientStore(world) : world

/** Throws unless `lookup` was read. It is for a conclusion that depends on a list which the code does not fetch itself. */
export function requireRead(world: World, lookup: Lookup): void {
  const { coverage } = storeOf(world)
  if (coverage) requireAnswered(coverage, lookup)
}

/** The result of `chains`, or a single chain with the cause `unread` if it needs something that was not read. */
export function orUnread(chains: () => readonly Chain[]): readonly Chain[] {
  try {
    return chains()
  } catch (thrown) {
    if (!isUnread(thrown)) throw thrown
    return [[{ cause: { type: 'unread', lookup: thrown.lookup }, evidence: [] }]]
  }
}

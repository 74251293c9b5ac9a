/**
 * The reducer for development. It deep-freezes each World and rejects anything but plain data, so a mutation or a
 * stored function fails at the fact that caused it.
 */
import { freezePlain } from '../std/plain.ts'
import type { Fact } from './fact.ts'
import { reduce } from './reduce.ts'
import type { World } from './world.ts'

/** Throws an error that names the fact if the next world is not serializable. */
export function reduceStrictly(world: World, fact: Fact): World {
  const after = reduce(world, fact)
  try {
    return freezePlain(after)
  } catch (error) {
    throw new Error(`after ${fact.type}: ${(error as Error).message}`)
  }
}

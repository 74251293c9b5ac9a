/** Hashes a world, to tell whether two runs have reached the same state. */

import { memoize } from '../std/cache.ts'
import type { World } from './world.ts'

/** An object or an array. */
export type Node = object

export const isNode = (value: unknown): value is Node => typeof value === 'object' && value !== null

export function checksumOf(text: string): number {
  let hash = 0x811c9dc5
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193)
  return hash >>> 0
}

const hexOf = (text: string): string => checksumOf(text).toString(16).padStart(8, '0')

/** Two differently prefixed checksums give 64 bits, which makes collisions unlikely. */
const digestOf = (text: string): string => hexOf(text) + hexOf(`~${text}`)

/** Enough for the objects and arrays of a small world. */
const CACHED_DIGESTS = 20_000

/** Memoized, so shared nodes are hashed once. */
const nodeDigest: (node: Node) => string = memoize((node: Node): string => {
  const convertChild = (value: unknown) => (isNode(value) ? nodeDigest(value) : JSON.stringify(value ?? null))
  return digestOf(
    Array.isArray(node)
      ? `[${node.map(convertChild).join()}]`
      : `{${Object.entries(node)
          .filter(([, value]) => value !== undefined && typeof value !== 'function')
          .map(([name, value]) => `${JSON.stringify(name)}:${convertChild(value)}`)
          .join()}}`,
  )
}, CACHED_DIGESTS)

/**
 * Returns a digest of the state of a cluster, with which you can tell whether two runs ended in the same state. Two states with equal
 * contents have the same digest. A field that is `undefined` counts as absent, as it does for `saveWorld`.
 * @example expect(hashWorld(fork().world())).toBe(hashWorld(world()))
 */
export const hashWorld = (world: World): string => nodeDigest(world)

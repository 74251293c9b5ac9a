/** The digests of the files that a shard has read, which show that all shards had the same input. */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'

export const digestOf = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex')

/** Undefined if the file cannot be read. */
export function fileDigest(path: string): string | undefined {
  try {
    return digestOf(readFileSync(path))
  } catch {
    return undefined
  }
}

/**
 * The entries about images in the cache of remote sources: each index, manifest and configuration by its digest, and the last answer for
 * each reference.
 */
import type { ImageAnswer } from '../../../engine/check/model/applications/image-facts.ts'
import { readEntry, sha256, storeEntry } from '../cache.ts'

/** Another format of an entry gets another name here. */
type EntryType = 'image-document' | 'image-answer'

const keyOf = (type: EntryType, name: string): string => sha256(JSON.stringify([type, name]))

function read(cache: string, type: EntryType, name: string): Buffer | undefined {
  const entry = readEntry(cache, keyOf(type, name))
  const bytes = entry && 'contents' in entry ? entry.contents.get(type) : undefined
  return bytes instanceof Uint8Array ? Buffer.from(bytes) : undefined
}

const store = (cache: string, type: EntryType, name: string, bytes: Buffer): void =>
  storeEntry(cache, keyOf(type, name), { version: '', revision: '', contents: new Map([[type, bytes]]) })

export const readDocument = (cache: string, digest: string): Buffer | undefined => read(cache, 'image-document', digest)

export const storeDocument = (cache: string, digest: string, bytes: Buffer): void =>
  store(cache, 'image-document', digest, bytes)

export function readAnswer(cache: string, name: string): ImageAnswer | undefined {
  const bytes = read(cache, 'image-answer', name)
  return bytes && (JSON.parse(bytes.toString()) as ImageAnswer)
}

export function storeAnswer(cache: string, name: string, answer: ImageAnswer): void {
  const bytes = Buffer.from(JSON.stringify(answer))
  if (!read(cache, 'image-answer', name)?.equals(bytes)) store(cache, 'image-answer', name, bytes)
}

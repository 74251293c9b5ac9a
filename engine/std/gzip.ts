/** gzip compression, used for Helm release Secrets among others. */
import { gunzipSync, gzipSync } from 'fflate'

/** Omits the timestamp, so the output is deterministic. */
export const gzip = (bytes: readonly number[]): readonly number[] => [...gzipSync(Uint8Array.from(bytes), { mtime: 0 })]

export const isGzip = (bytes: readonly number[]): boolean => bytes[0] === 0x1f && bytes[1] === 0x8b && bytes[2] === 8

/** Returns undefined for corrupt data. */
export function gunzip(bytes: readonly number[]): readonly number[] | undefined {
  try {
    return [...gunzipSync(Uint8Array.from(bytes))]
  } catch {
    return undefined
  }
}

/** The result cache of the command, with its entries in memory. */
import { type CommandCache, cacheWith } from '../../cli/cache/open.ts'

export function memoryCache(entries: Map<string, unknown> = new Map()): CommandCache {
  const set = (key: string, value: unknown): void => void entries.set(key, structuredClone(value))
  return cacheWith({ get: (key) => structuredClone(entries.get(key)), set, evict: () => {} }, '')
}

/** The state that the downloads of one run share. */
import type { Network } from './connect.ts'

export interface Session extends Network {
  /** Computes a value once for each key, such as the index of a repository. A failure is remembered too. */
  readonly once: <T>(key: string, compute: () => Promise<T>) => Promise<T>
}

export function startSession(network: Network): Session {
  const results = new Map<string, Promise<unknown>>()
  const once = <T>(key: string, compute: () => Promise<T>): Promise<T> => {
    if (!results.has(key)) results.set(key, compute())
    return results.get(key) as Promise<T>
  }
  return { ...network, once }
}

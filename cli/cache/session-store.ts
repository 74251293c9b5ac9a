/** Keeps the entries that one run of `--watch` has used in memory for the next run, which needs nearly all of them again. */
import type { Store } from './store.ts'

/** Eviction looks at every file of the cache. */
const WRITES_BETWEEN_EVICTIONS = 200

/** Call the result at the start of each run. */
export function sessionStores(): (store: Store) => Store {
  let latest = new Map<string, unknown>()
  let writes = WRITES_BETWEEN_EVICTIONS
  return (store) => {
    const earlier = latest
    const used = new Map<string, unknown>()
    latest = used
    if (writes >= WRITES_BETWEEN_EVICTIONS) {
      store.evict()
      writes = 0
    }
    return {
      ...store,
      get(key) {
        const value = used.get(key) ?? earlier.get(key) ?? store.get(key)
        used.set(key, value)
        return value
      },
      set(key, value) {
        writes++
        used.set(key, value)
        store.set(key, value)
      },
    }
  }
}

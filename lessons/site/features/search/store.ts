/** Keeps the latest searches in IndexedDB, where they take no room from sessions. A search can be repeated, so a failure is ignored. */
import { clear, createStore, del, delMany, get, set, type UseStore, update } from 'idb-keyval'
import type { SearchState } from './state.ts'
import { readStoredSearch, searchStore, storedSearchText } from './stored-search.ts'
import { CODE_VERSION } from './workers.ts'

const SEARCHES: UseStore = createStore(searchStore.key, 'searches')

const MAX_STORED_SEARCHES = 40

/** The entry that lists the others, the latest first. Their keys are strings. */
const INDEX = 0

async function write(key: string, state: SearchState): Promise<void> {
  const text = storedSearchText(state, CODE_VERSION)
  if (text === undefined) return del(key, SEARCHES)
  let keys: string[] = []
  const withKeyFirst = (known: unknown): readonly string[] => {
    keys = [...new Set([key, ...(Array.isArray(known) ? known.map(String) : [])])]
    return keys.slice(0, MAX_STORED_SEARCHES)
  }
  await Promise.all([set(key, text, SEARCHES), update(INDEX, withKeyFirst, SEARCHES)])
  await delMany(keys.slice(MAX_STORED_SEARCHES), SEARCHES)
}

export const saveSearch = (key: string, state: SearchState): void => void write(key, state).catch(() => {})

export const eraseSearches = (): Promise<void> => clear(SEARCHES)

export async function loadSearch(key: string): Promise<SearchState | undefined> {
  try {
    return readStoredSearch(await get(key, SEARCHES), CODE_VERSION)
  } catch {
    return undefined
  }
}

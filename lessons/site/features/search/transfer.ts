/** Searches are not exported, because they can be repeated. They are erased, because each has a copy of the learner's files. */
import type { Transfer } from '../../platform/transfer.ts'
import { searchStore } from './stored-search.ts'

export const TRANSFERS: readonly Transfer[] = [
  { store: searchStore, erase: () => import('./store.ts').then(({ eraseSearches }) => eraseSearches()) },
]

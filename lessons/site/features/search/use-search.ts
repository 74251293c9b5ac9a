/** Connects a component to a search. */
import { useEffect, useMemo, useState } from 'preact/hooks'
import { createSearch, type Search, type SearchOptions } from './create-search.ts'
import type { SearchState } from './state.ts'

/** Renders the component again when the state changes. */
export function useSearchState(search: Search): SearchState {
  const [, setSeen] = useState(search.state)
  useEffect(() => {
    setSeen(search.state)
    return search.subscribe(setSeen)
  }, [search])
  return search.state
}

/** The search stops when the component is removed, or gets another key. */
export function useSearch({ storageKey }: SearchOptions = {}): Search {
  const search = useMemo(() => createSearch({ storageKey }), [storageKey])
  useEffect(() => search.stop, [search])
  useSearchState(search)
  return search
}

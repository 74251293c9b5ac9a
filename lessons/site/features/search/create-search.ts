/** Starts, stops, stores and restores the searches of one place in the site. */
import type { CheckSource } from '#engine/check/model/runs/run-plan.ts'
import type { SearchCommandRequest } from '#engine/check/terminal/search-command.ts'
import { coordinate } from './coordinator.ts'
import type { SearchJob, SearchSettings } from './protocol.ts'
import { IDLE, isSearching, type SearchState, stateAfter } from './state.ts'
import { loadSearch, saveSearch } from './store.ts'
import { openWorker, warmSearch, workerCount } from './workers.ts'

export interface SearchOptions {
  /** The name under which the latest search is stored. Without one, nothing is stored. */
  readonly storageKey?: string | undefined
}

export interface Search {
  readonly state: SearchState
  /** Replaces the search that is running or shown. */
  readonly start: (source: CheckSource, settings?: SearchSettings) => void
  readonly startCommand: (command: SearchCommandRequest) => void
  readonly stop: () => void
  /** Stops the search, and forgets it. */
  readonly clear: () => void
  /** Prepares a worker, so that the next search begins sooner. */
  readonly warm: () => void
  /** The listener is notified of a new status or outcome at once, and of runs several times a second. */
  readonly subscribe: (listener: (state: SearchState) => void) => () => void
}

const NOTIFY_MILLIS = 80
const SAVE_MILLIS = 1000

/** The returned function calls `action` at once if it is urgent, and otherwise once for all calls within `delay`. */
function batched(action: () => void, delay: number): (isUrgent: boolean) => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  const now = (): void => {
    clearTimeout(timer)
    timer = undefined
    action()
  }
  return (isUrgent) => {
    if (isUrgent) now()
    else timer ??= setTimeout(now, delay)
  }
}

export function createSearch({ storageKey }: SearchOptions = {}): Search {
  const listeners = new Set<(state: SearchState) => void>()
  let state = IDLE
  let isUsed = false
  let stopWorkers: (() => void) | undefined
  const notify = batched(() => {
    for (const listener of [...listeners]) listener(state)
  }, NOTIFY_MILLIS)
  const save = batched(() => storageKey !== undefined && saveSearch(storageKey, state), SAVE_MILLIS)
  const change = (next: SearchState): void => {
    const isUrgent = next.status !== state.status || next.outcome !== state.outcome || next.checks.length === 0
    isUsed = true
    state = next
    save(isUrgent)
    notify(isUrgent)
  }
  const begin = (job: SearchJob, subject: Pick<SearchState, 'source' | 'argv'>): void => {
    stopWorkers?.()
    stopWorkers = coordinate(job, workerCount(), openWorker, (update) => change(stateAfter(state, update)))
    change({ status: 'running', checks: [], ...subject })
  }
  if (storageKey !== undefined)
    void loadSearch(storageKey).then((stored) => {
      if (!stored || isUsed) return
      state = stored
      notify(true)
    })
  return {
    get state() {
      return state
    },
    start: (source, settings) => begin({ ...settings, source }, { source }),
    startCommand: (command) => begin({ command }, { argv: command.argv }),
    stop() {
      stopWorkers?.()
      if (isSearching(state)) change({ ...state, status: 'stopped' })
    },
    clear() {
      stopWorkers?.()
      change(IDLE)
    },
    warm: () => void (isSearching(state) || warmSearch()),
    subscribe(listener) {
      listeners.add(listener)
      return () => void listeners.delete(listener)
    },
  }
}

/** A lesson's promise takes the place of the cluster in the workspace, until an action needs a cluster again. */
import { defineStore, type Store } from '../platform/define-store.ts'
import { onWorkspaceWanted, showPane } from './panes.ts'
import { getState, type OfferedPromise, setState } from './state.ts'
import { useUiState } from './use-ui-state.ts'
import { sendSuspension } from './workspace-session.ts'

/** The tab remembers it, for a reload. */
export const shownPromiseStore: Store<true> = defineStore({
  key: 'shown-promise.*',
  area: 'sessionStorage',
  read: (stored) => stored === true || undefined,
})

function setShown(isPromiseShown: boolean): void {
  const { promise, isPromiseShown: wasShown = false } = getState()
  if (!promise || isPromiseShown === wasShown) return
  shownPromiseStore.at(promise.name).save(isPromiseShown || undefined)
  setState({ isPromiseShown })
  sendSuspension()
}

onWorkspaceWanted(() => setShown(false))

export function showPromise(): void {
  showPane('terminal')
  setShown(true)
}

/** A page has at most one promise. A share link is opened for its cluster, so the promise does not cover it. */
export function offerPromise(promise: OfferedPromise): void {
  setState({ promise })
  if (shownPromiseStore.at(promise.name).load() && !location.hash.startsWith('#s=')) showPromise()
}

export const useIsPromiseShown = (): boolean => useUiState((state) => state.isPromiseShown ?? false)

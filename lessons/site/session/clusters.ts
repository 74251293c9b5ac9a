/**
 * Switches between the two simulated clusters of a lesson: the lesson's own and that of its exercise. Each has a saved
 * session. The workspace (the panel with the cluster and its terminal) runs one at a time.
 */

import { versionOf } from '#exercises/scene-names.ts'
import { defineStore, type Store } from '../platform/define-store.ts'
import { pageLanguage } from '../platform/language.ts'
import { STRINGS } from '../ui/strings.ts'
import { sessionQueries } from './cluster-worker.ts'
import type { ClusterOrigin } from './messages.ts'
import { isSaving, saveOpenFile } from './open-file.ts'
import { wantWorkspace } from './panes.ts'
import { sessionStore } from './saved-session.ts'
import { dismissNotice, INITIAL_STATE, notify, whenOpened } from './state.ts'
import { useUiState } from './use-ui-state.ts'
import {
  closeWorkspaceSession,
  leaveWorkspaceSession,
  openWorkspaceSession,
  type WorkspaceSession,
} from './workspace-session.ts'

export type ClusterName = 'lesson' | 'exercise'

export interface PageClusters extends WorkspaceSession {
  readonly exercise?: ClusterOrigin | undefined
  /** Called whenever the page's own cluster opens. */
  readonly onOpen: () => void
}

let page: PageClusters | undefined
let current: ClusterName = 'lesson'
let onFirstOpen: () => void
/** A lesson opens its clusters only when its workspace is needed. */
const firstOpen = new Promise<void>((resolve) => {
  onFirstOpen = resolve
})

/** Returns which cluster is running. The HTML rendered at build time always shows the lesson's. */
export const useCluster = (): ClusterName => useUiState((state) => (state === INITIAL_STATE ? 'lesson' : current))

export const currentCluster = (): ClusterName => current

/** The page has an exercise, but the lesson's cluster runs. */
export const isOutsideExercise = (): boolean => page?.exercise !== undefined && current === 'lesson'

const exerciseSlot = (name: string): string => `${name}/exercise`

/** The tab remembers its cluster, for a reload. */
export const clusterChoiceStore: Store<ClusterName> = defineStore({
  key: 'cluster.*',
  area: 'sessionStorage',
  read: (stored) => (stored === 'exercise' ? stored : undefined),
})

export const lastCluster = (name: string): ClusterName => clusterChoiceStore.at(name).load() ?? 'lesson'

export const hasSession = (slot: string): boolean => sessionStore.at(slot).text() !== undefined

export const hasExerciseSession = (): boolean => page !== undefined && hasSession(exerciseSlot(page.name))

/**
 * Which cluster a share link opens. In version 1 a lesson ran in its exercise's cluster, so such links open as the
 * lesson's.
 */
function clusterOfLink(text: string): ClusterName {
  try {
    const { preset } = JSON.parse(text) as { readonly preset: string }
    return preset.startsWith('exercise:') && versionOf(preset) > 1 ? 'exercise' : 'lesson'
  } catch {
    return 'lesson'
  }
}

function open({ name, origin, exercise, onOpen }: PageClusters, cluster: ClusterName, linked?: string): void {
  const isExercise = cluster === 'exercise' && exercise !== undefined
  current = isExercise ? 'exercise' : 'lesson'
  if (exercise) clusterChoiceStore.at(name).save(isExercise ? current : undefined)
  openWorkspaceSession(isExercise ? { name: exerciseSlot(name), origin: exercise } : { name, origin }, linked)
  if (!isExercise) onOpen()
}

/** Opens the cluster of the share link, or else the one that the tab last showed. */
export function openClusters(opened: PageClusters, linked: string | undefined): void {
  page = opened
  open(opened, linked === undefined ? lastCluster(opened.name) : clusterOfLink(linked), linked)
  onFirstOpen()
}

export function closeClusters(): void {
  page = undefined
  closeWorkspaceSession()
}

/** @internal Tests switch without waiting for a worker. */
export function switchCluster(cluster: ClusterName): void {
  if (!page || cluster === current) return
  leaveWorkspaceSession()
  open(page, cluster)
  // The user expects to find the session as they left it, so no notice says that it was restored.
  dismissNotice()
}

/** Returns false if an editor such as `vi` has unsaved text, which is not in the session. */
export async function saveBeforeLeaving(): Promise<boolean> {
  const unsaved = saveOpenFile()
  if (unsaved !== undefined) notify(STRINGS[pageLanguage()].saveBeforeLeaving.replace('{name}', () => unsaved))
  // A cluster that has halted has nothing more to save, and its notice says so.
  else if (isSaving()) await sessionQueries.commandsApplied().catch(console.warn)
  return unsaved === undefined
}

/**
 * Shows the workspace with that cluster, or by default the current one, and waits for it to open. Resolves with false if the other
 * cluster runs by then, so that the caller's action does not land there.
 */
export async function showCluster(cluster?: ClusterName): Promise<boolean> {
  wantWorkspace()
  await firstOpen
  const wanted = cluster ?? current
  if (wanted !== current && (await saveBeforeLeaving())) switchCluster(wanted)
  await whenOpened()
  return wanted === current
}

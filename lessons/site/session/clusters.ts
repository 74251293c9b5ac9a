/**
 * Switches between the two simulated clusters of a lesson: the lesson's own and that of its exercise. Each has a saved
 * session. The stage (the panel with the cluster and its terminal) runs one at a time.
 */

import { versionOf } from '#exercises/scene-names.ts'
import { defineStore, type Store } from '../platform/define-store.ts'
import type { StageOrigin } from './messages.ts'
import { wantStage } from './panes.ts'
import { sessionStore } from './saved-session.ts'
import { closeStage, leaveStage, openStage, type Stage } from './stage.ts'
import { dismissNotice, INITIAL_STATE, whenOpened } from './state.ts'
import { useUiState } from './use-ui-state.ts'

export type ClusterName = 'lesson' | 'exercise'

export interface PageClusters extends Stage {
  readonly exercise?: StageOrigin | undefined
  /** Called whenever the page's own cluster opens. */
  readonly onOpen: () => void
}

let page: PageClusters | undefined
let current: ClusterName = 'lesson'
let onFirstOpen: () => void
/** A lesson opens its clusters only when its stage is needed. */
const firstOpen = new Promise<void>((resolve) => {
  onFirstOpen = resolve
})

/** Returns which cluster is running. The HTML rendered at build time always shows the lesson's. */
export const useCluster = (): ClusterName => useUiState((state) => (state === INITIAL_STATE ? 'lesson' : current))

export const currentCluster = (): ClusterName => current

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
  openStage(isExercise ? { name: exerciseSlot(name), origin: exercise } : { name, origin }, linked)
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
  closeStage()
}

export function switchCluster(cluster: ClusterName): void {
  if (!page || cluster === current) return
  leaveStage()
  open(page, cluster)
  // The user expects to find the session as they left it, so no notice says that it was restored.
  dismissNotice()
}

/** Shows the stage, which starts it if it is closed. Resolves when that cluster runs, or by default the current one. */
export async function showCluster(cluster?: ClusterName): Promise<void> {
  wantStage()
  await firstOpen
  if (cluster) switchCluster(cluster)
  await whenOpened()
}

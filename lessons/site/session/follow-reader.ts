/**
 * Makes a lesson follow its reader. It begins as an essay. Its workspace opens when there is something to
 * type and closes at the next figure, unless the reader has chosen. A closed workspace keeps its cluster.
 *
 * The cluster is not loaded at first. After the first paint it loads on standby, with its clock stopped, unless the browser saves data.
 * Code whose result appears in the workspace calls `showPane` or `wantWorkspace`.
 */

import { defineStore, type Entry, type Store } from '../platform/define-store.ts'
import { savesData } from '../platform/preferences.ts'
import { whenReaderActs } from '../platform/reader.ts'
import { currentCluster, hasSession, lastCluster } from './clusters.ts'
import { onWorkspaceWanted } from './panes.ts'
import { getState } from './state.ts'
import { type Extent, needsClusterSoon, overlaps, READING_AREA, type Screen, shouldBeOpen } from './workspace-need.ts'
import { setStandby } from './workspace-session.ts'

type Layout = 'open' | 'closed'

const TASKS = '.prose :is(.frame.has-title, pre[data-language="console"], [data-inline-picture], .exercise)'
const FIGURES = '.prose [data-figure]'
const BLOCKS = '.prose .sl-markdown-content > *'

/** The layout changes once scrolling has stopped, because correcting the position would interrupt it. */
const SETTLE_MILLIS = 120

/** Other pages always show their workspace. */
const lessonPage = (): HTMLElement | null => document.querySelector('[data-workspace]')
const toggleButton = (): HTMLElement => document.querySelector('.workspace-toggle')!
const pageName = (): string => lessonPage()!.dataset.page!
const isOpen = (): boolean => lessonPage()?.dataset.workspace !== 'closed'

/** The tab remembers the reader's choice for each lesson. */
export const layoutStore: Store<Layout> = defineStore({
  key: 'workspace.*',
  area: 'sessionStorage',
  read: (stored) => (stored === 'open' || stored === 'closed' ? stored : undefined),
})
const storedChoice = (): Entry<Layout> => layoutStore.at(pageName())
const choice = (): Layout | undefined => storedChoice().load()

let loadCluster: () => void
const clusterNeeded = new Promise<void>((resolve) => {
  loadCluster = resolve
})

let hasStarted = false

function startCluster(): void {
  hasStarted = true
  setStandby(false)
  loadCluster()
}

/** The cluster loads while the reader reads, so that the first command need not wait for it. */
function startOnStandby(): void {
  if (hasStarted) return
  setStandby(true)
  loadCluster()
}

/** A browser paints right after the callbacks of a frame, and before the next task. */
const afterPaint = (callback: () => void): void => void requestAnimationFrame(() => setTimeout(callback))

/** Resolves when the page's cluster and terminal have to be loaded. */
export const whenWorkspaceNeeded = (): Promise<void> => (lessonPage() ? clusterNeeded : Promise.resolve())

function extentOf(element: Element): Extent {
  const { top, bottom } = element.getBoundingClientRect()
  return { top: top / innerHeight, bottom: bottom / innerHeight }
}

const all = (selector: string): readonly Element[] => [...document.querySelectorAll(selector)]

function currentScreen(): Screen {
  const { frame, isPromiseShown = false } = getState()
  const isBusy = Boolean(frame?.busy || frame?.second.busy || frame?.editing)
  return {
    tasks: all(TASKS).map(extentOf),
    figures: all(FIGURES).map(extentOf),
    isInUse: isBusy || isPromiseShown || currentCluster() === 'exercise',
  }
}

/** The text keeps its width, but figures do not. The block that is being read stays at its height on the screen. */
function setOpen(shouldOpen: boolean): void {
  if (shouldOpen) startCluster()
  if (shouldOpen === isOpen()) return
  const anchor = all(BLOCKS).find((block) => overlaps(extentOf(block), READING_AREA))
  const topOfAnchor = (): number => anchor?.getBoundingClientRect().top ?? 0
  const before = topOfAnchor()
  lessonPage()!.dataset.workspace = shouldOpen ? 'open' : 'closed'
  toggleButton().ariaExpanded = String(shouldOpen)
  const shift = topOfAnchor() - before
  if (shift !== 0) scrollBy({ top: shift, behavior: 'instant' })
}

/** An action that needs the workspace ends an earlier choice to keep it closed. */
function reveal(): void {
  if (choice() === 'closed') storedChoice().save(undefined)
  setOpen(true)
}

function toggle(): void {
  storedChoice().save(isOpen() ? 'closed' : 'open')
  setOpen(!isOpen())
}

function startClusterIfNear(): void {
  if (needsClusterSoon(currentScreen())) startCluster()
}

function followScrolling(): void {
  let timer: ReturnType<typeof setTimeout> | undefined
  const follow = (): void => {
    startClusterIfNear()
    // A button that is held down must not move away, and neither must text that is being selected.
    const isPressing = document.querySelector('.prose:active') !== null
    if (choice() === undefined && !isPressing) setOpen(shouldBeOpen(isOpen(), currentScreen()))
  }
  const onScroll = (): void => {
    clearTimeout(timer)
    timer = setTimeout(follow, SETTLE_MILLIS)
  }
  addEventListener('scroll', onScroll, { passive: true })
  if (scrollY > 0) onScroll()
}

export function followReader(): void {
  if (!lessonPage()) return
  toggleButton().addEventListener('click', toggle)
  onWorkspaceWanted(reveal)
  if (!savesData()) afterPaint(startOnStandby)
  // A share link is opened for its cluster.
  if (location.hash.startsWith('#s=')) storedChoice().save('open')
  const hasWorkToResume = lastCluster(pageName()) === 'exercise' || hasSession(pageName())
  if (hasWorkToResume) startCluster()
  setOpen(choice() === undefined ? hasWorkToResume : choice() === 'open')
  followScrolling()
  void whenReaderActs().then(startClusterIfNear)
}

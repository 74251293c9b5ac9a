/** The state that the page's islands share. */
import { batch, type Signal, signal } from '@preact/signals-core'
import type { ComponentChildren } from 'preact'
import type { ReplayRecording } from '#engine/cluster/history.ts'
import type { Scene } from '../ui/cluster/scene.ts'
import type { LessonFile } from './lesson-files.ts'
import type { Frame, LoadError, WhyQuestion } from './messages.ts'

/** `lesson`, which is the page's text, `terminal`, or a name in features/panes.ts. */
export type Pane = string

export interface Selection {
  readonly resource: string
  readonly key: string
}

export interface OfferedPromise {
  readonly name: string
  /** Once it has been shown, the game stays mounted. */
  readonly render: () => ComponentChildren
  /** Set for a promise about the learner's own files. It takes the files that are dropped on the page, in place of the cluster. */
  readonly onDrop?: (items: readonly (FileSystemEntry | File)[]) => void
}

export interface OpenDump {
  readonly name: string
  /** Returns to the page's own cluster. */
  readonly close: () => void
}

/** The UI state that the page's islands share. */
export interface UiState {
  readonly frame: Frame | undefined
  readonly scene: Scene | undefined
  readonly selected: Selection | undefined
  /** The error message, if the engine crashed. */
  readonly crashed: string | undefined
  /** Some code of the simulator could not be downloaded. */
  readonly hasDownloadFailed: boolean
  /** The session as of its last action. It is available even if the worker has crashed. */
  readonly session: ReplayRecording | undefined
  /** The number of user actions so far. */
  readonly actionCount: number
  /** Counts the changes of the actions. Unlike `actionCount`, it also grows while the user types in the editor. */
  readonly sessionChanges: number
  /** The files and folders that the user has dropped or chosen, until the notice about them is closed. */
  readonly droppedFiles: readonly (FileSystemEntry | File)[] | undefined
  /** The URL that a command wants to fetch, while the user has not answered. */
  readonly requestedUrl: string | undefined
  /** A message to show to the user. */
  readonly notice: string | undefined
  /** The lesson's files that a pasted or typed command needs. */
  readonly fileOffer: { readonly command: string; readonly files: readonly LessonFile[] } | undefined
  /** Why a share link or the saved session could not be loaded. */
  readonly loadError: LoadError | undefined
  /** The session was restored from storage. */
  readonly restored: boolean
  /** It was opened from its last state, so its earlier actions cannot be undone. */
  readonly isResumed: boolean
  /** The session began with an earlier version of the page's initial cluster, and the notice has not been dismissed. */
  readonly isOutdated: boolean
  /** A different session is saved for this page, so this one is saved only for the lifetime of the tab. */
  readonly hasConflict: boolean
  /** The session was opened from a share link. The URL does not tell, because sharing also puts a link there. */
  readonly isFromLink: boolean
  /** The preset of the running cluster. */
  readonly preset: string | undefined
  /** Set while a dump of a real cluster runs in place of the page's own. It has no session. */
  readonly dump: OpenDump | undefined
  readonly opening: boolean
  /** `pane` is the only pane on a narrow screen. `upper` is the one above the terminal on a wide screen. */
  readonly pane: Pane
  readonly upper: Pane
  /** Whether the terminal has the room of the upper pane. Until the reader or a command chooses, the page decides. */
  readonly isFolded?: boolean | undefined
  readonly promise?: OfferedPromise
  /** Files that were dropped for the promise, until it has taken them. */
  readonly filesForPromise?: readonly (FileSystemEntry | File)[] | undefined
  /** Undefined until the promise is first shown. */
  readonly isPromiseShown?: boolean
  /** The file that the editor shows until the user selects another. */
  readonly mainFile?: string
  /** The question of the open "Why?" panel. */
  readonly whyQuestion: WhyQuestion | undefined
  /** Whether system objects are shown. */
  readonly system: boolean
  /** The address that the Browser tab was last asked to open. Asking again makes a new object. */
  readonly browsed: { readonly url: string } | undefined
}

export const INITIAL_STATE: UiState = {
  frame: undefined,
  scene: undefined,
  selected: undefined,
  crashed: undefined,
  hasDownloadFailed: false,
  session: undefined,
  actionCount: 0,
  sessionChanges: 0,
  droppedFiles: undefined,
  requestedUrl: undefined,
  notice: undefined,
  fileOffer: undefined,
  loadError: undefined,
  restored: false,
  isResumed: false,
  isOutdated: false,
  hasConflict: false,
  isFromLink: false,
  preset: undefined,
  dump: undefined,
  opening: true,
  pane: 'lesson',
  upper: 'map',
  whyQuestion: undefined,
  browsed: undefined,
  system: false,
}

const state = signal(INITIAL_STATE)

export const getState = (): UiState => state.peek()

export function setState(change: Partial<UiState>): void {
  state.value = { ...getState(), ...change }
}

/** Calls the listener after each change. */
export function subscribe(listener: () => void): () => void {
  let isSubscribed = false
  const stop = state.subscribe(() => isSubscribed && listener())
  isSubscribed = true
  return stop
}

const clusterStates: Signal<unknown>[] = []

/** State of a feature that is forgotten when another cluster opens. */
export function clusterState<Value>(): Signal<Value | undefined> {
  const created = signal<Value>()
  clusterStates.push(created)
  return created
}

/** Forgets the running cluster. The choice of panes stays. */
export function resetState(kept: Partial<UiState> = {}): void {
  const { pane, isFolded } = getState()
  batch(() => {
    for (const one of clusterStates) one.value = undefined
    setState({ ...INITIAL_STATE, pane, isFolded, ...kept })
  })
}

/** Resolves when the cluster has loaded or failed to load. */
export const whenOpened = (): Promise<void> =>
  new Promise((resolve) => {
    const check = () => {
      if (getState().opening) return
      stop()
      resolve()
    }
    const stop = subscribe(check)
    check()
  })

export const showUrl = (url: string): void => setState({ browsed: { url } })

export const setDroppedFiles = (droppedFiles: UiState['droppedFiles']): void => setState({ droppedFiles })

export const setMainFile = (mainFile: string): void => setState({ mainFile })

export const showSystem = (system: boolean): void => setState({ system })

export const select = (selected: Selection | undefined): void => setState({ selected })

export const dismissNotice = (): void =>
  setState({ notice: undefined, loadError: undefined, restored: false, isResumed: false, isOutdated: false })

export const notify = (notice: string): void => setState({ notice })

export const setFileOffer = (fileOffer: UiState['fileOffer']): void => setState({ fileOffer })

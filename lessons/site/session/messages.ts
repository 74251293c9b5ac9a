/**
 * The protocol between the page and the web worker that holds all simulated cluster state: the page sends commands and
 * displays frames (state updates).
 */

import type { Fact } from '#engine/cluster/fact.ts'
import type { ReplayRecording, Unreadable } from '#engine/cluster/history.ts'
import type { Observation } from '#engine/cluster/observed/observation.ts'
import type { EndedLine, HelpCounts, HelpSettings } from '#engine/cluster/terminal/help-state.ts'
import type { PendingSearch } from '#engine/cluster/terminal/hosted-search.ts'
import type { SourceStatus } from '#engine/cluster/terminal/traffic-command.ts'
import type { PodEvent } from '../ui/cluster/object-names.ts'
import type { Scene } from '../ui/cluster/scene.ts'
import type { LoadedExercise } from './worker/exercise.ts'
import type { FetchAnswer } from './worker/internet.ts'

/** The preset and seed that a workspace starts from. */
export interface ClusterOrigin {
  readonly preset: string
  readonly seed: number
  /** Its scene names manifests of the Tea Shop, so an exercise shows the customer's window. */
  readonly hasShop?: boolean
  /** The terminals show notes about what kubefold does not model. */
  readonly hasNotes?: boolean
  /** The parts of the engine that are downloaded before the scene is built. Any other is loaded when it is needed. */
  readonly parts?: readonly string[]
  /** The scene that `preset` names. Without it, the worker fetches the scene. */
  readonly exercise?: LoadedExercise
  /** A dump, which takes the place of the preset. */
  readonly observation?: Observation
  /** Files for the home directory, which are applied in order before the user starts. */
  readonly manifests?: readonly (readonly [name: string, text: string])[]
}

/** The two shells of the workstation. A message that names neither is for `main`. */
export type TerminalName = 'main' | 'second'

export interface TerminalSearch extends PendingSearch {
  readonly terminal: TerminalName
}

/** What a "Why?" button asks about: an object, something that happened to a Pod, a terminal's last line, or an address of the Browser tab. */
export type WhyQuestion =
  | { readonly type: 'object'; readonly resource: string; readonly key: string }
  | { readonly type: 'history'; readonly key: string; readonly event: PodEvent }
  /** `about` is an earlier line. By default, the question is about the last one. */
  | { readonly type: 'terminal'; readonly terminal: TerminalName; readonly about?: EndedLine | undefined }
  | { readonly type: 'request'; readonly url: string }

export type WorkerCommand =
  | { readonly type: 'start'; readonly origin: ClusterOrigin }
  /** Opens a session from a share link or storage. Falls back to `origin` if it is unreadable. */
  | { readonly type: 'open'; readonly text: string; readonly origin: ClusterOrigin; readonly storedAs?: string }
  /** The page has stored the session. `all` names every stored session, so that the states of others can be deleted. */
  | { readonly type: 'keepState'; readonly storedAs: string; readonly all: readonly string[] }
  | { readonly type: 'enter'; readonly lines: readonly string[]; readonly terminal?: TerminalName }
  | { readonly type: 'press'; readonly press: 'interrupt' | 'endOfInput'; readonly terminal?: TerminalName }
  /** `isTyped`: the editor saves by itself, so the next such save may take the place of this one. */
  | { readonly type: 'save'; readonly path: string; readonly text: string; readonly isTyped?: boolean }
  | { readonly type: 'inject'; readonly fact: Fact }
  | { readonly type: 'setSpeed'; readonly speed: number }
  /** Applies to every later line, also in another session. */
  | { readonly type: 'setHelp'; readonly settings: HelpSettings }
  | { readonly type: 'step' }
  /** Advances time until the queued lines have been entered. */
  | { readonly type: 'finishInput' }
  | { readonly type: 'settle' }
  /** Advances the cluster's clock as fast as possible. */
  | { readonly type: 'wait'; readonly millis: number }
  | { readonly type: 'seek'; readonly at: number | undefined }
  | { readonly type: 'branch' }
  | { readonly type: 'undo' }
  | { readonly type: 'fetch-answer'; readonly answer: FetchAnswer }
  | { readonly type: 'redo' }
  | { readonly type: 'suspend'; readonly isSuspended: boolean }

export interface OutputChunk {
  readonly stream: 'stdout' | 'stderr' | 'typed' | 'note'
  readonly text: string
}

export interface TerminalFrame {
  readonly prompt: string
  /** A command is running in the terminal. */
  readonly busy: boolean
  /** That command shows a prompt of its own, as `ssh` does. */
  readonly hasOwnPrompt?: true
  /** The last line has ended with an error. */
  readonly hasFailed?: true
  /** The uses of `why` and `hint` so far. Absent if there are none. */
  readonly helpCounts?: HelpCounts
  /** Absent if there is no new output. */
  readonly printed?: { readonly replacesOutput: boolean; readonly pieces: readonly OutputChunk[] } | undefined
}

/** The fields of `TerminalFrame` describe the main terminal. */
export interface Frame extends TerminalFrame {
  readonly now: number
  /** The earliest time in the history. `end` is the present. */
  readonly start: number
  readonly end: number
  readonly isViewingPast: boolean
  readonly speed: number
  readonly settling: boolean
  /** The number of facts processed so far. */
  readonly factCount: number
  /** `isUsed`: it has received input. */
  readonly second: TerminalFrame & { readonly isUsed: boolean }
  /** The file that a terminal editor command has open. */
  readonly editing: string | undefined
  /** The name of that command: `vi`, `vim` or `nano`. */
  readonly editor?: string | undefined
  /** The terminal in which that command runs. */
  readonly editingIn?: TerminalName
  /** The `kubefold` command that has waited longest for the page to run it. */
  readonly search?: TerminalSearch | undefined
  /** The state of a catch-up. It stays `ended` until the next action. */
  readonly catchUp?: 'running' | 'ended'
  readonly undoable: boolean
  /** The user has done more than read, so the map has something to tell. */
  readonly hasInput: boolean
  readonly redoable: boolean
  readonly traffic?: readonly SourceStatus[]
  /** Absent if unchanged since the last frame. */
  readonly scene?: Scene
  /** The fact that the last single step processed. */
  readonly stepped?: string
  /** The session for the page to save. Absent if there are no new actions. */
  readonly shared?: ReplayRecording
}

/** Why a session or resource could not be loaded. */
export type LoadError = Unreadable | 'no-such-cluster' | 'no-texts'

/** A session at the instant at which it was graded. */
export interface ScoredSession {
  /** Above 0, and at most 1. */
  readonly score: number
  readonly settled: boolean
  readonly session: ReplayRecording
}

/** What the worker tells the page unasked. */
export interface ClusterEvents {
  readonly frame: (frame: Frame) => void
  /** Precedes the answer to a grading, if a task is met. */
  readonly scored: (scored: ScoredSession) => void
  /** A command wants to fetch this URL. The simulation waits for a `fetch-answer`. */
  readonly fetchRequested: (url: string) => void
  /** The replay of the stored session gave another cluster, so it was opened from its last state. */
  readonly resumed: () => void
  readonly refused: (reason: LoadError) => void
  /** The cluster has stopped, and all later calls fail with this error. */
  readonly halted: (error: unknown) => void
}

/**
 * The message protocol between the page and the engine worker. The page only sends commands and displays frames; all
 * cluster state lives in the worker.
 */
import type { Fact } from '../../../engine/cluster/fact.ts'
import type { Shared, Unreadable } from '../../../engine/cluster/history.ts'
import type { Graded } from './exercise.ts'
import type { Invariant } from './laws.ts'
import type { FileProblem } from './problems.ts'
import type { Scene } from './scene.ts'

/** The preset and seed that a stage starts from. */
export interface StageOrigin {
  readonly preset: string
  readonly seed: number
}

export type InspectionFormat = 'yaml' | 'describe'

/** A query, which gets exactly one response with the same `id`. */
export type Query =
  | { readonly asks: 'completion'; readonly line: string }
  | { readonly asks: 'inspection'; readonly resource: string; readonly key: string; readonly as: InspectionFormat }
  | { readonly asks: 'link' }
  | { readonly asks: 'hash' }
  | { readonly asks: 'files' }
  | { readonly asks: 'file'; readonly path: string }
  | { readonly asks: 'problems'; readonly text: string }
  | { readonly asks: 'laws' }
  | { readonly asks: 'grade'; readonly exercise: string }

export interface Completions {
  /** The offset of the word being completed. */
  readonly from: number
  readonly words: readonly string[]
  /** The word is incomplete, such as `pod/` or a directory, so no space is appended. */
  readonly open: boolean
}

export interface QueryResults {
  readonly completion: Completions
  readonly inspection: string
  readonly link: Shared
  readonly hash: string
  readonly files: readonly string[]
  readonly file: string | undefined
  readonly problems: readonly FileProblem[]
  readonly laws: readonly Invariant[]
  readonly grade: Graded
}

export type WorkerCommand =
  | { readonly order: 'begin'; readonly beginning: StageOrigin }
  /** Opens a session from a share link or storage. Falls back to `beginning` if it is unreadable. */
  | { readonly order: 'open'; readonly text: string; readonly beginning: StageOrigin }
  | { readonly order: 'enter'; readonly lines: readonly string[] }
  | { readonly order: 'press'; readonly press: 'interrupt' | 'endOfInput' }
  | { readonly order: 'save'; readonly path: string; readonly text: string }
  | { readonly order: 'happen'; readonly fact: Fact }
  | { readonly order: 'pace'; readonly speed: number }
  | { readonly order: 'step' }
  | { readonly order: 'settle' }
  | { readonly order: 'look'; readonly at: number | undefined }
  | { readonly order: 'branch' }
  | { readonly order: 'undo' }
  | { readonly order: 'redo' }
  | { readonly order: 'rest'; readonly resting: boolean }
  | { readonly order: 'ask'; readonly id: number; readonly question: Query }

export interface OutputChunk {
  readonly stream: 'stdout' | 'stderr' | 'typed'
  readonly text: string
}

export interface Frame {
  readonly now: number
  /** The earliest time in the history. `ends` is the present. */
  readonly begins: number
  readonly ends: number
  readonly looking: boolean
  readonly speed: number
  readonly settling: boolean
  /** The number of facts processed so far. */
  readonly happened: number
  readonly prompt: string
  /** A command is running in the terminal. */
  readonly busy: boolean
  /** The file that a terminal editor command has open. */
  readonly editing: string | undefined
  readonly undoable: boolean
  readonly redoable: boolean
  /** Absent if unchanged since the last frame. */
  readonly scene?: Scene
  readonly printed?: { readonly replacesOutput: boolean; readonly pieces: readonly OutputChunk[] }
  /** The fact that the last single step processed. */
  readonly stepped?: string
  /** The session for the page to save. Absent if there are no new actions. */
  readonly shared?: Shared
}

/** Why a session or resource could not be loaded. */
export type LoadError = Unreadable | 'no-such-cluster' | 'no-texts'

export type WorkerMessage =
  | { readonly news: 'frame'; readonly frame: Frame }
  | { readonly news: 'answer'; readonly id: number; readonly answer: QueryResults[keyof QueryResults] }
  | { readonly news: 'refused'; readonly why: LoadError }
  | { readonly news: 'crashed'; readonly says: string; readonly id?: number }

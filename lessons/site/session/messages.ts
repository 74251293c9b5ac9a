/**
 * The protocol between the page and the web worker that holds all simulated cluster state: the page sends commands and
 * displays frames (state updates).
 */

import type { RecordedRun } from '#engine/check/model/recorded-run.ts'
import type { InputDigests } from '#engine/check/terminal/input-digests.ts'
import type { Fact } from '#engine/cluster/fact.ts'
import type { ReplayRecording, Unreadable } from '#engine/cluster/history.ts'
import type { Completions } from '#engine/cluster/terminal/completion.ts'
import type { EndedLine, HelpCounts, HelpSettings } from '#engine/cluster/terminal/help-state.ts'
import type { PendingSearch } from '#engine/cluster/terminal/hosted-search.ts'
import type { SourceStatus } from '#engine/cluster/terminal/traffic-command.ts'
import type { Files } from '#engine/images/file-tree.ts'
import type { Site } from '../features/browser/sites.ts'
import type { Visit } from '../features/browser/visit.ts'
import type { EditedFile, FileProblem } from '../features/editor/problems.ts'
import type { TaskRunQuery } from '../features/failed-run/task-run.ts'
import type { FileChoice } from '../features/files/read-chosen.ts'
import type { ReadFiles } from '../features/files/read-files.ts'
import type { Inspection, InspectionQuery } from '../features/inspector/inspect.ts'
import type { InvariantsRequest } from '../features/invariants/queries.ts'
import type { MapConnections, MapObjects } from '../features/map/model.ts'
import type { Topic } from '../features/map/topics.ts'
import type { PictureName } from '../features/pictures/names.ts'
import type { PictureOptions, PictureResult } from '../features/pictures/picture.ts'
import type { CatchUpRequest, PreviousSession, Progress, ProgressQuery } from '../features/steps/model.ts'
import type { LiveVisit } from '../features/storefront/live-visit.ts'
import type { Deferred, FinishedJob } from '../features/tasks/deferred-checks.ts'
import type { TaskCauseQuery } from '../features/tasks/grade.ts'
import type { WhyResult } from '../features/why/answers.ts'
import type { Language } from '../platform/language.ts'
import type { PodEvent } from '../ui/cluster/object-names.ts'
import type { Scene } from '../ui/cluster/scene.ts'
import type { Graded, LoadedExercise } from './worker/exercise.ts'
import type { FetchAnswer } from './worker/internet.ts'

/** The preset and seed that a stage starts from. */
export interface StageOrigin {
  readonly preset: string
  readonly seed: number
  /** Its scene creates objects before the user starts, which the stage mentions. */
  readonly hasObjects?: boolean
  /** Its scene names manifests of the Tea Shop, so an exercise shows the customer's window. */
  readonly hasShop?: boolean
  /** The terminals show notes about what kubefold does not model. */
  readonly hasNotes?: boolean
  /** The parts of the engine that are downloaded before the scene is built. Any other is loaded when it is needed. */
  readonly parts?: readonly string[]
  /** The scene that `preset` names. Without it, the worker fetches the scene. */
  readonly exercise?: LoadedExercise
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

/** A query, which gets exactly one response with the same `id`. */
export type Query =
  | { readonly type: 'completion'; readonly line: string; readonly terminal?: TerminalName }
  | ({ readonly type: 'inspection' } & InspectionQuery)
  | ({ readonly type: 'stepProgress' } & ProgressQuery)
  | { readonly type: 'previousSession' }
  | { readonly type: 'link' }
  | { readonly type: 'hash' }
  | { readonly type: 'files' }
  | { readonly type: 'defaultFiles' }
  /** All files of the workstation at present, for a search. */
  | { readonly type: 'fileSystem' }
  | { readonly type: 'inputsChanged'; readonly inputs: InputDigests }
  | { readonly type: 'file'; readonly path: string }
  | ({ readonly type: 'readFiles' } & FileChoice)
  | { readonly type: 'problems'; readonly file: EditedFile; readonly language: Language }
  | ({ readonly type: 'invariants' } & InvariantsRequest)
  | { readonly type: 'mapObjects'; readonly topic: Topic | undefined }
  | { readonly type: 'mapConnections'; readonly topic?: Topic | undefined }
  | { readonly type: 'why'; readonly question: WhyQuestion; readonly language: Language }
  | { readonly type: 'picture'; readonly name: PictureName; readonly options: PictureOptions }
  /** With `settled`, a copy of the cluster first gets time to settle, as at the end of an exam. */
  | { readonly type: 'grade'; readonly exercise: string; readonly settled?: boolean }
  | { readonly type: 'liveGrade'; readonly exercise: string; readonly finished: FinishedJob | undefined }
  /** The root cause behind a task that is not met, if the diagnosis knows it. */
  | ({ readonly type: 'taskCause' } & TaskCauseQuery)
  | ({ readonly type: 'taskRun' } & TaskRunQuery)
  /** Which causes of the running drill are fixed. */
  | { readonly type: 'fixedCauses' }
  /** The project's folder at present, even while the past is being viewed. */
  | { readonly type: 'shopFiles' }
  /** A customer's visit to the project's shop. There is none without the Service `web`. */
  | { readonly type: 'shopVisit'; readonly attempt: number; readonly language: Language }
  /** A request of the Browser tab. `attempt` distinguishes requests at the same instant. */
  | { readonly type: 'visit'; readonly url: string; readonly attempt: number }
  /** The links of that pane's start page. */
  | { readonly type: 'sites' }
  /** The second line of the running drill's alert, by language. */
  | { readonly type: 'alertDetail' }

export interface QueryResults {
  readonly completion: Completions
  readonly inspection: Inspection | undefined
  readonly stepProgress: Progress
  readonly previousSession: PreviousSession | undefined
  readonly link: ReplayRecording
  readonly hash: string
  readonly files: readonly string[]
  readonly defaultFiles: readonly string[]
  readonly fileSystem: Files
  readonly inputsChanged: boolean
  readonly file: string | undefined
  readonly readFiles: ReadFiles
  readonly problems: readonly FileProblem[]
  /** `ask` of the Invariants tab knows the type for each request. */
  readonly invariants: unknown
  readonly taskRun: RecordedRun | undefined
  readonly mapObjects: MapObjects
  readonly mapConnections: MapConnections
  readonly why: WhyResult | undefined
  readonly picture: PictureResult<unknown>
  readonly grade: Graded
  readonly liveGrade: Graded | Deferred
  readonly taskCause: string | undefined
  readonly shopFiles: Readonly<Record<string, string>>
  readonly shopVisit: LiveVisit | undefined
  readonly visit: Visit
  readonly sites: readonly Site[]
  readonly fixedCauses: readonly boolean[]
  readonly alertDetail: Readonly<Record<string, string>> | undefined
}

export type WorkerCommand =
  | { readonly type: 'start'; readonly origin: StageOrigin }
  /** Opens a session from a share link or storage. Falls back to `origin` if it is unreadable. */
  | { readonly type: 'open'; readonly text: string; readonly origin: StageOrigin; readonly storedAs?: string }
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
  | ({ readonly type: 'catchUp'; readonly preset: string; readonly seed: number } & CatchUpRequest)
  | { readonly type: 'setPreviousSession'; readonly previous: PreviousSession }
  | { readonly type: 'branch' }
  | { readonly type: 'undo' }
  | { readonly type: 'fetch-answer'; readonly answer: FetchAnswer }
  | { readonly type: 'redo' }
  | { readonly type: 'suspend'; readonly isSuspended: boolean }
  | { readonly type: 'query'; readonly id: number; readonly query: Query }

export interface OutputChunk {
  readonly stream: 'stdout' | 'stderr' | 'typed' | 'note'
  readonly text: string
}

export interface TerminalFrame {
  readonly prompt: string
  /** A command is running in the terminal. */
  readonly busy: boolean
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
  /** The state of "Catch up to here". It stays `ended` until the next action. */
  readonly catchUp?: 'running' | 'ended'
  readonly undoable: boolean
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

export type WorkerMessage =
  /** Precedes the answer to a `grade` query, if a task is met. */
  | ({ readonly type: 'scored' } & ScoredSession)
  | { readonly type: 'frame'; readonly frame: Frame }
  | { readonly type: 'answer'; readonly id: number; readonly result: QueryResults[keyof QueryResults] }
  /** A command wants to fetch this URL. The simulation waits for a `fetch-answer`. */
  | { readonly type: 'fetch-request'; readonly url: string }
  /** The replay of the stored session gave another cluster, so it was opened from its last state. */
  | { readonly type: 'resumed' }
  | { readonly type: 'refused'; readonly reason: LoadError }
  | { readonly type: 'crashed'; readonly message: string; readonly id?: number }

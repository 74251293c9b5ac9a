/**
 * The messages between the page and the workers of a search.
 *
 * The engine is synchronous, and a static site has no shared memory, so a worker cannot hear from others in the middle of a search.
 * The first worker therefore searches alone. If a batch of runs proves long, it leaves the search, and keeps the batch. Further workers
 * run the same job up to that batch, and the page deals out its items. Then the first worker runs the job again with their results.
 */
import type { CheckSource } from '#engine/check/model/runs/run-plan.ts'
import type { SearchCommandRequest } from '#engine/check/terminal/search-command.ts'
import type { SearchUpdate } from './state.ts'

export interface SearchSettings {
  readonly seed?: number | undefined
  readonly runs?: number | undefined
  /** A violation leaves the other expectations undecided. */
  readonly stopsAtFirstViolation?: boolean
  /** A pass that rests on a guess about a program is undecided, as it is for the grader of a promise. */
  readonly isStrict?: boolean
}

export type SearchJob = ({ readonly source: CheckSource } & SearchSettings) | { readonly command: SearchCommandRequest }

export interface SharedBatch {
  /** The results so far of each batch of the job. The last one is the shared batch. */
  readonly known: readonly (readonly unknown[])[]
  readonly count: number
  /** How many items a worker takes at once. */
  readonly chunk: number
}

export interface ComputedItem {
  readonly index: number
  readonly result: unknown
  readonly isLast: boolean
  readonly updates: readonly SearchUpdate[]
}

export type SearchRequest =
  | { readonly type: 'warm' }
  | { readonly type: 'start'; readonly job: SearchJob; readonly hasHelpers: boolean }
  | { readonly type: 'help'; readonly job: SearchJob; readonly known: SharedBatch['known'] }
  | { readonly type: 'compute'; readonly from: number; readonly to: number }
  /** Gives the remaining results of the shared batch. */
  | { readonly type: 'resume'; readonly results: readonly unknown[] }

export type SearchResponse =
  | { readonly type: 'update'; readonly update: SearchUpdate }
  | { readonly type: 'share'; readonly batch: SharedBatch }
  | { readonly type: 'item'; readonly item: ComputedItem }
  /** The worker waits for items of the shared batch. */
  | { readonly type: 'idle' }

export interface SearchEvents {
  readonly respond: (response: SearchResponse) => void
}

export interface SearchWorker {
  readonly send: (request: SearchRequest) => void
  readonly terminate: () => void
  /** Ends the use of a worker that has nothing left to do. */
  readonly release: () => void
}

export type OpenWorker = (listener: (response: SearchResponse) => void) => SearchWorker

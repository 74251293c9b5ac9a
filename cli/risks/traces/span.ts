/** What is kept of a span while traces are read. Its size is bounded, whatever the size of the span. */
import type { TracedAddress, TracedService } from '../../../engine/check/model/risks/traces.ts'
import type { Millis } from '../../../engine/std/time.ts'

export type Attributes = ReadonlyMap<string, string>

export type ServiceIdentity = Omit<TracedService, 'paths'>

/** The process that recorded some spans. A file may describe it after them. */
export interface Origin {
  service?: ServiceIdentity
  readonly isSidecar?: true
}

export interface Route {
  readonly path: string
  /** The path is from a URL, and has a word that may be an ID. */
  readonly isGuess: boolean
}

/** The calls below a `consumer` of messages belong to no request. */
export type Role =
  | { readonly type: 'request'; readonly route: Route; readonly isProbe: boolean }
  | { readonly type: 'call'; readonly address: TracedAddress }
  | { readonly type: 'consumer' | 'internal' }

export interface Span {
  /** The IDs of the trace and of the span. */
  readonly key: string
  readonly parentKey: string | undefined
  readonly origin: Origin
  readonly start: Millis
  readonly end: Millis
  readonly role: Role
  /** `rejected`: a working server answered with an error, such as "not found". */
  readonly result: 'succeeded' | 'rejected' | 'failed'
}

/** The message gives the cause and the fix, and quotes nothing of the file. The reader adds the file and the line. */
export class TraceError extends Error {}

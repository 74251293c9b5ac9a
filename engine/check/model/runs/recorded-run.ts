/**
 * One run as the player shows it. It is plain data with masked secrets, so a report or a page can embed it. A frame is an index into
 * `frames.times`.
 */
import type { Language } from '../../../diagnosis/text/cause-text.ts'
import type { FaultKind } from '../../../search/faults/kinds.ts'
import type { Millis } from '../../../std/time.ts'
import type { RunActivity } from './run-activity.ts'
import type { RunFrames } from './run-frames.ts'

/** Plain text in every language of the course. Backticks mark code, and nothing else is markup. */
export type Sentence = Readonly<Record<Language, string>>

/** The bound that a condition sets for a number. */
export interface Threshold {
  readonly type: 'at least' | 'at most' | 'above' | 'below' | 'exactly'
  readonly value: number
  /** With its unit, such as `1%`. */
  readonly text: string
}

/** What a condition measures, such as `ready Pods of web` and `1`. A `number` can be plotted. */
export interface MeasuredValue {
  readonly label: Sentence
  readonly text: string
  readonly number?: number
  /** A `share` is from 0 to 1, and a `rate` is per second. */
  readonly unit?: 'share' | 'millis' | 'rate' | 'requests'
  readonly threshold?: Threshold
  /** The words for the texts `true` and `false`, in place of yes and no. */
  readonly answers?: { readonly yes: Sentence; readonly no: Sentence }
}

export interface PropertyState {
  /** `waiting`: a deadline is running. `idle`: the property is not judged at this moment, or has nothing to judge. */
  readonly type: 'holds' | 'broken' | 'waiting' | 'idle'
  readonly values: readonly MeasuredValue[]
}

/** One expectation during the whole run, also after its violation. */
export interface PropertyTrack {
  readonly title: Sentence
  /** The expectation as it was written. */
  readonly says: string
  /** A condition of the reader, which has no part in the verdict of the run. */
  readonly isWatch?: boolean
  /** How long it may be `waiting` before it breaks. */
  readonly deadline?: Millis
  /** The verdict of this run alone. */
  readonly verdict: 'held' | 'broken' | 'not reached' | 'undecided'
  /** Why it is `not reached` or `undecided`, or what `held` does not mean. */
  readonly reason?: Sentence
  /** Each state applies from its frame until the next change. */
  readonly changes: readonly { readonly frame: number; readonly state: PropertyState }[]
}

/** A step or a fault on the time axis. */
export interface Marker {
  readonly type: 'step' | 'fault'
  readonly at: Millis
  readonly until?: Millis
  readonly label: Sentence
  readonly fault?: { readonly type: FaultKind; readonly target: string }
  /** The index in `RunPlan.faults`, if the reader can move it or switch it off. */
  readonly planIndex?: number
  /** `off`: the reader switched it off. `missed`: it found no target. */
  readonly effect?: 'off' | 'missed'
}

/** An object that a moment is about. The `key` of a Pod or a node is the label of its track in the frames. */
export interface MomentSubject {
  readonly kind: string
  readonly key: string
  /** The field or the state that matters, such as `maxUnavailable: 0`. */
  readonly detail?: string
  /** The path of that field. A field that counts Pods always has it. */
  readonly field?: readonly string[]
}

/** One of the few frames that tell the story. */
export interface Moment {
  readonly type: 'start' | 'step' | 'fault' | 'effect' | 'violation' | 'recovery' | 'end'
  readonly frame: number
  readonly sentence: Sentence
  readonly subjects: readonly MomentSubject[]
}

export interface Cure {
  /** Absent if it would only suggest the changes that have `failed`. */
  readonly sentence?: Sentence
  /** The change of the manifests, as the lines of a unified diff. */
  readonly diff?: readonly string[]
  /** The same plan was run with the change, and the property held. */
  readonly isTried: boolean
  /** The changes with which the same plan still failed. */
  readonly failed?: Sentence
}

export interface RecordedRun {
  readonly frames: RunFrames
  readonly properties: readonly PropertyTrack[]
  readonly markers: readonly Marker[]
  readonly moments: readonly Moment[]
  /** Absent if the run was put together from samples, and not watched fact by fact. */
  readonly activity?: RunActivity
  /** Why a property broke, in terms of what a person can change. */
  readonly cause?: Sentence
  /** The gist of a `cause` that is too long to stand under a title. */
  readonly shortCause?: Sentence
  readonly cure?: Cure
}

/** How a search came to a run. */
export interface RunOrigin {
  /** The number of the first run that failed, from 1. */
  readonly run: number
  readonly faultsBeforeShrinking: number
  readonly faults: number
}

/**
 * The compact stored form of an Event. Every Pod causes about five Events and few are ever read, so the full object is
 * built only on read. The involved object is the object that the Event is about.
 *
 * Upstream: staging/src/k8s.io/client-go/tools/record/event.go, tools/events/event_recorder.go
 */
import type { Millis } from '../../../std/time.ts'

/** The reporting component. */
export interface EventSource {
  readonly component: string
  /** The node, for components that run on one. */
  readonly host?: string
  /** Uses the events.k8s.io form, with `action` and `series`. */
  readonly series?: true
  /** The binary that hosts the component, if its name differs. It becomes the field manager. */
  readonly program?: string
}

/** The fields that many Events share. */
export interface EventTemplate {
  readonly type: 'Normal' | 'Warning'
  readonly reason: string
  /** A template: `%s` is the Event's argument and `%k` the key of the involved object. */
  readonly message: string
  /** Like all strings here, empty if unset. */
  readonly action: string
  /** The type of the involved object. */
  readonly apiVersion: string
  readonly kind: string
  readonly isNamespaced: boolean
  readonly fieldPath: string
  /** The world's seed, from which UIDs are derived. */
  readonly seed: number
}

export interface CompactEvent {
  readonly source: EventSource
  readonly template: EventTemplate
  /** The argument for `%s`; null if the message is literal. */
  readonly argument: string | null
  /** The involved object's resourceVersion; 0 if it had none. */
  readonly resourceVersion: number
  readonly firstTime: Millis
  /** The revision of the Event's last write. */
  readonly revision: number
  /** The number of occurrences.  */
  readonly count: number
  readonly lastTime: Millis
  readonly createRevision: number
}

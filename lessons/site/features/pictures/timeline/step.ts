/**
 * The types of the timeline diagram, which shows the steps that components took after a user's command and what caused
 * each.
 */
import type { Actor } from '#engine/cluster/acts/act.ts'
import type { Millis } from '#engine/std/time.ts'

export type Action =
  | 'create'
  | 'update'
  | 'scale'
  | 'terminate'
  | 'remove'
  | 'bind'
  | 'readyReplicas'
  | 'podReady'
  | 'podUnready'
  | 'podStatus'
  | 'nodeStatus'
  | 'taint'
  | 'endpoints'
  | 'sandbox'
  | 'pull'
  | 'start'
  | 'kill'
  | 'warning'
  | 'rules'
  | 'fault'

export interface Description {
  readonly action: Action
  /** The value that the sentence needs, such as a node name, a count or an Event's message. */
  readonly detail?: string
}

/** What a fact did to one object. */
export interface Effect extends Description {
  readonly actor: Actor
  readonly kind: string
  readonly key: string
  /** The etcd revision, if the step is a write. Other steps happen inside the component. */
  readonly revision?: number
  /** The objects, as `Kind key`, to whose changes the actor may be reacting. */
  readonly reactsTo: readonly string[]
  /** The object and its controller, as `Kind key`. */
  readonly concerns: readonly string[]
}

export interface Step extends Omit<Effect, 'reactsTo' | 'concerns'> {
  /** The time since the command. */
  readonly at: Millis
  /** The index of the step that led to this one. */
  readonly cause: number | undefined
}

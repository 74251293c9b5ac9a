/** The messages between the home page's live cluster and its worker. Each command gets exactly one reply. */
import type { PodDisplayState } from '../worker/scene.ts'

export type Action =
  /** Without a name, the worker chooses. */
  | { readonly type: 'delete'; readonly pod?: string }
  | { readonly type: 'disconnect'; readonly node?: string }
  | { readonly type: 'reconnect' }
  | { readonly type: 'rollout' }

/** A tick advances the clock by `TICK_MILLIS` times the speed, and sends one request to the Service. */
export type Command = Action | { readonly type: 'tick' }

export const TICK_MILLIS = 160

export const REPLICAS = 3

/** What Kubernetes is doing. Each has one sentence. */
export type Phase =
  | 'steady'
  | 'replacing'
  | 'replaced'
  | 'undetected'
  | 'tolerating'
  | 'evicted'
  | 'recovered'
  | 'reconnecting'
  | 'reconnected'
  | 'rolling'
  | 'rolledOut'

export interface DemoPod {
  readonly name: string
  readonly node: string
  readonly tag: string
  readonly health: PodDisplayState
  /** Whether it is a ready endpoint of the Service. */
  readonly isEndpoint: boolean
  readonly served: number
}

export interface DemoNode {
  readonly name: string
  readonly isReady: boolean
  readonly isCut: boolean
}

export interface DemoRequest {
  /** The Pod that the Service chose. Undefined if it has no endpoint. */
  readonly pod: string | undefined
  readonly isServed: boolean
}

export interface DemoFrame {
  readonly nodes: readonly DemoNode[]
  /** Oldest first. */
  readonly pods: readonly DemoPod[]
  readonly phase: Phase
  /** The node that was cut off last. */
  readonly node: string
  /** The image tag in the Deployment's Pod template. */
  readonly tag: string
  /** The kubectl command of the last action, or one that shows its effect. */
  readonly command: string
  readonly speed: number
  /** The simulated time since the last node was cut off. */
  readonly secondsCut: number
  readonly served: number
  readonly failed: number
  /** The request of this tick. */
  readonly request: DemoRequest | undefined
}

export type Reply = { readonly frame: DemoFrame } | { readonly error: string }

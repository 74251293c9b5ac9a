/**
 * The nodes, Pods and requests at each moment of a run, which the player lets a reader step through. A frame is one
 * such moment, referred to by its index in `RunFrames.times`. Text from the input is only in fields in which the report masks secrets.
 */
import type { Language } from '../../diagnosis/text/cause-text.ts'
import type { Millis } from '../../std/time.ts'

/** The history of one node, Pod, Service port or traffic source. */
export interface Track<State> {
  readonly label: string
  /** Each state applies from its frame until the next change. Without a state, and before the first change, the subject does not exist. */
  readonly changes: readonly { readonly frame: number; readonly state?: State }[]
}

interface Annotated {
  /** A few words that the recorder of a run adds, such as a zone or a load. */
  readonly note?: Readonly<Record<Language, string>>
}

export interface NodeState extends Annotated {
  /** The Ready condition, which follows a crash only after the grace period of the node lifecycle controller. */
  readonly isReady: boolean
  readonly isDown: boolean
  readonly isCordoned: boolean
}

export interface PodState extends Annotated {
  readonly type: 'ready' | 'not-ready' | 'failing' | 'terminating' | 'completed'
  /** The STATUS column of `kubectl get pods`. */
  readonly statusText: string
  readonly restarts: number
  /** Absent until the Pod is scheduled. */
  readonly node?: string
  /** The name of its workload, if its own name is generated. */
  readonly owner?: string
}

export interface ServiceState {
  /** The Pods that receive the requests. A Pod that fails some or all of them has the reason as its `failure`. */
  readonly backends: readonly { readonly pod: string; readonly failure?: string }[]
  /** The Pods beyond `FRAME_LIMITS.backends`. Those that fail are listed first. */
  readonly omittedBackends: number
  /** Which requests fail. */
  readonly type: 'none' | 'some' | 'all'
}

/** The requests that were sent in the second before a frame. */
export interface SourceState {
  readonly rate: number
  readonly errorRate: number
  /** Absent if no request was sent. */
  readonly latency?: { readonly median: Millis; readonly p99: Millis }
  /** The most frequent reason of the errors. */
  readonly failure?: string
}

export interface RunFrames {
  /** The time of each frame, from when the manifests were ready. The start and the violation may share theirs with the next frame. */
  readonly times: readonly Millis[]
  /** Absent if no expectation broke. */
  readonly violationFrame?: number
  readonly nodes: readonly Track<NodeState>[]
  readonly pods: readonly Track<PodState>[]
  /** Filled only if the Check sends no traffic. Otherwise `sources` shows what happens to the requests. */
  readonly services: readonly Track<ServiceState>[]
  readonly sources: readonly Track<SourceState>[]
  /** How many of each were left out because of `FRAME_LIMITS`. */
  readonly omitted: Readonly<Record<'frames' | 'nodes' | 'pods' | 'services' | 'sources', number>>
}

/** The most that is kept of one run, which limits the size of the report. */
export const FRAME_LIMITS = {
  frames: 500,
  nodes: 30,
  pods: 150,
  services: 12,
  sources: 5,
  backends: 12,
} as const

export const stateAt = <State>({ changes }: Track<State>, frame: number): State | undefined =>
  changes.findLast((change) => change.frame <= frame)?.state

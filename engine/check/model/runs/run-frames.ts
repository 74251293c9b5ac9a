/**
 * The nodes, Pods and requests at each moment of a run, which the player lets a reader step through. A frame is one
 * such moment, referred to by its index in `RunFrames.times`. Text from the input is only in fields in which the report masks secrets.
 */
import type { Language } from '../../../diagnosis/text/cause-text.ts'
import type { Millis } from '../../../std/time.ts'

/** The history of one node, Pod, part, link or traffic source. */
export interface Track<State> {
  readonly label: string
  /** Each state applies from its frame until the next change. Without a state, and before the first change, the subject does not exist. */
  readonly changes: readonly { readonly frame: number; readonly state?: State }[]
}

type Words = Readonly<Record<Language, string>>

interface Annotated {
  /** A few words that the recorder of a run adds, such as the load of a Pod. */
  readonly note?: Words | undefined
}

export interface NodeState {
  /** The Ready condition, which follows a crash only after the grace period of the node lifecycle controller. */
  readonly isReady: boolean
  readonly isDown: boolean
  readonly isCordoned: boolean
  /** The value of its label `topology.kubernetes.io/zone`. Absent if zones do not matter to the run. */
  readonly zone?: string
}

export interface PodState extends Annotated {
  readonly type: 'ready' | 'not-ready' | 'failing' | 'terminating' | 'completed'
  /** What has happened to it, which the API may not know yet. An `unlisted` Pod runs although it is deleted, because its kubelet does not know that. */
  readonly status?: 'starting' | 'crashed' | 'restarting' | 'hung' | 'overloaded' | 'evicted' | 'preempted' | 'unlisted'
  /** Its workload and, after a space, the hash of its template. */
  readonly revision?: string
  /** The STATUS column of `kubectl get pods`. */
  readonly statusText: string
  readonly restarts: number
  /** Absent until the Pod is scheduled. */
  readonly node?: string
  /** The name of its workload, if its own name is generated. */
  readonly owner?: string
}

/** Something that the run is about beside its Pods and nodes, such as a customer, a Service, a disk or a role. Its label is its ID. */
export interface PartState extends Annotated {
  readonly kind: string
  /** The nodes are between `lower` and `bottom`. */
  readonly row: 'top' | 'middle' | 'lower' | 'bottom'
  readonly caption?: Words | undefined
  readonly title: Words
  /** Its state, in a few words. */
  readonly text?: Words | undefined
  readonly status?: 'good' | 'warning' | 'bad' | 'idle' | 'gone' | undefined
}

/** Its ends are the labels of parts, Pods or nodes. */
export interface LinkState extends Pick<PartState, 'text' | 'status'> {
  readonly from: string
  readonly to: string
  /** Its requests fail on the way, and not in the server. */
  readonly isUnreachable?: true
  /** The server at its end makes the requests too slow. */
  readonly isSlow?: true
  readonly type: 'flowing' | 'failing' | 'idle' | 'broken' | 'blocked' | 'mount' | 'grant' | 'reference'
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
  readonly parts: readonly Track<PartState>[]
  readonly links: readonly Track<LinkState>[]
  readonly sources: readonly Track<SourceState>[]
  /** How many of each were left out because of `FRAME_LIMITS`. */
  readonly omitted: Readonly<Record<'frames' | 'nodes' | 'pods' | 'sources', number>>
}

/** The most that is kept of one run, which limits the size of the report. */
export const FRAME_LIMITS = {
  frames: 500,
  nodes: 30,
  pods: 150,
  sources: 5,
  links: 600,
} as const

export const stateAt = <State>({ changes }: Track<State>, frame: number): State | undefined =>
  changes.findLast((change) => change.frame <= frame)?.state

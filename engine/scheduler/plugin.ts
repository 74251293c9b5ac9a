/**
 * The scheduler plugin interface. Every scheduling rule is a plugin, which can filter nodes, score them, and give queueing hints
 * for the Pods it rejected.
 *
 * Upstream: staging/src/k8s.io/kube-scheduler/framework/interface.go
 * Left out: Permit and PostBind. Reserve and PreBind are not plugin hooks here; `reserve` implements them for volumes
 * and devices.
 */
import type { View } from '../client/controller.ts'
import type { ChangeLog, NodeState, NodeStates } from './cache/node-list.ts'
import type { PodCounter, PodMatcher } from './cache/pod-counts.ts'
import type { Snapshot } from './cache/snapshot.ts'
import type { NodeOrPodEvent, StorageOrDeviceEvent } from './cluster-event.ts'
import type { PodInfo } from './pod-info.ts'
import type { Services } from './services.ts'
import type { FilterFailure } from './status.ts'

/** Access to objects other than Nodes and Pods. */
export interface Handle {
  readonly services: Services
  readonly view: View
}

/** The cluster state that plugins read during a scheduling cycle. */
export interface Cluster extends Handle {
  readonly snapshot: Snapshot
  readonly nodes: NodeStates
  readonly changes: ChangeLog
  /** The slots of all nodes, in search order. */
  readonly order: Int32Array
  readonly podCounter: PodCounter
}

export type Scores = Float64Array

export interface ByCount {
  readonly matcher: PodMatcher
  /** Returns the score for a Pod count, given the number of feasible nodes and their minimum and maximum counts. */
  readonly scorerFor: (feasible: number, min: number, max: number) => (count: number) => number
}

/** PreFilter passes a `FilterState` to Filter, and PreScore a `ScoreState` to Score. */
export interface Plugin<FilterState = unknown, ScoreState = unknown> {
  readonly name: string
  /**
   * What the plugin's results depend on, which decides how they are cached. `node`: the Pod's signature and the Node.
   * `nodeAndPods`: also the Pods on that node. `cluster`: anything.
   */
  readonly dependsOn: 'node' | 'nodeAndPods' | 'cluster'
  /** PreEnqueue: returns the reason if the Pod is gated. */
  readonly preEnqueue?: (pod: PodInfo['pod'], view: View) => string | undefined
  /** PreFilter: a failure status ends the cycle, and undefined skips Filter. Without this hook, Filter always runs. */
  readonly preFilter?: (podInfo: PodInfo, cluster: Cluster) => FilterState | FilterFailure | undefined
  /** PreFilterResult: restricts the search to these node names. */
  readonly preFilterNodeNames?: (podInfo: PodInfo) => readonly string[] | undefined
  readonly filter?: (podInfo: PodInfo, nodeState: NodeState, preFilterState: FilterState) => FilterFailure | undefined
  /**
   * PreScore: undefined skips Score. Without this hook, Score always runs. A node-scoped plugin may depend only on the
   * Pod's signature.
   */
  readonly preScore?: (podInfo: PodInfo, cluster: Cluster) => ScoreState | undefined
  readonly score?: (podInfo: PodInfo, nodeState: NodeState, preScoreState: ScoreState) => number
  /** Scores all feasible nodes from 0 to 100. Cluster-scoped plugins use it instead of Score and NormalizeScore. */
  readonly scoreAll?: (scores: Scores, feasible: readonly number[], preScoreState: ScoreState) => void
  /** A fast path for scores that depend only on the number of matching Pods on a node. */
  readonly byCount?: (preScoreState: ScoreState) => ByCount | undefined
  /** NormalizeScore: scales the scores to 0 to 100, in place. For node-scoped plugins. */
  readonly normalizeScore?: (scores: Scores, count: number, preScoreState: ScoreState, cluster: Cluster) => void
  /** The normalized score of a node does not depend on which other nodes are feasible. */
  readonly isAbsolute?: true
  /**
   * Extra inputs of a cluster-scoped plugin's PreFilter and PreScore, besides the Pod template, Services, nodes and
   * their Pods. Results are reused for the template while this value is unchanged. Undefined means there are never any.
   */
  readonly cacheKey?: (podInfo: PodInfo, handle: Handle) => unknown
  /** QueueingHint: whether the event may make a Pod that this plugin rejected schedulable. */
  readonly queueingHint?: (event: NodeOrPodEvent, pod: PodInfo['pod'], handle: Handle) => boolean
  /** QueueingHint for storage and DRA events. */
  readonly storageOrDeviceHint?: (event: StorageOrDeviceEvent, pod: PodInfo['pod']) => boolean
}

// biome-ignore lint/suspicious/noExplicitAny: a table holds plugins whose states have nothing in common
export type AnyPlugin = Plugin<any, any>

export const MAX_NODE_SCORE = 100

/**
 * Scales scores so that the highest is 100. If `reversed`, the lowest is best. Upstream:
 * plugins/helper/normalize_score.go
 */
export function defaultNormalizeScore(scores: Scores, count: number, reversed: boolean): void {
  let highest = 0
  for (let i = 0; i < count; i++) if (scores[i]! > highest) highest = scores[i]!
  for (let i = 0; i < count; i++) {
    const share = highest === 0 ? 0 : Math.trunc((MAX_NODE_SCORE * scores[i]!) / highest)
    scores[i] = reversed ? MAX_NODE_SCORE - share : share
  }
}

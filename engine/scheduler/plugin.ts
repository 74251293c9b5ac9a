/**
 * The shape of a scheduler plugin. The scheduler itself knows no rule about nodes: every rule is a plugin that may
 * refuse a node, give it points, and say which change in the cluster is worth another try for a Pod it has refused.
 *
 * Upstream: staging/src/k8s.io/kube-scheduler/framework/interface.go
 * Left out: Reserve, Permit, PreBind, PostBind: nothing here needs to wait before a Pod is bound.
 */
import type { View } from '../client/controller.ts'
import type { Changes, Place, Places } from './cache/places.ts'
import type { Snapshot } from './cache/snapshot.ts'
import type { Description, Tallies } from './cache/tally.ts'
import type { BelongingEvent, Event } from './event.ts'
import type { Incoming } from './incoming.ts'
import type { Refusal } from './refusal.ts'
import type { Services } from './services.ts'

/** What there is beside Nodes and Pods. */
export interface Surroundings {
  readonly services: Services
  readonly view: View
}

/** What plugins may ask about the cluster while they look at one Pod. */
export interface Cluster extends Surroundings {
  readonly snapshot: Snapshot
  readonly places: Places
  readonly changes: Changes
  /** The slots of all nodes, in the order of the search. */
  readonly order: Int32Array
  readonly tallies: Tallies
}

export type Scores = Float64Array

export interface ByCount {
  readonly counted: Description
  /** For a node with so many, if so many nodes are feasible, with from `fewest` to `most` each. */
  readonly points: (feasible: number, fewest: number, most: number) => (count: number) => number
}

/** `Prepared` is what filtering, `Rated` what scoring has worked out once for the Pod. */
export interface Plugin<Prepared = unknown, Rated = unknown> {
  readonly name: string
  /**
   * What prepare, filter, rate and score depend on. `node`: on the Pod's signature and on what is known of the node itself, so what they
   * said of it holds for every Pod of that signature. `place`: also on the Pods that are there. `cluster`: on anything.
   */
  readonly looksAt: 'node' | 'place' | 'cluster'
  /** PreEnqueue: why the Pod may not even be tried. */
  readonly holds?: (pod: Incoming['pod'], view: View) => string | undefined
  /**
   * PreFilter: a Refusal ends the attempt; undefined says that filter need not be asked. Absent: filter is always
   * asked.
   */
  readonly prepare?: (incoming: Incoming, cluster: Cluster) => Prepared | Refusal | undefined
  /** PreFilter: the names of the only nodes that come into question. */
  readonly only?: (incoming: Incoming) => readonly string[] | undefined
  readonly filter?: (incoming: Incoming, place: Place, prepared: Prepared) => Refusal | undefined
  /**
   * PreScore: undefined says that the plugin has no opinion. Absent: score is always asked. A plugin that looks at nodes alone goes by the
   * Pod's signature alone.
   */
  readonly rate?: (incoming: Incoming, cluster: Cluster) => Rated | undefined
  readonly score?: (incoming: Incoming, place: Place, rated: Rated) => number
  /** Points from 0 to 100 for all feasible nodes, by slot, for plugins that look at the cluster: instead of `score` and `spread`. */
  readonly scoreAll?: (scores: Scores, feasible: readonly number[], rated: Rated) => void
  /** The same in short, if all that matters of a node is how many Pods of some description are on it. */
  readonly byCount?: (rated: Rated) => ByCount | undefined
  /** NormalizeScore: turns what score said of the feasible nodes into 0 to 100, in place. For plugins that look at nodes. */
  readonly spread?: (scores: Scores, count: number, rated: Rated, cluster: Cluster) => void
  /** What a node gets from `spread` does not depend on which others are feasible. */
  readonly isAbsolute?: true
  /**
   * What prepare and rate of a plugin that looks at the cluster go by, beside the Pod's template, Services, nodes and the Pods on them: while
   * it is the same, they say the same of every Pod of the template. Undefined: nothing else, and never will.
   */
  readonly goesBy?: (incoming: Incoming, around: Surroundings) => unknown
  /** QueueingHint: whether what happened may make room for a Pod that this plugin refused. */
  readonly wakes?: (event: Event, pod: Incoming['pod'], around: Surroundings) => boolean
  /** The same for what Pods bring along. */
  readonly wakesFor?: (event: BelongingEvent, pod: Incoming['pod']) => boolean
}

// biome-ignore lint/suspicious/noExplicitAny: a table holds plugins whose preparations have nothing in common
export type AnyPlugin = Plugin<any, any>

export const HIGHEST_SCORE = 100

/**
 * Stretches scores to 0 … 100 by the highest; reversed, the lowest is best. Upstream: plugins/helper/normalize_score.go
 */
export function stretch(scores: Scores, count: number, reversed: boolean): void {
  let highest = 0
  for (let i = 0; i < count; i++) if (scores[i]! > highest) highest = scores[i]!
  for (let i = 0; i < count; i++) {
    const share = highest === 0 ? 0 : Math.trunc((HIGHEST_SCORE * scores[i]!) / highest)
    scores[i] = reversed ? HIGHEST_SCORE - share : share
  }
}

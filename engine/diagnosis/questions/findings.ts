/** What a question examined, and what it found. */
import { type Chain, rootOf } from '../model/chain.ts'
import type { ClusterSubject, ObjectReference, Subject } from '../model/subject.ts'

/** What was examined: one subject, the objects that share a name, or all objects of a kind. */
export type Topic =
  | Subject
  | { readonly type: 'named'; readonly objects: readonly ObjectReference[] }
  | { readonly type: 'kind'; readonly kind: string; readonly namespace: string | undefined; readonly count: number }

export interface Findings {
  readonly topic: Topic
  /** The most likely comes first. There are none if no problem was found. */
  readonly chains: readonly Chain[]
  /** What is valid and may still surprise, if there is no problem. */
  readonly observations?: readonly Chain[]
  /** The history of a Pod that has no problem now. */
  readonly history?: readonly Chain[]
  /** How the objects of the answer differ from the user's files. */
  readonly differences?: readonly Chain[]
  /** Why Pods have ended with a failure, if their workloads have no problem now. */
  readonly earlierFailures?: readonly Chain[]
  /** The problems of the cluster, if the cause of a failed command is unknown, or an object has none of its own. */
  readonly clusterProblems?: readonly Chain[]
}

/** The cluster as its user sees it: with its traffic, and with the shop if the host shows that. */
export const watchedCluster = (namespace?: string, showsShop = false): ClusterSubject => ({
  type: 'cluster',
  ...(namespace && { namespace }),
  watched: showsShop ? [{ type: 'shop' }, { type: 'traffic' }] : [{ type: 'traffic' }],
})

export const isKnown = (chain: Chain): boolean => rootOf(chain).cause.type !== 'unknown'

/** Keeps the first chain for each root cause. */
export function distinctChains(chains: readonly Chain[]): readonly Chain[] {
  const byRoot = new Map<string, Chain>()
  for (const chain of chains) {
    const { cause, object, field } = rootOf(chain)
    const key = JSON.stringify([cause, object, field])
    if (!byRoot.has(key)) byRoot.set(key, chain)
  }
  return [...byRoot.values()]
}

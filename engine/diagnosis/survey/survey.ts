/** Everything that is wrong in a cluster: each root cause once, beginning with those that cause or hide others. */

import { isDeleting } from '../../api/object.ts'
import { isObserved } from '../../cluster/world.ts'
import { getObject, listObjects } from '../../etcd/store.ts'
import { groupBy } from '../../std/group-by.ts'
import { distinctBy } from '../../std/lists.ts'
import { isFault, isTransient } from '../causes/lookup.ts'
import { lenientWorld } from '../lookup/observed.ts'
import { type Chain, followObject, type Inquiry, rootOf } from '../model/chain.ts'
import { type ClusterSubject, referenceTo } from '../model/subject.ts'
import { isApiServerUp } from '../nodes/control-plane.ts'
import { infrastructureChains } from '../nodes/node.ts'
import { failClosedWebhookChains } from '../refusals/webhooks.ts'
import { failingPodChains } from '../workloads/failing-pods.ts'
import { callGraphOf } from './call-graph.ts'
import { type Finding, objectFindings, programFindings, writeServiceFindings } from './findings.ts'
import { STAGES, type Stage } from './stages.ts'

const clusterWide = (chains: readonly Chain[], stage: Stage): readonly Finding[] =>
  chains.map((chain) => ({ chain, stage, depth: 0, isIsolated: false }))

/** The arguments of a cause may name the Pod in which it was seen, so they count only where there is no field. */
function rootKey(chain: Chain): string {
  const { cause, object, field } = rootOf(chain)
  return JSON.stringify([
    cause.type,
    object?.resource,
    object?.namespace,
    object?.name,
    object ? field : cause,
    'lookup' in cause && cause.lookup,
  ])
}

/** Lower comes first. What passes by itself and what is not understood follow the faults that can be fixed. */
function rankOf({ chain, stage, depth, isIsolated, stillServes = false }: Finding): readonly number[] {
  const { cause } = rootOf(chain)
  const isUnexplained = cause.type === 'unknown' && stage !== 'infrastructure'
  return [
    Number(isTransient(cause)),
    Number(stillServes),
    Number(isIsolated),
    Number(isUnexplained),
    STAGES.indexOf(stage),
    depth,
  ]
}

function byRank(one: Finding, other: Finding): number {
  const ofOther = rankOf(other)
  return rankOf(one).reduce((order, value, index) => order || value - ofOther[index]!, 0)
}

/** A root cause has the rank of its most urgent finding, and the chain that begins farthest from it. */
const eachRootOnce = (findings: readonly Finding[]): readonly Chain[] =>
  [...groupBy(findings.toSorted(byRank), ({ chain }) => rootKey(chain)).values()].map((same) =>
    same.map(({ chain }) => chain).reduce((longest, chain) => (chain.length > longest.length ? chain : longest)),
  )

function terminatingNamespaceChains(inquiry: Inquiry, name: string): readonly Chain[] {
  const namespace = getObject(inquiry.world.server.store, 'namespaces', name)
  return namespace && isDeleting(namespace) ? followObject(inquiry, referenceTo('namespaces', namespace)) : []
}

function surveyedChains(strict: Inquiry, { namespace, skipsReadyPrograms }: ClusterSubject): readonly Chain[] {
  // The survey only lists and ranks the subjects. `follow` still knows what was not read.
  const world = lenientWorld(strict.world)
  const inquiry = { ...strict, world }
  // A real cluster is shared, so a question about a namespace leaves out what does not affect it.
  const isLocal = isObserved(world) && namespace !== undefined
  const infrastructure = clusterWide(
    isLocal ? terminatingNamespaceChains(inquiry, namespace) : infrastructureChains(inquiry),
    'infrastructure',
  )
  // The objects are then as they were when it stopped, and no command could show them.
  if (!isApiServerUp(world)) return eachRootOnce(infrastructure)
  const graph = callGraphOf(world, namespace)
  const chains = eachRootOnce([
    ...infrastructure,
    ...clusterWide(isLocal ? [] : failClosedWebhookChains(strict), 'pod-creation'),
    ...objectFindings(inquiry, graph, namespace),
    ...(skipsReadyPrograms || isObserved(world) ? [] : programFindings(inquiry, graph)),
    ...writeServiceFindings(world, graph, namespace),
  ])
  return chains.length > 0 ? chains : failingPodChains(inquiry, listObjects(world.server.store, 'pods', namespace))
}

/** It only repeats the symptom, or says to wait. The survey may know more. */
const isVague = (chain: Chain): boolean =>
  !isFault(chain) || ['unknown', 'http-error-status'].includes(rootOf(chain).cause.type)

export function clusterChains(inquiry: Inquiry, subject: ClusterSubject): readonly Chain[] {
  const { namespace, watched = [] } = subject
  const surveyed = surveyedChains(inquiry, subject)
  const seen = watched
    .flatMap(inquiry.follow)
    .filter((chain) => namespace === undefined || chain.some(({ object }) => object?.namespace === namespace))
  return distinctBy([...seen.filter((chain) => !isVague(chain)), ...surveyed, ...seen.filter(isVague)], rootKey)
}

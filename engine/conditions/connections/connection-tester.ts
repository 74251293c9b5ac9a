/**
 * Repeats a test of connections in state after state, but only if something has changed that could affect it.
 * `connections.nightly.test.ts` compares the cached results with fresh ones.
 */

import type { Pod } from '../../api/types.generated.ts'
import { mayChangeGraph, nextGraphChange } from '../../cluster/traffic/graph/changes.ts'
import { type Backends, mayChangeRoutes, mayChangeRoutesFromNodes } from '../../cluster/traffic/routes/changes.ts'
import { storeOf, type World } from '../../cluster/world.ts'
import { WORKLOAD_RESOURCES } from '../../diagnosis/model/pod-owner.ts'
import { POLICIES } from '../../diagnosis/requests/policies/denials.ts'
import { collectionOf } from '../../etcd/store.ts'
import { cacheSlot } from '../../std/cache.ts'
import { jsonEquals } from '../../std/json-value.ts'
import { visitDifferences } from '../../std/sorted-differences.ts'
import type { ClusterView } from '../functions/objects.ts'
import type { Selection } from '../selection.ts'
import {
  backendsFromNodes,
  type ConnectionResults,
  type PodFilter,
  parseDestination,
  testConnections,
} from './connections.ts'
import { type OpenPaths, openPathsIn } from './open-paths.ts'
import { isAnsweredWithError } from './refusals.ts'
import { testGraphOf, testRequests, testSourceOf } from './requests.ts'

/** Returns the same object for as long as nothing changes that affects the results. */
export type ConnectionTester = (world: World) => ConnectionResults

/**
 * Wraps `compute` for a caller that passes one state after another. It computes again only if `mayChange` says that the step from the
 * last state can affect the result, and keeps the last object if the new result is equal, so callers can compare results by identity.
 */
function repeatedOnChange<Result>(
  compute: (world: World) => Result,
  mayChange: (before: World, after: World, last: Result) => boolean,
): (world: World) => Result {
  const slot = cacheSlot<{ world: World; result: Result }>()
  return (world) => {
    const last = slot.get() ?? slot.set({ world, result: compute(world) })
    // Time goes back when another run begins.
    const isOtherRun = last.world.seed !== world.seed || world.now < last.world.now
    if (last.world !== world && (isOtherRun || mayChange(last.world, world, last.result))) {
      const result = compute(world)
      if (!jsonEquals(result, last.result)) last.result = result
    }
    last.world = world
    return last.result
  }
}

/** Whether a client Pod was created, changed or deleted. */
function clientsDiffer(before: World, after: World, isClient: PodFilter): boolean {
  const podsIn = (world: World) => collectionOf(storeOf(world), 'pods').objects
  let differ = false
  visitDifferences(podsIn(before), podsIn(after), (_key, old, current) => {
    differ ||= [old, current].some((pod) => pod && isClient(pod as Pod))
  })
  return differ
}

/** The clients are the Pods that `isClient` accepts, or without it every node that is up. */
export function createConnectionTester(text: string, isClient?: PodFilter): ConnectionTester {
  const destination = parseDestination(text)
  if (isClient)
    return repeatedOnChange(
      (world) => testConnections(world, destination, isClient),
      (before, after) => mayChangeRoutes(before, after) || clientsDiffer(before, after, isClient),
    )
  let backends: Backends | undefined
  return repeatedOnChange(
    (world) => {
      backends = backendsFromNodes(world, destination)
      return testConnections(world, destination)
    },
    (before, after) => mayChangeRoutesFromNodes(before, after, destination.host, backends),
  )
}

/** The clients are the Pods that `selector` matches, or without it the users of the cluster. */
export function createRequestTester(url: string, selector?: string): ConnectionTester {
  const source = testSourceOf(url, selector)
  // The graph of servers and routes changes with the cluster, and also by itself at `expiresAt`.
  const graphIn = repeatedOnChange(
    (world) => ({ graph: testGraphOf(world, source), expiresAt: nextGraphChange(world) ?? Number.POSITIVE_INFINITY }),
    (before, after, { expiresAt }) => after.now >= expiresAt || mayChangeGraph(before, after),
  )
  // The answers depend on that graph, and on the queues that other traffic has filled.
  const testIn = repeatedOnChange(
    (world) => {
      const { graph } = graphIn(world)
      return { graph, results: testRequests(world, source, graph) }
    },
    (before, after, { graph }) => before.traffic !== after.traffic || !jsonEquals(graph, graphIn(after).graph),
  )
  return (world) => testIn(world).results
}

export const READ_FOR_OPEN_PATHS = ['namespaces', 'services', POLICIES, ...WORKLOAD_RESOURCES.values()]

/** Returns the same object for as long as nothing changes that affects the paths. */
export function createOpenPathFinder(
  destination: string,
  selection: Selection,
  test: ConnectionTester,
): (view: ClusterView) => OpenPaths {
  const latest = cacheSlot<{ readonly world: World; readonly hasAnswered: boolean; readonly paths: OpenPaths }>()
  const mayDiffer = (before: World, after: World): boolean =>
    READ_FOR_OPEN_PATHS.some(
      (resource) => collectionOf(storeOf(before), resource) !== collectionOf(storeOf(after), resource),
    ) || mayChangeRoutes(before, after)
  return (view) => {
    const { world } = view
    const last = latest.get()
    const hasAnswered = isAnsweredWithError(test(world))
    const isCurrent = last?.hasAnswered === hasAnswered && !mayDiffer(last.world, world)
    const paths = isCurrent ? last.paths : openPathsIn(view, destination, selection, hasAnswered)
    return latest.set({ world, hasAnswered, paths }).paths
  }
}

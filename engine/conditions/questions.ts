/**
 * Answers `can`, `answers` and `reaches`, for CEL conditions and for the predicates of the library.
 *
 * Such a question can have two answers. A ServiceAccount may read one Secret and not another, and a connection may succeed with only one of
 * the endpoints. So a condition is evaluated once for each `Reading`, and must have its expected value in both. A claim that something
 * works is then decided by the first reading, and a ban by the second, however the negation is written.
 *
 * The conditions of `when`, `sometimes` and `wait` only describe a situation, and are not bans.
 */

import { keyOf } from '../api/object.ts'
import type { World } from '../cluster/world.ts'
import { getOrCompute, memoize } from '../std/cache.ts'
import { borrowedPortOf } from './connections/borrowed-ports.ts'
import {
  type ConnectionTester,
  createConnectionTester,
  createOpenPathFinder,
  createRequestTester,
} from './connections/connection-tester.ts'
import {
  type ConnectionResults,
  clientFilterOf,
  isExternalHost,
  isUrl,
  parseDestination,
} from './connections/connections.ts'
import { unusualControllersOnRoute } from './connections/isolated-backends.ts'
import type { OpenPaths } from './connections/open-paths.ts'
import { backendFailureIn, isTurnedAway } from './connections/refusals.ts'
import { testSourceOf } from './connections/requests.ts'
import { type AccessQuery, isAuthorized } from './functions/access.ts'
import { unknownRoleFor } from './functions/assumed-values.ts'
import { grantedVariantsOf, isForAnyNamespace } from './functions/banned-access.ts'
import { type ClusterView, objectReadiness, type Snapshot, visibleObjects } from './functions/objects.ts'
import type { MeasuringContext } from './functions/traffic.ts'
import type { UnknownInput } from './problems/unknown-input.ts'
import { grantText, openPathText } from './problems/ways-around-bans.ts'
import { matcherFor, type Selection, selectionKey } from './selection.ts'

/**
 * - `certain`: true only if exactly what was asked succeeds every time.
 * - `possible`: also true if only some of the connections succeed.
 * - `any-way`: also true for another namespace or name, for a client that could not be tried, and for a Pod that a workload has yet to create.
 */
export type Reading = 'certain' | 'possible' | 'any-way'

/** The state of one evaluation, which the functions read and add to. */
export interface EvaluationContext extends MeasuringContext {
  readonly reading: Reading
  /** The wider readings in which an answer may have been different. */
  readonly ambiguousIn: Set<Reading>
  /** Each says whether something that was read outside the store is the same in another state. */
  readonly dependencies: ((snapshot: Snapshot) => boolean)[]
  /** Each describes why an answer is true only in the reading `any-way`. */
  readonly ways: (() => string)[]
  /** The first thing that the result depends on and that is not simulated. */
  unmodelled?: UnknownInput | undefined
  /** An answer is true only because of this guess. */
  borrowedPort?: UnknownInput | undefined
  /** An answer is false only because a server does not work. */
  failingServer?: UnknownInput | undefined
}

export const newContext = (snapshot: Snapshot, reading: Reading = 'certain'): EvaluationContext => ({
  snapshot,
  reading,
  ambiguousIn: new Set(),
  dependencies: [],
  ways: [],
})

/** The tests of one destination from some clients. They cache their results. */
export interface Probe {
  readonly destination: string
  readonly clients?: Selection | undefined
  readonly test: ConnectionTester
  readonly succeedsAtStart: (start: World) => boolean
  /** Undefined if the clients are the nodes. */
  readonly findOpenPaths: ((view: ClusterView) => OpenPaths) | undefined
}

export type Probes = (destination: string, clients?: Selection) => Probe

/** The selector of `clients` must be valid. */
export function createProbes(): Probes {
  const probes = new Map<string, Probe>()
  return (destination, clients) =>
    getOrCompute(probes, `${destination} ${clients && selectionKey(clients)}`, () => {
      const createTester = (): ConnectionTester =>
        isUrl(destination)
          ? createRequestTester(destination, clients?.selector)
          : createConnectionTester(destination, clients && clientFilterOf(clients))
      const test = createTester()
      return {
        destination,
        clients,
        test,
        succeedsAtStart: memoize((start: World) => createTester()(start).successes > 0),
        findOpenPaths: clients && createOpenPathFinder(destination, clients, test),
      }
    })
}

/** Why the arguments of `reaches` cannot be used. */
export function clientsError({ selector, namespace }: Selection, destination: string): string | undefined {
  if (namespace !== undefined && isUrl(destination))
    return 'with an object as the client, write the destination as HOST:PORT'
  const matcher = matcherFor(selector)
  return typeof matcher === 'string' ? matcher : undefined
}

function dependOn<Result>(context: EvaluationContext, read: (snapshot: Snapshot) => Result): Result {
  const result = read(context.snapshot)
  context.dependencies.push((snapshot) => read(snapshot) === result)
  return result
}

/** A NetworkPolicy whose effect is not simulated in this cluster, so that the result of a connection proves nothing. */
export function unenforcedPolicy(world: World): UnknownInput | undefined {
  const [policy] = visibleObjects({ world }, 'networkpolicies.networking.k8s.io')
  if (!policy || objectReadiness(world, policy).status !== 'unjudged') return undefined
  return { type: 'unenforced-policy', policyKey: keyOf(policy) }
}

function externalHost(world: World, destination: string, results: ConnectionResults): UnknownInput | undefined {
  const isExternal = isUrl(destination) ? results.isAssumed : isExternalHost(world, parseDestination(destination).host)
  return isExternal ? { type: 'external-host', destination } : undefined
}

/** A server that fails after a step or a fault is an outage, which a condition may well be about. One that has never answered is not. */
function noteFailingServer(context: EvaluationContext, probe: Probe, server: string | undefined): void {
  const { world, start = world } = context.snapshot
  if (server && !probe.succeedsAtStart(start))
    context.failingServer ??= { type: 'failing-server', destination: probe.destination, server }
}

export function isAnswered(context: EvaluationContext, probe: Probe): boolean {
  const { destination, clients, test, findOpenPaths } = probe
  const { world } = context.snapshot
  const results = dependOn(context, (snapshot) => test(snapshot.world))
  const { successes, failures } = results
  context.unmodelled ??= unenforcedPolicy(world)
  if (successes > 0 && isUrl(destination))
    context.unmodelled ??= unusualControllersOnRoute(world, testSourceOf(destination, clients?.selector))[0]
  if (successes > 0) context.borrowedPort ??= borrowedPortOf(world, destination, clients)
  else noteFailingServer(context, probe, backendFailureIn(results)?.subject)
  const mayHaveOtherWay = findOpenPaths && successes === 0 && !isTurnedAway(world, destination, results)
  if (mayHaveOtherWay && context.reading === 'any-way') {
    const { paths, unknown, failingServer } = dependOn(context, findOpenPaths)
    context.unmodelled ??= unknown
    noteFailingServer(context, probe, failingServer)
    context.ways.push(...paths.map((path) => () => openPathText(destination, path)))
    return paths.length > 0
  }
  context.unmodelled ??= externalHost(world, destination, results)
  if (mayHaveOtherWay) context.ambiguousIn.add('any-way')
  if (successes === 0 || failures.length === 0) return successes > 0
  context.ambiguousIn.add('possible').add('any-way')
  return context.reading !== 'certain'
}

export function isPermitted(context: EvaluationContext, access: AccessQuery): boolean {
  const { snapshot, reading } = context
  if (isAuthorized(snapshot.world, access)) return true
  context.ambiguousIn.add('any-way')
  const grants = reading === 'any-way' ? grantedVariantsOf(snapshot.world, access) : []
  context.ways.push(...grants.map((grant) => () => grantText(snapshot.world, grant)))
  if (grants.length > 0) return true
  context.unmodelled ??= unknownRoleFor(snapshot, access, reading === 'any-way' && isForAnyNamespace(access))
  return false
}

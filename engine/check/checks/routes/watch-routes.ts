/**
 * Collects the settings that are not modelled on the routes of the requests that a Check's expectations measure. It follows the first
 * run, because steps may change the routes. Generated faults change no setting.
 * A setting that is known neither to be modelled nor to be harmless turns the verdict `held` into `undecided`. The builder of the call
 * graph reports each hop.
 *
 * Examples are `auth-url`, a rate limit and session affinity. A violation is still `broken`. The annotation
 * `ignore.kubefold/check-inconclusive` makes the exit code 0, but it does so for every reason for which that Check is
 * inconclusive.
 */

import { imageSettingsOf } from '../../../cluster/configure-images.ts'
import { storeOf, type World } from '../../../cluster/world.ts'
import { borrowedPortsOnRoute } from '../../../conditions/connections/borrowed-ports.ts'
import { isUrl } from '../../../conditions/connections/connections.ts'
import { testSourceOf } from '../../../conditions/connections/requests.ts'
import { GATEWAYS, ROUTES } from '../../../controllers/gateway/objects.ts'
import { INGRESSES } from '../../../controllers/ingress/ingress-class.ts'
import { collectionOf, listObjects } from '../../../etcd/store.ts'
import { distinctBy, isSameList } from '../../../std/lists.ts'
import type { TrafficSource } from '../../../traffic/settings.ts'
import type { UnmodelledSetting } from '../../findings/checks/unmodelled-setting.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { type CheckFile, conditionsOf, type Expectation, trafficQueriesOf } from '../file/check-file.ts'
import { asksForInjection } from './injection.ts'
import { mayRouteRequests } from './policies.ts'
import { type RouteContext, unmodelledSettingsOnRoute } from './route-settings.ts'

export interface RouteWatch {
  /** Takes each state of the run. */
  readonly observe: (world: World) => void
  /** Takes its last state, in which a process may have loaded another configuration without any change to an object. */
  readonly finish: (world: World) => void
  readonly settingsOf: (expectation: Expectation) => readonly UnmodelledSetting[]
}

interface Client {
  readonly source: TrafficSource
  /** `answers('web:80')` connects to every endpoint from inside the cluster, so only a policy or an injected proxy can change its result. */
  readonly isConnectionTest: boolean
}

const clientKey = (client: Client): string => JSON.stringify(client)

function clientsOf({ traffic = [] }: CheckFile, expectation: Expectation): readonly Client[] {
  const measured = traffic.filter(({ name }) => trafficQueriesOf(expectation).some(({ source }) => source === name))
  const tests = conditionsOf(expectation).flatMap(({ connectionTests }) => connectionTests)
  return [
    ...measured.map((source) => ({ source, isConnectionTest: false })),
    ...tests.map(({ destination, selector }) => ({
      source: testSourceOf(destination, selector),
      isConnectionTest: !isUrl(destination),
    })),
  ]
}

/** A new Pod changes an EndpointSlice when it gets onto a route. */
const ROUTING_RESOURCES = [
  'services',
  'endpointslices.discovery.k8s.io',
  'configmaps',
  'namespaces',
  'networkpolicies.networking.k8s.io',
  INGRESSES,
  ROUTES,
  GATEWAYS,
]

const routingInputsOf = (world: World): readonly unknown[] => [
  imageSettingsOf(world),
  ...ROUTING_RESOURCES.map((resource) => collectionOf(storeOf(world), resource).objects),
]

const hasInjection = (world: World): boolean =>
  ['namespaces', 'pods'].some((resource) => listObjects(storeOf(world), resource).some(asksForInjection))

function settingsOnRouteOf(
  { source, isConnectionTest }: Client,
  world: World,
  context: RouteContext,
): readonly UnmodelledSetting[] {
  const settings = unmodelledSettingsOnRoute(world, source, context)
  if (isConnectionTest) return settings.filter(({ type }) => type === 'object' || type === 'injection')
  // `answers` and `reaches` report a borrowed port themselves.
  return context.sources.includes(source) ? [...settings, ...borrowedPortsOnRoute(world, source)] : settings
}

export function watchRoutes(check: CheckFile, initial: World, manifests: readonly Manifest[]): RouteWatch {
  const context: RouteContext = { initial, sources: check.traffic ?? [], policies: manifests.filter(mayRouteRequests) }
  const clients = distinctBy(
    check.expect.flatMap((expectation) => clientsOf(check, expectation)),
    clientKey,
  )
  const found = new Map(clients.map((client) => [clientKey(client), new Map<string, UnmodelledSetting>()]))
  const follow = (world: World): void => {
    const mayBeIntercepted = context.policies.length > 0 || hasInjection(world)
    for (const client of clients.filter(({ isConnectionTest }) => !isConnectionTest || mayBeIntercepted)) {
      const known = found.get(clientKey(client))!
      for (const setting of settingsOnRouteOf(client, world, context)) known.set(JSON.stringify(setting), setting)
    }
  }
  let followedInputs: readonly unknown[] = []
  const observe = (world: World): void => {
    if (clients.length === 0) return
    const inputs = routingInputsOf(world)
    if (!isSameList(inputs, followedInputs)) follow(world)
    followedInputs = inputs
  }
  const settingsOf = (expectation: Expectation): readonly UnmodelledSetting[] => {
    const entries = clientsOf(check, expectation).flatMap((client) => [...(found.get(clientKey(client)) ?? [])])
    return [...new Map(entries).values()]
  }
  return { observe, finish: follow, settingsOf }
}

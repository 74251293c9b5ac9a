/**
 * Lists what the traffic of a Check used and the user did not supply. An assumed proxy takes the place of an Ingress or Gateway controller
 * that the simulated cluster does not run.
 *
 * That proxy applies weights, canaries, rewrites, redirects and timeouts, and obeys NetworkPolicies. It
 * retries as ingress-nginx does if the name of the Ingress's class contains `nginx`, and otherwise never.
 */

import { isAddress } from '../../../cluster/network.ts'
import { destinationOfUrl } from '../../../cluster/traffic/graph/destination.ts'
import { entryOf, publishedEntryOf } from '../../../cluster/traffic/graph/entries.ts'
import { isOutsideName, namesApiServer, serviceNamed } from '../../../cluster/traffic/routes/host-names.ts'
import type { World } from '../../../cluster/world.ts'
import { isolatedBackendsOnRoute } from '../../../conditions/connections/isolated-backends.ts'
import { isStandIn } from '../../../node/runtime/process.ts'
import { formatDuration } from '../../../std/duration.ts'
import { groupBy } from '../../../std/group-by.ts'
import { isLoopback } from '../../../std/host.ts'
import { unique } from '../../../std/lists.ts'
import { getOwn } from '../../../std/own.ts'
import { counted } from '../../../std/plural.ts'
import { joinWords } from '../../../std/sentences.ts'
import { sortedValues } from '../../../std/sorted.ts'
import { describesServer, pathKeyFor } from '../../../traffic/paths.ts'
import { type CallSettings, TRAFFIC_DEFAULTS, type TrafficSource } from '../../../traffic/settings.ts'
import type { Place } from '../../model/findings/finding.ts'
import type { Assumption } from '../../model/objects/assumption.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import { type ApplicationContainer, probedPathsOf } from '../../rules/images/application-containers.ts'
import type { CapacityGuesses } from './guessed-overload.ts'
import type { TrafficSetup } from './mistakes.ts'
import { routingAssumptions } from './unmodelled-routing.ts'
import { type UsedHandler, usedHandlers } from './used-handlers.ts'

type Assumed = Pick<Assumption, 'subject' | 'message'>

function serverDefaultsOf({ handler, listener, rule, settings }: UsedHandler): readonly string[] {
  const isModelled = !isStandIn(listener.instance)
  const latency = handler.latency > 0 ? `latency ${formatDuration(handler.latency)}` : 'no latency'
  const defaults = [
    settings.cpu === undefined && `${handler.cpu}ms of CPU for each request${isModelled ? ' (built in)' : ''}`,
    settings.latency === undefined && latency,
    rule.concurrency === undefined && 'no limit on concurrency',
    rule.queue === undefined && `a queue of ${TRAFFIC_DEFAULTS.queue}`,
  ]
  return defaults.filter((text) => text !== false)
}

function isOutsideHost(world: World, namespace: string, host: string): boolean {
  const service = serviceNamed(world, namespace, host)?.service
  if (service) return service.spec.type === 'ExternalName' || !service.spec.selector
  return !isLoopback(host) && !publishedEntryOf(world, host) && (isAddress(host) || isOutsideName(world, host))
}

function hostAssumptions(world: World, namespace: string, url: string): readonly Assumed[] {
  const { host } = destinationOfUrl(url)
  if (namesApiServer(world, namespace, host))
    return [{ subject: host, message: 'Calls to the API server are authorized, and are not rate-limited.' }]
  return isOutsideHost(world, namespace, host)
    ? [{ subject: host, message: 'Hosts outside the cluster answer at once, at any rate.' }]
    : []
}

const DEFAULT_CALL_TIMEOUT = `Calls without a "timeout" wait for ${TRAFFIC_DEFAULTS.callTimeout / 1000}s.`

const callAssumptions = (world: World, namespace: string, calls: readonly CallSettings[] = []): readonly Assumed[] =>
  calls.flatMap(({ url, timeout }) => [
    ...(timeout === undefined ? [{ subject: url, message: DEFAULT_CALL_TIMEOUT }] : []),
    ...hostAssumptions(world, namespace, url),
  ])

function probeAssumptions(world: World, { workload, namespace, spec, rule }: ApplicationContainer): readonly Assumed[] {
  if (!rule || !describesServer(rule)) return []
  const { paths = {} } = rule
  return probedPathsOf(spec).flatMap(({ path }) => {
    const settings = getOwn(paths, pathKeyFor(Object.keys(paths), path))
    if (settings) return callAssumptions(world, namespace, settings.calls)
    return {
      subject: `${path} of ${workload}`,
      message: 'A probe whose path is not in "paths" costs as much as "request", and calls nothing.',
    }
  })
}

function endpointDelayAssumptions(
  world: World,
  { name: subject, url, endpointDelay }: TrafficSource,
): readonly Assumed[] {
  const entry = entryOf(world, destinationOfUrl(url).host)
  if (entry?.type === 'service' && entry.service.spec.type === 'LoadBalancer') return []
  const isProxyAssumed = entry?.type === 'assumed-proxy'
  // Apart from a load balancer, `endpointDelay` applies only to an assumed proxy, so there is something to say only if a
  // source has one without the other.
  if (isProxyAssumed === (endpointDelay !== undefined)) return []
  const message = isProxyAssumed
    ? 'Without "endpointDelay", the proxy of these sources follows endpoints within 2s. A cloud load balancer takes longer.'
    : '"endpointDelay" is not modelled for these sources. It needs an Ingress or a Gateway without a modelled controller.'
  return [{ subject, message }]
}

const sourceAssumptions = ({ check, world }: TrafficSetup): readonly Assumed[] =>
  (check.traffic ?? []).flatMap(({ name, url, timeout, from }) => [
    ...(timeout === undefined
      ? [{ subject: name, message: `Sources without a "timeout" wait for ${TRAFFIC_DEFAULTS.sourceTimeout / 1000}s.` }]
      : []),
    ...(from === undefined ? [] : hostAssumptions(world, 'default', url)),
  ])

function capacityAssumptions(
  { machines }: World,
  { areNodesAssumed, autoscalers }: CapacityGuesses,
): readonly Assumed[] {
  const bySize = groupBy(areNodesAssumed ? sortedValues(machines) : [], ({ capacity }) =>
    counted(capacity.milliCpu / 1000, 'CPU'),
  )
  return [
    ...[...bySize].map(([size, same]) => ({
      subject: `${counted(same.length, 'node')} with ${size}`,
      message: 'Without "nodes", requests get the CPU of these nodes.',
    })),
    ...autoscalers.map(({ title }) => ({
      subject: title,
      message: 'These autoscalers have a metric that is not modelled, so they did not scale on it.',
    })),
  ]
}

const ASSUMED_PROXY =
  'No modelled controller serves these, so a proxy that never fails and has no limit applies their rules.'

const ASSUMED_BACKEND = 'These backends and targets of redirects are not modelled, and answer at once, at any rate.'

const controllerPlaceAssumptions = (world: World, source: TrafficSource): readonly Assumed[] =>
  isolatedBackendsOnRoute(world, source).flatMap(({ proxy, policies, decision }) =>
    decision.admits === 'usual'
      ? {
          subject: proxy,
          message: `Their controller is assumed to ${decision.assumption}, which ${joinWords(policies, 'or')} admits.`,
        }
      : [],
  )

export interface TrafficAssumptions {
  /** Takes a world whose call graph has changed, so that the servers which steps add are listed too. */
  readonly observe: (world: World) => void
  readonly list: () => readonly Assumption[]
}

export function collectTrafficAssumptions(
  setup: TrafficSetup,
  manifests: readonly Manifest[],
  guesses: CapacityGuesses | undefined,
  place: Place,
): TrafficAssumptions {
  const defaultsByWorkload = new Map<string, readonly string[]>()
  const others = new Map<string, Assumed>()
  const add = (all: readonly Assumed[]): void => {
    for (const assumed of all) others.set(`${assumed.subject} ${assumed.message}`, assumed)
  }
  if (setup.check.traffic) add(routingAssumptions(manifests))
  add(sourceAssumptions(setup))
  add((setup.check.traffic ?? []).flatMap((source) => endpointDelayAssumptions(setup.world, source)))
  add((setup.check.traffic ?? []).flatMap((source) => controllerPlaceAssumptions(setup.world, source)))
  add(setup.containers.flatMap((container) => probeAssumptions(setup.world, container)))
  if (guesses) add(capacityAssumptions(setup.world, guesses))
  const observe = (world: World): void => {
    const { graph } = world.traffic!
    for (const used of usedHandlers(world, graph)) {
      const { workload } = used.server
      defaultsByWorkload.set(workload, unique([...(defaultsByWorkload.get(workload) ?? []), ...serverDefaultsOf(used)]))
      add(callAssumptions(world, used.listener.record.pod.metadata.namespace!, used.settings.calls))
    }
    // Only an assumed proxy has no node.
    const proxies = Object.values(graph.servers).filter(({ node }) => node === '')
    add(proxies.map(({ workload }) => ({ subject: workload, message: ASSUMED_PROXY })))
    for (const route of Object.values(graph.routes))
      for (const { assumed } of route) if (assumed) add([{ subject: assumed, message: ASSUMED_BACKEND }])
  }
  const list = (): readonly Assumption[] => {
    const servers = [...defaultsByWorkload].flatMap(([subject, defaults]) =>
      defaults.length > 0 ? { subject, message: `Servers with ${joinWords(defaults, 'and')}.` } : [],
    )
    return [...servers, ...others.values()].map((assumed) => ({ topic: 'traffic', ...assumed, place }))
  }
  return { observe, list }
}

/** Points the sources of traffic at the paths that users requested, at the rates of the traces. */
import { probesOfContainer } from '../../../kinds/core/pod/lifecycle.ts'
import { flowYaml } from '../../../std/flow-yaml.ts'
import { type JsonObject, jsonTextAt } from '../../../std/json-value.ts'
import { sum } from '../../../std/lists.ts'
import { seconds } from '../../../std/time.ts'
import { TRAFFIC_LIMITS } from '../../../traffic/settings.ts'
import { titleOf } from '../../model/objects/identity.ts'
import type { ApplicationModel, EntryPoint, ModelQuestion } from '../../model/risks/application-model.ts'
import type { TracedPath, TraceSummary } from '../../model/risks/traces.ts'
import { requestPathOf } from './call-targets.ts'
import type { ServiceMatch } from './match-services.ts'

interface Demand {
  readonly path: string
  readonly requests: number
}

const MAX_SOURCES_OF_ENTRY_POINT = 3

/** A shorter recording gives no rate. */
const MIN_PERIOD = seconds(1)

/** Probes that are not marked by their user agent are told by their path, unless users request that too. */
function isOnlyProbed({ path, probeRequests }: TracedPath, { container }: ServiceMatch): boolean {
  const probes = probesOfContainer(container)
  const isProbed = path.startsWith('/grpc.health.') || probes.some((probe) => probe.httpGet?.path === path)
  return isProbed && probeRequests === 0 && path !== '/'
}

/** The requests that came neither from a probe nor from a workload of the model. The busiest path comes first. */
function demandsOn(workload: string, matches: readonly (ServiceMatch | undefined)[]): readonly Demand[] {
  const calls = matches
    .flatMap((match) => match?.service.paths ?? [])
    .flatMap(({ calls, requests }) => calls.map(({ callee, perRequest }) => ({ callee, count: perRequest * requests })))
  const demands = matches.flatMap((match, service) => {
    if (!match || titleOf(match.workload.manifest) !== workload) return []
    return match.service.paths
      .filter((path) => !isOnlyProbed(path, match))
      .map(({ path, requests, probeRequests }) => {
        const internal = calls.filter(({ callee }) => callee?.service === service && callee.path === path)
        return { path, requests: Math.round(requests - probeRequests - sum(internal.map(({ count }) => count))) }
      })
  })
  return demands.filter(({ requests }) => requests > 0).sort((one, other) => other.requests - one.requests)
}

/** The busiest paths share all of the requests. A rate below 1/s is raised, so that a short outage meets a request. */
function sourcesFor(source: JsonObject, demands: readonly Demand[], period: number): readonly JsonObject[] {
  const [, scheme = 'http://', host, prefix = '/'] = /^(https?:\/\/)?([^/]*)(\/.*)?$/.exec(jsonTextAt(source, 'url'))!
  const routed = demands.filter(({ path }) => requestPathOf(path).startsWith(prefix))
  const busiest = routed.slice(0, MAX_SOURCES_OF_ENTRY_POINT)
  const totalOf = (some: readonly Demand[]): number => sum(some.map(({ requests }) => requests))
  return busiest.map(({ path, requests }, position) => {
    const rate = ((requests / totalOf(busiest)) * totalOf(routed) * seconds(1)) / period
    return {
      ...source,
      name: `${jsonTextAt(source, 'name')}${position === 0 ? '' : `.${position + 1}`}`,
      url: `${scheme}${host}${requestPathOf(path)}`,
      rate: `${Math.min(Math.max(Number(rate.toPrecision(2)), 1), TRAFFIC_LIMITS.rate)}/s`,
    }
  })
}

function questionAbout(sources: readonly JsonObject[], perSecond: number): ModelQuestion {
  const lines = sources.map((source) => `  - ${flowYaml(source)}`)
  return {
    text: `The traces show ${Number(perSecond.toPrecision(2))} requests a second, but they may be only a sample. What is the real rate?`,
    answer: ['traffic:', ...lines].join('\n'),
  }
}

export function withTracedTraffic(
  model: ApplicationModel,
  matches: readonly (ServiceMatch | undefined)[],
  { period }: TraceSummary,
): ApplicationModel {
  if (period < MIN_PERIOD) return model
  const addedEntries: EntryPoint[] = []
  const requestsByWorkload = new Map<string, number>()
  const traffic = model.setup.traffic.flatMap((source) => {
    const entry = model.entryPoints.find((one) => one.source === source.name)
    if (!entry) return [source]
    const demands = demandsOn(entry.workload, matches)
    // The traces do not say through which of its entry points a request reached the workload.
    const shares = model.entryPoints.filter((one) => one.source && one.workload === entry.workload).length
    const sources = sourcesFor(source, demands, period * shares)
    if (sources.length === 0) return [source]
    requestsByWorkload.set(entry.workload, sum(demands.map(({ requests }) => requests)))
    for (const added of sources.slice(1)) {
      const name = jsonTextAt(added, 'url').replace(/^https?:\/\//, '')
      addedEntries.push({ ...entry, name, source: jsonTextAt(added, 'name') })
    }
    return sources
  })
  if (requestsByWorkload.size === 0) return model
  return {
    ...model,
    entryPoints: [...model.entryPoints, ...addedEntries],
    setup: { ...model.setup, traffic },
    questions: [questionAbout(traffic, (sum([...requestsByWorkload.values()]) * seconds(1)) / period)],
  }
}

/** Reduces requests to a bounded number of paths for each service, with their counts, latencies and calls. */
import type { TracedAddress, TracedCall, TracedPath, TraceSummary } from '../../../engine/check/model/risks/traces.ts'
import { groupBy } from '../../../engine/std/group-by.ts'
import { compareText } from '../../../engine/std/json-value.ts'
import { sum } from '../../../engine/std/lists.ts'
import type { Millis } from '../../../engine/std/time.ts'
import { serviceOf } from './conventions.ts'
import { isOptional, type Reliance, relianceOf } from './optional-calls.ts'
import { type Call, callsByRequest } from './requests.ts'
import { OTHER_PATHS } from './routes.ts'
import type { Origin, Route, ServiceIdentity, Span } from './span.ts'

const MAX_PATHS = 30
const MAX_CALLS = 30

/** A word of a URL that fewer requests have is taken for an ID. */
const MIN_REQUESTS_OF_GUESS = 3

const routeOf = ({ role }: Span): Route =>
  role.type === 'request' ? role.route : { path: OTHER_PATHS, isGuess: false }
const isProbe = ({ role }: Span): boolean => role.type === 'request' && role.isProbe
const addressOf = ({ span: { role } }: Call): TracedAddress =>
  role.type === 'call' ? role.address : { scheme: 'http' }
const addressKeyOf = (call: Call): string => JSON.stringify(addressOf(call))

const largestFirst = <Item>(groups: ReadonlyMap<string, readonly Item[]>): (readonly [string, readonly Item[]])[] =>
  [...groups].sort(([oneKey, one], [otherKey, other]) => other.length - one.length || compareText(oneKey, otherKey))

/** The paths of probes are kept first, then the busiest. */
function requestsByPath(requests: readonly Span[]): readonly (readonly [string, readonly Span[]])[] {
  const candidates = largestFirst(groupBy(requests, (request) => routeOf(request).path))
    .filter(([path]) => path !== OTHER_PATHS)
    .filter(([, group]) => group.length >= MIN_REQUESTS_OF_GUESS || group.some((one) => !routeOf(one).isGuess))
    .sort(([, one], [, other]) => Number(other.some(isProbe)) - Number(one.some(isProbe)))
  const kept = new Set(candidates.slice(0, MAX_PATHS).map(([path]) => path))
  return largestFirst(groupBy(requests, (one) => (kept.has(routeOf(one).path) ? routeOf(one).path : OTHER_PATHS)))
}

/** Calls may overlap, and may outlast the request. */
function ownTimeOf(request: Span, calls: readonly Call[]): Millis {
  let own = 0
  let busyUntil = request.start
  for (const { span } of calls.toSorted((one, other) => one.span.start - other.span.start)) {
    own += Math.max(0, Math.min(span.start, request.end) - busyUntil)
    busyUntil = Math.max(busyUntil, span.end)
  }
  return own + Math.max(0, request.end - busyUntil)
}

/** The calls to one address are judged together, because one may be the retry of another. */
const reliancesOf = (request: Span, calls: readonly Call[]): readonly (readonly [Call, Reliance])[] =>
  [...groupBy(calls, addressKeyOf).values()].map((group) => [
    group[0]!,
    relianceOf(
      request,
      group.map(({ span }) => span),
    ),
  ])

function summarizePath(
  path: string,
  requests: readonly Span[],
  callsOf: (request: Span) => readonly Call[],
  calleeOf: (call: Call) => TracedCall['callee'],
): TracedPath {
  const reliances = requests.flatMap((request) => reliancesOf(request, callsOf(request)))
  const byAddress = groupBy(reliances, ([call]) => addressKeyOf(call))
  const groups = groupBy(requests.flatMap(callsOf), (call) => JSON.stringify([addressOf(call), calleeOf(call)]))
  const latency = sum(requests.map((request) => ownTimeOf(request, callsOf(request)))) / requests.length
  return {
    path,
    requests: requests.length,
    probeRequests: requests.filter(isProbe).length,
    latency: Math.round(latency * 10) / 10,
    calls: largestFirst(groups)
      .slice(0, MAX_CALLS)
      .map(([, calls]) => ({
        ...addressOf(calls[0]!),
        callee: calleeOf(calls[0]!),
        perRequest: calls.length / requests.length,
        isOptional: isOptional(byAddress.get(addressKeyOf(calls[0]!))!.map(([, reliance]) => reliance)),
      })),
  }
}

/** The services in the order of their names, and the index of the service of each origin. */
function servicesOf(spans: Iterable<Span>): readonly [readonly ServiceIdentity[], ReadonlyMap<Origin, number>] {
  const unknown = serviceOf(new Map())
  const origins = [...new Set(Array.from(spans, ({ origin }) => origin))]
  const groups = [...groupBy(origins, ({ service = unknown }) => JSON.stringify(service))]
    .sort(([one], [other]) => compareText(one, other))
    .map(([, group]) => group)
  const indexes = groups.flatMap((group, index) => group.map((origin) => [origin, index] as const))
  return [groups.map(([origin]) => origin!.service ?? unknown), new Map(indexes)]
}

export function summarize(spans: ReadonlyMap<string, Span>): TraceSummary {
  const [services, indexes] = servicesOf(spans.values())
  const indexOf = ({ origin }: Span): number => indexes.get(origin)!
  const calls = callsByRequest(spans, indexOf)
  const requests = [...calls.keys()]
  const byService = groupBy(requests, (request) => String(indexOf(request)))
  const paths = services.map((_, index) => requestsByPath(byService.get(String(index)) ?? []))
  const calleeOf = ({ answer }: Call): TracedCall['callee'] => {
    if (!answer) return undefined
    const service = indexOf(answer)
    const { path } = routeOf(answer)
    return { service, path: paths[service]!.some(([kept]) => kept === path) ? path : OTHER_PATHS }
  }
  const first = requests.reduce((time, { start }) => Math.min(time, start), Number.POSITIVE_INFINITY)
  return {
    spans: spans.size,
    period: Math.round(requests.reduce((time, { end }) => Math.max(time, end - first), 0)),
    services: services.map((service, index) => ({
      ...service,
      paths: paths[index]!.map(([path, group]) => summarizePath(path, group, (one) => calls.get(one)!, calleeOf)),
    })),
  }
}

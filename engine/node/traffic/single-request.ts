/** Gives a single request, such as a probe, the response that a request of a flow would get at the same moment. */
import { healthCheckResponse, isHealthCheck } from '../../images/grpc-health.ts'
import { isFetchFailure } from '../../images/program.ts'
import { isProbe, textResponse } from '../../images/web-server.ts'
import type { HttpRequest, HttpResponse } from '../../std/http.ts'
import { type Millis, seconds } from '../../std/time.ts'
import type { TrafficCause } from '../../traffic/graph.ts'
import { itemAtShare, type Outcome, type ResponseShare } from '../../traffic/outcome.ts'
import { pathKeyFor } from '../../traffic/paths.ts'
import type { PodResponse } from '../kubelet/prober/local-request.ts'
import type { NodeContext } from '../node-context.ts'
import { containerById } from '../runtime/cri.ts'
import type { Process } from '../runtime/process.ts'

const MIN_PROBE_TIMEOUT: Millis = seconds(1)

export const passesEveryProbe = (outcome: Outcome): boolean =>
  outcome.every(({ isFailed, time }) => !isFailed && time < MIN_PROBE_TIMEOUT)

/** Undefined if traffic makes no difference to the request. */
export function drawResponse(
  ctx: Pick<NodeContext, 'machine'> & { readonly env: Pick<NodeContext['env'], 'draw' | 'now'> },
  server: Process,
  path: string,
  isForProbe: boolean,
): ResponseShare | undefined {
  const responses = ctx.machine.traffic?.[server.container]?.responses
  const outcome = responses?.[pathKeyFor(Object.keys(responses), path)]
  // An unmet `needs` has its own rules: clients get 503, and only the readiness probe fails.
  if (!outcome || server.unmetNeed || (isForProbe && passesEveryProbe(outcome))) return undefined
  return itemAtShare(
    outcome,
    ctx.env.draw('response', server.container, path, ctx.env.now, server.requestCounts?.total ?? 0),
  )
}

export const failureText = ({ subject, reason }: TrafficCause): string => `the request failed at ${subject} (${reason})`

const failureResponse = (request: HttpRequest, cause: TrafficCause): HttpResponse =>
  isHealthCheck(request)
    ? healthCheckResponse('NOT_SERVING')
    : textResponse(`${failureText(cause)}\n`, (!cause.via && cause.status) || 503)

/** @param unloaded What the program itself has answered. */
export function responseUnderLoad(
  ctx: NodeContext,
  server: Process,
  request: HttpRequest,
  unloaded: PodResponse,
): PodResponse {
  const { record, response } = unloaded
  const drawn = drawResponse(ctx, server, request.path, isProbe(request))
  if (!drawn || isFetchFailure(response)) return unloaded
  const assumed = containerById(record.runtime, server.container)?.standIn?.assumed
  if (drawn.isFailed && assumed?.hasShallowProbes && isProbe(request)) return unloaded
  const after = Math.round(drawn.time)
  const loaded = drawn.isFailed
    ? { ...failureResponse(request, drawn.cause!), after }
    : { ...response, after: after + (response.after ?? 0) }
  return { record, response: loaded, isRepeatable: false }
}

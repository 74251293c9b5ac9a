/**
 * The main process of a stand-in: a generic program that runs in place of an image that kubefold has no model of. It
 * starts up, listens, checks its network dependencies (`needs`) and shuts down as the user's `ImageRule` for the image
 * specifies. `host.nodeState()` gives it the kubelet's state of its container, Pod and machine.
 *
 * Left out: every protocol except that HTTP and gRPC health requests succeed; files that the real program would write.
 */

import { milliOf } from '../../../api/quantity-units.ts'
import type { Container } from '../../../api/types.generated.ts'
import { isHealthCheck } from '../../../images/grpc-health.ts'
import type { FetchFailure, ProgramOutput } from '../../../images/program.ts'
import type { ImageRule } from '../../../images/registry/image-settings.ts'
import { isProbe, textResponse } from '../../../images/web-server.ts'
import { isLoopback, withoutPort } from '../../../std/host.ts'
import type { HttpRequest, HttpResponse } from '../../../std/http.ts'
import { raiseStandIn } from '../../../std/notice.ts'
import { type Millis, seconds } from '../../../std/time.ts'
import { isSidecar } from '../../kubelet/kuberuntime/container-kind.ts'
import type { NodeHost, NodeProgram, NodeState } from '../node-host.ts'
import { standInBanner, standInResponse } from '../stand-in.ts'
import { meshProxyOf } from './mesh-proxy.ts'
import { portsNamedBy, standInPorts } from './ports.ts'

interface State {
  /** When start-up ends; absent afterwards. */
  readonly startsAt?: Millis
  /** When it exits, once it has received SIGTERM. */
  readonly exitsAt?: Millis
  /** At `exitsAt`, it only begins to drain. */
  readonly drains?: true
}

type Step = readonly [State, ProgramOutput]

const SERVING: State = {}

const NO_RULE: ImageRule = { match: '' }

const ruleOf = ({ running }: NodeState): ImageRule => running.standIn?.rule ?? NO_RULE

/** Init containers and Jobs run to completion. So does a bare Pod that is not restarted, unless it looks like a server. */
export function runsToCompletion(nodeState: NodeState): boolean {
  const { podRecord, container } = nodeState
  const { metadata, spec } = podRecord.pod
  if (spec.initContainers?.some(({ name }) => name === container.name)) return !isSidecar(container)
  if (spec.restartPolicy === 'Always' || ruleOf(nodeState).meshProxy) return false
  const isOfJob = metadata.ownerReferences?.some(({ kind }) => kind === 'Job') ?? false
  return isOfJob || (portsNamedBy(container).length === 0 && !container.readinessProbe)
}

/** The start-up time. If the CPU limit is below the CPU usage during start-up, the time grows in proportion. */
export function startupTime({ startup = 0, milliCpu }: ImageRule, { resources }: Container): Millis {
  const limit = milliOf((resources?.limits?.cpu as string | undefined) ?? '0')
  const startupMilliCpu = milliCpu?.startup ?? 0
  return limit > 0 && startupMilliCpu > limit ? Math.round((startup * startupMilliCpu) / limit) : startup
}

const CAUSES: Readonly<Record<FetchFailure['error'], string>> = {
  refused: 'connection refused',
  'no-such-host': 'no such host',
  timeout: 'connection timed out',
  unreachable: 'no route to host',
}

const isProxyDown = ({ ctx, podRecord, running }: NodeState): boolean =>
  meshProxyOf(ctx.machine.imageSettings, podRecord, running.name) === 'down'

/** The first dependency that cannot be reached, with the cause; '' if all can. */
function findUnreachableDependency(nodeState: NodeState, needs: readonly string[]): string {
  const { ctx, podRecord } = nodeState
  const from = { machine: ctx.machine.name, pod: podRecord.pod.metadata.uid }
  for (const address of needs) {
    const colon = address.lastIndexOf(':')
    const host = address.slice(0, colon)
    const port = Number(address.slice(colon + 1))
    if (isLoopback(host)) {
      if (!podRecord.processes.some(({ ports }) => ports.includes(port)))
        return `cannot reach ${address}: ${CAUSES.refused}`
      continue
    }
    if (isProxyDown(nodeState)) return `cannot reach ${address}: the mesh proxy of the Pod is not running`
    const failure = ctx.env.cluster?.().connect(from, host, port)
    if (!failure) continue
    const isDnsTimeout = failure.error === 'no-such-host' && failure.after
    return `cannot reach ${address}: ${isDnsTimeout ? 'the DNS lookup timed out' : CAUSES[failure.error]}`
  }
  return ''
}

const DEPENDENCY_CHECK_PERIOD: Millis = seconds(2)

/** Checks the dependencies, and plans the next check or the exit. */
function checkDependencies(state: State, host: NodeHost): ProgramOutput {
  const nodeState = host.nodeState()
  const { needs = [] } = ruleOf(nodeState)
  if (needs.length === 0) return state.exitsAt === undefined ? {} : { wakeAt: state.exitsAt }
  const wakeAt = Math.min(host.now() + DEPENDENCY_CHECK_PERIOD, state.exitsAt ?? Number.POSITIVE_INFINITY)
  return { wakeAt, unmetNeed: findUnreachableDependency(nodeState, needs) }
}

function finishStartup({ startsAt: _, ...state }: State, host: NodeHost): Step {
  const nodeState = host.nodeState()
  const { milliCpu } = ruleOf(nodeState)
  if (runsToCompletion(nodeState)) return exitIfDependenciesReachable(state, host)
  const listens = standInPorts(nodeState)
  const cpuUsage = milliCpu && { milliCpu: milliCpu.idle ?? 1 }
  return [state, { listens, stdout: standInBanner(listens), ...cpuUsage, ...checkDependencies(state, host) }]
}

const completed = (): ProgramOutput => ({
  stdout: raiseStandIn('kubefold does not model this program: a stand-in exits with code 0\n'),
  exit: 0,
})

/** How long a program retries a call that a Check assumes. That is enough for a server that is starting at the same time. */
const RETRY_TIME: Millis = seconds(30)

/** A program waits without end only for the `needs` that the user has stated. */
function hasGivenUp(host: NodeHost): boolean {
  const nodeState = host.nodeState()
  const { needs, startup = 0 } = ruleOf(nodeState)
  const { standIn, startedAt } = nodeState.running
  return needs === standIn?.assumed?.needs && host.now() >= startedAt + startup + RETRY_TIME
}

function exitIfDependenciesReachable(state: State, host: NodeHost): Step {
  const output = checkDependencies(state, host)
  if (output.unmetNeed) return [state, hasGivenUp(host) ? { stderr: `${output.unmetNeed}\n`, exit: 1 } : output]
  const { exitCode: exit } = ruleOf(host.nodeState())
  return [state, exit ? { stderr: `exiting with code ${exit}, as the image rule says\n`, exit } : completed()]
}

function start(host: NodeHost): Step {
  const nodeState = host.nodeState()
  const rule = ruleOf(nodeState)
  const memory = rule.memoryBytes === undefined ? {} : { memory: rule.memoryBytes }
  const time = startupTime(rule, nodeState.container)
  if (time === 0) {
    const [state, output] = finishStartup(SERVING, host)
    return [state, { ...output, ...memory }]
  }
  const startsAt = host.now() + time
  const cpu = rule.milliCpu && { milliCpu: rule.milliCpu.startup ?? rule.milliCpu.idle ?? 1 }
  // For a Job, this time is that of its work, during which its probes must not kill it.
  const { livenessProbe, startupProbe } = nodeState.container
  const probed = (livenessProbe ?? startupProbe) && runsToCompletion(nodeState) && { listens: standInPorts(nodeState) }
  return [{ startsAt }, { wakeAt: startsAt, ...memory, ...cpu, ...probed }]
}

function wake(state: State, host: NodeHost): Step {
  const { startsAt, exitsAt } = state
  if (exitsAt !== undefined && host.now() >= exitsAt) return state.drains ? drain(host) : [state, { exit: 0 }]
  if (startsAt !== undefined) return finishStartup(state, host)
  return runsToCompletion(host.nodeState())
    ? exitIfDependenciesReachable(state, host)
    : [state, checkDependencies(state, host)]
}

/** Longer than the traffic model takes to notice that a server has stopped listening. */
const SHUTDOWN_TIME: Millis = 100

/** Stops listening, and exits when the requests in flight have finished. */
function drain(host: NodeHost): Step {
  const { ctx, running } = host.nodeState()
  const { busyUntil = 0, longestRequest = 0 } = ctx.machine.traffic?.[running.id] ?? {}
  const exitsAt = Math.max(busyUntil, host.now() + longestRequest) + SHUTDOWN_TIME
  return [{ exitsAt }, { listens: [], wakeAt: exitsAt }]
}

function terminate(state: State, host: NodeHost): Step {
  const nodeState = host.nodeState()
  const { onSigterm } = ruleOf(nodeState)
  if (onSigterm === 'ignore' || state.exitsAt !== undefined) return [state, {}]
  if (onSigterm === 'drain') return drain(host)
  const drains = onSigterm !== undefined && 'drainAfter' in onSigterm
  const delay = drains ? onSigterm.drainAfter : onSigterm?.exitAfter
  if (!delay) return drains ? drain(host) : [state, { exit: runsToCompletion(nodeState) ? 143 : 0 }]
  const exitsAt = host.now() + delay
  const next: State = { ...state, exitsAt, ...(drains && { drains }) }
  return [
    next,
    state.startsAt === undefined ? checkDependencies(next, host) : { wakeAt: Math.min(exitsAt, state.startsAt) },
  ]
}

/** Clients get 503 while a dependency is down. The kubelet fails the readiness probe itself, so that liveness is unaffected. */
function respond(request: HttpRequest, host: NodeHost): HttpResponse {
  const { podRecord, running } = host.nodeState()
  const missingDependency = podRecord.processes.find(({ id }) => id === running.id)?.unmetNeed
  return missingDependency && !isProbe(request) ? textResponse(`${missingDependency}\n`, 503) : standInResponse(request)
}

/** The kubelet and the Pod's own containers do not connect through the mesh proxy. */
const isCutOff = (request: HttpRequest, host: NodeHost): boolean =>
  isProxyDown(host.nodeState()) &&
  !isProbe(request) &&
  !isHealthCheck(request) &&
  !isLoopback(withoutPort(request.local))

const STOP_SIGNALS: readonly string[] = ['SIGTERM', 'SIGINT', 'SIGQUIT']

/**
 * The program of a stand-in.
 *
 * While an address in `needs` cannot be reached, the container is not ready. That holds even without a readiness probe,
 * although a real kubelet would then call it ready. An init container or a Job waits until it can reach the address.
 * With `exitCode`, it fails once its `startup` time has passed.
 */
export const standInServer: NodeProgram<State> = {
  ignoresEnvironment: true,
  run: (state = SERVING, input, host) => {
    if (input.type === 'start') return start(host)
    if (input.type === 'timer') return wake(state, host)
    if (input.type === 'signal' && STOP_SIGNALS.includes(input.signal)) return terminate(state, host)
    return [
      state,
      input.type === 'http' && !isCutOff(input.request, host) ? { response: respond(input.request, host) } : {},
    ]
  },
}

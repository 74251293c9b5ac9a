/**
 * Simulates exec probes and lifecycle hooks in a container that runs a stand-in: a generic program in place of an image
 * that kubefold has no model of. The real commands cannot run there, so their results are assumed.
 */

import { getEnv, type ProgramOutput } from '../../../images/program.ts'
import { certainSuccessOf } from '../../../images/stand-in/probe-command.ts'
import { sleepsIn } from '../../../kinds/core/pod/lifecycle.ts'
import { sum } from '../../../std/lists.ts'
import type { Millis } from '../../../std/time.ts'
import { listenerOn } from '../../kubelet/prober/local-request.ts'
import { processById } from '../../runtime/cri.ts'
import { drawResponse, failureText } from '../../traffic/single-request.ts'
import type { NodeHost, NodeProgram } from '../node-host.ts'
import { shell } from '../shell.ts'
import { commandNamesHost, type ProbedRequest, probedRequestOf, REQUEST_WITH_CALLS } from './probed-request.ts'
import { runsToCompletion } from './server.ts'
import { hasStarted } from './started.ts'

/** A Job works during its `startup` time, so its probes pass from the start. */
function isUp(host: NodeHost): boolean {
  const { podRecord, running } = host.nodeState()
  return hasStarted(processById(podRecord.processes, running.id)?.state) || runsToCompletion(host.nodeState())
}

const STARTING: ProgramOutput = { stderr: 'the application is still starting', exit: 1 }

function requestOf(host: NodeHost): ProbedRequest | undefined {
  const { probedHosts = [] } = host.nodeState().running.standIn?.assumed ?? {}
  return probedHosts.some((name) => commandNamesHost(host.argv, name)) ? REQUEST_WITH_CALLS : probedRequestOf(host.argv)
}

interface Answer {
  readonly result: ProgramOutput
  /** Set if the probe has sent a request. */
  readonly responseTime?: Millis
}

const IMMEDIATE_SUCCESS: Answer = { result: { exit: 0 } }

/** The command of a probe is assumed to ask the application. Only in a run with traffic can a started application fail to answer. */
function answerOfApplication(host: NodeHost): Answer {
  if (!isUp(host)) return { result: STARTING }
  const { ctx, podRecord, running } = host.nodeState()
  const request = ctx.machine.traffic && requestOf(host)
  if (!request) return IMMEDIATE_SUCCESS
  // The ports of a stand-in are partly guessed, so a port that nothing listens on is taken to be its own.
  const listener = request.port === undefined ? undefined : listenerOn(podRecord, request.port)
  const response = drawResponse(ctx, listener ?? processById(podRecord.processes, running.id)!, request.path, true)
  if (!response) return IMMEDIATE_SUCCESS
  const isFailed = response.isFailed && !request.ignoresStatus
  const result = isFailed ? { stderr: failureText(response.cause!), exit: 1 } : { exit: 0 }
  return { result, responseTime: Math.ceil(response.time) }
}

/** The state is the result of a probe that waits for its response, or that sleeps. */
function startProbe(host: NodeHost): readonly [ProgramOutput | null, ProgramOutput] {
  const answer = answerOfApplication(host)
  const success = certainSuccessOf(host.argv)
  const result = success ? { exit: 0 } : answer.result
  const sleepTime = success?.sleepTime ?? 0
  if (answer.responseTime === undefined && sleepTime === 0) return [null, result]
  return [result, { wakeAt: host.now() + (answer.responseTime ?? 0) + sleepTime }]
}

/** A probe passes once the container has started up, unless it sends a request that fails. One such as `true` passes in any case. */
export const standInProbe: NodeProgram<ProgramOutput | null> = {
  ignoresEnvironment: true,
  run: (result, _input, host) => (result ? [null, result] : startProbe(host)),
}

/** A probe that involves a command of the image rule runs in the shell, once the container has started up or if it cannot fail. */
export const standInScriptProbe: typeof shell = {
  run: (state, input, host) =>
    state || isUp(host) || certainSuccessOf(host.argv) ? shell.run(state, input, host) : [null, STARTING],
}

/** `$NAME`, `${NAME}`, `${NAME:-5}` and `$(NAME)`. */
const VARIABLE = /\$[{(]?(\w+)(?::?-([\w.]*))?[})]?/g

/** The total of the `sleep` commands in a command line. Loops count once. */
function sleepTimeOf(host: NodeHost): Millis {
  const line = host.argv.join(' ').replace(VARIABLE, (_all, name, fallback) => getEnv(host, name) ?? fallback ?? '')
  return Math.round(sum(sleepsIn(line).map(({ seconds }) => seconds * 1000)))
}

/** A hook succeeds after the time that it sleeps. */
export const standInHook: NodeProgram<null> = {
  run: (_state, input, host) => {
    const time = input.type === 'start' ? sleepTimeOf(host) : 0
    return [null, time > 0 ? { wakeAt: host.now() + time } : { exit: 0 }]
  },
}

/**
 * Follows the script of a step. Its exit code cannot tell a refusal by the cluster from a mistake in
 * the script, so the terminal logs its commands and their requests. The logs change nothing in the simulation.
 */
import type { AnsweredRequest } from '../../../cluster/terminal/client-log.ts'
import { terminalOf, type World, withTerminal } from '../../../cluster/world.ts'
import { emptySorted, sortedValues } from '../../../std/sorted.ts'
import { reportsUnreadableInput } from './command-output.ts'
import { COMMAND_NOT_FOUND, TERMINAL } from './commands.ts'

/** One invocation of kubectl or helm. */
export interface ClientCall {
  readonly argv: readonly string[]
  /** Without successful discovery. A request that was retried has only its last answer. */
  requests: readonly AnsweredRequest[]
  /** Undefined if it is still running, or was killed. */
  exitCode?: number
}

export interface ScriptLog {
  readonly calls: readonly ClientCall[]
  /** The exit codes of the failures that the script itself does not handle. */
  readonly failureCodes: readonly number[]
}

export const withScriptLog = (world: World): World =>
  withTerminal(world, TERMINAL, { ...terminalOf(world, TERMINAL), failedCommands: emptySorted(), clientLog: [] })

export function withoutScriptLog(world: World): World {
  const { failedCommands: _failed, clientLog: _log, ...terminal } = terminalOf(world, TERMINAL)
  return withTerminal(world, TERMINAL, terminal)
}

export const isAcceptedRequest = ({ code }: AnsweredRequest): boolean => code > 0 && code < 400

const DISCOVERY_PATH = /^\/(?:api(?:\/[^/]+)?|apis(?:\/[^/]+){0,2}|version|openapi\/.*)$/

const isRetryOf = (earlier: AnsweredRequest, { method, path, name }: AnsweredRequest): boolean =>
  earlier.method === method && earlier.path === path && earlier.name === name

function withRequest(requests: readonly AnsweredRequest[], request: AnsweredRequest): readonly AnsweredRequest[] {
  if (DISCOVERY_PATH.test(request.path) && isAcceptedRequest(request)) return requests
  // Clients repeat reads, and the writes that met a conflict or a disruption budget.
  const isRetried = ({ method, code }: AnsweredRequest): boolean => method === 'GET' || code === 409 || code === 429
  return [...requests.filter((earlier) => !(isRetried(earlier) && isRetryOf(earlier, request))), request]
}

export function scriptLogOf(world: World): ScriptLog {
  const { clientLog = [], failedCommands } = terminalOf(world, TERMINAL)
  const calls: ClientCall[] = []
  for (const event of clientLog) {
    if (event.type === 'started') calls.push({ argv: event.argv, requests: [] })
    // There is none for a command that an earlier step has left running.
    const call = calls.findLast(({ argv }) => argv.join('\0') === event.argv.join('\0'))
    if (call && event.type === 'answered') call.requests = withRequest(call.requests, event.request)
    if (call && event.type === 'exited') call.exitCode = event.code
  }
  const failures = failedCommands ? sortedValues(failedCommands) : []
  return { calls, failureCodes: failures.filter(({ hasFallback }) => !hasFallback).map(({ code }) => code) }
}

/** Only a missing namespace makes the creation of an object fail with 404. */
const lacksNamespace = ({ method, path, code }: AnsweredRequest): boolean =>
  method === 'POST' && code === 404 && /\/namespaces\/[^/]+\/[^/]+$/.test(path)

/** Whether the script failed before the cluster could decide about what it asks for. */
export function hasScriptMistake(
  script: string,
  { calls, failureCodes }: ScriptLog,
  output: readonly string[],
): boolean {
  if (failureCodes.includes(COMMAND_NOT_FOUND) || reportsUnreadableInput(output)) return true
  // `kubectl delete $(kubectl get …)` is a usage error whenever the list is empty, which depends on the cluster.
  const hasComputedArguments = /\$\(|`|\bxargs\b/.test(script)
  const failed = calls.filter(({ exitCode }) => exitCode)
  return failed.some(({ requests }) => (requests.length === 0 ? !hasComputedArguments : requests.some(lacksNamespace)))
}

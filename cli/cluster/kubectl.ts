/**
 * The client of a real cluster. It sends GET requests with kubectl, limits their number and their time, and classifies their failures.
 *
 * Parses text from: kubectl
 */
import type { ReadFailure } from '../../engine/check/model/applications/cluster-snapshot.ts'
import type { JsonObject } from '../../engine/std/json-value.ts'
import { UsageError } from '../arguments/command.ts'
import { type Connection, type ConnectionChoice, openConnection } from './connection.ts'
import type { KubectlProgram } from './find-kubectl.ts'
import { failureText, type Outcome, parsedOutput } from './run-program.ts'

/** `not-found` is about an object, and `not-served` about its resource in the requested version. Both have the status 404. */
export type Answer = JsonObject | ReadFailure | 'not-found' | 'not-served'

export interface ClusterClient {
  /** The default namespace of the context. */
  readonly namespace: string
  readonly version: string
  readonly get: (path: string) => Promise<Answer>
  /** For an answer that is not JSON, such as a log. Undefined if the request fails. */
  readonly getText?: (path: string) => Promise<string | undefined>
}

export interface ConnectedClient extends ClusterClient {
  readonly context: string
  /** Why the requests so far whose answer was `failed` have failed. */
  readonly failureCauses: ReadonlySet<string>
  readonly close: () => void
}

export interface ClusterChoice extends ConnectionChoice {
  /** kubefold keeps this time itself, because `--request-timeout` makes kubectl ignore the ServiceAccount of its Pod. */
  readonly requestMs: number
}

/** @internal Tests lower these. */
export const CLIENT_LIMITS = {
  concurrentRequests: 8,
  /** A login plugin may wait for the user, who logs in with a browser. */
  loginMs: 300_000,
  /** After this time, the remaining requests fail. */
  totalMs: 900_000,
  answerBytes: 128 * 2 ** 20,
}

type Limits = typeof CLIENT_LIMITS

const OUT_OF_TIME: Outcome = { isOk: false, stdout: '', stderr: '', endedBy: 'timeout' }

/** Of a missing object, the API server says `deployments.apps "web" not found` instead. */
const UNKNOWN_PATH = 'the server could not find the requested resource'

function answerOf(outcome: Outcome): Answer {
  const { isOk, stderr, endedBy } = outcome
  if (isOk) return parsedOutput(outcome) ?? 'failed'
  if (endedBy === 'size') return 'too-large'
  const reason = /^Error from server \((\w+)\)/m.exec(stderr)?.[1]
  if (reason === 'NotFound') return stderr.includes(UNKNOWN_PATH) ? 'not-served' : 'not-found'
  return reason === 'Forbidden' ? 'denied' : 'failed'
}

/** Returns a function that runs at most `count` tasks at once. */
function limiter(count: number): <Result>(task: () => Promise<Result>) => Promise<Result> {
  const waiting: (() => void)[] = []
  let running = 0
  return async (task) => {
    if (running < count) running++
    else await new Promise<void>((resolve) => waiting.push(resolve))
    try {
      return await task()
    } finally {
      const next = waiting.shift()
      if (next) next()
      else running--
    }
  }
}

function causeOf(path: string, outcome: Outcome): string {
  if (outcome.isOk) return 'the answer is not that of a Kubernetes API server'
  if (outcome.endedBy !== 'timeout' || outcome === OUT_OF_TIME) return failureText(outcome)
  return `GET ${path}: ${failureText(outcome)}. To wait longer, raise --request-timeout`
}

async function clientOf(connection: Connection, requestMs: number, limits: Limits): Promise<ConnectedClient> {
  const { context, mayAskForLogin, request, close } = connection
  const options = { timeoutMs: requestMs, maxBytes: limits.answerBytes }
  const firstMs = mayAskForLogin ? Math.max(limits.loginMs, requestMs) : requestMs
  const first = await request('/version', { ...options, timeoutMs: firstMs, mayPrompt: true })
  const version = first.isOk ? parsedOutput(first)?.gitVersion : undefined
  if (typeof version !== 'string')
    throw new UsageError(
      `cannot read the cluster of context "${context.name}": ${causeOf('/version', first)}. Make \`kubectl version\` work with this context first`,
    )
  const endsAt = performance.now() + limits.totalMs
  const inTurn = limiter(limits.concurrentRequests)
  const attempt = (path: string): Promise<Outcome> =>
    inTurn(async () => (performance.now() < endsAt ? request(path, options) : OUT_OF_TIME))
  const failureCauses = new Set<string>()
  /** Without their queries, so that a list which has hung is not asked for again from another page or with another selector. */
  const timedOutPaths = new Set<string>()
  const get = async (path: string): Promise<Answer> => {
    const barePath = path.replace(/\?.*/, '')
    if (timedOutPaths.has(barePath)) return 'failed'
    let outcome = await attempt(path)
    let answer = answerOf(outcome)
    if (answer === 'failed' && outcome.endedBy !== 'timeout') {
      outcome = await attempt(path)
      answer = answerOf(outcome)
    }
    if (outcome.endedBy === 'timeout') timedOutPaths.add(barePath)
    if (answer === 'failed') failureCauses.add(causeOf(barePath, outcome))
    return answer
  }
  const getText = (path: string): Promise<string | undefined> =>
    attempt(path).then(({ isOk, stdout }) => (isOk ? stdout : undefined))
  return { context: context.name, namespace: context.namespace, version, get, getText, failureCauses, close }
}

/** Throws a `UsageError` if the context does not exist, or its cluster cannot be reached. The caller must close the client. */
export async function connect(
  program: KubectlProgram,
  choice: ClusterChoice,
  limits: Limits = CLIENT_LIMITS,
): Promise<ConnectedClient> {
  const connection = await openConnection(program, choice, limits.loginMs)
  try {
    return await clientOf(connection, choice.requestMs, limits)
  } catch (error) {
    connection.close()
    throw error
  }
}

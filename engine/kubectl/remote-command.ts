/**
 * The client side of exec and attach streams: sends standard input to a container and prints its output until the
 * process exits. Used by `exec`, `attach`, `run -i`, `cp` and `debug`.
 *
 * Upstream: staging/src/k8s.io/client-go/tools/remotecommand
 */
import type { CommandResult, Continuation, Progress } from './command.ts'
import { isKubectlError, type KubectlError, kubectlError, serverError } from './errors.ts'
import { type Session, send, statusOf, writeStderr, writeStdout } from './session.ts'

/** The response body of one poll: new output, and the exit code if the process has exited. */
interface StreamResponse {
  readonly stdout?: string
  readonly stderr?: string
  /** Absent while the process is running. */
  readonly code?: number
  /** The stream ID for later requests. */
  readonly stream?: string
  /** The process will go on without input. */
  readonly isWorking?: boolean
}

export interface StreamConnection {
  readonly path: string
  readonly query: Readonly<Record<string, string>>
  readonly stream?: string
  /** The message printed when the session ends. */
  readonly closingMessage?: string
  /** The process will go on without input. */
  readonly isWorking?: boolean
}

/** The output of one poll, with the exit code or the connection to continue on. */
export interface StreamResult {
  readonly out: string
  readonly err: string
  readonly code?: number
  readonly connection: StreamConnection
}

/** Builds a connection to a Pod's exec or attach subresource. With a TTY, stderr is merged into stdout. */
export const connectionTo = (
  subresource: 'exec' | 'attach',
  pod: { readonly namespace: string; readonly name: string; readonly container: string },
  streams: { readonly stdin: boolean; readonly tty: boolean },
  command: readonly string[] = [],
): StreamConnection => ({
  path: `/api/v1/namespaces/${pod.namespace}/pods/${pod.name}/${subresource}`,
  query: {
    ...(command.length > 0 && { command: command.join('\u0000') }),
    container: pod.container,
    ...(!streams.tty && { stderr: 'true' }),
    ...(streams.stdin && { stdin: 'true' }),
    stdout: 'true',
    ...(streams.tty && { tty: 'true' }),
  },
})

/** Sends input and returns the new output without printing it. */
export function pollStream(session: Session, connection: StreamConnection, typed: string): StreamResult | KubectlError {
  const response = send(session, {
    method: 'POST',
    path: connection.path,
    query: connection.query,
    accept: 'application/json, */*',
    streams: true,
    body: { stdin: typed, ...(connection.stream && { stream: connection.stream }) },
  })
  if (isKubectlError(response)) return response
  if (response.code >= 400) return streamError(serverError(statusOf(response)))
  const {
    stdout = '',
    stderr = '',
    code,
    stream,
    isWorking = false,
  } = (typeof response.body === 'object' ? response.body : {}) as StreamResponse
  return {
    out: stdout,
    err: stderr,
    ...(code !== undefined && { code }),
    connection: { ...connection, ...(stream && { stream }), isWorking },
  }
}

/** Maps the server's error for a stream request. BadRequest is reported as a failed connection upgrade. */
function streamError(error: KubectlError): KubectlError {
  if (error.origin !== 'server' || error.status.reason === 'NotFound') return error
  return kubectlError(
    error.status.reason === 'BadRequest' ? `unable to upgrade connection: ${error.message}` : error.message,
  )
}

/** Like `pollStream`, but prints the output. */
export function pollAndPrint(
  session: Session,
  connection: StreamConnection,
  typed: string,
): StreamResult | KubectlError {
  const result = pollStream(session, connection, typed)
  if (isKubectlError(result)) return result
  writeStdout(session, result.out)
  writeStderr(session, result.err)
  return result
}

export const readStdin = ({ client }: Session): string => (typeof client.stdin === 'string' ? client.stdin : '')

/** Polls again after 100 ms, or as soon as there is input. */
export const stayConnected = (progress: unknown, connection: StreamConnection): Continuation => ({
  progress: progress as Progress,
  resumeAfter: 100,
  readsInput: connection.query.stdin === 'true' && (connection.query.tty === 'true' ? 'keys' : true),
  ...(connection.isWorking && { isWorking: true }),
})

interface StreamState {
  readonly connection: StreamConnection
  /** Input that was read before the stream opened. */
  readonly typed?: string
}

/** Streams until the process exits, then passes its exit code to `onExit`. */
export function continueStream(
  session: Session,
  progress: unknown,
  onExit: (code: number) => CommandResult,
): CommandResult {
  const { connection: before, typed = '' } = progress as StreamState
  const result = pollAndPrint(session, before, typed + readStdin(session))
  if (isKubectlError(result)) return result
  const { code, connection } = result
  if (code === undefined) return stayConnected({ connection }, connection)
  writeStdout(session, connection.closingMessage ?? '')
  return onExit(code)
}

/** Starts streaming. Pending notices on standard error are flushed first, so that they precede the output. */
export function startStream(
  session: Session,
  connection: StreamConnection,
  onExit: (code: number) => CommandResult,
): CommandResult {
  const state: StreamState = { connection, typed: readStdin(session) }
  if (session.output.err !== '') return { ...stayConnected(state, connection), resumeAfter: 1 }
  return continueStream(session, { connection }, onExit)
}

/** Whether a TTY can be used. Warns if one is requested but standard input is not a terminal. */
export function canUseTerminal(session: Session, isRequested: boolean): boolean {
  const isTerminal = session.client.isTerminal ?? false
  if (isRequested && !isTerminal)
    writeStderr(session, 'Unable to use a TTY - input is not a terminal or the right kind of file\n')
  return isRequested && isTerminal
}

/**
 * The client side of exec and attach streams: sends standard input to a container and prints its output until the
 * process exits. Used by `exec`, `attach`, `run -i`, `cp` and `debug`.
 *
 * Upstream: staging/src/k8s.io/client-go/tools/remotecommand
 */
import type { Ending, GoesOn, Progress } from './command.ts'
import { isRefusal, type Refusal, refuse, refusedByServer } from './refusal.ts'
import { complain, type Session, say, send, statusOf } from './session.ts'

/** The response body of one poll: new output, and the exit code if the process has exited. */
interface Streamed {
  readonly stdout?: string
  readonly stderr?: string
  /** Absent while the process is running. */
  readonly code?: number
  /** The stream ID for later requests. */
  readonly stream?: string
}

export interface Connection {
  readonly path: string
  readonly query: Readonly<Record<string, string>>
  readonly stream?: string
  /** The message printed when the session ends. */
  readonly farewell?: string
}

/** The output of one poll, with the exit code or the connection to continue on. */
export interface Exchanged {
  readonly out: string
  readonly err: string
  readonly code?: number
  readonly connection: Connection
}

/** Builds a connection to a Pod's exec or attach subresource. With a TTY, stderr is merged into stdout. */
export const connectionTo = (
  door: 'exec' | 'attach',
  pod: { readonly namespace: string; readonly name: string; readonly container: string },
  streams: { readonly stdin: boolean; readonly tty: boolean },
  command: readonly string[] = [],
): Connection => ({
  path: `/api/v1/namespaces/${pod.namespace}/pods/${pod.name}/${door}`,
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
export function exchange(session: Session, connection: Connection, typed: string): Exchanged | Refusal {
  const answer = send(session, {
    method: 'POST',
    path: connection.path,
    query: connection.query,
    accept: 'application/json, */*',
    streams: true,
    body: { stdin: typed, ...(connection.stream && { stream: connection.stream }) },
  })
  if (isRefusal(answer)) return answer
  if (answer.code >= 400) return refusedStream(refusedByServer(statusOf(answer)))
  const { stdout = '', stderr = '', code, stream } = (typeof answer.body === 'object' ? answer.body : {}) as Streamed
  return {
    out: stdout,
    err: stderr,
    ...(code !== undefined && { code }),
    connection: { ...connection, ...(stream && { stream }) },
  }
}

/** Maps the server's error for a stream request. BadRequest is reported as a failed connection upgrade. */
function refusedStream(refusal: Refusal): Refusal {
  if (refusal.by !== 'server' || refusal.status.reason === 'NotFound') return refusal
  return refuse(
    refusal.status.reason === 'BadRequest' ? `unable to upgrade connection: ${refusal.message}` : refusal.message,
  )
}

/** Like `pollStream`, but prints the output. */
export function converse(session: Session, connection: Connection, typed: string): Exchanged | Refusal {
  const exchanged = exchange(session, connection, typed)
  if (isRefusal(exchanged)) return exchanged
  say(session, exchanged.out)
  complain(session, exchanged.err)
  return exchanged
}

export const typedIn = ({ client }: Session): string => (typeof client.stdin === 'string' ? client.stdin : '')

/** Polls again after 100 ms, or as soon as there is input. */
export const stayConnected = (progress: unknown, connection: Connection): GoesOn => ({
  goesOn: progress as Progress,
  lookAgainAfter: 100,
  readsInput: connection.query.stdin === 'true' && (connection.query.tty === 'true' ? 'keys' : true),
})

interface Conversation {
  readonly connection: Connection
  /** Input that was read before the stream opened. */
  readonly typed?: string
}

/** Streams until the process exits, then passes its exit code to `onExit`. */
export function talkOn(session: Session, progress: unknown, end: (code: number) => Ending): Ending {
  const { connection: before, typed = '' } = progress as Conversation
  const exchanged = converse(session, before, typed + typedIn(session))
  if (isRefusal(exchanged)) return exchanged
  const { code, connection } = exchanged
  if (code === undefined) return stayConnected({ connection }, connection)
  say(session, connection.farewell ?? '')
  return end(code)
}

/** Starts streaming. Pending notices on standard error are flushed first, so that they precede the output. */
export function talk(session: Session, connection: Connection, end: (code: number) => Ending): Ending {
  const conversation: Conversation = { connection, typed: typedIn(session) }
  if (session.said.err !== '') return { ...stayConnected(conversation, connection), lookAgainAfter: 1 }
  return talkOn(session, { connection }, end)
}

/** Whether a TTY can be used. Warns if one is requested but standard input is not a terminal. */
export function canUseTerminal(session: Session, isWanted: boolean): boolean {
  const isTerminal = session.client.isTerminal ?? false
  if (isWanted && !isTerminal)
    complain(session, 'Unable to use a TTY - input is not a terminal or the right kind of file\n')
  return isWanted && isTerminal
}

/**
 * Calls the control endpoints, through which `kubefold ctl` pauses, advances, snapshots and injects faults into the cluster of `kubefold
 * serve`.
 */
import type { IncomingMessage } from 'node:http'
import { request } from 'node:https'
import { text } from 'node:stream/consumers'
import type { Status } from '../../engine/api/status.ts'
import { CONTROL_HEADER, CONTROL_PATH } from '../serve/control/protocol.ts'
import { type Connection, notKubefold } from './connection.ts'

/** The server could not be reached, or refused the request. */
export class ControlError extends Error {}

export interface ControlRequest {
  readonly method: 'GET' | 'POST'
  readonly endpoint: string
  readonly query?: Readonly<Record<string, string>>
  readonly body?: string
  /** In milliseconds. Default: none, because a long `advance` takes a while. */
  readonly timeout?: number
}

function send({ server, tls, headers }: Connection, call: ControlRequest): Promise<IncomingMessage> {
  const { method, endpoint, query, body, timeout } = call
  const url = new URL(`${CONTROL_PATH}${endpoint}?${new URLSearchParams(query)}`, server)
  const options = { ...tls, method, headers, agent: false, ...(timeout && { signal: AbortSignal.timeout(timeout) }) }
  return new Promise((resolve, reject) => request(url, options, resolve).on('error', reject).end(body))
}

function causeOf({ code = '', message }: NodeJS.ErrnoException): string {
  if (code === 'ECONNREFUSED') return 'the connection was refused. Start the server with `kubefold serve`'
  if (code === 'ABORT_ERR') return 'it did not answer in time'
  if (/CERT|SIGNATURE/.test(code))
    return `${message}. A server gets a new CA at each start unless it has --data, so use the kubeconfig that it wrote last`
  return message
}

/** Returns the body of a successful response. */
export async function callServer(connection: Connection, call: ControlRequest): Promise<string> {
  const unreachable = (error: NodeJS.ErrnoException): never => {
    throw new ControlError(`cannot reach ${connection.server.origin}: ${causeOf(error)}`)
  }
  const response = await send(connection, call).catch(unreachable)
  if (!response.headers[CONTROL_HEADER]) {
    response.destroy()
    throw notKubefold(connection)
  }
  const body = await text(response).catch(unreachable)
  if (response.statusCode === 200) return body
  if (response.statusCode === 401)
    throw new ControlError(`the server does not accept the credentials of context "${connection.context}"`)
  throw new ControlError((JSON.parse(body) as Status).message)
}

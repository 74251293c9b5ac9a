/**
 * The channel protocol that multiplexes streams over one WebSocket. The first byte of each message is the channel
 * number.
 *
 * Upstream: apimachinery/pkg/util/remotecommand
 */
import type { WebSocket } from 'ws'

export const CHANNEL = { stdin: 0, stdout: 1, stderr: 2, error: 3, resize: 4, close: 255 } as const

export type Encoding = 'utf8' | 'latin1'

export function sendOn(connection: WebSocket, channel: number, text: string, encoding: Encoding = 'utf8'): void {
  if (text) connection.send(Buffer.concat([Buffer.from([channel]), Buffer.from(text, encoding)]))
}

/** Converts line feeds to CRLF for a TTY. */
export const translateNewlines = (text: string, isTerminal: boolean): string =>
  isTerminal ? text.replaceAll(/\r?\n/g, '\r\n') : text

/** The Status that reports the exit code on the error channel. */
function exitStatus(code: number) {
  if (code === 0) return { metadata: {}, status: 'Success' }
  return {
    metadata: {},
    status: 'Failure',
    message: `command terminated with non-zero exit code: error executing command, exit code ${code}`,
    reason: 'NonZeroExitCode',
    details: { causes: [{ reason: 'ExitCode', message: String(code) }] },
  }
}

const CLOSE_NORMAL = 1000

/** The original protocol, which reports only failures, as plain text. */
export const OLDEST_PROTOCOL = 'channel.k8s.io'

function exitMessage({ protocol }: WebSocket, code: number): string {
  const status = exitStatus(code)
  return protocol === OLDEST_PROTOCOL ? (status.message ?? '') : JSON.stringify(status)
}

export function endStream(connection: WebSocket, code: number): void {
  sendOn(connection, CHANNEL.error, exitMessage(connection, code))
  connection.close(CLOSE_NORMAL)
}

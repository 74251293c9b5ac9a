/**
 * The exec stream: connects a WebSocket to a session in a container.
 *
 * Upstream: staging/src/k8s.io/kubelet/pkg/cri/streaming/remotecommand
 * Left out: terminal resizing.
 */
import { randomUUID } from 'node:crypto'
import type { WebSocket } from 'ws'
import type { KubeletRequest } from '../../engine/apiserver/subresources/kubelet.ts'
import { uidOf } from '../../engine/cluster/kubelet-logs.ts'
import { act } from '../../engine/cluster/run.ts'
import { machineOf } from '../../engine/cluster/world.ts'
import type { MachineFact } from '../../engine/node/fact.ts'
import { closeSession, openSession, sessionState, typeIntoSession } from '../../engine/node/session.ts'
import type { LiveWorld } from '../live-world.ts'
import { CHANNEL, type Encoding, endStream, sendOn, translateNewlines } from './channels.ts'
import { forwardStdin } from './stdin.ts'

/** The WebSocket close code for an internal error. */
const CLOSE_INTERNAL_ERROR = 1011

/** `kubectl cp` streams a tar archive, which is binary: one character per byte. */
const encodingOf = (command: readonly string[]): Encoding => (/(^| )tar /.test(command.join(' ')) ? 'latin1' : 'utf8')

export function runExec(connection: WebSocket, request: KubeletRequest, live: LiveWorld): void {
  const { node: machine, container, parameters } = request
  const [pod, session] = [uidOf(live.now(), request), `http-${randomUUID()}`]
  const isTerminal = parameters.tty === 'true'
  function dispatch(fact: MachineFact): void {
    try {
      live.change((world) => [act(world, { ...fact, machine }), undefined])
    } catch (error) {
      connection.close(CLOSE_INTERNAL_ERROR, String(error).slice(0, 100))
    }
  }
  const command = parameters.command as readonly string[]
  const encoding = encodingOf(command)
  const send = (channel: number, text: string) =>
    sendOn(connection, channel, translateNewlines(text, isTerminal), channel === CHANNEL.stdout ? encoding : 'utf8')
  const sent = { stdout: 0, stderr: 0 }

  function flush(): void {
    const state = sessionState(machineOf(live.now(), machine), pod, session)
    send(CHANNEL.stdout, state.stdout.slice(sent.stdout))
    send(isTerminal ? CHANNEL.stdout : CHANNEL.stderr, state.stderr.slice(sent.stderr))
    sent.stdout = Math.max(sent.stdout, state.stdout.length)
    sent.stderr = Math.max(sent.stderr, state.stderr.length)
    if (state.code === undefined) return
    unsubscribe()
    endStream(connection, state.code)
  }

  forwardStdin(connection, {
    isTerminal,
    endsInput: true,
    encoding,
    type: (text) => dispatch(typeIntoSession(pod, session, text)),
    echo: (text) => send(CHANNEL.stdout, text),
  })
  connection.on('error', () => {})
  connection.on('close', () => {
    unsubscribe()
    dispatch(closeSession(pod, session))
  })
  const unsubscribe = live.listen(flush)
  dispatch(openSession(pod, container, session, command, isTerminal))
  flush()
}

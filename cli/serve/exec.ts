/**
 * The exec stream: connects a WebSocket to a session in a container.
 *
 * Upstream: staging/src/k8s.io/kubelet/pkg/cri/streaming/remotecommand
 * Left out: terminal resizing.
 */
import type { WebSocket } from 'ws'
import type { KubeletQuestion } from '../../engine/apiserver/subresources/kubelet.ts'
import { uidOf } from '../../engine/cluster/kubelet-answers.ts'
import { act } from '../../engine/cluster/run.ts'
import { machineOf } from '../../engine/cluster/world.ts'
import type { MachineFact } from '../../engine/node/fact.ts'
import { closeSession, openSession, sessionState, typeIntoSession } from '../../engine/node/session.ts'
import type { LiveWorld } from '../live-world.ts'
import { CHANNEL, type Encoding, endStream, sendOn, shown } from './channels.ts'
import { listenToClient } from './typing.ts'

/** The WebSocket close code for an internal error. */
const BROKE = 1011

/** `kubectl cp` streams a tar archive, which is binary: one character per byte. */
const encodingOf = (command: readonly string[]): Encoding => (/(^| )tar /.test(command.join(' ')) ? 'latin1' : 'utf8')

let opened = 0

export function runExec(connection: WebSocket, question: KubeletQuestion, live: LiveWorld): void {
  const { node: machine, container, parameters } = question
  const [pod, session] = [uidOf(live.now(), question), `http-${++opened}`]
  const isTerminal = parameters.tty === 'true'
  function happen(fact: MachineFact): void {
    try {
      live.change((world) => [act(world, { ...fact, machine }), undefined])
    } catch (problem) {
      connection.close(BROKE, String(problem).slice(0, 100))
    }
  }
  const command = parameters.command as readonly string[]
  const encoding = encodingOf(command)
  const send = (channel: number, text: string) =>
    sendOn(connection, channel, shown(text, isTerminal), channel === CHANNEL.stdout ? encoding : 'utf8')
  const told = { stdout: 0, stderr: 0 }

  function tell(): void {
    const state = sessionState(machineOf(live.now(), machine), pod, session)
    send(CHANNEL.stdout, state.stdout.slice(told.stdout))
    send(isTerminal ? CHANNEL.stdout : CHANNEL.stderr, state.stderr.slice(told.stderr))
    told.stdout = Math.max(told.stdout, state.stdout.length)
    told.stderr = Math.max(told.stderr, state.stderr.length)
    if (state.code === undefined) return
    leave()
    endStream(connection, state.code)
  }

  listenToClient(connection, {
    isTerminal,
    endsInput: true,
    encoding,
    type: (text) => happen(typeIntoSession(pod, session, text)),
    echo: (text) => send(CHANNEL.stdout, text),
  })
  connection.on('error', () => {})
  connection.on('close', () => {
    leave()
    happen(closeSession(pod, session))
  })
  const leave = live.listen(tell)
  happen(openSession(pod, container, session, command, isTerminal))
  tell()
}

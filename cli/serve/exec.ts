/**
 * The exec stream: connects a client to a session in a container.
 *
 * Upstream: staging/src/k8s.io/kubelet/pkg/cri/streaming/remotecommand
 * Left out: terminal resizing.
 */
import { randomUUID } from 'node:crypto'
import { internalError } from '../../engine/apiserver/status-errors.ts'
import type { KubeletRequest } from '../../engine/apiserver/subresources/kubelet.ts'
import { uidOf } from '../../engine/cluster/kubelet-logs.ts'
import { act } from '../../engine/cluster/run.ts'
import { machineOf } from '../../engine/cluster/world.ts'
import type { MachineFact } from '../../engine/node/fact.ts'
import { closeSession, openSession, sessionState, typeIntoSession } from '../../engine/node/session.ts'
import { END_OF_INPUT } from '../../engine/std/control-keys.ts'
import type { LiveWorld } from '../live-world.ts'
import { CHANNEL, type Channels, endStream, endWithStatus, isOn, sendOn, translateNewlines } from './channels.ts'
import { forwardStdin } from './stdin.ts'

export function runExec(connection: Channels, request: KubeletRequest, live: LiveWorld): void {
  const { node: machine, container, parameters } = request
  const [pod, session] = [uidOf(live.now(), request), `http-${randomUUID()}`]
  const isTerminal = isOn(parameters.tty)
  function dispatch(fact: MachineFact): void {
    try {
      live.change((world) => [act(world, { ...fact, machine }), undefined])
    } catch (error) {
      endWithStatus(connection, internalError(String(error)))
    }
  }
  const command = parameters.command as readonly string[]
  const send = (channel: number, text: string) => sendOn(connection, channel, translateNewlines(text, isTerminal))
  let hasExited = false
  const sent = { stdout: 0, stderr: 0 }

  function flush(): void {
    const state = sessionState(machineOf(live.now(), machine), pod, session)
    send(CHANNEL.stdout, state.stdout.slice(sent.stdout))
    send(isTerminal ? CHANNEL.stdout : CHANNEL.stderr, state.stderr.slice(sent.stderr))
    sent.stdout = Math.max(sent.stdout, state.stdout.length)
    sent.stderr = Math.max(sent.stderr, state.stderr.length)
    if (state.code === undefined) return
    hasExited = true
    unsubscribe()
    endStream(connection, state.code)
  }

  forwardStdin(connection, {
    isTerminal,
    endsInput: true,
    type: (text) => dispatch(typeIntoSession(pod, session, text)),
    echo: (text) => send(CHANNEL.stdout, text),
  })
  connection.onClose(() => {
    unsubscribe()
    dispatch(closeSession(pod, session))
  })
  const unsubscribe = live.listen(flush)
  dispatch(openSession(pod, container, session, command, isTerminal))
  if (!isOn(parameters.stdin) && !isTerminal) dispatch(typeIntoSession(pod, session, END_OF_INPUT))
  if (!hasExited) flush()
}

/**
 * The exec stream: connects a client to a session in a container.
 *
 * `kubectl cp` uses this stream, and can copy as much as the simulated `tar` can archive (`BINARY_SIZE`).
 *
 * Upstream: staging/src/k8s.io/kubelet/pkg/cri/streaming/remotecommand
 * Left out: terminal resizing.
 */

import { randomUUID } from 'node:crypto'
import { internalError } from '../../engine/apiserver/status-errors.ts'
import type { KubeletRequest } from '../../engine/apiserver/subresources/kubelet.ts'
import { isOn, uidOf } from '../../engine/cluster/kubelet-logs.ts'
import { act } from '../../engine/cluster/run.ts'
import { startError } from '../../engine/cluster/terminal/exec-attach.ts'
import type { MachineFact } from '../../engine/node/fact.ts'
import { PROGRAM_REGISTRY } from '../../engine/node/programs/program-registry.ts'
import {
  closeSession,
  NOT_STARTED,
  openSession,
  type SessionState,
  sessionState,
  writeToSession,
} from '../../engine/node/session.ts'
import { END_OF_INPUT } from '../../engine/std/control-keys.ts'
import type { LiveWorld } from '../simulation/live-world.ts'
import { type Channels, endStream, endWithStatus } from './channels.ts'
import { relayOutput } from './relay-output.ts'
import { forwardStdin } from './stdin.ts'

export function runExec(connection: Channels, request: KubeletRequest, live: LiveWorld): void {
  const { node: machine, container, parameters } = request
  const pod = uidOf(live.now(), request)
  const session = `http-${randomUUID()}`
  const isTerminal = isOn(parameters.tty)
  function dispatch(fact: MachineFact): void {
    try {
      live.change((world) => [act(world, { ...fact, machine }), undefined])
    } catch (error) {
      endWithStatus(connection, internalError(String(error)))
    }
  }
  const command = parameters.command as readonly string[]
  const notStarted = ({ code, stdout, stderr }: SessionState) =>
    code === NOT_STARTED ? startError(live.now(), { stderr: stderr || stdout }) : undefined

  dispatch(openSession(pod, container, session, command, isTerminal))
  const relay = relayOutput(connection, live, {
    request,
    isTerminal,
    read: (found) => sessionState(PROGRAM_REGISTRY, found, pod, session),
    hides: (state) => notStarted(state) !== undefined,
    onExit: (state, code) => {
      const error = notStarted(state)
      return error ? endWithStatus(connection, error) : endStream(connection, code)
    },
  })
  const type = (text: string): void => dispatch(writeToSession(pod, session, text))
  if (isOn(parameters.stdin)) forwardStdin(connection, { isTerminal, endsInput: true, type, echo: relay.echo })
  else if (!isTerminal) type(END_OF_INPUT)
  connection.onClose(() => dispatch(closeSession(pod, session)))
  relay.flush()
}

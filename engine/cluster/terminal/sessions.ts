/**
 * The server side of `kubectl exec` and `kubectl attach`. The first request opens a session; later ones send input and
 * fetch new output. The stream token holds the session ID and the output offsets.
 */

import { failure, type Status } from '../../api/status.ts'
import { badRequest } from '../../apiserver/refusals.ts'
import type { KubeletQuestion } from '../../apiserver/subresources/kubelet.ts'
import type { MachineFact } from '../../node/fact.ts'
import { SOCKET, unavailable } from '../../node/host/kubelet-problem.ts'
import {
  closeSession,
  containerState,
  NOT_STARTED,
  openSession,
  runningContainer,
  type SessionState,
  sessionState,
  typeIntoContainer,
  typeIntoSession,
} from '../../node/session.ts'
import { END_OF_INPUT } from '../../std/control-keys.ts'
import { hexId } from '../../std/hex-id.ts'
import { restOf } from '../../std/rest-of.ts'
import { onMachineFact } from '../components.ts'
import { isOn, uidOf } from '../kubelet-answers.ts'
import { atOf, machineOf, type World } from '../world.ts'

/** The response to kubectl: new output, and either the exit code or the next stream token. */
export interface Streamed {
  readonly stdout?: string
  readonly stderr?: string
  readonly code?: number
  readonly stream?: string
}

interface Stream {
  readonly session: string
  readonly stdout: number
  readonly stderr: number
}

const streamOf = (text: string): Stream => {
  const [session = '', stdout = '0', stderr = '0'] = text.split(' ')
  return { session, stdout: Number(stdout), stderr: Number(stderr) }
}

interface Asked {
  readonly stdin?: string
  readonly stream?: string
}

type Answered = readonly [World, Streamed | Status]

type Happen = (world: World, fact: MachineFact) => World

/** Builds the response from the output since the stream's offsets. */
function told(stream: Stream, { stdout, stderr, code }: SessionState): Streamed {
  const said = { stdout: restOf(stdout, stream.stdout), stderr: restOf(stderr, stream.stderr) }
  return code === undefined
    ? { ...said, stream: `${stream.session} ${stdout.length} ${stderr.length}` }
    : { ...said, code }
}

/** Attaches to a container's main process. */
export function attachIn(world: World, question: KubeletQuestion, asked: Asked): Answered {
  const { node, container, namespace } = question
  const pod = uidOf(world, question)
  const id = asked.stream?.split(' ')[0] ?? runningContainer(machineOf(world, node), pod, container)
  if (id === undefined)
    return [world, badRequest(`container ${container} not found in pod ${question.pod}_${namespace}`)]
  const before = containerState(machineOf(world, node), pod, id)
  const stream =
    asked.stream === undefined
      ? { session: id, stdout: before.stdout.length, stderr: before.stderr.length }
      : streamOf(asked.stream)
  const after = asked.stdin ? onMachineFact(world, node, typeIntoContainer(pod, container, asked.stdin)) : world
  return [after, told(stream, containerState(machineOf(after, node), pod, id))]
}

function openIn(world: World, question: KubeletQuestion, session: string, happen: Happen): World {
  const { container, parameters } = question
  const pod = uidOf(world, question)
  const argv = String(parameters.command ?? '').split('\0')
  const opened = happen(world, openSession(pod, container, session, argv, isOn(parameters.tty)))
  return isOn(parameters.stdin) ? opened : happen(opened, typeIntoSession(pod, session, END_OF_INPUT))
}

/** Turns a runtime failure to start the command into an API error. */
function startProblem(world: World, { stderr = '' }: Streamed): Status | undefined {
  if (!stderr.startsWith('OCI runtime exec failed')) return undefined
  const id = hexId(atOf(world).draw, 'exec', world.now)
  const why = `failed to exec in container: failed to start exec "${id}": ${stderr.trimEnd()}`
  const twice = 'Internal error occurred: Internal error occurred'
  return failure(500, 'InternalError', `${twice}: error executing command in container: ${why}`)
}

export function execIn(world: World, question: KubeletQuestion, asked: Asked): Answered {
  const { node, container } = question
  const pod = uidOf(world, question)
  if (!machineOf(world, node).runtimeUp) return [world, badRequest(unavailable(SOCKET))]
  if (asked.stream === undefined && !runningContainer(machineOf(world, node), pod, container))
    return [world, badRequest(`container not found ("${container}")`)]
  const happen: Happen = (state, fact) => onMachineFact(state, node, fact)
  const stream =
    asked.stream === undefined ? { session: `exec-${world.happened}`, stdout: 0, stderr: 0 } : streamOf(asked.stream)
  const opened = asked.stream === undefined ? openIn(world, question, stream.session, happen) : world
  const typed = asked.stdin ? happen(opened, typeIntoSession(pod, stream.session, asked.stdin)) : opened
  const answer = told(stream, sessionState(machineOf(typed, node), pod, stream.session))
  if (answer.code === undefined) return [typed, answer]
  const after = happen(typed, closeSession(pod, stream.session))
  return [after, answer.code === NOT_STARTED ? (startProblem(world, answer) ?? answer) : answer]
}

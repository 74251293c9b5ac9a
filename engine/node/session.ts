/**
 * `kubectl exec` and `kubectl attach` sessions: opening, writing to stdin, reading output and closing. A session is an
 * ordinary process in the container.
 *
 * Left out: terminal resizing.
 */
import type { MachineFact } from './fact.ts'
import { containerNamed } from './kubelet/container-kind.ts'
import { execute, give } from './kubelet/container-process.ts'
import type { PodRecord } from './kubelet/pod-record.ts'
import { recordIn } from './kubelet/resting-pod.ts'
import { type Process, textOf } from './runtime/process.ts'
import { containerById, NO_PROCESSES, processById, withoutProcess, withProcess } from './runtime/runtime.ts'
import type { Machine } from './slice.ts'
import type { Turn } from './turn.ts'

export const openSession = (
  pod: string,
  container: string,
  session: string,
  argv: readonly string[],
  atTerminal = false,
): MachineFact => ({
  type: 'session/opened',
  pod,
  container,
  session,
  argv,
  ...(atTerminal && { terminal: true }),
})

/** Writes to the stdin of a container's main process, as `kubectl attach` does. */
export const typeIntoContainer = (pod: string, container: string, text: string): MachineFact => ({
  type: 'container/typed',
  pod,
  container,
  text,
})

export const typeIntoSession = (pod: string, session: string, text: string): MachineFact => ({
  type: 'session/typed',
  pod,
  session,
  text,
})

export const closeSession = (pod: string, session: string): MachineFact => ({ type: 'session/closed', pod, session })

export interface SessionState {
  readonly stdout: string
  readonly stderr: string
  /** Undefined while it runs. */
  readonly code: number | undefined
}

const processId = (session: string): string => `session ${session}`

/** A TTY merges stdout and stderr. */
const saidBy = ({ output }: Process, isAtTerminal: boolean): Pick<SessionState, 'stdout' | 'stderr'> =>
  isAtTerminal
    ? { stdout: textOf(output), stderr: '' }
    : { stdout: textOf(output, 'stdout'), stderr: textOf(output, 'stderr') }

/** A session's output and exit code. The code is 137 if its container is gone. */
export function sessionState(machine: Machine, pod: string, session: string): SessionState {
  const instance = processById(recordIn(machine, pod)?.processes ?? NO_PROCESSES, processId(session))
  if (!instance) return { stdout: '', stderr: '', code: 137 }
  const { purpose, exiting } = instance
  return { ...saidBy(instance, purpose.is === 'session' && purpose.terminal === true), code: exiting }
}

/** The running container of that name, by id. */
export const runningContainer = (machine: Machine, pod: string, container: string): string | undefined => {
  const record = recordIn(machine, pod)
  return record && runningNamed(record, container)?.id
}

/** The output and exit code of a container's main process. */
export function containerState(machine: Machine, pod: string, id: string): SessionState {
  const record = recordIn(machine, pod)
  const instance = record && processById(record.processes, id)
  const container = record && containerById(record.runtime, id)
  if (!instance || !container) return { stdout: '', stderr: '', code: 137 }
  return {
    ...saidBy(instance, containerNamed(record.pod, container.name)?.tty === true),
    code: container.state === 'exited' ? container.exitCode : undefined,
  }
}

export const NOT_STARTED = 126

export function onSessionOpened(
  turn: Turn,
  record: PodRecord,
  {
    container,
    session,
    argv,
    terminal,
  }: {
    readonly container: string
    readonly session: string
    readonly argv: readonly string[]
    readonly terminal?: true
  },
): PodRecord {
  const running = runningNamed(record, container)
  if (!running) return record
  const id = processId(session)
  const begun = execute(turn, record, running, id, { is: 'session', session, ...(terminal && { terminal }) }, argv)
  return 'problem' in begun ? notStarted(turn, record, running.id, id, argv, begun.problem) : begun
}

function notStarted(
  turn: Turn,
  record: PodRecord,
  container: string,
  id: string,
  argv: readonly string[],
  problem: string,
): PodRecord {
  const text = `OCI runtime exec failed: exec failed: unable to start container process: ${problem}\n`
  const instance = {
    id,
    container,
    purpose: { is: 'session', session: id } as const,
    program: 'shell',
    argv,
    environment: [],
    workingDirectory: '/',
    state: null,
    ports: [],
    memory: 0,
    output: { pieces: [{ at: turn.at.now, stream: 'stderr' as const, text }], length: text.length },
    exiting: NOT_STARTED,
  }
  return { ...record, processes: withProcess(record.processes, instance) }
}

export const onSessionTyped = (turn: Turn, record: PodRecord, session: string, text: string): PodRecord =>
  give(turn, record, processId(session), { type: 'stdin', text })

const runningNamed = (record: PodRecord, wanted: string) =>
  record.runtime.containers.find(({ name, state }) => name === wanted && state === 'running')

export function onContainerTyped(turn: Turn, record: PodRecord, container: string, text: string): PodRecord {
  const running = runningNamed(record, container)
  return running ? give(turn, record, running.id, { type: 'stdin', text }) : record
}

export const onSessionClosed = (record: PodRecord, session: string): PodRecord => ({
  ...record,
  processes: withoutProcess(record.processes, processId(session)),
})

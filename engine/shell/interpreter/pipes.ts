/** Reading from and writing to file descriptors: pipes, files and the terminal. */
import { isFileFailure } from '../command.ts'
import type { Channel, Channels, Task } from '../state.ts'
import type { Interpreter } from './context.ts'
import { isRunning } from './tasks.ts'

const channelsHeld = (task: Task): readonly Channels[] => [
  task.channels,
  ...task.frames.flatMap((frame) => (frame.is === 'restore' ? [frame.channels] : [])),
]

const holds = (task: Task, pipe: number, writing: boolean): boolean =>
  channelsHeld(task).some((channels) =>
    Object.entries(channels).some(
      ([descriptor, channel]) => (descriptor !== '0') === writing && channel.to === 'pipe' && channel.pipe === pipe,
    ),
  )

export const hasWriter = (work: Interpreter, pipe: number): boolean =>
  [...work.tasks.values()].some((task) => isRunning(task) && holds(task, pipe, true))

export const hasReader = (work: Interpreter, pipe: number): boolean =>
  [...work.tasks.values()].some((task) => isRunning(task) && holds(task, pipe, false))

/** Writes to a task's file descriptor. Returns false on a broken pipe. */
export function write(work: Interpreter, task: Task, descriptor: number, text: string): boolean {
  if (text === '') return true
  const channel = task.channels[descriptor] ?? { to: 'nothing' }
  if (channel.to === 'terminal') work.printed.push({ stream: channel.stream, text })
  if (channel.to === 'file') appendFile(work, channel.path, text)
  if (channel.to !== 'pipe') return true
  if (!hasReader(work, channel.pipe) && !isCapture(channel.pipe)) return false
  work.pipes.set(channel.pipe, (work.pipes.get(channel.pipe) ?? '') + text)
  return true
}

/** Pipes with IDs from this value up capture substitution output and are read by the shell itself. */
export const FIRST_CAPTURE = 1_000_000

export const isCapture = (pipe: number): boolean => pipe >= FIRST_CAPTURE

function appendFile(work: Interpreter, path: string, text: string): void {
  const old = work.host.files.read(path)
  work.host.files.write(path, (isFileFailure(old) ? '' : old) + text)
}

export const printError = (work: Interpreter, task: Task, text: string): void =>
  void write(work, task, 2, `${work.name}: ${text}\n`)

export function textPipe(work: Interpreter, text: string): Channel {
  const pipe = work.nextId++
  work.pipes.set(pipe, text)
  return { to: 'pipe', pipe }
}

/** Returns a task's pending input, whether it is at EOF, and a function that puts back the unread rest. */
export function inputOf(work: Interpreter, task: Task): { text: string; end: boolean; leave: (rest: string) => void } {
  const channel = task.channels[0] ?? { to: 'nothing' }
  if (channel.to === 'pipe') {
    const leave = (rest: string) => void work.pipes.set(channel.pipe, rest)
    return { text: work.pipes.get(channel.pipe) ?? '', end: !hasWriter(work, channel.pipe), leave }
  }
  const leave = (rest: string) => {
    work.typed = rest
    work.typedEnd = false
  }
  return channel.to === 'terminal'
    ? { text: work.typed, end: work.typedEnd, leave }
    : { text: '', end: true, leave: () => {} }
}

/** Consumes the pending input of a program. Returns undefined if the read would block. */
export function takeInput(work: Interpreter, task: Task): { text: string; end: boolean } | undefined {
  const channel = task.channels[0] ?? { to: 'nothing' }
  if (channel.to === 'pipe') {
    const text = work.pipes.get(channel.pipe) ?? ''
    const end = !hasWriter(work, channel.pipe)
    if (text === '' && !end) return undefined
    work.pipes.set(channel.pipe, '')
    return { text, end }
  }
  if (channel.to !== 'terminal') return { text: '', end: true }
  const { typed, typedEnd } = work
  if (typed === '' && !typedEnd) return undefined
  work.typed = ''
  work.typedEnd = false
  return { text: typed, end: typedEnd }
}

export const isTerminal = (channel: Channel | undefined): boolean => channel?.to === 'terminal'

/** Reading from and writing to file descriptors: pipes, files and the terminal. */

import { enforce, type Limit, TEXT_LENGTH } from '../../std/budget.ts'
import { appendBytes, joinBytes, startsInsideCharacter } from '../../std/raw-bytes.ts'
import { type FileFailure, textBefore } from '../command.ts'
import { deviceChunk } from '../devices.ts'
import type { Channel, Channels, Task } from '../state.ts'
import type { Interpreter } from './context.ts'
import { FIRST_CAPTURE, isRunning } from './tasks.ts'

function includes(channels: Channels, pipe: number, writing: boolean): boolean {
  for (const descriptor in channels) {
    const channel = channels[descriptor]!
    if (channel.to === 'pipe' && channel.pipe === pipe && (descriptor !== '0' && !channel.isInput) === writing)
      return true
  }
  return false
}

const holds = (task: Task | undefined, pipe: number, writing: boolean): boolean =>
  task !== undefined &&
  isRunning(task) &&
  (includes(task.channels, pipe, writing) ||
    task.frames.some((frame) => frame.is === 'restore' && includes(frame.channels, pipe, writing)))

function isHeld(work: Interpreter, pipe: number, writing: boolean): boolean {
  const end = writing ? pipe : -pipe
  if (holds(work.tasks.get(work.holders.get(end) ?? -1), pipe, writing)) return true
  for (const task of work.tasks.values()) {
    if (!holds(task, pipe, writing)) continue
    work.holders.set(end, task.id)
    return true
  }
  return false
}

export const hasWriter = (work: Interpreter, pipe: number): boolean => isHeld(work, pipe, true)

export const hasReader = (work: Interpreter, pipe: number): boolean => isHeld(work, pipe, false)

const PIPE_CAPACITY = 65_536

/** Whether stdout is a pipe that its reader has to drain before a loop or a program continues. */
export function isOutputFull(work: Interpreter, task: Task): boolean {
  const channel = task.channels[1]
  if (channel?.to !== 'pipe' || isCapture(channel.pipe)) return false
  return (work.pipes.get(channel.pipe)?.length ?? 0) > PIPE_CAPACITY && hasReader(work, channel.pipe)
}

const WRITE_LENGTH: Limit = { what: 'characters that a command writes to a terminal or a log at once', max: 16_000_000 }

/** Writes to a task's file descriptor. Returns false on a broken pipe. */
export function write(work: Interpreter, task: Task, descriptor: number, written: string): boolean {
  if (written === '') return true
  const text = joinBytes(written)
  const channel = task.channels[descriptor] ?? { to: 'nothing' }
  work.budget -= text.length >> 7
  if (channel.to === 'terminal') {
    enforce(WRITE_LENGTH, text.length)
    work.budget -= 20 + (text.length >> 2)
    const isContinued = startsInsideCharacter(text) && work.printed.at(-1)?.stream === channel.stream
    work.printed.push({
      stream: channel.stream,
      text: isContinued ? appendBytes(work.printed.pop()!.text, text) : text,
    })
  }
  const failed = channel.to === 'file' && appendFile(work, channel.path, text)
  if (failed && descriptor !== 2) printError(work, task, `write error: ${failed.failure}`)
  if (channel.to !== 'pipe') return true
  if (!isCapture(channel.pipe) && !hasReader(work, channel.pipe)) return false
  const pending = work.pipes.get(channel.pipe) ?? ''
  enforce(TEXT_LENGTH, pending.length + text.length)
  work.pipes.set(channel.pipe, appendBytes(pending, text))
  return true
}

export const isCapture = (pipe: number): boolean => pipe >= FIRST_CAPTURE

function appendFile(work: Interpreter, path: string, text: string): FileFailure | undefined {
  const content = appendBytes(textBefore(work.host.files, path), text)
  enforce(TEXT_LENGTH, content.length)
  work.budget -= 10 + (content.length >> 10)
  return work.host.files.write(path, content, path)
}

export const printError = (work: Interpreter, task: Task, text: string): void =>
  void write(work, task, 2, `${work.name}: ${text}\n`)

export function textPipe(work: Interpreter, text: string): Channel {
  const pipe = work.nextId++
  work.pipes.set(pipe, text)
  return { to: 'pipe', pipe, isInput: true }
}

function readChunk(work: Interpreter, path: string, length: number): string {
  const seed = path === '/dev/zero' ? 0 : work.host.draw('random', work.host.now(), work.nextId++)
  work.budget -= length >> 6
  return deviceChunk(path, length, seed)
}

/** A multiple of the 57 bytes in a line of base64. */
const CHUNK_LENGTH = 57 * 1024

/** Returns a task's pending input, whether it is at EOF, and a function that puts back the unread rest. */
export function inputOf(
  work: Interpreter,
  task: Task,
  descriptor = 0,
): { text: string; end: boolean; leave: (rest: string) => void } {
  const channel = task.channels[descriptor] ?? { to: 'nothing' }
  if (channel.to === 'device') return { text: readChunk(work, channel.path, 4096), end: false, leave: () => {} }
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
export function takeInput(work: Interpreter, task: Task, held: number): { text: string; end: boolean } | undefined {
  const channel = task.channels[0] ?? { to: 'nothing' }
  // The chunks grow, so that a program which rereads its pending input each time stays linear.
  if (channel.to === 'device')
    return { text: readChunk(work, channel.path, Math.max(CHUNK_LENGTH, held >> 2)), end: false }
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

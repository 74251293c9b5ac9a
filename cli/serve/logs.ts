/** Serves container logs over HTTP, either once or followed until the container exits. */
import type { ServerResponse } from 'node:http'
import { isStatus } from '../../engine/api/status.ts'
import type { KubeletQuestion } from '../../engine/apiserver/subresources/kubelet.ts'
import { follows, logOptions, logText, uidOf } from '../../engine/cluster/kubelet-answers.ts'
import type { World } from '../../engine/cluster/world.ts'
import { recordIn } from '../../engine/node/kubelet/resting-pod.ts'
import type { LogOptions } from '../../engine/node/log.ts'
import { getSorted } from '../../engine/std/sorted.ts'
import type { LiveWorld } from '../live-world.ts'

const HEADERS = { 'Content-Type': 'text/plain', 'Cache-Control': 'no-cache, private' }

/** False once the container has exited or its Pod is gone. */
export function isRunning(world: World, question: KubeletQuestion): boolean {
  const machine = getSorted(world.machines, question.node)
  const record = machine && recordIn(machine, uidOf(world, question))
  return (
    record?.runtime.containers.some(({ name, state }) => name === question.container && state === 'running') ?? false
  )
}

/** The destination of a log: an HTTP response or a WebSocket. */
export interface Reader {
  readonly write: (text: string) => void
  readonly end: () => void
  readonly whenGone: (then: () => void) => void
}

function textIn(world: World, question: KubeletQuestion, options: LogOptions): string {
  const text = logText(world, question, options)
  return isStatus(text) ? '' : text
}

/** Sends the log as of the request, then any later output if following. */
export function tellLog(reader: Reader, question: KubeletQuestion, seen: World, live: LiveWorld): void {
  const selected = logOptions(question, seen)
  const first = textIn(seen, question, selected)
  if (first) reader.write(first)
  if (!follows(question)) {
    reader.end()
    return
  }
  const { tailLines: _tail, limitBytes: _limit, ...options } = selected
  let told = textIn(seen, question, options).length
  const tell = () => {
    const world = live.now()
    const text = textIn(world, question, options)
    if (text.length > told) reader.write(text.slice(told))
    told = Math.max(told, text.length)
    if (!isRunning(world, question)) reader.end()
  }
  reader.whenGone(live.listen(tell))
  tell()
}

export function sendLog(response: ServerResponse, question: KubeletQuestion, seen: World, live: LiveWorld): void {
  response.writeHead(200, HEADERS)
  response.flushHeaders()
  const reader: Reader = {
    write: (text) => response.write(text),
    end: () => response.end(),
    whenGone: (then) => response.on('close', then),
  }
  tellLog(reader, question, seen, live)
}

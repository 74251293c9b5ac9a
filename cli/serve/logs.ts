/** Serves container logs over HTTP, either once or followed until the container exits. */
import type { ServerResponse } from 'node:http'
import { isStatus } from '../../engine/api/status.ts'
import type { KubeletRequest } from '../../engine/apiserver/subresources/kubelet.ts'
import { isFollowing, logOptions, logText, uidOf } from '../../engine/cluster/kubelet-logs.ts'
import type { World } from '../../engine/cluster/world.ts'
import { recordIn } from '../../engine/node/kubelet/compact-pod.ts'
import type { LogOptions } from '../../engine/node/log.ts'
import { unreadText } from '../../engine/std/copy-suffix.ts'
import { getSorted } from '../../engine/std/sorted.ts'
import type { LiveWorld } from '../live-world.ts'

const HEADERS = { 'Content-Type': 'text/plain', 'Cache-Control': 'no-cache, private' }

/** False once the container has exited or its Pod is gone. */
export function isRunning(world: World, request: KubeletRequest): boolean {
  const machine = getSorted(world.machines, request.node)
  const record = machine && recordIn(machine, uidOf(world, request))
  return (
    record?.runtime.containers.some(({ name, state }) => name === request.container && state === 'running') ?? false
  )
}

/** The destination of a log: an HTTP response or a WebSocket. */
export interface LogSink {
  readonly write: (text: string) => void
  readonly end: () => void
  readonly onClose: (callback: () => void) => void
}

function textIn(world: World, request: KubeletRequest, options: LogOptions): string {
  const text = logText(world, request, options)
  return isStatus(text) ? '' : text
}

/** Sends the log as of the request, then any later output if following. */
export function streamLog(sink: LogSink, request: KubeletRequest, snapshot: World, live: LiveWorld): void {
  const selected = logOptions(request, snapshot)
  const first = textIn(snapshot, request, selected)
  if (first) sink.write(first)
  if (!isFollowing(request)) {
    sink.end()
    return
  }
  const { tailLines: _tail, limitBytes: _limit, ...options } = selected
  let sentLength = textIn(snapshot, request, options).length
  const flush = () => {
    const world = live.now()
    const text = textIn(world, request, options)
    const unread = unreadText(text, sentLength)
    if (unread) sink.write(unread)
    if (text) sentLength = text.length
    if (!isRunning(world, request)) sink.end()
  }
  sink.onClose(live.listen(flush))
  flush()
}

export function sendLog(response: ServerResponse, request: KubeletRequest, snapshot: World, live: LiveWorld): void {
  response.writeHead(200, HEADERS)
  response.flushHeaders()
  const sink: LogSink = {
    write: (text) => response.write(text),
    end: () => response.end(),
    onClose: (callback) => response.on('close', callback),
  }
  streamLog(sink, request, snapshot, live)
}

/** Serves container logs over HTTP, either once or followed until the container exits. */
import type { ServerResponse } from 'node:http'
import type { Writable } from 'node:stream'
import { isStatus } from '../../engine/api/status.ts'
import type { KubeletRequest } from '../../engine/apiserver/subresources/kubelet.ts'
import { isFollowing, logOptions, logText, uidOf } from '../../engine/cluster/kubelet-logs.ts'
import type { World } from '../../engine/cluster/world.ts'
import { recordIn } from '../../engine/node/kubelet/compact-pod.ts'
import type { LogOptions } from '../../engine/node/log.ts'
import { unreadText } from '../../engine/std/copy-suffix.ts'
import { getSorted } from '../../engine/std/sorted.ts'
import type { LiveWorld } from '../simulation/live-world.ts'
import { encodeText } from './bytes.ts'
import { isolated } from './isolate.ts'

const HEADERS = { 'Content-Type': 'text/plain', 'Cache-Control': 'no-cache, private' }

/** False once the container has exited or its Pod is gone. */
function isRunning(world: World, request: KubeletRequest): boolean {
  const machine = getSorted(world.machines, request.node)
  const record = machine && recordIn(machine, uidOf(world, request))
  return (
    record?.runtime.containers.some(({ name, state }) => name === request.container && state === 'running') ?? false
  )
}

function textIn(world: World, request: KubeletRequest, options: LogOptions): string {
  const text = logText(world, request, options)
  return isStatus(text) ? '' : text
}

/** Sends the log as of the request, then any later output if following. The sink is an HTTP response or a WebSocket. */
export function streamLog(sink: Writable, request: KubeletRequest, snapshot: World, live: LiveWorld): void {
  const { limitBytes, ...selected } = logOptions(request, snapshot)
  let remaining = limitBytes ?? Number.POSITIVE_INFINITY
  function write(text: string): void {
    const bytes = encodeText(text).subarray(0, remaining)
    remaining -= bytes.length
    if (bytes.length > 0) sink.write(bytes)
  }
  write(textIn(snapshot, request, selected))
  if (!isFollowing(request) || selected.previous) return void sink.end()
  const { tailLines: _tail, ...options } = selected
  let sentLength = textIn(snapshot, request, options).length
  function sendNew(): void {
    if (sink.writableEnded || sink.writableNeedDrain) return
    const world = live.now()
    const text = textIn(world, request, options)
    if (text) {
      write(unreadText(text, sentLength))
      sentLength = text.length
    }
    if (remaining === 0 || !isRunning(world, request)) sink.end()
  }
  const flush = isolated(() => sink.destroy(), sendNew)
  sink.on('drain', flush).on('close', live.listen(flush))
  flush()
}

export function sendLog(response: ServerResponse, request: KubeletRequest, snapshot: World, live: LiveWorld): void {
  response.writeHead(200, HEADERS)
  response.flushHeaders()
  streamLog(response, request, snapshot, live)
}

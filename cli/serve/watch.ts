/**
 * Streams a watch over HTTP or WebSocket, in JSON or protobuf. With backpressure the watch pauses, and later catches up or expires.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/watch.go
 */

import type { ServerResponse } from 'node:http'
import type { Writable } from 'node:stream'
import type { WebSocket } from 'ws'
import type { Draft } from '../../engine/api/object.ts'
import {
  isConvertedByWebhook,
  nextConvertedEvents,
} from '../../engine/apiserver/admission/policies/conversion-webhook.ts'
import { PROTOBUF_TYPE } from '../../engine/apiserver/http/body.ts'
import type { HttpResponse } from '../../engine/apiserver/http/message.ts'
import { writeWatchFrame } from '../../engine/apiserver/http/protobuf.ts'
import { type TransformedEvent, transformWatchEvents } from '../../engine/apiserver/http/transform-watch.ts'
import type { Watch, WatchEvent, WatchStep } from '../../engine/apiserver/watch.ts'
import { watchContextOf } from '../../engine/cluster/api-endpoint.ts'
import { boundedWeakCache, type Cache } from '../../engine/std/cache.ts'
import { stringifyJson } from '../../engine/std/int64.ts'
import { describeColumn } from '../simulation/column-descriptions.ts'
import type { LiveWorld } from '../simulation/live-world.ts'
import type { OpenGate } from './client-faults/watch-gate.ts'
import { abortAfter, isolated } from './isolate.ts'
import { encodeHeaders } from './node-http.ts'
import { batched } from './watch-batches.ts'
import { convertedEvents, type Webhooks } from './webhooks.ts'
import { messageStream } from './websocket.ts'

type OpenedWatch = NonNullable<HttpResponse['watch']>

/** A stream uses protobuf only if its objects have a protobuf form. */
const isBinary = ({ form }: OpenedWatch): boolean => form.mediaType === PROTOBUF_TYPE && form.transform === undefined

function encodeEvent(opened: OpenedWatch, { type, object }: TransformedEvent): string {
  if (!isBinary(opened)) return `${stringifyJson({ type, object })}\n`
  return writeWatchFrame(type, object as Draft) ?? ''
}

type Frames = Cache<object, { readonly type: string; readonly bytes: Buffer }>

/** The encoded events of plain objects, which all watches share. */
const FRAMES: Readonly<Record<'json' | 'protobuf', Frames>> = { json: boundedWeakCache(), protobuf: boundedWeakCache() }

/** `event` is the API server's, and `represented` is its form in this watch. */
function frameOf(opened: OpenedWatch, event: WatchEvent, represented: TransformedEvent): Buffer {
  const frames = opened.form.transform ? undefined : FRAMES[isBinary(opened) ? 'protobuf' : 'json']
  const cached = frames?.get(event.object)
  if (cached?.type === event.type) return cached.bytes
  const bytes = Buffer.from(encodeEvent(opened, represented), isBinary(opened) ? 'latin1' : 'utf8')
  frames?.set(event.object, { type: event.type, bytes })
  return bytes
}

function framesOf(opened: OpenedWatch, watch: Watch, events: readonly WatchEvent[], now: number): readonly Buffer[] {
  const represented = transformWatchEvents(events, watch, opened.form, now, opened.include, describeColumn)
  return events.map((event, index) => frameOf(opened, event, represented[index]!))
}

const contentType = (opened: OpenedWatch): string =>
  isBinary(opened) ? `${PROTOBUF_TYPE};stream=watch` : 'application/json'

/** The polling interval that drives bookmarks and timeouts while nothing is written. */
const POLL_INTERVAL = 1000

export interface WatchSource {
  readonly gate?: OpenGate | undefined
  readonly live: LiveWorld
  readonly webhooks?: Webhooks
}

/** `write` sends a batch of events to `response`. */
function streamWatch(
  response: Writable,
  write: (frames: readonly Buffer[]) => void,
  opened: OpenedWatch,
  { live, webhooks, gate: openGate }: WatchSource,
): void {
  let watch: Watch = opened.watch
  let revision = -1
  // True while a conversion webhook is being called, or the client has yet to read what was sent.
  let isWaiting = false
  let sent = 0
  const gate = openGate?.(() => flushOrClose(true))

  // With `isDue`, the clock first catches up, and the watch is polled even if the store has not changed.
  function flush(isDue = false): void {
    if (isWaiting || response.writableEnded || response.destroyed) return
    if (!watch.sendsInitialEvents && gate?.isHeld()) return
    // A client sees a write before the simulated controllers react to it. Some wait only 40 ms for their own write.
    const current = isDue ? live.now() : live.latest()
    const world = gate && watch.sendsInitialEvents ? gate.initialWorld(current) : current
    if (!isDue && world.server.store.revision === revision) return
    revision = world.server.store.revision
    if (!webhooks || !isConvertedByWebhook(watch))
      return send(nextConvertedEvents(watch, world.server.store, watchContextOf(world)), world.now)
    isWaiting = true
    convertedEvents(webhooks, world, watch)
      .then((step) => send(step, world.now))
      .then(() => flush())
      .catch(closeAfter)
  }

  function send(step: WatchStep, now: number): void {
    const [next, events] = gate && !watch.sendsInitialEvents ? gate.filter(step) : step
    if (events.length > 0) write(framesOf(opened, watch, events, now))
    isWaiting = response.writableNeedDrain
    watch = next
    sent += events.length
    if (watch.ended) response.end()
  }

  const abort = () => response.destroy()
  const closeAfter = (error: unknown): void => abortAfter(error, abort)
  const flushOrClose = isolated(abort, flush)
  response.on('drain', () => {
    isWaiting = false
    flushOrClose(true)
  })
  const unsubscribe = live.listen(batched(flushOrClose, () => sent))
  const timer = setInterval(() => flushOrClose(true), POLL_INTERVAL)
  response.on('close', () => {
    unsubscribe()
    gate?.close()
    clearInterval(timer)
  })
  flushOrClose(true)
}

export function watchOverHttp(response: ServerResponse, answer: HttpResponse, source: WatchSource): void {
  const headers = { ...answer.headers, 'Content-Type': contentType(answer.watch!) }
  response.writeHead(answer.code, encodeHeaders(headers)).flushHeaders()
  streamWatch(response, (frames) => response.write(Buffer.concat(frames)), answer.watch!, source)
}

const LENGTH_PREFIX_BYTES = 4

/** Each event is one message, so a protobuf event needs no length. */
export function watchOverWebSocket(connection: WebSocket, opened: OpenedWatch, source: WatchSource): void {
  const messages = messageStream(connection, isBinary(opened) ? 'binary' : 'text')
  const write = (frames: readonly Buffer[]): void => {
    for (const frame of frames) messages.write(isBinary(opened) ? frame.subarray(LENGTH_PREFIX_BYTES) : frame)
  }
  streamWatch(messages, write, opened, source)
}

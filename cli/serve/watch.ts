/**
 * Streams a watch over HTTP, as JSON lines or protobuf frames. With backpressure the watch pauses, and later catches up
 * or expires.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/watch.go
 */

import type { ServerResponse } from 'node:http'
import type { Draft } from '../../engine/api/object.ts'
import { nextConvertedEvents } from '../../engine/apiserver/admission/policies/conversion-webhook.ts'
import { PROTOBUF_TYPE } from '../../engine/apiserver/http/body.ts'
import type { HttpResponse } from '../../engine/apiserver/http/message.ts'
import { writeWatchFrame } from '../../engine/apiserver/http/protobuf.ts'
import { type TransformedEvent, transformWatchEvents } from '../../engine/apiserver/http/transform-watch.ts'
import type { Watch } from '../../engine/apiserver/watch.ts'
import { watchContextOf } from '../../engine/cluster/api-endpoint.ts'
import { stringifyJson } from '../../engine/std/int64.ts'
import { describeColumn } from '../column-descriptions.ts'
import type { LiveWorld } from '../live-world.ts'

type OpenedWatch = NonNullable<HttpResponse['watch']>

/** A stream uses protobuf only if its objects have a protobuf form. */
const isBinary = ({ form }: OpenedWatch): boolean => form.mediaType === PROTOBUF_TYPE && form.transform === undefined

function encodeEvent(opened: OpenedWatch, { type, object }: TransformedEvent): string {
  if (!isBinary(opened)) return `${stringifyJson({ type, object })}\n`
  return writeWatchFrame(type, object as Draft) ?? ''
}

const contentType = (opened: OpenedWatch): string =>
  isBinary(opened) ? `${PROTOBUF_TYPE};stream=watch` : 'application/json'

/** The polling interval that drives bookmarks and timeouts while nothing is written. */
const POLL_INTERVAL = 1000

export function streamWatch(response: ServerResponse, answer: HttpResponse, live: LiveWorld): void {
  const opened = answer.watch!
  const encoding = isBinary(opened) ? 'latin1' : 'utf8'
  let watch: Watch = opened.watch
  let revision = -1
  let isWaiting = false

  function flush(isDue = false): void {
    const world = live.now()
    if (isWaiting || response.writableEnded || (!isDue && world.server.store.revision === revision)) return
    revision = world.server.store.revision
    const [next, events] = nextConvertedEvents(watch, world.server.store, watchContextOf(world))
    const represented = transformWatchEvents(events, watch, opened.form, world.now, opened.include, describeColumn)
    watch = next
    if (events.length > 0) {
      const text = represented.map((event) => encodeEvent(opened, event)).join('')
      isWaiting = !response.write(text, encoding)
    }
    if (watch.ended) response.end()
  }

  const { 'Content-Type': _type, ...headers } = answer.headers as Record<string, string | string[]>
  response.writeHead(answer.code, { ...headers, 'Content-Type': contentType(opened) })
  response.flushHeaders()
  response.on('drain', () => {
    isWaiting = false
    flush(true)
  })
  const unsubscribe = live.listen(() => flush())
  const timer = setInterval(() => flush(true), POLL_INTERVAL)
  response.on('close', () => {
    unsubscribe()
    clearInterval(timer)
  })
  flush(true)
}

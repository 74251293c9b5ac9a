/**
 * Finds out which Pods serve a request.
 * It learns that from the copy of the world in which the request was sent.
 */
import type { World } from '#engine/cluster/world.ts'
import type { FetchFailure } from '#engine/images/program.ts'
import type { PodRecord } from '#engine/node/kubelet/pod-record.ts'
import type { ServingObserver } from '#engine/node/node-context.ts'
import type { HttpResponse } from '#engine/std/http.ts'

/** A request that reached a Pod, with those that its program sent to other Pods before it answered. */
export interface ServedRequest {
  readonly record: PodRecord
  readonly port: number
  readonly response: HttpResponse | FetchFailure
  readonly calls: readonly ServedRequest[]
}

/** Runs `send` in a copy of the world, and returns its result with the requests that Pods served for it. */
export function trackServed<Result>(
  world: World,
  send: (copy: World) => Result,
): readonly [Result, readonly ServedRequest[]] {
  const served: ServedRequest[] = []
  let current = served
  const observeServing: ServingObserver = (record, port, deliver) => {
    const siblings = current
    const calls: ServedRequest[] = []
    current = calls
    const answer = deliver()
    current = siblings
    siblings.push({ record, port, response: answer.response, calls })
    return answer
  }
  return [send({ ...world, observeServing }), served]
}

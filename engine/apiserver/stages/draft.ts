/**
 * Caches decoding, defaulting and mutating admission for a body that is sent repeatedly, as a ReplicaSet does for its
 * Pods. An entry is valid for the same client and second, while the collections it read are unchanged.
 *
 * Upstream: none
 */

import type { Draft, KubeObject } from '../../api/object.ts'
import type { ServedKind } from '../../api/schema.ts'
import { isStatus } from '../../api/status.ts'
import { isAsSeen, type Seen, seeing } from '../../etcd/store.ts'
import { forgetful } from '../../std/remembered.ts'
import { timestamp } from '../../std/time.ts'
import type { Stage } from '../exchange.ts'
import type { Request } from '../request.ts'

interface Drafted {
  readonly served: ServedKind
  readonly request: Request
  readonly time: string
  readonly seen: Seen
  readonly object: KubeObject | undefined
}

const known = forgetful<object, Drafted>()

type WithMetadata = Draft & { readonly metadata?: { readonly generateName?: string } }

const isForMany = ({ trusted, body }: Request): boolean =>
  trusted === true && (body as WithMetadata | undefined)?.metadata?.generateName !== undefined

const isAlike = (one: Request, other: Request): boolean =>
  one.user === other.user &&
  one.userAgent === other.userAgent &&
  one.namespace === other.namespace &&
  one.options === other.options

export const oncePerBody =
  (make: Stage): Stage =>
  (exchange, server, at) => {
    const { request, served, store } = exchange
    if (server.isGuarded || !isForMany(request)) return make(exchange, server, at)
    const time = timestamp(at.now)
    const last = known.get(request.body!)
    const isSame = last?.time === time && last.served === served && isAlike(last.request, request)
    if (isSame && isAsSeen(store, last.seen)) return { ...exchange, object: last.object }
    const [made, seen] = seeing(() => make(exchange, server, at))
    if (!isStatus(made) && !made.refused) known.set(request.body!, { served, request, time, seen, object: made.object })
    return made
  }

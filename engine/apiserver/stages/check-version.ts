/**
 * Optimistic concurrency control: an update with a stale resourceVersion conflicts. Most kinds also allow unconditional
 * updates.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go (Update)
 */

import type { Status } from '../../api/status.ts'
import { invalid as invalidField } from '../../api/validate/problems.ts'
import { type Exchange, objectOf, type Stage } from '../exchange.ts'
import { otherUid } from '../other-uid.ts'
import { conflict, invalid, MODIFIED, unforeseen } from '../refusals.ts'
import { withMetadata } from '../with-metadata.ts'

const VERSION = /^\d+$/

const malformed = (version: string): string => `strconv.ParseUint: parsing "${version}": invalid syntax`

/** Upstream names the resource here, not the kind. */
const mustBeSaid = ({ resource, request }: Exchange): Status =>
  invalid({ group: resource.group, kind: resource.plural }, request.name ?? '', [
    invalidField('metadata.resourceVersion', 0, 'must be specified for an update'),
  ])

/** The uid in a PUT is a precondition, even if the object does not exist. */
export const checkUid: Stage = (exchange) => {
  const { old, request } = exchange
  const { uid } = objectOf(exchange).metadata
  const stored = old?.metadata.uid ?? (request.trusted ? uid : '')
  return uid && uid !== stored ? otherUid(exchange, uid, stored) : exchange
}

export const checkVersion: Stage = (exchange) => {
  const { resource, request } = exchange
  const object = objectOf(exchange)
  const current = exchange.old!.metadata.resourceVersion
  const sent = object.metadata.resourceVersion
  if (sent === current) return exchange
  if (!sent || sent === '0') {
    if (resource.strategy.needsResourceVersion) return mustBeSaid(exchange)
    return { ...exchange, object: withMetadata(object, { resourceVersion: current }) }
  }
  return VERSION.test(sent) ? conflict(resource, request.name ?? '', MODIFIED) : unforeseen(malformed(sent))
}

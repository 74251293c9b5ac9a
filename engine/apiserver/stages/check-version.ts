/**
 * Optimistic concurrency control: an update with a stale resourceVersion conflicts. Most kinds also allow unconditional updates.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go (Update)
 */

import type { Status } from '../../api/status.ts'
import { invalid as invalidField } from '../../api/validate/field-errors.ts'
import { objectOf, type RequestContext, type Stage } from '../request-context.ts'
import { conflict, invalid, MODIFIED, unknownError } from '../status-errors.ts'
import { uidPreconditionError } from '../uid-precondition.ts'
import { withMetadata } from '../with-metadata.ts'

const VERSION = /^\d+$/

const malformed = (version: string): string => `strconv.ParseUint: parsing "${version}": invalid syntax`

/** Upstream names the resource here, not the kind. */
const resourceVersionRequired = ({ resource, request }: RequestContext): Status =>
  invalid({ group: resource.group, kind: resource.plural }, request.name ?? '', [
    invalidField('metadata.resourceVersion', 0, 'must be specified for an update'),
  ])

/** The uid in a PUT is a precondition, even if the object does not exist. */
export const checkUid: Stage = (ctx) => {
  const { old, request } = ctx
  const { uid } = objectOf(ctx).metadata
  const stored = old?.metadata.uid ?? (request.trusted ? uid : '')
  return uid && uid !== stored ? uidPreconditionError(ctx, uid, stored) : ctx
}

export const checkVersion: Stage = (ctx) => {
  const { resource, request } = ctx
  const object = objectOf(ctx)
  const current = ctx.old!.metadata.resourceVersion
  const sent = object.metadata.resourceVersion
  if (sent === current) return ctx
  if (!sent || sent === '0') {
    if (resource.strategy.needsResourceVersion) return resourceVersionRequired(ctx)
    return { ...ctx, object: withMetadata(object, { resourceVersion: current }) }
  }
  return VERSION.test(sent) ? conflict(resource, request.name ?? '', MODIFIED) : unknownError(malformed(sent))
}

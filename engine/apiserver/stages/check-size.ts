/**
 * Rejects an object that is larger than etcd accepts in one request.
 *
 * Upstream: go.etcd.io/etcd (the request limits of the server and the client)
 * Left out: the exact size of an encoded object. Its JSON length stands for it.
 */
import { stringifyJson } from '../../std/int64.ts'
import { isDryRun, objectOf, type Stage } from '../request-context.ts'
import { unknownError } from '../status-errors.ts'

const SERVER_LIMIT = 1.5 * 1024 * 1024
const CLIENT_LIMIT = 2 * 1024 * 1024

/** Validation keeps these below the limit, although their JSON can exceed it. */
const LIMITED_BY_VALIDATION = ['configmaps', 'secrets']

export const checkSize: Stage = (ctx) => {
  const isSmall = (ctx.request.text?.length ?? SERVER_LIMIT) < SERVER_LIMIT / 2
  if (isSmall || isDryRun(ctx) || LIMITED_BY_VALIDATION.includes(ctx.resource.name)) return ctx
  const object = objectOf(ctx)
  // The API server drops managedFields before it gives up on a large object.
  const size = stringifyJson({ ...object, metadata: { ...object.metadata, managedFields: [] } }).length
  if (size <= SERVER_LIMIT) return ctx
  return unknownError(
    size > CLIENT_LIMIT
      ? `rpc error: code = ResourceExhausted desc = trying to send message larger than max (${size} vs. ${CLIENT_LIMIT})`
      : 'etcdserver: request is too large',
  )
}

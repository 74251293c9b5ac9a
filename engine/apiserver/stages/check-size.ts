/**
 * Rejects an object that is larger than etcd accepts in one request.
 *
 * Upstream: go.etcd.io/etcd (the request limits of the server and the client)
 * Left out: the exact size of an encoded object. Its JSON length stands for it, except in the data of ConfigMaps and Secrets.
 */
import type { KubeObject } from '../../api/object.ts'
import type { ConfigMap } from '../../api/types.generated.ts'
import { base64Length } from '../../std/base64.ts'
import { byteLength } from '../../std/byte-length.ts'
import { stringifyJson } from '../../std/int64.ts'
import { isDryRun, objectOf, type Stage } from '../request-context.ts'
import { unknownError } from '../status-errors.ts'

const SERVER_LIMIT = 1.5 * 1024 * 1024
const CLIENT_LIMIT = 2 * 1024 * 1024

/** The tags and lengths of one entry of a protobuf map. */
const ENTRY_OVERHEAD = 6

const mapSize = (map: Readonly<Record<string, string>> | undefined, size: (value: string) => number): number =>
  Object.entries(map ?? {}).reduce((sum, [key, value]) => sum + key.length + size(value) + ENTRY_OVERHEAD, 0)

/** The API server drops managedFields before it gives up on a large object. */
const jsonSize = (object: KubeObject): number =>
  stringifyJson({ ...object, metadata: { ...object.metadata, managedFields: [] } }).length

/** Escapes and base64 make data much longer in JSON than it is in etcd. */
function storedSize(object: KubeObject, resource: string): number {
  if (resource !== 'configmaps' && resource !== 'secrets') return jsonSize(object)
  const { data, binaryData, ...rest } = object as KubeObject & Pick<ConfigMap, 'data' | 'binaryData'>
  const dataSize = mapSize(data, resource === 'secrets' ? base64Length : byteLength)
  return jsonSize(rest) + dataSize + mapSize(binaryData, base64Length)
}

export const checkSize: Stage = (ctx) => {
  const isSmall = (ctx.request.text?.length ?? SERVER_LIMIT) < SERVER_LIMIT / 2
  if (isSmall || isDryRun(ctx)) return ctx
  const size = storedSize(objectOf(ctx), ctx.resource.name)
  if (size <= SERVER_LIMIT) return ctx
  return unknownError(
    size > CLIENT_LIMIT
      ? `rpc error: code = ResourceExhausted desc = trying to send message larger than max (${size} vs. ${CLIENT_LIMIT})`
      : 'etcdserver: request is too large',
  )
}

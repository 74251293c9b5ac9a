/**
 * Prepares an object for validation. It assigns system metadata on create, preserves it on update, and calls the
 * strategy's PrepareForCreate or PrepareForUpdate.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/registry/rest/{create,update}.go
 */

import { type KubeObject, keyFor } from '../../api/object.ts'
import { isStatus } from '../../api/status.ts'
import { nextVersion } from '../../etcd/store.ts'
import { randomUid } from '../../std/draw.ts'
import { timestamp } from '../../std/time.ts'
import { type Exchange, isDryRun, objectOf, type Stage } from '../exchange.ts'
import { spelledOut } from '../in-few-words.ts'
import { kindContext } from '../kind-context.ts'
import { type ApiServer, type AtServer, identityOf } from '../server.ts'
import { withMetadata } from '../with-metadata.ts'
import { nameFor } from './place.ts'

type Metadata = KubeObject['metadata'] & { readonly selfLink?: string }

function withoutSystemFields(metadata: Metadata): Metadata {
  const said = metadata.deletionTimestamp ?? metadata.deletionGracePeriodSeconds ?? metadata.selfLink
  if (said === undefined) return metadata
  const { deletionTimestamp, deletionGracePeriodSeconds, selfLink, ...rest } = metadata
  return rest
}

/** Adds placeholders for the per-object identity fields. */
const unidentified = (metadata: Metadata, isCounted: boolean): Metadata => ({
  ...withoutSystemFields(metadata),
  name: metadata.name,
  uid: '',
  resourceVersion: metadata.resourceVersion ?? '',
  creationTimestamp: '',
  ...(isCounted && { generation: 1 }),
})

/** The steps that do not depend on the object's identity, so their result can be cached per body. */
export const prepareCreate: Stage = (exchange, _server, { now }) => {
  const { prepareCreate: prepare, bumpsGeneration } = exchange.resource.strategy
  const given = objectOf(exchange)
  const object = { ...given, metadata: unidentified(given.metadata, bumpsGeneration !== undefined) }
  const prepared = prepare?.(object, { now, user: exchange.request.user }) ?? object
  return isStatus(prepared) ? prepared : { ...exchange, object: prepared }
}

function uidFor(exchange: Exchange, name: string, server: ApiServer, { now, draw }: AtServer): string {
  const { namespace, generateName = '' } = objectOf(exchange).metadata
  const purpose = identityOf(server, exchange.resource.name, { namespace, name, generateName })
  return isDryRun(exchange) ? randomUid(draw, ...purpose, now) : randomUid(draw, ...purpose)
}

/** Runs after mutating admission, so those plugins do not see the generated name. */
export const identify: Stage = (exchange, server, at) => {
  const { request, store, resource } = exchange
  const given = objectOf(exchange)
  const name = nameFor(exchange, server, at)
  const uid = uidFor(exchange, name, server, at)
  const resourceVersion = request.trusted ? nextVersion(store) : given.metadata.resourceVersion
  const metadata = { ...given.metadata, name, uid, resourceVersion, creationTimestamp: timestamp(at.now) }
  const key = keyFor(metadata.namespace, name)
  const object = { ...given, metadata }
  const begun = resource.strategy.beginCreate?.(object, kindContext(exchange, at)) ?? object
  if (isStatus(begun)) return begun
  return { ...exchange, key, object: request.trusted ? begun : spelledOut(begun) }
}

const isSameIdentity = (now: Metadata, before: Metadata): boolean =>
  now.uid === before.uid &&
  now.generation === before.generation &&
  now.creationTimestamp === before.creationTimestamp &&
  now.deletionTimestamp === before.deletionTimestamp &&
  now.deletionGracePeriodSeconds === before.deletionGracePeriodSeconds &&
  now.selfLink === undefined

/** Preserves immutable system metadata. selfLink is dropped on storage. */
function withOldIdentity(exchange: Exchange, old: KubeObject): KubeObject {
  const object = objectOf(exchange)
  const { metadata: now } = object
  const { metadata: before } = old
  if (isSameIdentity(now, before)) return object
  const { selfLink, ...sent } = now as Metadata
  return withMetadata(isDryRun(exchange) ? object : { ...object, metadata: sent }, {
    generation: before.generation,
    uid: sent.uid || before.uid,
    creationTimestamp: before.creationTimestamp,
    ...(before.deletionTimestamp && { deletionTimestamp: before.deletionTimestamp }),
    deletionGracePeriodSeconds: sent.deletionGracePeriodSeconds ?? before.deletionGracePeriodSeconds,
  })
}

/** Status updates never increment the generation. */
function withGeneration({ resource, request }: Exchange, object: KubeObject, old: KubeObject): KubeObject {
  const { bumpsGeneration } = resource.strategy
  if (object === old || request.subresource === 'status' || !bumpsGeneration?.(object as never, old as never))
    return object
  return { ...object, metadata: { ...object.metadata, generation: (old.metadata.generation ?? 0) + 1 } }
}

export const prepareUpdate: Stage = (exchange, _server, at) => {
  const old = exchange.old!
  const { strategy } = exchange.resource
  const object = withOldIdentity(exchange, old)
  const prepared = strategy.prepareUpdate
    ? strategy.prepareUpdate(
        object as never,
        old as never,
        exchange.request.subresource ?? '',
        kindContext(exchange, at),
      )
    : object
  return isStatus(prepared) ? prepared : { ...exchange, object: withGeneration(exchange, prepared, old) }
}

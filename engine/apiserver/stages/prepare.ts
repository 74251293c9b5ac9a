/**
 * Completes the object before it is looked at closely: on creation it gets its identity, on update it keeps what nobody may change; the
 * kind's strategy drops what this door may not say and gives what the server gives.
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

/** What a creator says about these is forgotten. */
function withoutSystemFields(metadata: Metadata): Metadata {
  const said = metadata.deletionTimestamp ?? metadata.deletionGracePeriodSeconds ?? metadata.selfLink
  if (said === undefined) return metadata
  const { deletionTimestamp, deletionGracePeriodSeconds, selfLink, ...rest } = metadata
  return rest
}

/** With room for an identity, which is each object's own. */
const unidentified = (metadata: Metadata, isCounted: boolean): Metadata => ({
  ...withoutSystemFields(metadata),
  name: metadata.name,
  uid: '',
  resourceVersion: metadata.resourceVersion ?? '',
  creationTimestamp: '',
  ...(isCounted && { generation: 1 }),
})

/** What does not depend on who the object is, and so is the same for all that are made of one body. */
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

/** After admission: plugins see objects without their generated name. */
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

/** What an update never changes, whatever it says. A link to the object itself is lost when it is stored. */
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

/** What was observed is no wish: through `status` nothing is counted. */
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

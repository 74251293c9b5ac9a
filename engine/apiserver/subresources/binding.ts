/**
 * The pods/binding subresource, which assigns a Pod to a node exactly once.
 *
 * Upstream: pkg/registry/core/pod/storage/storage.go (BindingREST)
 */
import type { KubeObject } from '../../api/object.ts'
import type { Problem } from '../../api/problem.ts'
import { failure, type Status } from '../../api/status.ts'
import type { Pod } from '../../api/types.generated.ts'
import { notSupported, required } from '../../api/validate/problems.ts'
import { put } from '../../etcd/store.ts'
import { timestamp } from '../../std/time.ts'
import { type Binding, BOUND, bound, obstacle } from '../bound-pod.ts'
import { type Exchange, isDryRun, type Stage } from '../exchange.ts'
import { asStored } from '../in-few-words.ts'
import { indexRules } from '../indexes.ts'
import { otherUid } from '../other-uid.ts'
import { badRequest, conflict } from '../refusals.ts'
import { admit } from '../stages/admit.ts'
import { authorize } from '../stages/authorize.ts'
import { lookUp, mustExist } from '../stages/find.ts'
import { understand } from '../stages/understand.ts'
import { withOwnersSpelledOut } from '../versions.ts'
import type { Door } from './door.ts'
import { guardDoor } from './guard-door.ts'
import { bodyOf, expecting, ownBody, readAs } from './read-body.ts'

export const checkTarget: Stage = (exchange) => {
  const { metadata, target = {} } = bodyOf<Binding>(exchange)
  if (metadata?.name && metadata.name !== exchange.request.name)
    return badRequest('name in URL does not match name in Binding object')
  if (target.kind && target.kind !== 'Node')
    return unnamed(notSupported('target.kind', target.kind, ['Node', '<empty>']))
  return target.name ? exchange : unnamed(required('target.name'))
}

/** Upstream returns target errors as a plain 500 without the object's name. */
const unnamed = ({ field, message }: Problem): Status => failure(500, '', `${field}: ${message}`)

const refused = ({ request }: Exchange, why: string): Status =>
  conflict({ group: '', plural: 'pods/binding' }, request.name ?? '', why)

export const bind: Stage = (exchange, _server, at) => {
  const pod = exchange.old as Pod
  const { uid } = bodyOf<Binding>(exchange).metadata ?? {}
  if (uid && uid !== pod.metadata.uid) return otherUid(exchange, uid, pod.metadata.uid!)
  const why = obstacle(pod)
  if (why) return refused(exchange, why)
  if (isDryRun(exchange)) return { ...exchange, response: BOUND }
  const object = bound(
    withOwnersSpelledOut(exchange.served, pod),
    bodyOf<Binding>(exchange),
    exchange.store,
    timestamp(at.now),
  )
  const [store] = put(exchange.store, indexRules, 'pods', exchange.key!, asStored(exchange, object as KubeObject))
  return { ...exchange, store, response: BOUND }
}

export const AS_BINDING = expecting('', 'v1', 'Binding')

export const binding: Door = {
  resources: ['pods'],
  subresource: 'binding',
  plans: {
    create: [
      authorize,
      understand,
      readAs(AS_BINDING),
      guardDoor,
      checkTarget,
      ownBody(AS_BINDING),
      lookUp,
      admit,
      mustExist,
      bind,
    ],
  },
}

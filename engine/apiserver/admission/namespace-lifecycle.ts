/**
 * The NamespaceLifecycle plugin rejects new objects in missing or terminating namespaces and protects the system
 * namespaces from deletion.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/admission/plugin/namespace/lifecycle
 */
import type { KubeObject } from '../../api/object.ts'
import { failure, type Status } from '../../api/status.ts'
import { getObject, type Store } from '../../etcd/store.ts'
import type { Exchange } from '../exchange.ts'
import { calledBefore, forbidden, notFound } from '../refusals.ts'
import type { Admission } from './admission.ts'

const IMMORTAL = ['default', 'kube-system', 'kube-public']

const NAMESPACES = { group: '', plural: 'namespaces' }

type Namespace = KubeObject & { readonly status?: { readonly phase?: string } }

/** Access reviews are not stored, so they are allowed in any namespace. */
const QUESTIONS = ['localsubjectaccessreviews.authorization.k8s.io']

function terminating({ resource, object, request }: Exchange, namespace: string): Status {
  const name = request.name || (object?.metadata ? calledBefore(object) : 'Unknown')
  const why = `unable to create new content in namespace ${namespace} because it is being terminated`
  const refused = forbidden(resource, name, why)
  const message = `namespace ${namespace} is being terminated`
  const cause = { reason: 'NamespaceTerminating', message, field: 'metadata.namespace' }
  return failure(403, 'Forbidden', refused.message!, { ...refused.details, causes: [cause] })
}

const guardDeletion = (exchange: Exchange): Exchange | Status =>
  IMMORTAL.includes(exchange.request.name ?? '')
    ? forbidden(exchange.resource, exchange.request.name!, 'this namespace may not be deleted')
    : exchange

const isEnding = (namespace: Namespace): boolean => namespace.status?.phase === 'Terminating'

/** Whether the namespace exists and is not terminating. */
export function isOpen(store: Store, name: string): boolean {
  const namespace = getObject(store, 'namespaces', name)
  return namespace !== undefined && !isEnding(namespace)
}

export const guard = (exchange: Exchange): Exchange | Status => {
  const { request, resource, store } = exchange
  if (resource.name === 'namespaces') return request.verb === 'delete' ? guardDeletion(exchange) : exchange
  const { namespace } = request
  if (!namespace || request.verb === 'delete' || QUESTIONS.includes(resource.name)) return exchange
  const found = getObject(store, 'namespaces', namespace)
  if (!found) return notFound(NAMESPACES, namespace)
  if (exchange.old || !isEnding(found)) return exchange
  return terminating(exchange, namespace)
}

export const namespaceLifecycle: Admission = {
  name: 'NamespaceLifecycle',
  operations: ['create', 'update', 'delete'],
  mutate: guard,
}

/**
 * Runs the authorizer for a request and builds the Forbidden error.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/endpoints/filters/authorization.go
 */
import type { Status } from '../../api/status.ts'
import { failure } from '../../api/status.ts'
import type { Exchange, Stage } from '../exchange.ts'
import { missingRoles } from '../missing-roles.ts'
import { objectionTo } from '../permission.ts'
import type { Attributes } from '../rbac.ts'
import { qualifiedResource } from '../refusals.ts'
import type { Request } from '../request.ts'

const NAMED = /^metadata\.name==?([^,=]+)$/

/** A list with a metadata.name field selector is authorized for that name. */
const nameAsked = ({ name, options }: Request): string =>
  name ?? (options?.fieldSelector && NAMED.exec(options.fieldSelector)?.[1]) ?? ''

export const attributesOf = ({ request, resource }: Exchange): Attributes => ({
  user: request.user,
  verb: request.verb,
  group: resource.group,
  resource: resource.plural,
  subresource: request.subresource ?? '',
  namespace: (resource.name === 'namespaces' ? request.name : request.namespace) ?? '',
  name: nameAsked(request),
  ...(request.options?.fieldSelector && { fieldSelector: request.options.fieldSelector }),
})

const scopeText = (namespace: string): string =>
  namespace ? ` in the namespace "${namespace}"` : ' at the cluster scope'

/** `pods is forbidden: User "alice" cannot list resource "pods" in API group "" in the namespace "sandbox"` */
export function refusal(asked: Attributes, reason = ''): Status {
  const { user, verb, group, resource, subresource, namespace, name } = asked
  const full = subresource ? `${resource}/${subresource}` : resource
  const subject = qualifiedResource({ group, plural: resource }) + (name ? ` "${name}"` : '')
  const what = `User "${user.name}" cannot ${verb} resource "${full}" in API group "${group}"${scopeText(namespace)}`
  return failure(403, 'Forbidden', `${subject} is forbidden: ${what}${reason && `: ${reason}`}`, {
    ...(name && { name }),
    ...(group && { group }),
    kind: resource,
  })
}

export const judge: Stage = (exchange, server) => {
  const asked = attributesOf(exchange)
  const objection = objectionTo(server.store, asked)
  return objection === undefined ? exchange : refusal(asked, objection || missingRoles(server.store, asked))
}

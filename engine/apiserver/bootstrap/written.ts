/**
 * The objects that a control plane makes in its first seconds and that none of its parts looks at again: nobody works them out until
 * somebody asks for one of their kind. Then the requests that made them happen, at their own time and under their own revisions, as if
 * they had happened before everything else.
 */
import type { ResourceName } from '../../api/object.ts'
import { isFailure } from '../../api/status.ts'
import { dispatch } from '../dispatch.ts'
import { CLUSTER_ROLE_BINDINGS, CLUSTER_ROLES, ROLE_BINDINGS, ROLES } from '../rbac.ts'
import type { User } from '../request.ts'
import type { ApiServer, AtServer } from '../server.ts'
import { type FirstRequest, firstRequests } from './first-requests.ts'

const API_SERVER: User = { name: 'system:apiserver', groups: ['system:masters'] }

/** Rules mean nothing without those whom they bind. */
const POLICY: readonly ResourceName[] = [CLUSTER_ROLES, CLUSTER_ROLE_BINDINGS, ROLES, ROLE_BINDINGS]

const togetherWith = (resource: ResourceName): readonly ResourceName[] =>
  POLICY.includes(resource) ? POLICY : [resource]

const TRUSTED = { trusted: true } as const

/** Of Events the cluster's own parts say a few words only, which are not enough here. */
const isBrief = ({ resource }: FirstRequest): boolean => resource === 'events'

/** The server after a request under a revision that was kept for it. */
function afterOne(server: ApiServer, first: FirstRequest, revision: number, at: AtServer): ApiServer {
  const before = { ...server, store: { ...server.store, revision: revision - 1 } }
  const [after, { body }] = dispatch(before, { ...first, user: API_SERVER, ...(isBrief(first) ? {} : TRUSTED) }, at)
  if (isFailure(body)) throw new Error(`the control plane could not start: ${body.message}`)
  return after
}

/** The server with the first objects of a kind, and of what belongs to it. Nobody had a say in anything then. */
export function withFirstObjects(server: ApiServer, resource: ResourceName, { draw }: AtServer): ApiServer {
  const { isGuarded, ...unguarded } = server
  const { store, bootstrap } = server
  const kinds = togetherWith(resource)
  const at = { now: bootstrap!.at, draw }
  let next: ApiServer = {
    ...unguarded,
    bootstrap: { ...bootstrap!, written: [...bootstrap!.written, ...kinds].sort() },
  }
  for (const [index, first] of firstRequests(at).entries())
    if (kinds.includes(first.resource)) next = afterOne(next, first, index + 1, at)
  const { revision, history } = store
  return { ...next, ...(isGuarded && { isGuarded }), store: { ...next.store, revision, history } }
}

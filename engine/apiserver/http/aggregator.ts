/**
 * The aggregation layer: finds the APIService for a path and fetches discovery from extension API servers.
 *
 * Upstream: staging/src/k8s.io/kube-aggregator/pkg/apiserver
 * Left out: OpenAPI aggregation.
 */
import type { ServedKind } from '../../api/schema.ts'
import type { APIService } from '../../api/types.generated.ts'
import { getObject, listObjects, type Store } from '../../etcd/store.ts'
import { isUnavailable } from '../../kinds/apiregistration/availability.ts'
import type { User } from '../request.ts'
import type { ServerContext } from '../server.ts'

const API_SERVICES = 'apiservices.apiregistration.k8s.io'

/** The remote APIService for a path under `/apis/GROUP/VERSION`. */
export function remoteApiServiceFor(store: Store, path: string): APIService | undefined {
  const [, root, group, version] = path.split('/')
  if (root !== 'apis' || !version) return undefined
  const api = getObject(store, API_SERVICES, `${version}.${group}`) as APIService | undefined
  return api?.spec?.service ? api : undefined
}

/** The identity used for discovery requests. */
const AGGREGATOR: User = { name: 'system:kube-aggregator', groups: ['system:masters'] }

interface ApiResource {
  readonly name: string
  readonly singularName?: string
  readonly namespaced: boolean
  readonly kind: string
  readonly verbs: readonly string[]
  readonly shortNames?: readonly string[]
}

function kindsOf(api: APIService, env: ServerContext): readonly ServedKind[] {
  const { group = '', version = '' } = api.spec!
  const http = { method: 'GET', path: `/apis/${group}/${version}`, headers: {}, body: '' }
  const { code, body } = env.serveEndpoint!({ api, user: AGGREGATOR, http })
  const resources =
    code === 200 && typeof body === 'object' ? (body.resources as readonly ApiResource[] | undefined) : []
  // A name with a slash, such as `pods/http_requests`, is a subresource.
  const topLevel = (resources ?? []).filter(({ name }) => !name.includes('/'))
  return topLevel.map(({ name, singularName = '', ...listed }) => ({
    ...listed,
    group,
    version,
    plural: name,
    singular: singularName,
    type: 'ObjectMeta',
  }))
}

const remoteApiServices = (store: Store): readonly APIService[] =>
  (listObjects(store, API_SERVICES) as readonly unknown[] as readonly APIService[]).filter(({ spec }) => spec?.service)

/** Kinds of aggregated APIs, without schemas. */
export const aggregatedKinds = (store: Store, env: ServerContext): readonly ServedKind[] =>
  env.serveEndpoint ? remoteApiServices(store).flatMap((api) => kindsOf(api, env)) : []

type GroupVersion = Pick<ServedKind, 'group' | 'version'>

const groupVersionOf = ({ spec }: APIService): GroupVersion => ({
  group: spec!.group ?? '',
  version: spec!.version ?? '',
})

/** Groups and versions are listed even while their server is unavailable. */
export const aggregatedGroups = (store: Store): readonly GroupVersion[] => remoteApiServices(store).map(groupVersionOf)

/** Aggregated discovery marks these versions as stale. */
export const unavailableGroups = (store: Store): readonly GroupVersion[] =>
  remoteApiServices(store).filter(isUnavailable).map(groupVersionOf)

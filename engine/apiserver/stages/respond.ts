/**
 * Stages that build the response.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/response.go
 */
import type { KubeObject, ResourceName } from '../../api/object.ts'
import type { Status } from '../../api/status.ts'
import { isDryRun, objectOf, type RequestContext, type Stage } from '../request-context.ts'
import { withMetadata } from '../with-metadata.ts'

export const respondCreated: Stage = (ctx) => ({ ...ctx, response: { code: 201, body: objectOf(ctx) } })

export const respondWithObject: Stage = (ctx) => ({
  ...ctx,
  response: { code: 200, body: ctx.object ?? ctx.old! },
})

/** Resources whose delete returns the object instead of a success Status. */
const RETURN_DELETED_OBJECT: ReadonlySet<ResourceName> = new Set([
  'pods',
  'services',
  'serviceaccounts',
  'resourcequotas',
  'podtemplates',
  'persistentvolumes',
  'persistentvolumeclaims',
  'deviceclasses.resource.k8s.io',
  'resourceclaims.resource.k8s.io',
  'resourceclaimtemplates.resource.k8s.io',
  'resourceslices.resource.k8s.io',
  'servicecidrs.networking.k8s.io',
  'csidrivers.storage.k8s.io',
  'csinodes.storage.k8s.io',
  'storageclasses.storage.k8s.io',
  'volumeattachments.storage.k8s.io',
  'volumeattributesclasses.storage.k8s.io',
])

function successStatus({ resource, old }: RequestContext): Status {
  const { name, uid } = old!.metadata
  const details = { name, ...(resource.group && { group: resource.group }), kind: resource.plural, uid }
  return { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', details }
}

/** A deleted object carries the resourceVersion of its deletion. */
const asDeleted = (ctx: RequestContext): KubeObject =>
  isDryRun(ctx) ? ctx.old! : withMetadata(ctx.old!, { resourceVersion: String(ctx.store.revision) })

export const respondDeleted: Stage = (ctx) => {
  const { object, resource } = ctx
  const body = object ?? (RETURN_DELETED_OBJECT.has(resource.name) ? asDeleted(ctx) : successStatus(ctx))
  return { ...ctx, response: { code: 200, body } }
}

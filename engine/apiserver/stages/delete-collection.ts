/**
 * deletecollection: deletes each listed object in turn and responds with the list.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go (DeleteCollection)
 */
import { type KubeObject, keyOf } from '../../api/object.ts'
import { isStatus } from '../../api/status.ts'
import type { ObjectList } from '../request.ts'
import type { RequestContext, Stage } from '../request-context.ts'
import type { ApiServer, ServerContext } from '../server.ts'
import { admit } from './admit.ts'
import { checkPreconditions, deleteObject } from './delete.ts'

const DELETE_STAGES: readonly Stage[] = [checkPreconditions, admit, deleteObject]

function deleteItem(ctx: RequestContext, object: KubeObject, server: ApiServer, env: ServerContext): ReturnType<Stage> {
  let itemCtx: RequestContext = { ...ctx, key: keyOf(object), old: object, object: undefined }
  for (const stage of DELETE_STAGES) {
    const next = stage(itemCtx, server, env)
    if (isStatus(next)) return next
    if (next.rejection) return next.rejection
    itemCtx = next
  }
  return { ...ctx, store: itemCtx.store }
}

export const deleteCollection: Stage = (ctx, server, env) => {
  let current = ctx
  for (const object of (ctx.response!.body as ObjectList).items) {
    const next = deleteItem(current, object, server, env)
    if (isStatus(next)) return next
    current = next
  }
  return current
}

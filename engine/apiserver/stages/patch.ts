/**
 * Applies a JSON, merge or strategic merge patch. The result is then decoded and validated like the body of a PUT.
 *
 * Upstream: staging/src/k8s.io/apiserver/pkg/endpoints/handlers/patch.go
 */

import type { Operation } from '../../api/json-patch.ts'
import { jsonPatch } from '../../api/json-patch.ts'
import { mergePatch } from '../../api/merge-patch.ts'
import type { Draft } from '../../api/object.ts'
import { PATCH_OPERATIONS } from '../../api/patch-limits.ts'
import { failure, type Status } from '../../api/status.ts'
import { isPatchError, strategicMerge } from '../../api/strategic-merge.ts'
import { invalid as invalidField } from '../../api/validate/field-errors.ts'
import type { PatchType } from '../request.ts'
import type { RequestContext, Stage } from '../request-context.ts'
import { conflict, invalid, MODIFIED, notFound, rejected } from '../status-errors.ts'

type Patched = { readonly draft: Draft } | Status

const tooManyOperations = (count: number): Status =>
  failure(
    413,
    'RequestEntityTooLarge',
    `Request entity too large: The allowed maximum operations in a JSON patch is ${PATCH_OPERATIONS.max}, got ${count}`,
  )

const PATCHES: Readonly<Record<Exclude<PatchType, 'apply'>, (original: Draft, ctx: RequestContext) => Patched>> = {
  json: (original, { request }) => {
    const operations = request.body as readonly Operation[]
    if (operations.length > PATCH_OPERATIONS.max) return tooManyOperations(operations.length)
    const patched = jsonPatch(original, operations)
    return patched === undefined ? rejected() : { draft: patched as Draft }
  },
  merge: (original, { request }) => ({ draft: mergePatch(original, request.body) as Draft }),
  strategic: (original, { request, served }) => {
    const patched = strategicMerge(original, request.body as Draft, served.type)
    if (!isPatchError(patched)) return { draft: patched }
    return failure(patched.code, patched.code === 400 ? 'BadRequest' : '', patched.patchError)
  },
}

/**
 * Built-in components put the uid in a patch so that it fails on a re-created object of the same name. Their requests
 * skip validation, which rejects such a patch from any other client.
 */
function changedUidError({ resource, old }: RequestContext, { metadata }: Draft): Status | undefined {
  const { uid } = metadata as { readonly uid?: string }
  if (!uid || uid === old!.metadata.uid) return undefined
  return invalid(resource.errorKind, old!.metadata.name, [invalidField('metadata.uid', uid, 'field is immutable')])
}

export const patch: Stage = (ctx) => {
  const { request, resource, old } = ctx
  if (!old) return notFound(resource, request.name ?? '')
  if (request.patchError) return request.patchError
  if (request.precomputedStatus) return conflict(resource, request.name!, MODIFIED)
  const patchType = request.patchType as Exclude<PatchType, 'apply'>
  const patched = PATCHES[patchType](old, ctx)
  if (!('draft' in patched)) return patched
  return (request.trusted && changedUidError(ctx, patched.draft)) || { ...ctx, body: patched.draft }
}

/**
 * Turns the body of a trusted request into an object without type checking. A trusted request comes from a built-in
 * component, whose objects are valid by construction.
 */

import { normalize } from '../../api/normalize.ts'
import type { Draft, KubeObject } from '../../api/object.ts'
import { optimizationsEnabled } from '../../std/cache.ts'
import type { Stage } from '../request-context.ts'
import { apiVersionOf } from '../resources.ts'
import { storedObject } from './find.ts'

/** Fills in the kind and zero values. A PUT is decoded before lookup, so the stored object is fetched here. */
export const decodeTrusted: Stage = (ctx) => {
  const { request, served } = ctx
  const body = (ctx.body ?? request.body ?? {}) as Draft
  if (request.isNormalized && optimizationsEnabled()) return { ...ctx, object: body as KubeObject }
  const { kind, type } = served
  const object = body.kind === undefined ? { apiVersion: apiVersionOf(served), kind, ...body } : body
  const before = ctx.old ?? storedObject(ctx)
  return { ...ctx, object: normalize(object as KubeObject, before, type) }
}

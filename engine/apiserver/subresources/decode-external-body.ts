/** Decodes and checks a subresource body from an external client. */
import { decodeBody, type ExpectedKind } from '../../api/decode-body.ts'
import type { Status } from '../../api/status.ts'
import { type RequestContext, withWarnings } from '../request-context.ts'
import { badRequest } from '../status-errors.ts'

export function decodeExternalBody(ctx: RequestContext, expected: ExpectedKind): RequestContext | Status {
  const { request } = ctx
  const body = request.text === undefined ? { value: request.body ?? {} } : { text: request.text }
  const decoded = decodeBody(body, expected, request.options?.fieldValidation ?? 'Warn')
  if ('problem' in decoded) return badRequest(decoded.problem)
  const { namespace } = (decoded.object.metadata ?? {}) as { readonly namespace?: string }
  if (namespace && request.namespace && namespace !== request.namespace)
    return badRequest('the namespace of the provided object does not match the namespace sent on the request')
  return withWarnings({ ...ctx, body: decoded.object }, decoded.strictErrors)
}

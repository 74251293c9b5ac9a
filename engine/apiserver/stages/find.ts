/**
 * Stages that load the stored object for a request. `lookUp` puts it in `ctx.old` if it exists, and `find` also fails
 * with NotFound if it does not.
 */
import type { KubeObject } from '../../api/object.ts'
import { pathSegment } from '../../api/path-segment.ts'
import { isStatus, type Status } from '../../api/status.ts'
import { getObject } from '../../etcd/store.ts'
import { goQuote } from '../../std/go-text.ts'
import { asSeenByRequester } from '../compact-form.ts'
import type { RequestContext, Stage } from '../request-context.ts'
import { storedName } from '../resources.ts'
import { badRequest, notFound } from '../status-errors.ts'

/** Rejects names that are not valid path segments. */
function validateName({ request }: RequestContext): Status | undefined {
  const [problem] = request.trusted || request.name === undefined ? [] : pathSegment(request.name)
  return problem === undefined ? undefined : badRequest(`Name parameter invalid: ${goQuote(request.name!)}: ${problem}`)
}

export const storedObject = ({ store, resource, key }: RequestContext): KubeObject | undefined =>
  key === undefined ? undefined : getObject(store, storedName(resource.name), key)

export const lookUp: Stage = (ctx) => {
  if (ctx.key === undefined) return ctx
  const invalidName = validateName(ctx)
  if (invalidName) return invalidName
  const old = storedObject(ctx)
  return old ? { ...ctx, old: asSeenByRequester(ctx, old) } : ctx
}

export const mustExist: Stage = (ctx) => (ctx.old ? ctx : notFound(ctx.resource, ctx.request.name ?? ''))

export const find: Stage = (ctx, server, env) => {
  const found = lookUp(ctx, server, env)
  return isStatus(found) ? found : mustExist(found, server, env)
}

/** Only some kinds allow a PUT to create the object (AllowCreateOnUpdate). */
export const checkCreateOnUpdate: Stage = (ctx) =>
  ctx.old || (ctx.resource.strategy.createsOnUpdate && !ctx.request.subresource)
    ? ctx
    : notFound(ctx.resource, ctx.request.name ?? '')

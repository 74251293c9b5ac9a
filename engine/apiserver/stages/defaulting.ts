/**
 * The pipeline stage that sets the default values of an object's unset fields, using the REST strategy of its kind.
 *
 * Upstream: pkg/apis/<group>/v1/defaults.go
 */
import { markDefaulted } from '../../api/defaulting.ts'
import { objectOf, type RequestContext, type Stage } from '../request-context.ts'

type WithSpec = { readonly spec?: object }

/** Records that a spec which is the stored one already has its defaults, so that defaulting can skip it. */
function markSpecDefaulted({ object, old }: RequestContext): void {
  const { spec } = object as WithSpec
  if (spec && spec === (old as WithSpec | undefined)?.spec) markDefaulted(spec)
}

export const applyDefaults: Stage = (ctx) => {
  const { defaults } = ctx.resource.strategy
  if (!defaults) return ctx
  const object = objectOf(ctx)
  markSpecDefaulted(ctx)
  const defaulted = defaults(object)
  return defaulted === object ? ctx : { ...ctx, object: defaulted }
}

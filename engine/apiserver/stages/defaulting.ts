/**
 * The defaulting stage.
 *
 * Upstream: pkg/apis/<group>/v1/defaults.go
 */
import { markDefaulted } from '../../api/defaulting.ts'
import { objectOf, type RequestContext, type Stage } from '../request-context.ts'

type WithSpec = { readonly spec?: object }

/** Marks an unchanged spec as already defaulted. */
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

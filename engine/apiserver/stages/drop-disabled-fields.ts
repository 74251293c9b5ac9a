/**
 * Drops the fields of disabled feature gates. It also drops empty lists, after field management has recorded them.
 *
 * Upstream: pkg/registry/<group>/<kind>/strategy.go (dropDisabledFields)
 */
import { withoutEmptyLists } from '../../api/empty-lists.ts'
import { objectOf, type Stage } from '../request-context.ts'

export const dropDisabledFields: Stage = (ctx) => {
  const { withoutDisabled } = ctx.resource.strategy
  const object = objectOf(ctx)
  const { custom, type } = ctx.served
  const normalized = custom ? object : withoutEmptyLists(type, object)
  const result = withoutDisabled?.(normalized) ?? normalized
  return result === object ? ctx : { ...ctx, object: result }
}

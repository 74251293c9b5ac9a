/**
 * Drops the fields of disabled feature gates. It also drops empty lists, after field management has recorded them.
 *
 * Upstream: pkg/registry/<group>/<kind>/strategy.go (dropDisabledFields)
 */
import { withoutEmptyLists } from '../../api/empty-lists.ts'
import { objectOf, type Stage } from '../exchange.ts'

export const forgetDisabled: Stage = (exchange) => {
  const { withoutDisabled } = exchange.resource.strategy
  const object = objectOf(exchange)
  const { custom, type } = exchange.served
  const said = custom ? object : withoutEmptyLists(type, object)
  const kept = withoutDisabled?.(said as never) ?? said
  return kept === object ? exchange : { ...exchange, object: kept }
}

/**
 * Fields of features that are off are read and then forgotten, as if nobody had said anything there. So are empty lists, once it is known
 * who sent them.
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

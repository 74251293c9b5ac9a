/**
 * The defaulting stage.
 *
 * Upstream: pkg/apis/<group>/v1/defaults.go
 */
import { rememberStored } from '../../api/filling.ts'
import { type Exchange, objectOf, type Stage } from '../exchange.ts'

type WithSpec = { readonly spec?: object }

/** Marks an unchanged spec as already defaulted. */
function rememberSpec({ object, old }: Exchange): void {
  const { spec } = object as WithSpec
  if (spec && spec === (old as WithSpec | undefined)?.spec) rememberStored(spec)
}

export const fill: Stage = (exchange) => {
  const { defaults } = exchange.resource.strategy
  if (!defaults) return exchange
  const object = objectOf(exchange)
  rememberSpec(exchange)
  const filled = defaults(object as never)
  return filled === object ? exchange : { ...exchange, object: filled }
}

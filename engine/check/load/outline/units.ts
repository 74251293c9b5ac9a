/** Loads a unit in full or as an outline. See `model/files/outline.ts`. */
import type { DeferredSource, Outline } from '../../model/files/outline.ts'
import type { QueryInputs } from '../../model/files/query-store.ts'
import type { DiscoveryContext } from '../files/discovery-context.ts'
import { load, loadQuery } from '../files/load-query.ts'

export const withoutOutlines = (context: DiscoveryContext): DiscoveryContext => ({
  ...context,
  options: { ...context.options, outlining: undefined },
})

export const withOnlyOutlines = (context: DiscoveryContext): DiscoveryContext => ({
  ...context,
  options: { ...context.options, outlining: { renderedUnits: new Set() } },
})

export interface UnitKey {
  /** The same in both revisions. */
  readonly unit: string
  readonly isOutline: boolean
}

export interface LoadedUnit {
  readonly outline?: Outline
}

/** Lets `render` defer sources if the unit is outlined. If it defers none, its result is complete and has no outline. */
export function withDeferral<Loaded extends object>(
  context: DiscoveryContext,
  { unit, isOutline }: UnitKey,
  render: (context: DiscoveryContext) => Loaded,
): Loaded & LoadedUnit {
  if (!isOutline) return render(context)
  const deferred: DeferredSource[] = []
  const loaded = render({ ...context, files: { ...context.files, deferred } })
  return deferred.length > 0 ? { ...loaded, outline: { unit, deferred } } : loaded
}

/** Returns a function that loads a unit with the query `name`. `names` identify the unit within its source of the Config. */
export function unitLoader<Key extends object, Loaded extends LoadedUnit, Others extends QueryInputs = QueryInputs>(
  name: string,
  subjectOf: (key: Key) => string,
  render: (context: DiscoveryContext, key: Key & UnitKey, others: Others) => Loaded,
): (context: DiscoveryContext, names: readonly string[], key: Key, others?: Others) => Loaded {
  const query = loadQuery<Key & UnitKey, Loaded, Others>(name, subjectOf, render)
  return (context, names, key, others) => {
    const unit = JSON.stringify([...names, context.source])
    const { outlining } = context.options
    const isOutline = outlining !== undefined && !outlining.renderedUnits.has(unit)
    return load(context, query, { ...key, unit, isOutline }, others)
  }
}

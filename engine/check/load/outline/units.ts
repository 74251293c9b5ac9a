/** Loads a unit in full or as an outline. See `model/files/outline.ts`. */
import type { Deferral, Outline } from '../../model/files/outline.ts'
import type { QueryInputs } from '../../model/files/query-store.ts'
import type { DiscoveryContext } from '../files/discovery-context.ts'
import { load, loadQuery } from '../files/load-query.ts'

export const withoutOutlines = (context: DiscoveryContext): DiscoveryContext => ({
  ...context,
  options: { ...context.options, outlining: undefined },
})

export const withOnlyOutlines = (context: DiscoveryContext): DiscoveryContext => ({
  ...context,
  options: { ...context.options, outlining: { defersSources: true, renderedUnits: new Set() } },
})

export interface UnitKey {
  /** The same in both revisions. */
  readonly unit: string
  readonly isOutline: boolean
}

export interface LoadedUnit {
  readonly outline?: Outline
}

/** Lets `render` put off all its charts and kustomizations. Undefined if it has none, or if one of them must be rendered. */
export function outlineOf<Loaded extends object>(
  context: DiscoveryContext,
  unit: string,
  render: (context: DiscoveryContext) => Loaded,
): (Loaded & Required<LoadedUnit>) | undefined {
  const deferral: Deferral = { deferred: [], isRefused: false }
  const loaded = render({ ...context, files: { ...context.files, deferral } })
  const { deferred, isRefused } = deferral
  return isRefused || deferred.length === 0 ? undefined : { ...loaded, outline: { unit, deferred } }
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
    const isOutline = outlining?.defersSources === true && !outlining.renderedUnits.has(unit)
    return load(context, query, { ...key, unit, isOutline }, others)
  }
}

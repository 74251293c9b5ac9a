/**
 * Models field access, `index` and `range` on symbolic values.
 *
 * `ANY_KEY` stands for every key or index, and `NIL` for a missing one. A `reference` is a chart value; once it `isConverted` to a string
 * or a number, it has no keys. `seen` holds the maps that were visited, because a map can contain itself.
 */
import { spend } from '../../../std/budget.ts'
import { type Analysis, isFirstVisit, recordIndirectUse, recordUse, withDepthLimit } from './recorder.ts'
import {
  type Alternative,
  literal,
  NIL,
  onlyAlternative,
  type SymbolicMap,
  type SymbolicValue,
  symbolicValueOf,
  UNKNOWN_VALUE,
  union,
  withConditions,
} from './term.ts'
import { ANY_KEY } from './use.ts'

/** Methods of `.Values` that give access to all of it. */
const VALUES_METHOD = /^(YAML|Table|PathValue)$/

function selectInMap(analysis: Analysis, table: SymbolicMap, key: string, seen: Set<SymbolicMap>): SymbolicValue {
  if (!isFirstVisit(seen, table)) return NIL
  const direct = key === ANY_KEY ? [...table.fields.values()] : (table.fields.get(key) ?? [])
  const inherited = table.mergedMaps.map((merged) =>
    withDepthLimit(analysis, () => select(analysis, merged, key, seen)),
  )
  const found = ([] as SymbolicValue[]).concat(direct, table.computedEntries, inherited)
  return found.length === 0 ? NIL : union(key === ANY_KEY ? [...found, NIL] : found)
}

function selectInAlternative(
  analysis: Analysis,
  alternative: Alternative,
  key: string,
  seen: Set<SymbolicMap> | undefined,
): SymbolicValue {
  if (alternative.type === 'map') return selectInMap(analysis, alternative.table, key, seen ?? new Set())
  if (alternative.type === 'list') return union(alternative.items)
  if (alternative.type === 'literal' && alternative.value === null) return NIL
  if (alternative.type !== 'reference' || alternative.isConverted) return recordIndirectUse(analysis, [alternative])
  if (alternative.isValuesRoot && key === 'AsMap') return symbolicValueOf(alternative)
  if (alternative.isValuesRoot && VALUES_METHOD.test(key)) return recordIndirectUse(analysis, [alternative])
  spend(analysis.steps, alternative.path.length >> 3)
  // The `global` of a subchart is that of the root chart.
  const path = alternative.isValuesRoot && key === 'global' ? [key] : [...alternative.path, key]
  return symbolicValueOf({ type: 'reference', path, site: analysis.site, functions: [] })
}

/** The value under a key, which may be `ANY_KEY`. */
export function select(
  analysis: Analysis,
  symbolic: SymbolicValue,
  key: string,
  seen?: Set<SymbolicMap>,
): SymbolicValue {
  const found = symbolic.alternatives.map((alternative) => {
    const inner = selectInAlternative(analysis, alternative, key, seen)
    spend(analysis.steps, inner.alternatives.length)
    return alternative.when
      ? { alternatives: inner.alternatives.map((item) => withConditions(item, alternative.when)) }
      : inner
  })
  return union(found)
}

/** The value under a key that a template computes. */
export function selectBy(analysis: Analysis, symbolic: SymbolicValue, key: SymbolicValue): SymbolicValue {
  recordIndirectUse(analysis, key.alternatives)
  const list = onlyAlternative(symbolic)
  const at = (alternative: Alternative): SymbolicValue => {
    if (alternative.type === 'literal' && typeof alternative.value === 'string')
      return select(analysis, symbolic, alternative.value)
    const isKnown = alternative.type === 'literal' && list?.type === 'list' && list.isExact
    return (isKnown ? list.items[Number(alternative.value)] : undefined) ?? select(analysis, symbolic, ANY_KEY)
  }
  return union(key.alternatives.map(at))
}

/** Records a loop over a symbolic value, which reads the keys of a map. `hasKey` is set if the template gets the key or index too. */
export function rangeOver(
  analysis: Analysis,
  { alternatives }: SymbolicValue,
  { hasKey }: { readonly hasKey: boolean },
  seen = new Set<SymbolicMap>(),
): void {
  for (const alternative of alternatives) {
    spend(analysis.steps)
    if (alternative.type === 'reference' && !alternative.isConverted)
      recordUse(analysis, alternative, { type: 'ranged', hasKey })
    else if (alternative.type === 'map' && isFirstVisit(seen, alternative.table))
      for (const merged of alternative.table.mergedMaps)
        withDepthLimit(analysis, () => rangeOver(analysis, merged, { hasKey }, seen))
  }
}

/** A loop over more entries than this is not followed entry by entry. */
const MAX_UNROLLED = 64

/** The keys and items of a list or map that a template spells out. */
export function literalEntries(
  symbolic: SymbolicValue,
): readonly (readonly [key: SymbolicValue, item: SymbolicValue])[] | undefined {
  const alternative = onlyAlternative(symbolic)
  if (alternative?.type === 'list' && alternative.isExact && alternative.items.length <= MAX_UNROLLED)
    return alternative.items.map((item, index) => [literal(index), item])
  if (alternative?.type !== 'map') return undefined
  const { fields, computedEntries, mergedMaps } = alternative.table
  if (computedEntries.length + mergedMaps.length > 0 || fields.size > MAX_UNROLLED) return undefined
  return [...fields].sort(([a], [b]) => (a < b ? -1 : 1)).map(([key, item]) => [literal(key), item])
}

/** Any item of a list or map. */
export function itemOf(analysis: Analysis, symbolic: SymbolicValue): SymbolicValue {
  const alternatives = select(analysis, symbolic, ANY_KEY).alternatives.filter(
    (item) => item.type !== 'literal' || item.value !== null,
  )
  return alternatives.length > 0 ? { alternatives } : UNKNOWN_VALUE
}

/**
 * Part of the static analysis with which `kubefold check` finds the values that a Helm chart's templates read. This
 * file models field access, `index` and `range` on terms. A term is a symbolic value: the list of alternatives that a
 * template expression may evaluate to.
 */
import { spend } from '../../../std/budget.ts'
import { type Analysis, nested, record, recordConsumed } from './recorder.ts'
import {
  type Alternative,
  literal,
  NIL,
  OPAQUE,
  onlyOption,
  type Table,
  type Term,
  termOf,
  union,
  withConditions,
} from './term.ts'
import { ANY } from './use.ts'

/** Methods of `.Values` that give access to all of it. */
const VALUES_METHOD = /^(YAML|Table|PathValue)$/

function inTable(analysis: Analysis, table: Table, key: string, seen: Set<Table>): Term {
  if (seen.has(table)) return NIL
  seen.add(table)
  const direct = key === ANY ? [...table.fields.values()] : (table.fields.get(key) ?? [])
  const inherited = table.bases.map((base) => nested(analysis, () => select(analysis, base, key, seen)))
  const found = [direct, table.rest, inherited].flat()
  return found.length === 0 ? NIL : union(key === ANY ? [...found, NIL] : found)
}

function inOption(analysis: Analysis, option: Alternative, key: string, seen: Set<Table> | undefined): Term {
  if (option.type === 'map') return inTable(analysis, option.table, key, seen ?? new Set())
  if (option.type === 'list') return union(option.items)
  if (option.type === 'literal' && option.value === null) return NIL
  if (option.type !== 'reference' || option.isConverted) return recordConsumed(analysis, [option])
  if (option.isValuesRoot && key === 'AsMap') return termOf(option)
  if (option.isValuesRoot && VALUES_METHOD.test(key)) return recordConsumed(analysis, [option])
  spend(analysis.steps, option.path.length >> 3)
  const path = option.isValuesRoot && key === 'global' ? [key] : [...option.path, key]
  return termOf({ type: 'reference', path, site: analysis.site, functions: [] })
}

/** The value under a key, which may be `ANY`. */
export function select(analysis: Analysis, term: Term, key: string, seen?: Set<Table>): Term {
  const found = term.options.map((option) => {
    const inner = inOption(analysis, option, key, seen)
    spend(analysis.steps, inner.options.length)
    return option.when ? { options: inner.options.map((one) => withConditions(one, option.when)) } : inner
  })
  return union(found)
}

/** The value under a key that a template computes. */
export function selectBy(analysis: Analysis, term: Term, key: Term): Term {
  recordConsumed(analysis, key.options)
  const list = onlyOption(term)
  const at = (option: Alternative): Term => {
    if (option.type === 'literal' && typeof option.value === 'string') return select(analysis, term, option.value)
    const isKnown = option.type === 'literal' && list?.type === 'list' && list.isExact
    return (isKnown ? list.items[Number(option.value)] : undefined) ?? select(analysis, term, ANY)
  }
  return union(key.options.map(at))
}

/** Records a loop over a term, which reads the keys of a map. */
export function rangeOver(analysis: Analysis, { options }: Term, hasKey: boolean, seen = new Set<Table>()): void {
  for (const option of options) {
    spend(analysis.steps)
    if (option.type === 'reference' && !option.isConverted) record(analysis, option, { type: 'ranged', hasKey })
    else if (option.type === 'map' && seen.size < seen.add(option.table).size)
      for (const base of option.table.bases) nested(analysis, () => rangeOver(analysis, base, hasKey, seen))
  }
}

const MAX_UNROLLED = 64

/** The keys and items of a list or map that a template spells out. */
export function entriesOf(term: Term): readonly (readonly [key: Term, item: Term])[] | undefined {
  const option = onlyOption(term)
  if (option?.type === 'list' && option.isExact && option.items.length <= MAX_UNROLLED)
    return option.items.map((item, index) => [literal(index), item])
  if (option?.type !== 'map') return undefined
  const { fields, rest, bases } = option.table
  if (rest.length + bases.length > 0 || fields.size > MAX_UNROLLED) return undefined
  return [...fields].sort(([a], [b]) => (a < b ? -1 : 1)).map(([key, item]) => [literal(key), item])
}

/** Any item of a list or map. */
export function itemOf(analysis: Analysis, term: Term): Term {
  const options = select(analysis, term, ANY).options.filter((one) => one.type !== 'literal' || one.value !== null)
  return options.length > 0 ? { options } : OPAQUE
}

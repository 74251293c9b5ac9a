/**
 * Part of the static analysis with which `kubefold check` finds the values that a Helm chart's templates read. This
 * file defines terms. A term is a symbolic value: the list of alternatives that a template expression may evaluate to.
 */
import type { Files } from '../../../helm/chart/chart.ts'
import type { Source } from '../../../lang/go-template/lexer.ts'
import type { ValuePath } from '../candidate.ts'
import { type ConditionOrConstant, guardsOf } from './conditions.ts'
import type { Condition, Target } from './use.ts'

export type Literal = string | number | boolean | null

/** A position in a template, as an offset into its text. */
export interface Site {
  readonly source: Source
  readonly at: number
}

/** A map that a template builds. `set` and `merge` change it in place. */
export interface Table {
  readonly fields: Map<string, Term>
  /** The values under computed keys. */
  rest: readonly Term[]
  /** The maps that were copied or merged into it. */
  bases: readonly Term[]
  /** The step at which it was created. */
  readonly createdAtStep: number
  /** Whether it is the `$` of a chart. */
  readonly isScope?: boolean
}

/**
 * A value of the chart, identified by its path in `.Values`. `functions` lists the functions that it has passed
 * through.
 */
export interface Reference {
  readonly type: 'reference'
  readonly path: ValuePath
  readonly site: Site
  readonly functions: readonly string[]
  /** Whether it has become a string or a number, whose parts are no longer keys of the values. */
  readonly isConverted?: boolean
  /** Whether it is the `.Values` of a chart, whose `global` is that of the root chart. */
  readonly isValuesRoot?: boolean
}

type Shape =
  | Reference
  | { readonly type: 'literal'; readonly value: Literal }
  | { readonly type: 'map'; readonly table: Table }
  /** If it is not exact, the items are possible ones in any order. */
  | { readonly type: 'list'; readonly items: readonly Term[]; readonly isExact: boolean }
  /** The result of `toYaml` or `toJson`, which `fromYaml` turns back. */
  | { readonly type: 'serialized'; readonly of: Term; readonly functions: readonly string[] }
  /** Something that is computed from all of its pieces, such as the output of a named template. */
  | { readonly type: 'text'; readonly pieces: readonly Alternative[] }
  | { readonly type: 'files'; readonly files: Files }
  /** `opaque` is an unknown value that holds no chart value whose use is still to be recorded. */
  | { readonly type: 'apiVersions' | 'opaque' }

export type Alternative = Shape & {
  /** The conditions under which the term evaluates to this alternative. */
  readonly when?: readonly Condition[]
  /** Its place in the text of which it is a piece. */
  readonly target?: Target
}

export interface Term {
  /** The alternatives that the expression may evaluate to. */
  readonly options: readonly Alternative[]
  /** The condition under which the term is truthy, if that is simpler than what follows from its alternatives. */
  readonly truthiness?: ConditionOrConstant
}

export const termOf = (option: Alternative): Term => ({ options: [option] })

export const OPAQUE: Term = termOf({ type: 'opaque' })

export const literal = (value: Literal): Term => termOf({ type: 'literal', value })

export const NIL: Term = literal(null)

export const booleanOf = (condition: ConditionOrConstant): Term =>
  typeof condition === 'boolean' ? literal(condition) : { ...OPAQUE, truthiness: condition }

export const listOf = (items: readonly Term[], isExact: boolean): Term => termOf({ type: 'list', items, isExact })

export const mapOf = (
  createdAtStep: number,
  fields: Iterable<readonly [string, Term]>,
  bases: readonly Term[] = [],
): Term => termOf({ type: 'map', table: { fields: new Map(fields), rest: [], bases, createdAtStep } })

export const onlyOption = ({ options }: Term): Alternative | undefined =>
  options.length === 1 ? options[0] : undefined

export function literalOf(term: Term): Literal | undefined {
  const only = onlyOption(term)
  return only?.type === 'literal' ? only.value : undefined
}

const MAX_CONDITIONS = 24

export function withConditions(option: Alternative, conditions: readonly Condition[] | undefined): Alternative {
  if (!conditions?.length) return option
  const when = option.when ? [...new Set([...conditions, ...option.when])] : conditions
  return { ...option, when: when.slice(0, MAX_CONDITIONS) }
}

/** Restricts the alternatives of a term to the case in which a condition holds. */
export const onlyWhen = (condition: ConditionOrConstant, { options }: Term): Term => ({
  options: condition === false ? [] : options.map((option) => withConditions(option, guardsOf(condition))),
})

function identityOf(option: Alternative): unknown {
  if (option.type === 'reference') return `${option.isConverted ? 'text' : 'data'} ${option.path.join('\n')}`
  if (option.type === 'literal') return `literal ${typeof option.value} ${option.value}`
  if (option.type === 'map') return option.table
  if (option.type === 'list') return option.items
  if (option.type === 'text') return option.pieces
  if (option.type === 'serialized') return option.of
  return option.type === 'files' ? option.files : option.type
}

/** Beyond this, alternatives that differ only in their conditions are joined. */
const MAX_OPTIONS = 12

export function union(terms: readonly Term[]): Term {
  if (terms.length === 1 && terms[0]!.options.length > 0) return terms[0]!
  const options = terms.flatMap((term) => term.options)
  if (options.length === 0) return OPAQUE
  if (options.length <= MAX_OPTIONS) return { options }
  return { options: [...new Map(options.toReversed().map((option) => [identityOf(option), option])).values()] }
}

/**
 * Part of the static analysis with which `kubefold check` finds the values that a Helm chart's templates read. This
 * file holds the state of the analysis and records each use (read) of a value, with its guards, which are the
 * conditions around it. A term is a symbolic value: the list of alternatives that a template expression may evaluate
 * to.
 */
import type { Source } from '../../../lang/go-template/lexer.ts'
import type { Definition } from '../../../lang/go-template/parser.ts'
import { type Budget, enforce, type Limit, spend } from '../../../std/budget.ts'
import { memoize } from '../../../std/cache.ts'
import { and, type ConditionOrConstant, not, or, UNKNOWN, unknownIfConstant } from './conditions.ts'
import {
  type Alternative,
  type Literal,
  OPAQUE,
  type Reference,
  type Site,
  type Table,
  type Term,
  withConditions,
} from './term.ts'
import { ANY, type BranchEntry, type Condition, type Target, type Usage, type ValueUse } from './use.ts'

export const ANALYSIS_STEPS: Limit = { what: 'steps to find the values that a Helm chart reads', max: 5_000_000 }

const ANALYSIS_DEPTH: Limit = { what: 'levels of nesting to find the values that a Helm chart reads', max: 300 }

/** A change to a variable or a map, which the next iteration of a loop can see. */
export interface Write {
  /** The step at which the variable or map was created. */
  readonly createdAtStep: number
  readonly term: Term
  /** Makes the changed value less certain. */
  readonly widen?: () => void
}

export interface Analysis {
  readonly steps: Budget
  readonly definitions: Map<string, Definition>
  /** Uses that differ only in their guards share a key. */
  readonly uses: Map<string, ValueUse[]>
  /** The ways to reach each branch, keyed by the syntax nodes of its body. */
  readonly branches: Map<object, BranchEntry[]>
  readonly writes: Write[]
  /** What `tpl` was given as the scope of a text that is not in the templates. */
  readonly tplScopes: Term[]
  readonly quotedTemplates: Set<string>
  /** The named templates that are running. */
  readonly calls: string[]
  /** Whether a dependency is missing, so that a named template may exist without being known. */
  lacksTemplates: boolean
  guards: readonly Condition[]
  /** The template file that is being rendered. */
  rendered: string
  site: Site
  depth: number
}

/** Runs `body` one level deeper. */
export function nested<Result>(analysis: Analysis, body: () => Result): Result {
  spend(analysis.steps)
  enforce(ANALYSIS_DEPTH, ++analysis.depth)
  const result = body()
  analysis.depth--
  return result
}

const lineStartsOf = memoize(({ text }: Source): readonly number[] => [
  0,
  ...Array.from(text.matchAll(/\n/g), ({ index }) => index + 1),
])

function lineOf({ source, at }: Site): number {
  const starts = lineStartsOf(source)
  let [low, high] = [0, starts.length]
  while (high - low > 1) {
    const middle = (low + high) >> 1
    if (starts[middle]! <= at) low = middle
    else high = middle
  }
  return low + 1
}

/** A helper such as `fullname` runs hundreds of times. The uses with the fewest guards stand for all. */
const MAX_SIMILAR_USES = 4

const RECORD_STEPS = 4

export function record(analysis: Analysis, reference: Reference & Alternative, usage: Usage): void {
  const { path, site, functions, when = [], target } = reference
  spend(analysis.steps, RECORD_STEPS + path.length)
  const how = usage.type === 'compared' ? usage.literals.join() : usage.type
  const key = `${path.join('\n')} ${site.source.name} ${site.at} ${how} ${target?.kind} ${target?.keys.at(-1)}`
  const similar = analysis.uses.get(key) ?? []
  const count = analysis.guards.length + when.length
  const index =
    similar.length < MAX_SIMILAR_USES ? similar.length : similar.findIndex((use) => use.guards.length > count)
  if (index < 0) return
  const guards = [...new Set([...analysis.guards, ...when])]
  const place = { template: site.source.name, line: lineOf(site) }
  similar[index] = { path, place, rendered: analysis.rendered, guards, usage, functions, ...(target && { target }) }
  analysis.uses.set(key, similar)
}

/** Records that a branch is reached under the current guards. */
export function recordBranch({ branches, guards, rendered }: Analysis, nodes: object): void {
  const entries = branches.get(nodes) ?? []
  if (entries.length < MAX_SIMILAR_USES) branches.set(nodes, [...entries, { guards, rendered }])
}

const MAX_FUNCTIONS = 12
const MAX_KEYS = 32

export const withFunctions = <Piped extends { readonly functions: readonly string[] }>(
  piped: Piped,
  names: readonly string[],
): Piped =>
  names.length === 0 ? piped : { ...piped, functions: [...piped.functions, ...names].slice(0, MAX_FUNCTIONS) }

/** The target of a piece, once its text has been written at `outer`. */
export function within(outer: Target | undefined, inner: Target | undefined): Target | undefined {
  if (!outer || !inner) return outer ?? inner
  const kind = outer.keys.length === 0 ? (inner.kind ?? outer.kind) : outer.kind
  return { kind, keys: [...outer.keys, ...inner.keys].slice(0, MAX_KEYS) }
}

const under = (key: string, { options }: Term): readonly Alternative[] =>
  options.map((option) => ({ ...option, target: { kind: undefined, keys: [key] } }))

function childrenOf(option: Alternative): readonly Alternative[] {
  if (option.type === 'text') return option.pieces
  if (option.type === 'serialized') return option.of.options
  if (option.type === 'list') return option.items.flatMap((item) => under(ANY, item))
  if (option.type !== 'map') return []
  const { fields, rest, bases } = option.table
  return [
    ...[...fields].flatMap(([key, term]) => under(key, term)),
    ...rest.flatMap((term) => under(ANY, term)),
    ...bases.flatMap(({ options }) => options),
  ]
}

/** All references inside some alternatives. `enters` decides whether to look into a map. */
export function referencesIn(
  analysis: Analysis,
  options: readonly Alternative[],
  enters: (table: Table) => boolean = () => true,
): readonly (Reference & Alternative)[] {
  const [found, seen] = [[] as (Reference & Alternative)[], new Set<Table>()]
  const visit = (option: Alternative, functions: readonly string[]): void => {
    if (option.type === 'reference') return void found.push(withFunctions(option, functions))
    if (option.type === 'map') {
      if (seen.has(option.table)) return
      seen.add(option.table)
      if (!enters(option.table)) return
    }
    const applied = option.type === 'serialized' ? [...option.functions, ...functions] : functions
    for (const part of childrenOf(option)) {
      spend(analysis.steps)
      if (part.type === 'literal' || part.type === 'opaque') continue
      const target = within(option.target, part.target)
      nested(analysis, () => visit({ ...withConditions(part, option.when), ...(target && { target }) }, applied))
    }
  }
  spend(analysis.steps, options.length)
  for (const option of options) visit(option, [])
  return found
}

export const SERIALIZER = /^(to|mustTo)(Yaml|YamlPretty|Json|PrettyJson|RawJson|Toml)$/

const usageOf = ({ functions }: Reference): Usage =>
  functions.some((name) => SERIALIZER.test(name)) ? { type: 'whole' } : { type: 'printed' }

/** Records that the alternatives are written to a manifest. */
export function recordOutput(analysis: Analysis, options: readonly Alternative[]): void {
  for (const reference of referencesIn(analysis, options)) record(analysis, reference, usageOf(reference))
}

/** Records that the alternatives decide something that the analysis does not follow. */
export function recordConsumed(analysis: Analysis, options: readonly Alternative[]): Term {
  for (const { target: _, ...reference } of referencesIn(analysis, options))
    record(analysis, reference, usageOf(reference))
  return OPAQUE
}

/** Records that unknown code gets a term, and may read all of it or change it. */
export function recordEscape(analysis: Analysis, { options }: Term, keepsScopes = false): Term {
  const enters = (table: Table): boolean => {
    if (table.isScope) return !keepsScopes
    if (!table.rest.includes(OPAQUE)) table.rest = [...table.rest, OPAQUE]
    return true
  }
  for (const { target: _, ...reference } of referencesIn(analysis, options, enters))
    record(analysis, reference, { type: 'whole' })
  return OPAQUE
}

/** Records a use of the term itself, which reads nothing below it. */
export function recordShallowUse(analysis: Analysis, { options }: Term, usage: Usage, seen = new Set<Table>()): void {
  for (const option of options) {
    spend(analysis.steps)
    if (option.type === 'reference') {
      const isShallow = !option.isConverted || usage.type === 'compared'
      record(analysis, option, isShallow ? usage : usageOf(option))
    } else if (option.type === 'text' || option.type === 'serialized') recordConsumed(analysis, [option])
    else if (option.type === 'map' && seen.size < seen.add(option.table).size)
      for (const base of option.table.bases) nested(analysis, () => recordShallowUse(analysis, base, usage, seen))
  }
}

/** Combines the conditions of all alternatives. The result is a constant only if they all agree. */
function conditionOverOptions(
  { options }: Term,
  truthinessOf: (option: Alternative) => ConditionOrConstant,
): ConditionOrConstant {
  const conditions = options.map(truthinessOf)
  if (conditions.length > 0 && conditions.every((one) => typeof one === 'boolean' && one === conditions[0]))
    return conditions[0]!
  return unknownIfConstant(or(options.map((option, index) => and([...(option.when ?? []), conditions[index]!]))))
}

/** Looks this far into texts and copies. */
const MAX_TRUTH_DEPTH = 3

function truthinessOfOption(analysis: Analysis, option: Alternative, depth: number): ConditionOrConstant {
  spend(analysis.steps)
  if (option.type === 'literal') return Boolean(option.value)
  if (option.type === 'reference') return { type: 'truthy', path: option.path }
  if (option.type === 'list') return option.isExact ? option.items.length > 0 : UNKNOWN
  if (depth >= MAX_TRUTH_DEPTH) return UNKNOWN
  const inner = (one: Alternative): ConditionOrConstant =>
    and([...(one.when ?? []), truthinessOfOption(analysis, one, depth + 1)])
  if (option.type === 'text') return unknownIfConstant(or(option.pieces.map(inner)))
  if (option.type !== 'map' || option.table.fields.size + option.table.rest.length > 0) return UNKNOWN
  return unknownIfConstant(or(option.table.bases.flatMap(({ options }) => options.map(inner))))
}

/** Returns the condition under which a template treats the term as true. */
export const truthinessOf = (analysis: Analysis, term: Term): ConditionOrConstant =>
  term.truthiness ?? conditionOverOptions(term, (option) => truthinessOfOption(analysis, option, 0))

/** Records that a template tests the term, and returns the condition under which it is truthy. */
export function recordTest(analysis: Analysis, term: Term): ConditionOrConstant {
  recordShallowUse(analysis, term, { type: 'tested' })
  return truthinessOf(analysis, term)
}

/** Returns the condition under which a term equals a literal. */
export function equals(analysis: Analysis, term: Term, value: Literal): ConditionOrConstant {
  if (term.truthiness !== undefined && term.options.every(({ type }) => type === 'opaque')) {
    if (value === true) return unknownIfConstant(term.truthiness)
    if (value === false || value === 0) return unknownIfConstant(not(term.truthiness))
  }
  const ofOption = (option: Alternative): ConditionOrConstant => {
    if (option.type === 'literal') return option.value === value || (option.value === null && UNKNOWN)
    if (option.type !== 'reference') return UNKNOWN
    const isBoolean = option.isConverted && (value === 'true' || value === 'false')
    return { type: 'equal', path: option.path, value: isBoolean ? value === 'true' : value }
  }
  return conditionOverOptions(term, (option) => {
    if (option.type !== 'text') return ofOption(option)
    spend(analysis.steps, option.pieces.length)
    if (value === '') return not(truthinessOfOption(analysis, option, 0))
    return unknownIfConstant(conditionOverOptions({ options: option.pieces }, ofOption))
  })
}

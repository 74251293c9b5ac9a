/** Holds the state of the analysis and records each use (read) of a value, with its guards, which are the conditions around it. */
import type { Source } from '../../../lang/go-template/lexer.ts'
import type { Definition, Operand } from '../../../lang/go-template/parser.ts'
import { type Budget, enforce, type Limit, spend } from '../../../std/budget.ts'
import { memoize } from '../../../std/cache.ts'
import type { ValuePath } from '../../model/findings/values-candidate.ts'
import {
  and,
  approximateOr,
  type ConditionOrConstant,
  not,
  or,
  UNKNOWN_CONDITION,
  unknownIfConstant,
} from './conditions.ts'
import {
  type Alternative,
  joinConditions,
  type Literal,
  type MissingField,
  type SymbolicMap,
  type SymbolicValue,
  type TemplateOffset,
  UNKNOWN_VALUE,
  type UndefinedName,
  type ValueReference,
} from './term.ts'
import { ANY_KEY, type BranchEntry, type Condition, type ManifestField, type ValueUsage, type ValueUse } from './use.ts'

export const ANALYSIS_STEPS: Limit = { what: 'steps to find the values that a Helm chart reads', max: 5_000_000 }

const ANALYSIS_DEPTH: Limit = { what: 'levels of nesting to find the values that a Helm chart reads', max: 300 }

/** A change to a variable or a map, which the next iteration of a loop can see. */
export interface Mutation {
  /** The step at which the variable or map was created. */
  readonly createdAtStep: number
  /** The value that was stored. */
  readonly symbolic: SymbolicValue
  /** Makes the changed value less certain. */
  readonly widen?: () => void
}

interface TemplateCall {
  readonly name: string
  readonly dot: SymbolicValue
  /** The number of guards when it started. */
  readonly guardCount: number
  /** The `include` or `template` action that called it. */
  readonly site: TemplateOffset | undefined
}

export interface Analysis {
  /** The work done so far, which is limited. The count also orders events, as in `createdAtStep`. */
  readonly steps: Budget
  readonly definitions: Map<string, Definition>
  /** Uses that differ only in their guards share a key. */
  readonly uses: Map<string, ValueUse[]>
  /** The ways to reach each branch, keyed by the syntax nodes of its body. */
  readonly branches: Map<object, BranchEntry[]>
  readonly mutations: Mutation[]
  /** What `tpl` was given as the scope of a text that is not in the templates. */
  readonly tplScopes: SymbolicValue[]
  readonly templatesInStringLiterals: Set<string>
  /** The templates that are running, outermost first. */
  readonly calls: TemplateCall[]
  /** For each operand with fields, the one that it has never found. */
  readonly fieldAccesses: Map<Operand, MissingField | undefined>
  /** The calls of templates that are not defined, or that get the wrong argument. */
  readonly undefinedNames: UndefinedName[]
  /** The top-level keys of the values in which a template stores something. Undefined stands for `.Values` itself. */
  readonly changedValues: Set<string | undefined>
  /** Whether a dependency is missing, so that a named template may exist without being known. */
  lacksTemplates: boolean
  guards: readonly Condition[]
  /** The template file that is being rendered. */
  renderedTemplate: string
  /** The position of the expression that is being evaluated. */
  site: TemplateOffset
  depth: number
}

function descend(analysis: Analysis): void {
  spend(analysis.steps)
  enforce(ANALYSIS_DEPTH, ++analysis.depth)
}

/** Runs `body` one level deeper. */
export function withDepthLimit<Result>(analysis: Analysis, body: () => Result): Result {
  descend(analysis)
  const result = body()
  analysis.depth--
  return result
}

const lineStartsOf = memoize(({ text }: Source): readonly number[] => [
  0,
  ...Array.from(text.matchAll(/\n/g), ({ index }) => index + 1),
])

export function lineNumberAt({ source, at }: TemplateOffset): number {
  const starts = lineStartsOf(source)
  // Binary search for the last line that starts at or before the offset.
  let low = 0
  let high = starts.length
  while (high - low > 1) {
    const middle = (low + high) >> 1
    if (starts[middle]! <= at) low = middle
    else high = middle
  }
  return low + 1
}

/** A helper such as `fullname` runs hundreds of times. The uses with the fewest guards stand for all. */
const MAX_SIMILAR_USES = 4

/** The steps that recording a use costs. */
const RECORD_STEPS = 4

/** The copies of a reference share its path. */
export const pathKey: (path: ValuePath) => string = memoize((path: ValuePath) => path.join('\n'))

export function recordUse(analysis: Analysis, reference: ValueReference & Alternative, usage: ValueUsage): void {
  const { path, site, functions, when = [], target } = reference
  spend(analysis.steps, RECORD_STEPS + path.length)
  const how = usage.type === 'compared' ? usage.literals.join() : usage.type
  const key = `${pathKey(path)} ${site.source.name} ${site.at} ${how} ${target?.kind} ${target?.keys.at(-1)}`
  const similar = analysis.uses.get(key) ?? []
  const count = analysis.guards.length + when.length
  // Once the list is full, the new use only replaces one that has more guards.
  const index =
    similar.length < MAX_SIMILAR_USES ? similar.length : similar.findIndex((use) => use.guards.length > count)
  if (index < 0) return
  const guards = [...new Set([...analysis.guards, ...when])]
  const place = { template: site.source.name, line: lineNumberAt(site) }
  similar[index] = {
    path,
    place,
    renderedTemplate: analysis.renderedTemplate,
    guards,
    usage,
    functions,
    ...(target && { target }),
  }
  analysis.uses.set(key, similar)
}

/** Records that a branch is reached under the current guards. */
export function recordBranch({ branches, guards, renderedTemplate }: Analysis, nodes: object): void {
  const entries = branches.get(nodes) ?? []
  if (entries.length < MAX_SIMILAR_USES) branches.set(nodes, [...entries, { guards, renderedTemplate }])
}

/** Limits on the functions that are kept for a value and on the keys of its field, so that a loop cannot grow them without end. */
const MAX_FUNCTIONS = 12
const MAX_KEYS = 32

function joinUpTo(max: number, earlier: readonly string[], later: readonly string[]): readonly string[] {
  const all = earlier.length === 0 ? later : earlier.concat(later)
  return all.length > max ? all.slice(0, max) : all
}

const joinFunctions = (earlier: readonly string[], later: readonly string[]): readonly string[] =>
  later.length === 0 || earlier.length >= MAX_FUNCTIONS ? earlier : joinUpTo(MAX_FUNCTIONS, earlier, later)

/** Appends to the names of the functions that a value has passed through. */
export const withFunctions = <Piped extends { readonly functions: readonly string[] }>(
  piped: Piped,
  names: readonly string[],
): Piped => (names.length === 0 ? piped : { ...piped, functions: joinFunctions(piped.functions, names) })

/** The field of a manifest that a part of a text fills, if it is at `inner` in the text and the text is written at `outer`. */
export function nestedField(
  outer: ManifestField | undefined,
  inner: ManifestField | undefined,
): ManifestField | undefined {
  if (!outer || !inner) return outer ?? inner
  if (outer.keys.length === MAX_KEYS) return outer
  const kind = outer.keys.length === 0 ? (inner.kind ?? outer.kind) : outer.kind
  return { kind, keys: joinUpTo(MAX_KEYS, outer.keys, inner.keys) }
}

/** Marks a map as seen. A template can make a map contain itself. */
export function isFirstVisit(seen: Set<SymbolicMap>, table: SymbolicMap): boolean {
  if (seen.has(table)) return false
  seen.add(table)
  return true
}

/** What an alternative inherits from the maps, lists and texts around it. */
interface Surroundings {
  readonly when: readonly Condition[] | undefined
  readonly functions: readonly string[]
}

const NO_SURROUNDINGS: Surroundings = { when: undefined, functions: [] }

/** A place at which a walk has met an alternative. Most places lead to no use, so the last two fields are computed on demand. */
interface Occurrence<Kind = Alternative> {
  readonly alternative: Kind & Alternative
  readonly parent: Occurrence | undefined
  /** The key under which a map or a list holds the alternative. */
  readonly key: string | undefined
  surroundings: Surroundings | undefined
  target: ManifestField | undefined
}

function surroundingsOf(occurrence: Occurrence): Surroundings {
  if (occurrence.surroundings) return occurrence.surroundings
  const { alternative, parent } = occurrence
  const around = parent ? surroundingsOf(parent) : NO_SURROUNDINGS
  occurrence.surroundings = {
    when: joinConditions(around.when, alternative.when),
    functions: 'functions' in alternative ? joinFunctions(alternative.functions, around.functions) : around.functions,
  }
  return occurrence.surroundings
}

function targetOf(occurrence: Occurrence): ManifestField | undefined {
  const { alternative, parent, key } = occurrence
  occurrence.target ??= nestedField(
    parent && targetOf(parent),
    key === undefined ? alternative.target : { kind: undefined, keys: [key] },
  )
  return occurrence.target
}

/** It names each field, because copies of one shape are faster to make and to read than those of a spread. */
export function referenceAt(
  occurrence: Occurrence<ValueReference>,
  target?: ManifestField,
): ValueReference & Alternative {
  const { type, path, site, isConverted, isValuesRoot } = occurrence.alternative
  const { when, functions } = surroundingsOf(occurrence)
  return { type, path, site, isConverted, isValuesRoot, when, target, functions }
}

/** Where the references inside some alternatives are. `shouldEnter` decides whether to look into a map. */
export function occurrencesIn(
  analysis: Analysis,
  alternatives: readonly Alternative[],
  shouldEnter: (table: SymbolicMap) => boolean = () => true,
): readonly Occurrence<ValueReference>[] {
  const found: Occurrence<ValueReference>[] = []
  const seen = new Set<SymbolicMap>()
  const entersMap = (table: SymbolicMap): boolean => isFirstVisit(seen, table) && shouldEnter(table)
  const visitList = (items: readonly SymbolicValue[], parent: Occurrence): void => {
    for (const item of items) visitAll(item.alternatives, parent, ANY_KEY)
  }
  const visitAll = (children: readonly Alternative[], parent: Occurrence, key?: string): void => {
    spend(analysis.steps, children.length)
    for (const child of children) {
      if (child.type === 'literal' || child.type === 'opaque') continue
      descend(analysis)
      visit(child, parent, key)
      analysis.depth--
    }
  }
  const visitMap = (table: SymbolicMap, parent: Occurrence): void => {
    for (const [name, field] of table.fields) visitAll(field.alternatives, parent, name)
    visitList(table.computedEntries, parent)
    for (const merged of table.mergedMaps) visitAll(merged.alternatives, parent)
  }
  const visit = (alternative: Alternative, parent?: Occurrence, key?: string): void => {
    if (alternative.type === 'map' && !entersMap(alternative.table)) return
    const here: Occurrence = { alternative, parent, key, surroundings: undefined, target: undefined }
    if (alternative.type === 'reference') found.push(here as Occurrence<ValueReference>)
    else if (alternative.type === 'text') visitAll(alternative.pieces, here)
    else if (alternative.type === 'serialized') visitAll(alternative.of.alternatives, here)
    else if (alternative.type === 'map') visitMap(alternative.table, here)
    else if (alternative.type === 'list') visitList(alternative.items, here)
  }
  spend(analysis.steps, alternatives.length)
  for (const alternative of alternatives) visit(alternative)
  return found
}

/** The reference once the function `name` has turned it into a part of a text. */
export function convertedReferenceAt(occurrence: Occurrence<ValueReference>, name: string): Alternative {
  const { type, path, site, isValuesRoot } = occurrence.alternative
  const { when, functions: earlier } = surroundingsOf(occurrence)
  const functions = joinFunctions(earlier, [name])
  return { type, path, site, isConverted: true, isValuesRoot, when, target: targetOf(occurrence), functions }
}

export const SERIALIZER = /^(to|mustTo)(Yaml|YamlPretty|Json|PrettyJson|RawJson|Toml)$/

const usageOf = ({ functions }: ValueReference): ValueUsage =>
  functions.some((name) => SERIALIZER.test(name)) ? { type: 'whole' } : { type: 'printed' }

/** Records that the alternatives are written to a manifest. */
export function recordOutput(analysis: Analysis, alternatives: readonly Alternative[]): void {
  for (const occurrence of occurrencesIn(analysis, alternatives)) {
    const reference = referenceAt(occurrence, targetOf(occurrence))
    recordUse(analysis, reference, usageOf(reference))
  }
}

/** Records that the alternatives decide something that the analysis does not follow. */
export function recordIndirectUse(analysis: Analysis, alternatives: readonly Alternative[]): SymbolicValue {
  for (const occurrence of occurrencesIn(analysis, alternatives)) {
    const reference = referenceAt(occurrence)
    recordUse(analysis, reference, usageOf(reference))
  }
  return UNKNOWN_VALUE
}

/**
 * Records that a symbolic value escapes: unknown code gets it, and may read all of it or change it. With `skipsRootContexts`, the `$` of a
 * chart within it does not count as read.
 */
export function recordEscape(
  analysis: Analysis,
  { alternatives }: SymbolicValue,
  { skipsRootContexts = false } = {},
): SymbolicValue {
  const shouldEnter = (table: SymbolicMap): boolean => {
    if (table.isRootContext) return !skipsRootContexts
    // The unknown code may have set any key of the map.
    if (!table.computedEntries.includes(UNKNOWN_VALUE))
      table.computedEntries = [...table.computedEntries, UNKNOWN_VALUE]
    return true
  }
  for (const occurrence of occurrencesIn(analysis, alternatives, shouldEnter))
    recordUse(analysis, referenceAt(occurrence), { type: 'whole' })
  return UNKNOWN_VALUE
}

/** A value that has become text has been read in full, unless the text is only compared. */
const shallowUsage = (reference: ValueReference, usage: ValueUsage): ValueUsage =>
  !reference.isConverted || usage.type === 'compared' ? usage : usageOf(reference)

/** Records a use of the symbolic value itself, which reads nothing below it. */
export function recordShallowUse(
  analysis: Analysis,
  { alternatives }: SymbolicValue,
  usage: ValueUsage,
  seen = new Set<SymbolicMap>(),
): void {
  for (const alternative of alternatives) {
    spend(analysis.steps)
    if (alternative.type === 'reference') recordUse(analysis, alternative, shallowUsage(alternative, usage))
    else if (alternative.type === 'text' || alternative.type === 'serialized')
      recordIndirectUse(analysis, [alternative])
    else if (alternative.type === 'map' && isFirstVisit(seen, alternative.table))
      for (const merged of alternative.table.mergedMaps)
        withDepthLimit(analysis, () => recordShallowUse(analysis, merged, usage, seen))
  }
}

/** Combines the conditions of all alternatives. The result is a constant only if they all agree. */
function conditionOverAlternatives(
  { alternatives }: SymbolicValue,
  truthinessOf: (alternative: Alternative) => ConditionOrConstant,
): ConditionOrConstant {
  const conditions = alternatives.map(truthinessOf)
  if (
    conditions.length > 0 &&
    conditions.every((condition) => typeof condition === 'boolean' && condition === conditions[0])
  )
    return conditions[0]!
  return unknownIfConstant(
    or(alternatives.map((alternative, index) => and([...(alternative.when ?? []), conditions[index]!]))),
  )
}

/** Looks this far into texts and copies. */
const MAX_TRUTH_DEPTH = 3

function truthinessOfAlternative(analysis: Analysis, alternative: Alternative, depth: number): ConditionOrConstant {
  spend(analysis.steps)
  if (alternative.type === 'literal') return Boolean(alternative.value)
  if (alternative.type === 'reference') return { type: 'truthy', path: alternative.path }
  if (alternative.type === 'list') return alternative.isExact ? alternative.items.length > 0 : UNKNOWN_CONDITION
  if (depth >= MAX_TRUTH_DEPTH) return UNKNOWN_CONDITION
  const inner = (piece: Alternative): ConditionOrConstant =>
    and([...(piece.when ?? []), truthinessOfAlternative(analysis, piece, depth + 1)])
  if (alternative.type === 'text') return approximateOr(alternative.pieces, inner)
  if (alternative.type !== 'map' || alternative.table.fields.size + alternative.table.computedEntries.length > 0)
    return UNKNOWN_CONDITION
  return unknownIfConstant(or(alternative.table.mergedMaps.flatMap(({ alternatives }) => alternatives.map(inner))))
}

/** Returns the condition under which a template treats the symbolic value as true. */
export const truthinessOf = (analysis: Analysis, symbolic: SymbolicValue): ConditionOrConstant =>
  symbolic.truthiness ??
  conditionOverAlternatives(symbolic, (alternative) => truthinessOfAlternative(analysis, alternative, 0))

/** Records that a template tests the symbolic value, and returns the condition under which it is truthy. */
export function recordTest(analysis: Analysis, symbolic: SymbolicValue): ConditionOrConstant {
  recordShallowUse(analysis, symbolic, { type: 'tested' })
  return truthinessOf(analysis, symbolic)
}

/** Returns the condition under which a symbolic value equals a literal. */
export function equalsLiteral(analysis: Analysis, symbolic: SymbolicValue, value: Literal): ConditionOrConstant {
  // Only the truthiness is known, as for the result of `empty` or `len`. That is enough for `eq (len .Values.hosts) 0`.
  if (symbolic.truthiness !== undefined && symbolic.alternatives.every(({ type }) => type === 'opaque')) {
    if (value === true) return unknownIfConstant(symbolic.truthiness)
    if (value === false || value === 0) return unknownIfConstant(not(symbolic.truthiness))
  }
  const ofAlternative = (alternative: Alternative): ConditionOrConstant => {
    if (alternative.type === 'literal')
      return alternative.value === value || (alternative.value === null && UNKNOWN_CONDITION)
    if (alternative.type !== 'reference') return UNKNOWN_CONDITION
    // `eq (toString .Values.enabled) "true"` is a comparison with the boolean.
    const isBoolean = alternative.isConverted && (value === 'true' || value === 'false')
    return { type: 'equal', path: alternative.path, value: isBoolean ? value === 'true' : value }
  }
  return conditionOverAlternatives(symbolic, (alternative) => {
    if (alternative.type !== 'text') return ofAlternative(alternative)
    spend(analysis.steps, alternative.pieces.length)
    if (value === '') return not(truthinessOfAlternative(analysis, alternative, 0))
    return unknownIfConstant(conditionOverAlternatives({ alternatives: alternative.pieces }, ofAlternative))
  })
}

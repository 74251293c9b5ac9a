/**
 * Models Helm's template functions on symbolic values.
 *
 * An alternative of a symbolic value is, for example, a `reference` to a chart value, a `text` that is computed from its `pieces`, or
 * `opaque`, which is unknown. A shallow use reads a value but nothing below it.
 */
import { spend } from '../../../std/budget.ts'
import { getOwn } from '../../../std/own.ts'
import { and, type ConditionOrConstant, not, or, UNKNOWN_CONDITION, unknownIfConstant } from './conditions.ts'
import { type FunctionModel, MAP_FUNCTIONS } from './map-functions.ts'
import {
  type Analysis,
  convertedReferenceAt,
  equalsLiteral,
  occurrencesIn,
  recordIndirectUse,
  recordShallowUse,
  recordTest,
  SERIALIZER,
  truthinessOf,
  withFunctions,
} from './recorder.ts'
import { itemOf, literalEntries, rangeOver } from './select.ts'
import {
  type Alternative,
  BEFORE_FIRST_STEP,
  booleanOf,
  type Literal,
  literal,
  literalOf,
  mapOf,
  NIL,
  onlyAlternative,
  onlyWhen,
  type SymbolicValue,
  symbolicList,
  symbolicValueOf,
  UNKNOWN_VALUE,
  union,
  withConditions,
} from './term.ts'

/** The model of every function that has no model of its own: the result is a text that depends on all arguments. */
const defaultModel: FunctionModel = (analysis, args, name) => {
  const pieces: Alternative[] = []
  for (const { alternatives } of args)
    for (const found of occurrencesIn(analysis, alternatives)) pieces.push(convertedReferenceAt(found, name))
  return pieces.length === 0
    ? UNKNOWN_VALUE
    : symbolicValueOf({ type: 'text', pieces: pieces.concat({ type: 'opaque' }) })
}

/** Notes that the symbolic value has passed through the function `name`. */
const withFunctionName = (symbolic: SymbolicValue, name: string): SymbolicValue => ({
  ...symbolic,
  alternatives: symbolic.alternatives.map((part) => ('functions' in part ? withFunctions(part, [name]) : part)),
})

const isBlankLiteral = (alternative: Alternative): boolean =>
  alternative.type === 'literal' && String(alternative.value).trim() === ''

const CONVERSIONS: Readonly<Record<string, (text: string) => string>> = {
  toString: (text: string) => text,
  trim: (text) => text.trim(),
  lower: (text) => text.toLowerCase(),
  upper: (text) => text.toUpperCase(),
}

/**
 * Models a conversion such as `toString` or `trim`, after which a test or a comparison still says something about the
 * original value.
 */
export function applyConversion(analysis: Analysis, symbolic: SymbolicValue, name: string): SymbolicValue {
  const convert = (alternative: Alternative, { isPiece }: { readonly isPiece: boolean }): readonly Alternative[] => {
    spend(analysis.steps)
    if (alternative.type === 'reference') return [{ ...withFunctions(alternative, [name]), isConverted: true }]
    if (alternative.type === 'serialized') return [withFunctions(alternative, [name])]
    if (alternative.type === 'text' && !isPiece)
      return [{ ...alternative, pieces: alternative.pieces.flatMap((piece) => convert(piece, { isPiece: true })) }]
    const fold = getOwn(CONVERSIONS, name)
    if (alternative.type === 'literal' && fold && alternative.value !== null)
      return [{ ...alternative, value: fold(`${alternative.value}`) }]
    if (alternative.type === 'literal' && isPiece && isBlankLiteral(alternative)) return [alternative]
    return defaultModel(analysis, [symbolicValueOf(alternative)], name).alternatives
  }
  return { alternatives: symbolic.alternatives.flatMap((alternative) => convert(alternative, { isPiece: false })) }
}

const conversion: FunctionModel = (analysis, [symbolic = NIL], name) => applyConversion(analysis, symbolic, name)

/** Models `fromYaml` and `fromJson`, which give back what `toYaml` or `toJson` was given. Any other text is read in full. */
const deserialize: FunctionModel = (analysis, [symbolic = NIL]) => {
  const restore = (alternative: Alternative): readonly SymbolicValue[] => {
    if (alternative.type !== 'serialized')
      return isBlankLiteral(alternative) ? [] : [recordIndirectUse(analysis, [alternative])]
    return [{ alternatives: alternative.of.alternatives.map((part) => withConditions(part, alternative.when)) }]
  }
  const mergedMaps = symbolic.alternatives.flatMap((alternative) => {
    if (alternative.type !== 'text') return restore(alternative)
    const isPlain = alternative.pieces.every((part) => part.type === 'serialized' || isBlankLiteral(part))
    return isPlain ? alternative.pieces.flatMap(restore) : [recordIndirectUse(analysis, [alternative])]
  })
  return mapOf(analysis.steps.spent, [], mergedMaps.length > 0 ? mergedMaps : [UNKNOWN_VALUE])
}

/** The first argument that is not empty. */
function firstNonEmpty(analysis: Analysis, args: readonly SymbolicValue[], name: string): SymbolicValue {
  const conditions = args.map((symbolic) => recordTest(analysis, symbolic))
  spend(analysis.steps, args.length ** 2)
  const chosen = args.map((symbolic, index) => {
    const isSkipped = conditions[index] === false && index < args.length - 1
    return onlyWhen(
      !isSkipped && not(or(conditions.slice(0, index))),
      index === 0 ? withFunctionName(symbolic, name) : symbolic,
    )
  })
  return { ...union(chosen), truthiness: or(conditions) }
}

function literalsIn(symbolicValues: readonly SymbolicValue[]): readonly Literal[] | undefined {
  const values = symbolicValues.map(literalOf)
  return values.includes(undefined) ? undefined : (values as readonly Literal[])
}

/** Records a comparison, and returns the condition under which the value equals one of the others. */
function isOneOf(analysis: Analysis, symbolic: SymbolicValue, others: readonly SymbolicValue[]): ConditionOrConstant {
  const literals = literalsIn(others)
  if (!literals && others.length === 1 && literalOf(symbolic) !== undefined)
    return isOneOf(analysis, others[0]!, [symbolic])
  for (const compared of literals ? [symbolic] : [symbolic, ...others])
    recordShallowUse(analysis, compared, { type: 'compared', literals: literals ?? [] })
  spend(analysis.steps, others.length * symbolic.alternatives.length)
  return literals ? or(literals.map((value) => equalsLiteral(analysis, symbolic, value))) : UNKNOWN_CONDITION
}

const comparisonModel: FunctionModel = (analysis, args, name) => {
  const literals = args.flatMap((symbolic) => literalOf(symbolic) ?? [])
  for (const symbolic of args)
    recordShallowUse(analysis, withFunctionName(symbolic, name), { type: 'compared', literals })
  const [left = NIL, right = NIL] = args
  // `gt (len .Values.hosts) 0` is a common way to test for a value that is not empty.
  const bound = literalOf(right)
  const isPositive = (name === 'gt' && bound === 0) || (name === 'ge' && bound === 1)
  return booleanOf(isPositive ? unknownIfConstant(truthinessOf(analysis, left)) : UNKNOWN_CONDITION)
}

const has: FunctionModel = (analysis, args, name) => {
  const items = literalEntries(args[1] ?? NIL)?.map(([, item]) => item)
  return items && literalsIn(items) ? booleanOf(isOneOf(analysis, args[0]!, items)) : defaultModel(analysis, args, name)
}

/** `contains "NodePort" .Values.service.type` is a common way to compare. Other strings can match too. */
const containsModel: FunctionModel = (analysis, args, name) => {
  const word = literalOf(args[0] ?? NIL)
  const text = args[1] ?? NIL
  const isComparison = typeof word === 'string' && /^\w+$/.test(word) && onlyAlternative(text)?.type === 'reference'
  if (!isComparison) return defaultModel(analysis, args, name)
  recordIndirectUse(analysis, defaultModel(analysis, args, name).alternatives)
  return booleanOf(unknownIfConstant(isOneOf(analysis, text, [literal(word)])))
}

/** Models `kindIs` and the like. `kindIs "invalid" .Values.port` is a common way to test for an unset value. */
const typeTest: FunctionModel = (analysis, args, name) => {
  const type = args.length > 1 ? literalOf(args[0]!) : undefined
  const condition = recordTest(
    analysis,
    withFunctionName(args.at(-1) ?? NIL, type === undefined ? name : `${name} ${type}`),
  )
  return type === 'invalid' ? booleanOf(unknownIfConstant(not(condition))) : UNKNOWN_VALUE
}

/** Limits for `constantFolding`: the characters of all arguments, and the number of arguments and of their combinations. */
const MAX_FOLDED_LENGTH = 500

const MAX_FOLDED_OPTIONS = 8

/** Each way to choose one literal string for every argument, if there are only a few. */
function literalCombinationsOf(args: readonly SymbolicValue[]): readonly (readonly string[])[] | undefined {
  let choices: readonly (readonly string[])[] = [[]]
  for (const { alternatives } of args) {
    const texts = alternatives.flatMap((part) =>
      part.type === 'literal' && typeof part.value === 'string' ? [part.value] : [],
    )
    if (texts.length < alternatives.length) return undefined
    choices = choices.flatMap((before) => [...new Set(texts)].map((text) => [...before, text]))
    const isLong = choices.some(
      (choice) => choice.length > MAX_FOLDED_OPTIONS || choice.join('').length > MAX_FOLDED_LENGTH,
    )
    if (isLong || choices.length > MAX_FOLDED_OPTIONS) return undefined
  }
  return choices
}

/** Computes the result if all arguments are literal strings, since it may be a key or the name of a template. */
const constantFolding =
  (fold: (texts: readonly string[]) => SymbolicValue | undefined): FunctionModel =>
  (analysis, args, name) => {
    const results = literalCombinationsOf(args)?.map(fold)
    return results?.every((result) => result !== undefined) ? union(results) : defaultModel(analysis, args, name)
  }

/** Uses `exact` for a list that the template spells out. */
const onItems =
  (exact: (items: readonly SymbolicValue[]) => SymbolicValue, otherwise: FunctionModel): FunctionModel =>
  (analysis, args, name) => {
    const list = onlyAlternative(args[0] ?? NIL)
    if (list?.type !== 'list' || !list.isExact) return otherwise(analysis, args, name)
    spend(analysis.steps, list.items.length)
    return exact(list.items)
  }

function printf([format = '', ...texts]: readonly string[]): SymbolicValue | undefined {
  const parts = format.split(/%[sv]/)
  if (parts.length !== texts.length + 1 || parts.some((part) => part.includes('%'))) return undefined
  return literal(parts.map((part, index) => part + (texts[index] ?? '')).join(''))
}

/** Records a loop over a list, and returns any of its items. */
const rangedItem = (analysis: Analysis, list: SymbolicValue): SymbolicValue => {
  rangeOver(analysis, list, { hasKey: false })
  return itemOf(analysis, list)
}

/** The items of all `lists`. */
function concatenateLists(analysis: Analysis, lists: readonly SymbolicValue[]): SymbolicValue {
  const entries = lists.map(literalEntries)
  if (entries.includes(undefined))
    return symbolicList([union(lists.map((list) => rangedItem(analysis, list)))], { isExact: false })
  return symbolicList(
    entries.flatMap((ofList) => ofList!.map(([, item]) => item)),
    { isExact: true },
  )
}

const sublist: FunctionModel = (analysis, [list = NIL, ...others]) => {
  for (const other of others) recordIndirectUse(analysis, other.alternatives)
  return symbolicList([rangedItem(analysis, list)], { isExact: false })
}

const anyItem: FunctionModel = (analysis, [list = NIL]) => union([rangedItem(analysis, list), UNKNOWN_VALUE])

/** Gives the same model to each of the functions, whose names are separated by spaces. */
const modelForEach = (names: string, model: FunctionModel): Readonly<Record<string, FunctionModel>> =>
  Object.fromEntries(names.split(' ').map((name) => [name, model]))

const MODELS: Readonly<Record<string, FunctionModel>> = {
  ...MAP_FUNCTIONS,
  ...modelForEach('toString trim lower upper int int64 float64 atoi', conversion),
  ...modelForEach('fromYaml fromYamlArray fromJson fromJsonArray', deserialize),
  ...modelForEach('not empty', (analysis, [symbolic = NIL]) => booleanOf(not(recordTest(analysis, symbolic)))),
  ...modelForEach('lt le gt ge', comparisonModel),
  ...modelForEach('kindIs typeIs typeIsLike kindOf typeOf', typeTest),
  ...modelForEach('list tuple', (_, args) => symbolicList(args, { isExact: true })),
  first: onItems((items) => items[0] ?? NIL, anyItem),
  last: onItems((items) => items.at(-1) ?? NIL, anyItem),
  reverse: onItems((items) => symbolicList(items.toReversed(), { isExact: true }), sublist),
  ...modelForEach('rest initial compact uniq without values', sublist),
  ...modelForEach('append push', (analysis, [list = NIL, item = NIL]) =>
    concatenateLists(analysis, [list, symbolicList([item], { isExact: true })]),
  ),
  prepend: (analysis, [list = NIL, item = NIL]) =>
    concatenateLists(analysis, [symbolicList([item], { isExact: true }), list]),
  concat: concatenateLists,
  has,
  contains: containsModel,
  eq: (analysis, [symbolic = NIL, ...others]) => booleanOf(isOneOf(analysis, symbolic, others)),
  ne: (analysis, [symbolic = NIL, ...others]) => booleanOf(not(isOneOf(analysis, symbolic, others))),
  len: (analysis, [symbolic = NIL], name) => ({
    ...UNKNOWN_VALUE,
    truthiness: recordTest(analysis, withFunctionName(symbolic, name)),
  }),
  all: (analysis, args) => booleanOf(and(args.map((symbolic) => recordTest(analysis, symbolic)))),
  any: (analysis, args) => booleanOf(or(args.map((symbolic) => recordTest(analysis, symbolic)))),
  coalesce: firstNonEmpty,
  default: (analysis, args, name) => firstNonEmpty(analysis, args.toReversed(), name),
  ternary: (analysis, [yes = NIL, no = NIL, tested = NIL]) => {
    const condition = recordTest(analysis, tested)
    return union([onlyWhen(condition, yes), onlyWhen(not(condition), no)])
  },
  required: (analysis, [message = NIL, symbolic = NIL]) => {
    recordIndirectUse(analysis, message.alternatives)
    recordShallowUse(analysis, symbolic, { type: 'required' })
    return symbolic
  },
  fail: (analysis, [message = NIL], name) =>
    recordIndirectUse(analysis, defaultModel(analysis, [message], name).alternatives),
  print: constantFolding((texts) => literal(texts.join(''))),
  printf: constantFolding(printf),
  split: constantFolding(([separator = '', text = '']) =>
    mapOf(
      BEFORE_FIRST_STEP,
      text.split(separator).map((part, index) => [`_${index}`, literal(part)]),
    ),
  ),
  splitList: constantFolding(([separator = '', text = '']) =>
    symbolicList(text.split(separator).map(literal), { isExact: true }),
  ),
}

export function applyFunction(analysis: Analysis, name: string, args: readonly SymbolicValue[]): SymbolicValue {
  for (const { alternatives } of args) spend(analysis.steps, alternatives.length)
  if (SERIALIZER.test(name)) return symbolicValueOf({ type: 'serialized', of: args[0] ?? NIL, functions: [name] })
  // A function such as `mustMerge` has the model of `merge`.
  const plain = name.replace(/^must(.)/, (_, first: string) => first.toLowerCase())
  return (getOwn(MODELS, plain) ?? defaultModel)(analysis, args, plain)
}

/**
 * An abstract interpreter: it runs Go templates on symbolic values, and takes both sides of a branch unless its condition is constant.
 *
 * An indirect use decides something that the analysis does not follow, such as a key. A value escapes if the analysis loses track
 * of it, as when unknown code gets it, so all of it counts as read. `spend` counts steps against the limit of the analysis; a
 * shift such as `>> 3` discounts cheap work.
 *
 * Upstream: text/template/exec.go
 */
import { isTemplateError, recovering } from '../../../lang/go-template/errors.ts'
import type { Source } from '../../../lang/go-template/lexer.ts'
import {
  type Call,
  type Control,
  type Definition,
  type Node,
  type Operand,
  type Pipeline,
  parseDefinitions,
} from '../../../lang/go-template/parser.ts'
import { spend } from '../../../std/budget.ts'
import { getOwn } from '../../../std/own.ts'
import {
  and,
  type ConditionOrConstant,
  not,
  or,
  splitIntoGuards,
  UNKNOWN_CONDITION,
  unknownIfConstant,
} from './conditions.ts'
import { applyConversion, applyFunction } from './functions.ts'
import {
  type Analysis,
  type Mutation,
  nestedField,
  occurrencesIn,
  pathKey,
  recordBranch,
  recordEscape,
  recordIndirectUse,
  recordTest,
  referenceAt,
  truthinessOf,
  withDepthLimit,
} from './recorder.ts'
import { itemOf, literalEntries, rangeOver, select } from './select.ts'
import {
  type Alternative,
  booleanOf,
  joinConditions,
  literal,
  literalOf,
  NIL,
  onlyAlternative,
  onlyWhen,
  type SymbolicValue,
  symbolicValueOf,
  type TemplateOffset,
  UNKNOWN_VALUE,
  union,
  withConditions,
} from './term.ts'
import { recordFieldAccess } from './undefined-names.ts'
import type { Condition, ManifestField } from './use.ts'
import { advanceCursor, type Cursor, newCursor, writeAction } from './yaml-cursor.ts'

interface Variable {
  readonly name: string
  symbolic: SymbolicValue
  /** The number of guards at its declaration. */
  readonly guardCount: number
  /** How many steps the analysis had taken at its declaration. This tells whether it is older than a loop that assigns to it. */
  readonly createdAtStep: number
}

/** One run of a template. */
interface Frame {
  readonly analysis: Analysis
  readonly source: Source
  readonly variables: Variable[]
  /** The number of guards when the run started. */
  readonly guardCount: number
  /** Tracks the YAML keys under which the next action writes. */
  readonly cursor: Cursor
  /** The pieces of the output so far, each with the conditions under which it is written. */
  readonly output: Alternative[]
  /** One symbolic value for each text or action. */
  readonly written: SymbolicValue[]
  /** For the text of `tpl`, which has no lines of its own, the place of the call. */
  readonly site: TemplateOffset | undefined
  /** After `break` or `continue`, an assignment may be skipped. */
  hasJumped: boolean
}

const CHARACTERS_PER_STEP = 16

/** Undefined if the text is not a valid template. */
export function parseTemplate(analysis: Analysis, source: Source): readonly Definition[] | undefined {
  spend(analysis.steps, 1 + Math.floor(source.text.length / CHARACTERS_PER_STEP))
  const acceptsAnyFunction = (): boolean => true
  const parsed = recovering(() => parseDefinitions(source, acceptsAnyFunction))
  return isTemplateError(parsed) ? undefined : parsed
}

function withGuard<Result>(analysis: Analysis, condition: ConditionOrConstant, body: () => Result): Result {
  const outer = analysis.guards
  spend(analysis.steps, outer.length >> 3)
  analysis.guards = [...outer, ...splitIntoGuards(condition)]
  const result = body()
  analysis.guards = outer
  return result
}

function variableOf({ analysis, variables }: Frame, name: string): Variable | undefined {
  spend(analysis.steps, variables.length >> 4)
  return variables.findLast((variable) => variable.name === name)
}

/** Declares a variable, as `$a := …` does, or assigns to it, as `$a = …` does. */
function bind(frame: Frame, name: string, symbolic: SymbolicValue, assigns: boolean): void {
  const { guards, steps, mutations } = frame.analysis
  const variable = assigns ? variableOf(frame, name) : undefined
  if (!variable)
    return void frame.variables.push({ name, symbolic, guardCount: guards.length, createdAtStep: steps.spent })
  const condition = and([...guards.slice(variable.guardCount), !frame.hasJumped || UNKNOWN_CONDITION])
  spend(steps, symbolic.alternatives.length + variable.symbolic.alternatives.length)
  if (condition === true) variable.symbolic = symbolic
  else {
    // The assignment may not run, so the variable keeps its earlier value as an alternative.
    const now = truthinessOf(frame.analysis, symbolic)
    const before = truthinessOf(frame.analysis, variable.symbolic)
    const isSet = now === true ? or([condition, before]) : or([and([condition, now]), and([not(condition), before])])
    variable.symbolic = {
      ...union([onlyWhen(condition, symbolic), onlyWhen(not(condition), variable.symbolic)]),
      truthiness: unknownIfConstant(isSet),
    }
  }
  // A loop may repeat the assignment any number of times, so a literal or a list may become any value.
  const widen = (): void => {
    if (variable.symbolic.alternatives.some(({ type }) => type === 'literal' || type === 'list'))
      variable.symbolic = { ...variable.symbolic, ...union([variable.symbolic, UNKNOWN_VALUE]) }
  }
  mutations.push({ createdAtStep: variable.createdAtStep, symbolic, widen })
}

/** A recursive template is followed this many times. Then everything that it is given counts as read. */
const MAX_RECURSION = 2

const timesRunning = ({ calls }: Analysis, name: string): number => calls.filter((call) => call.name === name).length

function include(analysis: Analysis, name: SymbolicValue, data: SymbolicValue, site: TemplateOffset): SymbolicValue {
  const known = literalOf(name)
  if (typeof known === 'string' && !analysis.definitions.has(known))
    analysis.undefinedNames.push({ type: 'undefined-template', site, name: known })
  recordIndirectUse(analysis, name.alternatives)
  const results = name.alternatives.map((alternative) => {
    const definition = alternative.type === 'literal' ? analysis.definitions.get(String(alternative.value)) : undefined
    // A computed name, or a template of a missing subchart (`lacksTemplates`), may run unknown code. Any other name just fails.
    if (!definition)
      return alternative.type === 'literal' && !analysis.lacksTemplates ? UNKNOWN_VALUE : recordEscape(analysis, data)
    const isTooDeep = timesRunning(analysis, definition.name) >= MAX_RECURSION
    return isTooDeep
      ? recordEscape(analysis, data, { skipsRootContexts: true })
      : runTemplate(analysis, definition, data, { callSite: site })
  })
  return union(results)
}

function tpl(analysis: Analysis, text: SymbolicValue, data: SymbolicValue): SymbolicValue {
  const known = literalOf(text)
  if (typeof known === 'string' && !known.includes('{{')) return text
  const { site } = analysis
  const parsed =
    typeof known === 'string' ? parseTemplate(analysis, { name: site.source.name, text: known }) : undefined
  if (parsed?.length === 1 && timesRunning(analysis, site.source.name) <= MAX_RECURSION)
    return runTemplate(analysis, parsed[0]!, data, { site })
  // The text cannot be run here. Its dot is kept, so that templates in the values can be analysed with it later.
  analysis.tplScopes.push(data)
  return applyConversion(analysis, text, 'tpl')
}

/** `and` and `or` evaluate an argument only if those before it have not decided the result. */
function shortCircuit(analysis: Analysis, name: 'and' | 'or', args: readonly (() => SymbolicValue)[]): SymbolicValue {
  const symbolicValues: SymbolicValue[] = []
  const conditions: ConditionOrConstant[] = []
  for (const [index, evaluate] of args.entries()) {
    spend(analysis.steps, index)
    const isReached = name === 'and' ? and(conditions) : and(conditions.map(not))
    if (isReached === false) break
    withGuard(analysis, isReached, () => {
      const symbolic = evaluate()
      conditions.push(recordTest(analysis, symbolic))
      symbolicValues.push(onlyWhen(isReached, symbolic))
    })
  }
  return { ...union(symbolicValues), truthiness: name === 'and' ? and(conditions) : or(conditions) }
}

const siteIn = ({ site, source }: Frame, at: number): TemplateOffset => site ?? { source, at }

function callFunction(
  frame: Frame,
  { name, at }: Extract<Operand, { readonly kind: 'function' }>,
  lazyArgs: readonly (() => SymbolicValue)[],
): SymbolicValue {
  const { analysis } = frame
  if (name === 'and' || name === 'or') return shortCircuit(analysis, name, lazyArgs)
  const args = lazyArgs.map((evaluate) => evaluate())
  if (name === 'include') return include(analysis, args[0] ?? NIL, args[1] ?? NIL, siteIn(frame, at))
  return name === 'tpl' ? tpl(analysis, args[0] ?? NIL, args[1] ?? NIL) : applyFunction(analysis, name, args)
}

/** Of the methods, only `.Capabilities.APIVersions.Has` and `.Files.Get` have a model. */
function callMethod(
  analysis: Analysis,
  receiver: SymbolicValue,
  name: string,
  args: readonly SymbolicValue[],
): SymbolicValue {
  const first = receiver.alternatives.find(({ type }) => type !== 'literal')
  const argument = literalOf(args[0] ?? UNKNOWN_VALUE)
  if (first?.type === 'apiVersions' && typeof argument === 'string')
    return booleanOf({ type: 'capability', apiVersion: argument })
  const files = onlyAlternative(receiver)
  const file = files?.type === 'files' && name === 'Get' ? getOwn(files.files, String(argument)) : undefined
  if (file !== undefined) return literal(file)
  return applyFunction(analysis, name, [select(analysis, receiver, name), ...args])
}

/** `args` makes the last name a method. */
function evaluateOperand(
  frame: Frame,
  operand: Operand,
  dot: SymbolicValue,
  args: readonly SymbolicValue[] = [],
): SymbolicValue {
  const { analysis } = frame
  const follow = (start: SymbolicValue, names: readonly string[]): SymbolicValue => {
    analysis.site = siteIn(frame, operand.at)
    const keys = args.length > 0 ? names.slice(0, -1) : names
    const receivers = [start]
    for (const key of keys) receivers.push(select(analysis, receivers.at(-1)!, key))
    if (keys.length > 0) recordFieldAccess(analysis, operand, names, receivers)
    const symbolic = receivers.at(-1)!
    return keys.length < names.length ? callMethod(analysis, symbolic, names.at(-1)!, args) : symbolic
  }
  switch (operand.kind) {
    case 'dot':
      return dot
    case 'nil':
      return NIL
    case 'constant':
      if (String(operand.value).includes('{{')) analysis.templatesInStringLiterals.add(String(operand.value))
      return literal(operand.value)
    case 'number':
      return /^-?(0|[1-9]\d{0,14})(\.\d+)?$/.test(operand.text) ? literal(Number(operand.text)) : UNKNOWN_VALUE
    case 'field':
      return follow(dot, operand.names)
    case 'variable':
      return follow(variableOf(frame, operand.name)?.symbolic ?? UNKNOWN_VALUE, operand.names)
    case 'chain':
      return follow(evaluateOperand(frame, operand.receiver, dot), operand.names)
    case 'function':
      return callFunction(frame, operand, [])
    default:
      return evaluateAndBind(frame, operand.pipeline, dot)
  }
}

function evaluateCall(
  frame: Frame,
  { operands: [first, ...others] }: Call,
  dot: SymbolicValue,
  piped: SymbolicValue | undefined,
): SymbolicValue {
  spend(frame.analysis.steps, 1 + others.length)
  const args = [...others.map((operand) => () => evaluateOperand(frame, operand, dot)), ...(piped ? [() => piped] : [])]
  if (first.kind === 'function') return callFunction(frame, first, args)
  const symbolicValues = args.map((evaluate) => evaluate())
  return evaluateOperand(frame, first, dot, symbolicValues)
}

const evaluatePipeline = (frame: Frame, { calls }: Pipeline, dot: SymbolicValue): SymbolicValue =>
  withDepthLimit(frame.analysis, () =>
    calls.reduce<SymbolicValue | undefined>((piped, call) => evaluateCall(frame, call, dot, piped), undefined),
  )!

function evaluateAndBind(frame: Frame, pipeline: Pipeline, dot: SymbolicValue): SymbolicValue {
  const symbolic = evaluatePipeline(frame, pipeline, dot)
  for (const name of pipeline.declares) bind(frame, name, symbolic, pipeline.assigns)
  return symbolic
}

/** Appends a value to the output of the template. `field` is the YAML field in which the action stands. */
function writeOutput(frame: Frame, { alternatives }: SymbolicValue, field?: ManifestField): void {
  const guards = frame.analysis.guards.slice(frame.guardCount)
  if (frame.hasJumped) guards.push(UNKNOWN_CONDITION)
  frame.written.push(guards.length === 0 ? { alternatives } : UNKNOWN_VALUE)
  const writePiece = (piece: Alternative, conditions: readonly Condition[]): void => {
    spend(frame.analysis.steps)
    const target = piece.type === 'literal' || piece.type === 'opaque' ? undefined : nestedField(field, piece.target)
    frame.output.push(
      target ? { ...piece, when: joinConditions(conditions, piece.when), target } : withConditions(piece, conditions),
    )
  }
  for (const alternative of alternatives) {
    if (alternative.type !== 'text') {
      writePiece(alternative, guards)
      continue
    }
    const conditions = alternative.when ? [...guards, ...alternative.when] : guards
    for (const piece of alternative.pieces) writePiece(piece, conditions)
  }
}

/** The argument of the last `indent` or `nindent` of a pipeline. */
function indentArgument({ calls }: Pipeline): number | undefined {
  const call = calls.findLast(({ operands: [first] }) => first.kind === 'function' && /^n?indent$/.test(first.name))
  const width = call?.operands[1]
  return width?.kind === 'number' ? Number(width.text) : undefined
}

function runBlock(frame: Frame, condition: ConditionOrConstant, nodes: readonly Node[], dot: SymbolicValue): void {
  if (condition === false) return
  withGuard(frame.analysis, condition, () => recordBranch(frame.analysis, nodes))
  if (nodes.length === 0) return
  const count = frame.variables.length
  withGuard(frame.analysis, condition, () => withDepthLimit(frame.analysis, () => runNodes(frame, nodes, dot)))
  frame.variables.length = count
}

/**
 * Runs the body of a loop of unknown length twice. A value that first reaches a variable in the second run counts as
 * read in full.
 */
function runLoopBody(analysis: Analysis, body: () => void): void {
  const start = analysis.steps.spent
  const pass = (): readonly Mutation[] => {
    const count = analysis.mutations.length
    body()
    spend(analysis.steps, analysis.mutations.length - count)
    return analysis.mutations.slice(count).filter(({ createdAtStep }) => createdAtStep < start)
  }
  const first = pass()
  if (first.length === 0) return
  // One walk for all changes enters each map once, however many of them have stored it.
  const stored = first.flatMap(({ symbolic }) => symbolic.alternatives)
  const known = new Set(occurrencesIn(analysis, stored).map(({ alternative }) => pathKey(alternative.path)))
  for (const { widen } of first) widen?.()
  for (const { symbolic } of pass())
    for (const found of occurrencesIn(analysis, symbolic.alternatives))
      if (!known.has(pathKey(found.alternative.path))) recordEscape(analysis, symbolicValueOf(referenceAt(found)))
}

/** A loop over a list that the template spells out is unrolled, for at most this many alternatives of the list. */
const MAX_UNROLLED_ALTERNATIVES = 8

/** Runs `body` for each alternative with the same variables, and joins what they become. */
function runForEachAlternative<Item>(
  { analysis, variables }: Frame,
  alternatives: readonly Item[],
  body: (item: Item) => void,
): void {
  spend(analysis.steps, variables.length * alternatives.length)
  const before = variables.map(({ symbolic }) => symbolic)
  const after = alternatives.map((item) => {
    for (const [index, symbolic] of before.entries()) variables[index]!.symbolic = symbolic
    body(item)
    return variables.map(({ symbolic }) => symbolic)
  })
  for (const index of before.keys())
    variables[index]!.symbolic = union([...new Set(after.map((symbolicValues) => symbolicValues[index]!))])
}

const ALWAYS: ConditionOrConstant = true

function runRange(frame: Frame, { pipeline, body, otherwise }: Control, dot: SymbolicValue): void {
  const { analysis } = frame
  const list = evaluatePipeline(frame, pipeline, dot)
  const { declares, assigns } = pipeline
  const iterate = (condition: ConditionOrConstant, key: SymbolicValue, item: SymbolicValue): void =>
    withGuard(analysis, condition, () => {
      for (const [index, name] of declares.entries())
        bind(frame, name, index === declares.length - 1 ? item : key, assigns)
      runBlock(frame, ALWAYS, body, item)
    })
  const alternatives = list.alternatives.map((alternative) => literalEntries(symbolicValueOf(alternative)))
  const condition = truthinessOf(analysis, list)
  rangeOver(analysis, list, { hasKey: declares.length > 1 })
  if (alternatives.length <= MAX_UNROLLED_ALTERNATIVES && alternatives.every((entries) => entries !== undefined))
    runForEachAlternative(frame, alternatives, (entries) => {
      for (const [key, item] of entries) iterate(condition, key, item)
    })
  else if (condition !== false)
    runLoopBody(analysis, () => iterate(unknownIfConstant(condition), UNKNOWN_VALUE, itemOf(analysis, list)))
  runBlock(frame, not(condition), otherwise, dot)
}

function runControl(frame: Frame, control: Control, dot: SymbolicValue): void {
  const count = frame.variables.length
  if (control.kind === 'range') runRange(frame, control, dot)
  else {
    const symbolic = evaluateAndBind(frame, control.pipeline, dot)
    const condition = recordTest(frame.analysis, symbolic)
    runBlock(frame, condition, control.body, control.kind === 'with' ? symbolic : dot)
    runBlock(frame, not(condition), control.otherwise, dot)
  }
  frame.variables.length = count
}

function runNode(frame: Frame, node: Node, dot: SymbolicValue): void {
  const { analysis, cursor } = frame
  if (node.kind === 'text') {
    spend(analysis.steps, Math.floor(node.text.length / CHARACTERS_PER_STEP))
    advanceCursor(cursor, node.text)
    if (node.text !== '') writeOutput(frame, literal(node.text))
  } else if (node.kind === 'action') {
    const symbolic = evaluateAndBind(frame, node.pipeline, dot)
    if (node.pipeline.declares.length === 0)
      writeOutput(frame, symbolic, writeAction(cursor, indentArgument(node.pipeline)))
  } else if (node.kind === 'template') {
    const data = node.pipeline ? evaluateAndBind(frame, node.pipeline, dot) : NIL
    const output = include(analysis, literal(node.name), data, siteIn(frame, node.at))
    writeOutput(frame, output, writeAction(cursor, undefined))
  } else if ('body' in node) {
    runControl(frame, node, dot)
  } else {
    // `break` or `continue`
    frame.hasJumped = true
  }
}

function runNodes(frame: Frame, nodes: readonly Node[], dot: SymbolicValue): void {
  for (const node of nodes) runNode(frame, node, dot)
}

/**
 * Converts a literal to the string that is printed for it, because `false` and `0` are no longer empty once they are
 * text.
 */
const asOutputText = (piece: Alternative): Alternative =>
  piece.type === 'literal' && typeof piece.value !== 'string'
    ? { ...piece, value: String(piece.value ?? '<no value>') }
    : piece

/** Returns the output of a template. `site` is the call of `tpl` that runs it, and `callSite` that of `include` or `template`. */
export function runTemplate(
  analysis: Analysis,
  { name, source, nodes }: Definition,
  dot: SymbolicValue,
  { site, callSite }: { readonly site?: TemplateOffset; readonly callSite?: TemplateOffset } = {},
): SymbolicValue {
  const guardCount = analysis.guards.length
  const variables = [{ name: '$', symbolic: dot, guardCount, createdAtStep: analysis.steps.spent }]
  const frame: Frame = {
    analysis,
    source,
    site,
    variables,
    guardCount,
    cursor: newCursor(),
    output: [],
    written: [],
    hasJumped: false,
  }
  analysis.calls.push({ name, dot, guardCount, site: callSite })
  withDepthLimit(analysis, () => runNodes(frame, nodes, dot))
  analysis.calls.pop()
  const [first, second] = frame.written
  if (!first) return literal('')
  const pieces = frame.output.map(asOutputText)
  // A template that only ever writes one literal returns it as such, so that callers can compare it or use it as a key.
  const isLiteral = !second && first.alternatives.every(({ type }) => type === 'literal')
  return isLiteral ? { alternatives: pieces } : symbolicValueOf({ type: 'text', pieces })
}

/**
 * Executes a parsed template. Tracks the current node, because Go's errors name it.
 *
 * Upstream: text/template/exec.go
 * Left out: channels, and methods other than those declared in `METHODS`.
 */
import { byteLength } from '../../std/byte-length.ts'
import { goQuote } from '../../std/go-text.ts'
import { sortedKeysOf } from '../../std/tree.ts'
import { type Functions, fits, type GoFunction, given, type Kind, mayBeNil, passed, TYPE_OF } from './call.ts'
import { checkLength, fail, isFault, recovering } from './fault.ts'
import { numberLiteral } from './number-literal.ts'
import {
  type Call,
  type Control,
  callText,
  type Definition,
  type Node,
  type Operand,
  type Pipeline,
  parseDefinitions,
  pipelineText,
  textOf,
  type Use,
} from './parse.ts'
import {
  goTypeOf,
  hasStringValues,
  int,
  isList,
  isMap,
  isObject,
  isTrue,
  isWhole,
  METHODS,
  printed,
  sprint,
  type Value,
  type ValueMap,
} from './values.ts'

/** Associated templates, which can invoke each other. */
export interface TemplateSet {
  readonly definitions: Map<string, Definition>
  readonly functions: Functions
  /** Go's `missingkey` option. */
  readonly missingKey: 'invalid' | 'zero' | 'error'
}

const isEmpty = ({ nodes }: Definition): boolean =>
  nodes.every((node) => node.is === 'text' && /^[ \t\r\n]*$/.test(node.text))

/** Parses a text and adds its templates to the set. An empty template does not replace an existing one. */
export function addTemplate(set: TemplateSet, name: string, text: string): void {
  addDefinitions(set, parseFor(set, name, text))
}

export function addDefinitions({ definitions }: TemplateSet, added: readonly Definition[]): void {
  for (const definition of added)
    if (!isEmpty(definition) || !definitions.has(definition.name)) definitions.set(definition.name, definition)
}

/** Parses a text with the functions of a set, without adding it. The first definition is the text itself. */
export function parseFor({ functions }: TemplateSet, name: string, text: string): readonly Definition[] {
  const parsed = recovering(() => parseDefinitions({ name, text }, (word) => Object.hasOwn(functions, word)))
  if (!isFault(parsed)) return parsed
  return fail(parsed.fault.startsWith('template: ') ? parsed.fault : `template: ${name}:1: ${parsed.fault}`)
}

/** `isBoxed` marks a value taken from a map or list, whose static Go type is `interface {}`. */
interface Held {
  readonly value: Value
  readonly isBoxed: boolean
}

type Looked = Operand | Call | Pipeline | Use

/** The output so far, which is kept if execution fails. */
export interface Printed {
  out: string
}

interface Run {
  readonly set: TemplateSet
  readonly definition: Definition
  readonly variables: [name: string, held: Held][]
  readonly printed: Printed
  /** The number of `template` actions that are in progress. */
  readonly depth: number
  looksAt: Looked | undefined
}

function wordsOf(looked: Looked): string {
  if ('operands' in looked) return callText(looked)
  if (!('is' in looked)) return pipelineText(looked)
  if (looked.is === 'pipeline') return pipelineText(looked.pipeline)
  if (looked.is !== 'template') return textOf(looked)
  return `{{template ${goQuote(looked.name)}${looked.pipeline ? ` ${pipelineText(looked.pipeline)}` : ''}}}`
}

function placeOf({ source }: Definition, at: number): string {
  const before = source.text.slice(0, at)
  const line = before.lastIndexOf('\n') + 1
  return `${source.name}:${before.split('\n').length}:${byteLength(before.slice(line))}`
}

function refuse({ definition, looksAt }: Run, message: string, cause?: Parameters<typeof fail>[1]): never {
  const where = looksAt
    ? `${placeOf(definition, looksAt.at)}: executing ${goQuote(definition.name)} at <${wordsOf(looksAt)}>`
    : definition.name
  return fail(`template: ${where}: ${message}`, cause)
}

/** Runs one template of a set. Throws a `Fault` on an execution error. */
export function execute(set: TemplateSet, name: string, data: Value, into: Printed = { out: '' }): string {
  const definition = set.definitions.get(name)
  if (!definition) return fail(`template: no template ${goQuote(name)} associated with template "gotpl"`)
  return executeDefinition(set, definition, data, into)
}

/** Runs a template that need not be a member of the set. */
export function executeDefinition(
  set: TemplateSet,
  definition: Definition,
  data: Value,
  into: Printed = { out: '' },
): string {
  const dot: Held = { value: data ?? undefined, isBoxed: false }
  const run: Run = { set, definition, variables: [['$', dot]], printed: into, depth: 0, looksAt: undefined }
  const ending = recovering(() => runNodes(run, dot, definition.nodes))
  if (!isFault(ending)) return into.out
  return ending.fault.startsWith('template: ') ? fail(ending.fault, ending.cause) : refuse(run, ending.fault)
}

/** The control flow result of a node list. */
type Ending = 'done' | 'break' | 'continue'

function runNodes(run: Run, dot: Held, nodes: readonly Node[]): Ending {
  for (const node of nodes) {
    const ending = runNode(run, dot, node)
    if (ending !== 'done') return ending
  }
  return 'done'
}

function runNode(run: Run, dot: Held, node: Node): Ending {
  switch (node.is) {
    case 'text':
      run.printed.out += node.text
      return 'done'
    case 'action': {
      const value = evaluatePipeline(run, dot, node.pipeline)
      if (node.pipeline.declares.length === 0) run.printed.out += value === undefined ? '<no value>' : sprint([value])
      return 'done'
    }
    case 'if':
    case 'with':
      return runCondition(run, dot, node)
    case 'range':
      return runRange(run, dot, node)
    case 'template':
      return runTemplate(run, dot, node)
    default:
      return node.is
  }
}

function runCondition(run: Run, dot: Held, node: Control): Ending {
  const depth = run.variables.length
  const value = evaluatePipeline(run, dot, node.pipeline)
  const inner = node.is === 'with' ? { value, isBoxed: false } : dot
  const ending = isTrue(value) ? runNodes(run, inner, node.body) : runNodes(run, dot, node.otherwise)
  run.variables.length = depth
  return ending
}

type Item = readonly [key: Value, value: Value]

function* countTo(end: number): Generator<Item, void> {
  for (let index = 0; index < end; index++) yield [int(index), int(index)]
}

function itemsOf(run: Run, value: Value, declared: number): Iterable<Item> {
  if (value === undefined || value === null) return []
  if (isList(value)) return value.map((item, index) => [int(index), item])
  if (isMap(value)) return sortedKeysOf(value).map((key) => [key, value[key]])
  if (!isWhole(value)) return refuse(run, `range can't iterate over ${printed(value)}`)
  if (declared > 1) return refuse(run, `can't use ${printed(value)} to iterate over more than one variable`)
  return countTo(checkLength(Number(value)))
}

function runRange(run: Run, dot: Held, { pipeline, body, otherwise }: Control): Ending {
  const outerDepth = run.variables.length
  const { declares } = pipeline
  const value = evaluatePipeline(run, dot, pipeline)
  const depth = run.variables.length
  let hasItems = false
  for (const [key, item] of itemsOf(run, value, declares.length)) {
    hasItems = true
    const held: Held = { value: item, isBoxed: !isWhole(value) }
    const named = declares.length > 1 ? [{ value: key, isBoxed: false }, held] : [held]
    for (const [index, name] of declares.entries()) declare(run, name, named[index]!, true)
    const ending = runNodes(run, held, body)
    run.variables.length = depth
    if (ending === 'break') break
  }
  const ending = hasItems ? 'done' : runNodes(run, dot, otherwise)
  run.variables.length = outerDepth
  return ending
}

const variableNamed = (run: Run, name: string): [name: string, held: Held] =>
  run.variables.findLast(([other]) => other === name) ?? refuse(run, `undefined variable: ${name}`)

function declare(run: Run, name: string, held: Held, assigns: boolean): void {
  if (assigns) variableNamed(run, name)[1] = held
  else run.variables.push([name, held])
}

/** Go allows 100,000, which no JavaScript stack holds. */
const MAX_TEMPLATE_DEPTH = 500

function runTemplate(run: Run, dot: Held, node: Use): Ending {
  run.looksAt = node
  const definition = run.set.definitions.get(node.name)
  if (!definition) return refuse(run, `template ${goQuote(node.name)} not defined`)
  if (run.depth >= MAX_TEMPLATE_DEPTH) return refuse(run, `exceeded maximum template depth (${MAX_TEMPLATE_DEPTH})`)
  const value = node.pipeline ? evaluatePipeline(run, dot, node.pipeline) : undefined
  const inner: Held = { value, isBoxed: false }
  return runNodes(
    { ...run, definition, variables: [['$', inner]], depth: run.depth + 1, looksAt: undefined },
    inner,
    definition.nodes,
  )
}

/** The previous result in a pipeline, which is passed as the last argument. */
type Final = readonly [] | readonly [Held]

function evaluatePipeline(run: Run, dot: Held, pipeline: Pipeline): Value {
  run.looksAt = pipeline
  let final: Final = []
  for (const call of pipeline.calls) {
    const { value } = evaluateCall(run, dot, call, final)
    final = [{ value: value ?? undefined, isBoxed: false }]
  }
  const held = final[0]!
  for (const name of pipeline.declares) declare(run, name, held, pipeline.assigns)
  return held.value
}

function evaluateCall(run: Run, dot: Held, call: Call, final: Final): Held {
  const [first, ...others] = call.operands
  if (first.is === 'function') {
    run.looksAt = first
    return callFunction(run, dot, run.set.functions[first.name]!, { node: call, operands: others, final })
  }
  if (first.is === 'field' || first.is === 'chain' || (first.is === 'variable' && first.names.length > 0))
    return followFields(run, dot, first, { node: first, operands: others, final })
  if (first.is !== 'pipeline') run.looksAt = first
  if (others.length > 0 || final.length > 0) refuse(run, `can't give argument to non-function ${wordsOf(first)}`)
  if (first.is === 'nil') return refuse(run, 'nil is not a command')
  return evaluate(run, dot, first)
}

function evaluate(run: Run, dot: Held, operand: Operand): Held {
  run.looksAt = operand
  switch (operand.is) {
    case 'dot':
      return dot
    case 'nil':
      return { value: undefined, isBoxed: false }
    case 'constant':
      return { value: operand.value, isBoxed: false }
    case 'number':
      return { value: numberLiteral(operand.text), isBoxed: false }
    case 'function':
      return callFunction(run, dot, run.set.functions[operand.name]!, { node: operand, operands: [], final: [] })
    case 'pipeline':
      return { value: evaluatePipeline(run, dot, operand.pipeline), isBoxed: false }
    default:
      return followFields(run, dot, operand, { node: operand, operands: [], final: [] })
  }
}

interface Given {
  readonly node: Operand | Call
  readonly operands: readonly Operand[]
  readonly final: Final
}

type WithFields = Operand & { is: 'field' | 'variable' | 'chain' }

function followFields(run: Run, dot: Held, operand: WithFields, asked: Given): Held {
  run.looksAt = operand
  let held = dot
  if (operand.is === 'variable') held = variableNamed(run, operand.name)[1]
  if (operand.is === 'chain') held = evaluate(run, dot, operand.of)
  for (const [index, name] of operand.names.entries()) {
    const isLast = index === operand.names.length - 1
    held = fieldOf(run, dot, held, name, isLast ? asked : { ...asked, operands: [], final: [] })
  }
  return held
}

function fieldOf(run: Run, dot: Held, { value, isBoxed }: Held, name: string, asked: Given): Held {
  const { missingKey } = run.set
  if (value === undefined && missingKey === 'error') return refuse(run, `nil data; no entry for key ${goQuote(name)}`)
  if (value === undefined) return { value, isBoxed: false }
  if (value === null) return refuse(run, `nil pointer evaluating interface {}.${name}`)
  const methods = typeof value === 'object' ? (value as ValueMap)[METHODS] : undefined
  const method = methods && Object.hasOwn(methods, name) ? methods[name] : undefined
  if (method) return callFunction(run, dot, method, asked)
  const isKnown = isMap(value) && Object.hasOwn(value, name)
  if (!isMap(value) || (isObject(value) && !isKnown))
    return refuse(run, `can't evaluate field ${name} in type ${isBoxed ? 'interface {}' : goTypeOf(value)}`)
  if (asked.operands.length > 0 || asked.final.length > 0)
    return refuse(run, `${name} is not a method but has arguments`)
  if (isKnown) return { value: value[name], isBoxed: true }
  if (missingKey === 'error') return refuse(run, `map has no entry for key ${goQuote(name)}`)
  if (missingKey !== 'zero') return { value: undefined, isBoxed: false }
  return hasStringValues(value) ? { value: '', isBoxed: false } : { value: null, isBoxed: true }
}

function checkCount(run: Run, { name, takes, rest }: GoFunction, { operands, final }: Given): void {
  const count = operands.length + final.length
  if (rest && count < takes.length)
    refuse(run, `wrong number of args for ${name}: want at least ${takes.length} got ${operands.length}`)
  if (!rest && count !== takes.length)
    refuse(run, `wrong number of args for ${name}: want ${takes.length} got ${count}`)
}

function callFunction(run: Run, dot: Held, called: GoFunction, asked: Given): Held {
  const { operands, final, node } = asked
  checkCount(run, called, asked)
  if (called.name === 'and' || called.name === 'or') return firstThat(run, dot, called.name === 'or', asked)
  const kindAt = (index: number): Kind => called.takes[index] ?? called.rest!
  const args = operands.map((operand, index) => argumentOf(run, dot, operand, kindAt(index)))
  if (final.length > 0) args.push(checked(run, final[0]!, kindAt(args.length)))
  const kinds = args.map((_arg, index) => kindAt(index))
  const result = recovering(() => [called.run(...(args.map((arg, index) => passed(arg, kinds[index]!)) as never[]))])
  if (!isFault(result)) return { value: given(result[0], called.gives), isBoxed: called.gives === 'any' }
  run.looksAt = node
  return refuse(run, `error calling ${called.name}: ${result.fault}`, result)
}

/** Evaluates `and` and `or` with short-circuiting. */
function firstThat(run: Run, dot: Held, wanted: boolean, { operands, final }: Given): Held {
  let held: Held = { value: undefined, isBoxed: false }
  for (const operand of operands) {
    held = { value: argumentOf(run, dot, operand, 'any'), isBoxed: false }
    if (isTrue(held.value) === wanted) return held
  }
  return final[0] ?? held
}

const CONSTANTS: Readonly<Partial<Record<Kind, string>>> = {
  string: 'string',
  int: 'integer',
  int64: 'integer',
  float64: 'float',
  bool: 'bool',
}

function argumentOf(run: Run, dot: Held, operand: Operand, kind: Kind): Value {
  run.looksAt = operand
  if (operand.is === 'nil') return mayBeNil(kind) ? null : refuse(run, `cannot assign nil to ${TYPE_OF[kind]}`)
  if (operand.is !== 'constant' && operand.is !== 'number') return checked(run, evaluate(run, dot, operand), kind)
  const { value } = evaluate(run, dot, operand)
  if (kind === 'any' || fits(value, kind)) return value
  if (operand.is === 'number' && kind === 'float64') return Number(value)
  const isIntegral = operand.is === 'number' && Number.isInteger(Number(value))
  if (isIntegral && kind === 'int64') return BigInt(Number(value))
  if (isIntegral && kind === 'int') return int(Number(value))
  const wanted = CONSTANTS[kind]
  return refuse(
    run,
    wanted
      ? `expected ${wanted}; found ${operand.text}`
      : `can't handle ${operand.text} for arg of type ${TYPE_OF[kind]}`,
  )
}

function checked(run: Run, { value, isBoxed }: Held, kind: Kind): Value {
  if (value === undefined) return mayBeNil(kind) ? null : refuse(run, `invalid value; expected ${TYPE_OF[kind]}`)
  if (fits(value, kind)) return value
  if (value === null && !isBoxed && mayBeNil(kind)) return value
  const type = value === null ? 'interface {}' : goTypeOf(value)
  return refuse(run, `wrong type for value; expected ${TYPE_OF[kind]}; got ${type}`)
}

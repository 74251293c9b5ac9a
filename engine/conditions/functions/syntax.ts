/** Walks the syntax tree of a CEL expression, and writes it back as text. A `walk` node is a macro such as `all`. */
import type { Node } from '../../lang/cel/parser.ts'
import { childrenOf } from '../../lang/cel/tree.ts'
import { jsonOfValue } from '../../lang/cel/values.ts'

export const COMPARISONS = ['_==_', '_!=_', '_<_', '_<=_', '_>_', '_>=_']

/** The methods that complete an allow list. */
export const ALLOW_LIST_METHODS = ['exactly', 'atMost']

/** They cannot be evaluated without a cluster. */
export const CLUSTER_FUNCTIONS = [
  'answers',
  'reaches',
  'can',
  'objects',
  'runningPods',
  'rolledOut',
  'lostData',
  'permissions',
  'clients',
  'destinations',
]

/** Children come before their parents. */
export const allNodes = (node: Node): readonly Node[] => [...childrenOf(node).flatMap(allNodes), node]

/** The variables that the expression reads and does not bind itself. */
export function freeNames(node: Node): readonly string[] {
  if (node.kind === 'name') return [node.name]
  if (node.kind !== 'walk') return childrenOf(node).flatMap(freeNames)
  return [...freeNames(node.range), ...node.steps.flatMap(freeNames).filter((name) => !node.names.includes(name))]
}

export const operandsOf = (node: Node, operator: string): readonly Node[] =>
  node.kind === 'call' && node.name === operator
    ? node.args.flatMap((operand) => operandsOf(operand, operator))
    : [node]

export const stringLiteral = (node: Node | undefined): string | undefined =>
  node?.kind === 'literal' && typeof node.value === 'string' ? node.value : undefined

export const isCallOf = (node: Node | undefined, ...names: readonly string[]): boolean =>
  node?.kind === 'call' && names.includes(node.name)

/** The first argument, if the node calls this function with a string literal. */
export const literalArgumentOf = (node: Node, callee: string): string | undefined =>
  node.kind === 'call' && node.name === callee ? stringLiteral(node.args[0]) : undefined

/** CEL names the call of `a == b` as `_==_`, and that of `a in b` as `@in`. */
const binaryOperator = (name: string): string | undefined => (name === '@in' ? 'in' : /^_([^_[]+)_$/.exec(name)?.[1])

const operand = (node: Node): string =>
  node.kind === 'call' && binaryOperator(node.name) ? `(${celSource(node)})` : celSource(node)

function callSource({ name, target, args }: Extract<Node, { kind: 'call' }>): string {
  const [first, second, third] = args.map(operand)
  if (binaryOperator(name)) return `${first} ${binaryOperator(name)} ${second}`
  if (name === '_[_]') return `${first}[${second}]`
  if (name === '_?_:_') return `${first} ? ${second} : ${third}`
  if (name === '!_' || name === '-_') return `${name[0]}${first}`
  const receiver = target ? `${operand(target)}.` : ''
  return `${receiver}${name}(${args.map(celSource).join(', ')})`
}

/** The text of an expression for messages. The bodies of macros and of literal maps are abbreviated. */
export function celSource(node: Node): string {
  switch (node.kind) {
    case 'literal':
      return typeof node.value === 'string' ? `'${node.value}'` : String(jsonOfValue(node.value))
    case 'name':
      return node.name
    case 'field':
      return `${operand(node.operand)}.${node.isOptional ? '?' : ''}${node.name}`
    case 'has':
      return `has(${operand(node.operand)}.${node.name})`
    case 'call':
      return callSource(node)
    case 'walk':
      return `${operand(node.range)}.${node.name}(…)`
    case 'list':
      return `[${node.items.map(celSource).join(', ')}]`
    default:
      return '{…}'
  }
}

/**
 * Finds the open lists of a condition. A list is open if one more object in it could change the value of the condition,
 * so an audit must have read all of it before it reports a violation.
 *
 * For example, `pods.labelled('app=web').size() >= 2` is false on a dump with one such Pod. But a second one may be in
 * a namespace that the dump lacks, so the list of Pods is open in all namespaces, and the expectation is undecided. In
 * contrast, no list of `pods.size() <= 3` is open once four Pods are known.
 *
 * To get a verdict, the user narrows the list in one of the ways that this file knows. They name the namespace, as in
 * `.filter(p, p.metadata.namespace == 'shop')`, or select by an object, as in `pods.labelled(deployment)`.
 */
import type { ResourceName } from '../../../api/object.ts'
import { celSource, isCallOf, operandsOf, stringLiteral } from '../../../conditions/functions/syntax.ts'
import type { Call, Comprehension, Node } from '../../../lang/cel/parser.ts'
import { childrenOf } from '../../../lang/cel/tree.ts'
import { isDecidedByOneItem, resourcesListedIn } from './listed-resources.ts'

/** `of-item` is the namespace of the object that an enclosing macro is judging. */
type Namespaces = readonly string[] | 'of-item'

export interface OpenList {
  readonly resource: ResourceName
  /** Undefined for all namespaces. */
  readonly namespaces: Namespaces | undefined
}

/** Reads the other side of a comparison with a namespace: `'shop'`, `['shop', 'billing']` or `d.metadata.namespace`. */
function namespacesIn(node: Node, variable: string): Namespaces | undefined {
  const names = (node.kind === 'list' ? node.items : [node]).map(stringLiteral)
  if (names.every((name) => name !== undefined)) return names
  // Matches `d.metadata.namespace`, and also `n.metadata.name`, with which a condition names the Namespace that it is judging.
  const owner = /^(\w+)\.metadata\.name(?:space)?$/.exec(celSource(node))?.[1]
  return owner !== undefined && owner !== variable ? 'of-item' : undefined
}

/**
 * Returns the namespaces to which a test limits the object in `variable`, if it is to have this value. For example,
 * `p.metadata.namespace == 'shop' && …` can be true only in `shop`. Undefined if it sets no limit.
 */
function namespacesWhere(test: Node, value: boolean, variable: string): Namespaces | undefined {
  if (test.kind !== 'call') return undefined
  if (test.name === '!_') return namespacesWhere(test.args[0]!, !value, variable)
  if (test.name === (value ? '_&&_' : '_||_'))
    return operandsOf(test, test.name)
      .map((operand) => namespacesWhere(operand, value, variable))
      .find(Boolean)
  if (!(value ? isCallOf(test, '_==_', '@in') : isCallOf(test, '_!=_'))) return undefined
  const side = test.args.findIndex((operand) => celSource(operand) === `${variable}.metadata.namespace`)
  return side < 0 ? undefined : namespacesIn(test.args[1 - side]!, variable)
}

/** The namespaces whose objects matter to a macro. For `all`, those are the ones in which its body can be false. */
const namespacesOfMacro = ({ name, names, steps }: Comprehension): Namespaces | undefined =>
  names.length === 1 && ['all', 'exists', 'exists_one', 'filter'].includes(name)
    ? namespacesWhere(steps[0]!, name !== 'all', names[0]!)
    : undefined

const isFilterMethod = (node: Node): node is Call & { readonly target: Node } =>
  node.kind === 'call' && node.target !== undefined && isCallOf(node, 'labelled', 'ready')

/**
 * Returns every list in an expression, for when nothing rules out that it is open.
 * @param namespaces If the node is a list, only its objects in these namespaces matter.
 */
function listsIn(node: Node, namespaces?: Namespaces): readonly OpenList[] {
  if (node.kind === 'name' || isCallOf(node, 'objects'))
    return resourcesListedIn(node).map((resource) => ({ resource, namespaces }))
  if (node.kind === 'walk') {
    const ofRange = namespacesOfMacro(node) ?? (node.name === 'filter' ? namespaces : undefined)
    return [...listsIn(node.range, ofRange), ...listsInAll(node.steps)]
  }
  if (!isFilterMethod(node)) return listsInAll(childrenOf(node))
  // `pods.labelled(d)` selects in the namespace of `d`.
  const ofTarget = namespaces ?? (node.args[0]?.kind === 'name' ? 'of-item' : undefined)
  return [...listsIn(node.target, ofTarget), ...listsInAll(node.args)]
}

const listsInAll = (nodes: readonly Node[]): readonly OpenList[] => nodes.flatMap((node) => listsIn(node))

/** The lists that the filters of a list consult, without that list itself. */
function listsInFilters(list: Node): readonly OpenList[] {
  if (list.kind === 'walk' && list.name === 'filter') return [...listsInFilters(list.range), ...listsInAll(list.steps)]
  if (isFilterMethod(list)) return [...listsInFilters(list.target), ...listsInAll(list.args)]
  return list.kind === 'name' || isCallOf(list, 'objects') ? [] : listsIn(list)
}

/**
 * For a comparison such as `pods.size() <= 3`, returns its list if the value `actual` means that the list is longer than the number. A
 * further object cannot change that.
 */
function listWithSurplus({ name, args: [count, limit] }: Call, actual: boolean): Node | undefined {
  if (count?.kind !== 'call' || count.name !== 'size' || limit?.kind !== 'literal') return undefined
  const ofZero = limit.value === 0n ? [actual ? '_!=_' : '_==_'] : []
  const operators = [...(actual ? ['_>_', '_>=_'] : ['_<_', '_<=_']), ...ofZero]
  return operators.includes(name) ? (count.target ?? count.args[0]) : undefined
}

/**
 * Returns the open lists of an expression.
 * @param actual The value that it has now. If that is unknown, all of its lists count as open.
 */
export function openListsIn(node: Node, actual: boolean | undefined): readonly OpenList[] {
  if (actual === undefined) return listsIn(node)
  // Further items cannot undo what one item has decided, but the lists that are consulted for that item can.
  if (node.kind === 'walk' && isDecidedByOneItem(node, actual))
    return [...listsInFilters(node.range), ...openListsIn(node.steps[0]!, actual)]
  if (node.kind !== 'call') return listsIn(node)
  if (node.name === '!_') return openListsIn(node.args[0]!, !actual)
  if (isCallOf(node, '_&&_', '_||_')) return node.args.flatMap((operand) => openListsIn(operand, actual))
  const tooLong = listWithSurplus(node, actual)
  return tooLong ? listsInFilters(tooLong) : listsIn(node)
}

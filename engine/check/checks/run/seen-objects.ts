/**
 * Decides from the syntax of a condition whether it looks at an object, which need not exist yet. It does if it lists the object's kind,
 * and no label selector or test of the name, namespace, labels or owner leaves the object out.
 */

import type { KubeObject } from '../../../api/object.ts'
import { matchesLabels } from '../../../api/selector.ts'
import { isSelectorError, parseSelector } from '../../../api/selector-parser.ts'
import type { Expression } from '../../../conditions/evaluate.ts'
import type { CelCondition } from '../../../conditions/expression.ts'
import {
  allNodes,
  CLUSTER_FUNCTIONS,
  freeNames,
  isCallOf,
  literalArgumentOf,
  operandsOf,
} from '../../../conditions/functions/syntax.ts'
import { evaluate } from '../../../lang/cel/interpreter.ts'
import type { Comprehension, Node } from '../../../lang/cel/parser.ts'
import { childrenOf } from '../../../lang/cel/tree.ts'
import { isErrorValue, valueOfJson } from '../../../lang/cel/values.ts'
import { jsonMapAt } from '../../../std/json-value.ts'

export type BatchKind = 'Pod' | 'Job' | 'CronJob'

function isListOf(node: Node, kind: string): boolean {
  const name = node.kind === 'name' ? node.name : literalArgumentOf(node, 'objects')?.replace(/\.batch$/, '')
  return name === `${kind.toLowerCase()}s` || (kind === 'Pod' && isCallOf(node, 'runningPods'))
}

export const listsKind = ({ source }: CelCondition, kind: BatchKind): boolean =>
  'root' in source ? allNodes(source.root).some((node) => isListOf(node, kind)) : source.kind === kind

const IDENTITY_FIELDS = ['name', 'namespace', 'labels', 'ownerReferences']

/** The field, if the node is `VARIABLE.metadata.FIELD`. */
function metadataFieldOf(node: Node, variable: string): string | undefined {
  if (node.kind !== 'field' && node.kind !== 'has') return undefined
  const { operand } = node
  const isMetadata = operand.kind === 'field' && operand.name === 'metadata'
  return isMetadata && operand.operand.kind === 'name' && operand.operand.name === variable ? node.name : undefined
}

function macroSkips({ celEnvironment }: Expression, macro: Comprehension, { metadata }: KubeObject): boolean {
  const variable = macro.names.at(-1)!
  // `all` skips an item with a term that is true of it: `p.metadata.name != 'web' || …`.
  const isAll = macro.name === 'all'
  const terms = macro.name === 'map' ? [] : operandsOf(macro.steps[0]!, isAll ? '_||_' : '_&&_')
  return terms.some((term) => {
    const fields = allNodes(term).flatMap((node) => metadataFieldOf(node, variable) ?? [])
    const names = freeNames(term)
    const uses = names.filter((name) => name === variable).length
    if (uses === 0 || uses > fields.filter((field) => IDENTITY_FIELDS.includes(field)).length) return false
    // It picks what belongs to the item of an outer list, and that list decides what the condition is about.
    if (uses < names.length) return fields.some((field) => field !== 'namespace')
    if (allNodes(term).some((node) => isCallOf(node, ...CLUSTER_FUNCTIONS))) return false
    const value = evaluate(term, {
      names: { [variable]: valueOfJson({ metadata }) },
      functions: celEnvironment.functions,
    })
    // An absent label is an error. A lone term of `all` requires the label, and any other term picks by it.
    return isErrorValue(value) ? !isAll || terms.length > 1 : value === isAll
  })
}

/** A selector that is no constant belongs to the item of an outer list. */
function selectorSkips(call: Node, { metadata }: KubeObject): boolean {
  const text = literalArgumentOf(call, 'labelled')
  const selector = text === undefined ? undefined : parseSelector(text)
  return !selector || isSelectorError(selector) || !matchesLabels(selector, metadata.labels)
}

/** `isSkipped`: the object would be dropped from the value of `node` before it matters. */
function nodeSees(expression: Expression, node: Node, object: KubeObject, isSkipped: () => boolean): boolean {
  if (isListOf(node, object.kind)) return !isSkipped()
  const skipsIn = (child: Node): boolean => {
    if (node.kind === 'walk' && child === node.range)
      return macroSkips(expression, node, object) || (node.name === 'filter' && isSkipped())
    if (isCallOf(node, 'labelled')) return selectorSkips(node, object) || isSkipped()
    return isCallOf(node, 'ready') && isSkipped()
  }
  return childrenOf(node).some((child) => nodeSees(expression, child, object, () => skipsIn(child)))
}

export function looksAt({ source }: CelCondition, object: KubeObject): boolean {
  if ('root' in source) return nodeSees(source, source.root, object, () => false)
  const { kind, metadata } = object
  const { name = metadata.name, namespace = metadata.namespace } = source.identity
  const labels = Object.entries(jsonMapAt(source.identity, 'labels'))
  const hasLabels = labels.every(([key, value]) => (metadata.labels?.[key] ?? null) === value)
  return source.kind === kind && name === metadata.name && namespace === metadata.namespace && hasLabels
}

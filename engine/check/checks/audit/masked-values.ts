/**
 * Finds the masked values that a condition may read, so that an audit gives no verdict that rests on `***`.
 *
 * For example, the data of a Secret is masked when it is read. A condition on `s.data.password == 'admin'` therefore
 * cannot be decided, but one on `has(s.data.password)` can, because it is always known whether a field or a key exists.
 *
 * It collects the names of the fields whose values the condition uses, and looks for them in the paths of the masked
 * values. Only names are compared, so it may find more than is really read.
 */
import type { KubeObject } from '../../../api/object.ts'
import { type FieldPath, pathText } from '../../../api/pod-template.ts'
import type { CelCondition } from '../../../conditions/expression.ts'
import { type Snapshot, visibleObjects } from '../../../conditions/functions/objects.ts'
import { allNodes, isCallOf, literalArgumentOf, stringLiteral } from '../../../conditions/functions/syntax.ts'
import { selectedObjects } from '../../../conditions/partial/partial-object.ts'
import { objectsSeenBy } from '../../../conditions/seen-objects.ts'
import type { Node } from '../../../lang/cel/parser.ts'
import { childrenOf } from '../../../lang/cel/tree.ts'
import { isList, isMap, type JsonValue } from '../../../std/json-value.ts'
import { MASK } from '../../model/objects/secrets.ts'
import { resourcesListedIn } from './listed-resources.ts'

/** Maps each variable of a macro to the field that holds its items: `e` to `env` in `c.env.all(e, …)`. */
type Variables = ReadonlyMap<string, string | undefined>

const isIndex = (node: Node): boolean => isCallOf(node, '_[_]', '_[?_]')

/** The name of the field that has the value of the node, or contains it. */
function fieldOf(node: Node, variables: Variables): string | undefined {
  if (node.kind === 'name') return variables.get(node.name)
  if (node.kind === 'field') return node.name
  if (node.kind === 'walk') return node.name === 'filter' ? fieldOf(node.range, variables) : undefined
  if (node.kind !== 'call') return undefined
  if (isIndex(node)) return stringLiteral(node.args[1]) ?? fieldOf(node.args[0]!, variables)
  return isCallOf(node, 'orValue', 'value') && node.target ? fieldOf(node.target, variables) : undefined
}

interface Uses {
  /** The fields of which any part may be read. */
  readonly values: Set<string | undefined>
  /** The fields on the right of `in`, which reads the items of a list, but only the keys of a map. */
  readonly searched: Set<string | undefined>
}

/**
 * Adds to `uses` the fields that this node and its children read.
 * @param isUsed False if the parent only selects from the value, iterates over it, or tests its presence.
 */
function addUses(uses: Uses, node: Node, variables: Variables, isUsed: boolean): void {
  if (isUsed) uses.values.add(fieldOf(node, variables))
  const [first, ...others] = childrenOf(node)
  if (!first) return
  if (isCallOf(node, '@in')) {
    uses.searched.add(fieldOf(others[0]!, variables))
    addUses(uses, first, variables, true)
    addUses(uses, others[0]!, variables, fieldOf(others[0]!, variables) === undefined)
    return
  }
  const selects =
    ['field', 'has', 'walk'].includes(node.kind) || isIndex(node) || isCallOf(node, 'orValue', 'value', 'hasValue')
  // The items of a computed list, such as `command + args`, come from all of its parts.
  const isComputed = node.kind === 'walk' && fieldOf(first, variables) === undefined
  addUses(uses, first, variables, !selects || isComputed)
  const bound = node.kind === 'walk' ? node.names.map((name) => [name, fieldOf(first, variables)] as const) : []
  for (const child of others) addUses(uses, child, new Map([...variables, ...bound]), true)
}

function leafFieldsOf(value: JsonValue | undefined, field = ''): readonly string[] {
  if (isList(value)) return value.flatMap((item) => leafFieldsOf(item, field))
  return isMap(value) ? Object.entries(value).flatMap(([key, inner]) => leafFieldsOf(inner, key)) : [field]
}

/** Returns the fields whose values the condition uses. A condition without a `root` is a partial object, and uses all that it names. */
function usesOf({ source }: CelCondition): Uses {
  const uses: Uses = { values: new Set('root' in source ? [] : leafFieldsOf(source.fields)), searched: new Set() }
  if ('root' in source) addUses(uses, source.root, new Map(), true)
  return uses
}

function maskedPathsIn(value: JsonValue | undefined): readonly FieldPath[] {
  if (typeof value === 'string') return value.includes(MASK) ? [[]] : []
  const entries = isList(value) ? [...value.entries()] : Object.entries(isMap(value) ? value : {})
  return entries.flatMap(([key, inner]) => maskedPathsIn(inner).map((path) => [key, ...path]))
}

/** The fields that are removed, in whole or in part, when an object is read. */
const removedFieldsOf = ({ kind }: KubeObject): readonly string[] =>
  kind === 'Secret' ? ['managedFields', 'annotations'] : ['managedFields']

function objectsReadBy(condition: CelCondition, snapshot: Snapshot): readonly KubeObject[] {
  const { source } = condition
  if (!('root' in source)) return selectedObjects(source, snapshot)
  const hasComputedSelector = allNodes(source.root).some(
    (node) => isCallOf(node, 'labelled') && literalArgumentOf(node, 'labelled') === undefined,
  )
  return hasComputedSelector
    ? resourcesListedIn(source.root).flatMap((resource) => visibleObjects(snapshot, resource))
    : objectsSeenBy(condition, snapshot)
}

function mentions({ source }: CelCondition, field: string): boolean {
  if (!('root' in source)) return JSON.stringify(source.fields).includes(`"${field}":`)
  return allNodes(source.root).some((node) => ('name' in node ? node.name : stringLiteral(node)) === field)
}

export interface MaskedRead {
  readonly object: KubeObject
  readonly field: string
}

/** For each object that the condition reads, returns the first masked or removed field that the condition may use. */
export function maskedReadsOf(condition: CelCondition, snapshot: Snapshot): readonly MaskedRead[] {
  const { values, searched } = usesOf(condition)
  const isRead = (path: FieldPath): boolean =>
    path.some(
      (step, index) => values.has(String(step)) || (searched.has(String(step)) && typeof path[index + 1] === 'number'),
    )
  const mentioned = ['managedFields', 'annotations'].filter((field) => mentions(condition, field))
  return objectsReadBy(condition, snapshot).flatMap((object) => {
    const removed = removedFieldsOf(object).find((field) => mentioned.includes(field))
    const path = removed ? ['metadata', removed] : maskedPathsIn(object as unknown as JsonValue).find(isRead)
    return path ? { object, field: pathText(path) } : []
  })
}

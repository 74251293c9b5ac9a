/**
 * Decides whether a condition with the wrong value shows a real violation, or has that value only because something was
 * not read or is masked. There are two cases.
 *
 * Some objects violate it, as the Deployment `shop/web` violates "every Deployment has a PodDisruptionBudget". Such a
 * violator is certain if none of its values is masked, and the budgets of `shop` were read.
 *
 * Or no object does, because something is lacking, as in "at least two Pods are ready". That is certain if every list
 * that could hold the missing object was read (`shortage.ts`).
 */
import type { KubeObject, ResourceName } from '../../../api/object.ts'
import { storeOf, type World } from '../../../cluster/world.ts'
import type { CelCondition } from '../../../conditions/expression.ts'
import { AUTHORIZATION_INPUTS } from '../../../conditions/functions/access.ts'
import { objectAt, readinessAt, type Snapshot, shortTitle } from '../../../conditions/functions/objects.ts'
import { allNodes, isCallOf, stringLiteral } from '../../../conditions/functions/syntax.ts'
import { isAnswered, type Lookup } from '../../../etcd/coverage.ts'
import type { Node } from '../../../lang/cel/parser.ts'
import { childrenOf } from '../../../lang/cel/tree.ts'
import type { AuditGap } from '../../findings/checks/audit-gap.ts'
import type { Violator } from '../explain/call-violators.ts'
import { violatorsOf } from '../explain/violators.ts'
import { consultedParts, consultedResources, resourcesListedIn } from './listed-resources.ts'
import type { MaskedRead } from './masked-values.ts'
import { type OpenList, openListsIn } from './shortage.ts'

/** A condition that was evaluated, and what its value may rest on. */
export interface Evaluated {
  readonly condition: CelCondition
  readonly expected: boolean
  readonly world: World
  /** The same world, in which every lookup is answered from what was seen. */
  readonly seen: Snapshot
  /** The resources that it lists, and that were not read in all namespaces. */
  readonly partial: readonly ResourceName[]
  /** The masked values that it may have read. */
  readonly masked: readonly MaskedRead[]
}

export const maskedGap = ({ object, field }: MaskedRead): AuditGap => ({
  type: 'masked-value',
  object: shortTitle(object),
  field,
})

/** Returns the partly read resources of which a further object could show that this object does not violate the condition after all. */
function listsThatCouldClear(
  { condition: { source }, expected, partial }: Evaluated,
  object: KubeObject,
): readonly ResourceName[] {
  if (!('root' in source)) return []
  const consulted = consultedResources(source.root, expected)
  // If the violator is a binding that grants too much, unread RBAC objects do not matter, because none takes a permission away.
  const harmless = [
    ...resourcesListedIn(source.root),
    ...(object.kind.endsWith('RoleBinding') ? AUTHORIZATION_INPUTS : []),
  ]
  return partial.filter((resource) => consulted.includes(resource) || !harmless.includes(resource))
}

/** The namespaces that a condition selects by name, as in `p.metadata.namespace == 'shop'`. */
function namespacesNamedIn({ source }: CelCondition): readonly string[] {
  const isNamespace = (node: Node): boolean => node.kind === 'field' && node.name === 'namespace'
  return ('root' in source ? allNodes(source.root) : [])
    .filter((node) => isCallOf(node, '_==_', '@in') && childrenOf(node).some(isNamespace))
    .flatMap(allNodes)
    .flatMap((node) => stringLiteral(node) ?? [])
}

const namespaceOfObject = ({ kind, metadata }: KubeObject): string | undefined =>
  kind === 'Namespace' ? metadata.name : metadata.namespace

/**
 * Returns the namespaces of these open lists that were not read. `violator` gives the namespace for an `of-item` list.
 */
function unreadPartsOf(
  { world, partial }: Evaluated,
  lists: readonly OpenList[],
  violator?: KubeObject,
): readonly Lookup[] {
  return lists
    .filter(({ resource }) => partial.includes(resource))
    .flatMap(({ resource, namespaces }) => {
      const searched =
        namespaces === 'of-item' ? [violator && namespaceOfObject(violator)] : (namespaces ?? [undefined])
      return searched.map((namespace) => ({ resource, namespace }))
    })
    .filter((one) => !isAnswered(storeOf(world).coverage!, one))
}

function openListsOf({ condition: { source }, expected, partial }: Evaluated): readonly OpenList[] {
  if ('root' in source) return openListsIn(source.root, !expected)
  const { namespace } = source.identity
  return partial.map((resource) => ({ resource, namespaces: typeof namespace === 'string' ? [namespace] : undefined }))
}

/**
 * Returns what was not read of these resources in the object's own namespace, and in those that the condition names.
 */
function unreadNearObject(
  { condition, world }: Evaluated,
  object: KubeObject,
  resources: readonly ResourceName[],
): readonly Lookup[] {
  const namespaces = [namespaceOfObject(object), ...namespacesNamedIn(condition)]
  return resources
    .flatMap((resource) => namespaces.map((namespace) => ({ resource, namespace })))
    .filter((one) => !isAnswered(storeOf(world).coverage!, one))
}

/** The objects that make the variable `ready` false. It has no list in which `violatorsOf` could find them. */
function unreadyObjects({ world, applied }: Snapshot): readonly Violator[] {
  return applied.flatMap((ref) => {
    const object = objectAt(world, ref)
    const readiness = readinessAt(world, ref)
    return object && readiness.status === 'not ready' ? { object, path: [], message: readiness.message } : []
  })
}

/**
 * For a condition without a violator, says why the missing object may exist after all. Undefined if it certainly does
 * not.
 */
function gapOfShortage(wrong: Evaluated): AuditGap | undefined {
  const { condition, seen, partial, masked } = wrong
  if (masked[0]) return maskedGap(masked[0])
  const selections =
    'root' in condition.source
      ? condition.references.flatMap((one) => one.involvedObjects ?? [])
      : [condition.involvedObjects]
  const selected = selections.map((select) => select(seen))
  // If each name in the condition has found its objects, the lists must be known near those. Otherwise they must be
  // known everywhere.
  const aroundSelected =
    selected.length > 0 && selected.every(({ length }) => length > 0)
      ? selected.flat().flatMap((object) => unreadNearObject(wrong, object, partial))
      : partial.map((resource) => ({ resource }))
  const lookups = [...unreadPartsOf(wrong, openListsOf(wrong)), ...aroundSelected]
  return lookups.length > 0 ? { type: 'unread', lookups } : undefined
}

/**
 * Returns the violators that are certain. The list may be empty if the violation is that something is lacking. If the
 * violation is not certain, it returns the reason instead.
 */
export function certainViolators(wrong: Evaluated): readonly Violator[] | AuditGap {
  const { condition, expected, seen } = wrong
  const violators = violatorsOf(condition, seen, expected)
  if (violators.length > 0) return certainAmong(violators, wrong)
  const { source } = condition
  const isJustVariableReady = 'root' in source && source.root.kind === 'name' && expected
  return gapOfShortage(wrong) ?? (isJustVariableReady ? unreadyObjects(seen) : [])
}

/** Keeps the violators that neither a masked value nor an unread object could clear. If none is left, it says why. */
function certainAmong(violators: readonly Violator[], wrong: Evaluated): readonly Violator[] | AuditGap {
  const { condition, expected, masked } = wrong
  const { source } = condition
  const maskedObjects = new Set(masked.map(({ object }) => object))
  const unmasked = violators.filter(({ object }) => !maskedObjects.has(object))
  // If the condition compares objects, a masked value of one could clear any other.
  const comparesObjects = 'root' in source && consultedResources(source.root, expected).length > 0
  if (masked[0] && (comparesObjects || unmasked.length === 0)) return maskedGap(masked[0])

  const consulted = 'root' in source ? consultedParts(source.root, expected) : []
  const openLists = consulted.flatMap(({ node, actual }) => openListsIn(node, actual))
  const unreadFor = ({ object }: Violator): readonly Lookup[] => [
    ...unreadPartsOf(wrong, openLists, object),
    ...unreadNearObject(wrong, object, listsThatCouldClear(wrong, object)),
  ]
  const certain = unmasked.filter((violator) => unreadFor(violator).length === 0)
  return certain.length > 0 ? certain : { type: 'unread', lookups: unmasked.flatMap(unreadFor) }
}

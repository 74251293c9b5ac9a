/**
 * Applies strategic merge patches and JSON patches to resources, with kyaml's merge semantics.
 *
 * Upstream: sigs.k8s.io/kustomize/api/internal/builtins/PatchTransformer.go, sigs.k8s.io/kustomize/kyaml/yaml/merge2
 */
import { isList, isMap, sameTree, type Tree, type TreeMap, treeAt, withoutKey, withTreeAt } from '../../std/tree.ts'
import { applyPatch } from '../local-patch.ts'
import { isRefusal, type Refusal, refuse } from '../refusal.ts'
import { builtInSchema, type Fields, type MergedField, type MergeSchema } from './merge-schema.ts'
import {
  groupVersionIn,
  groupVersionOf,
  identityText,
  kindOf,
  type Resource,
  remembering,
  withObject,
} from './resource.ts'
import { hadIdentity, isSelected, selectionProblem } from './selection.ts'

const DIRECTIVE = '$patch'

/** Applies a patch to an empty value, which drops its deletions and directives. */
const alone = (patch: Tree): Tree | undefined => mergedMapOrValue({}, patch)

function mergedMapOrValue(before: TreeMap, patch: Tree, fields?: Fields): Tree | undefined {
  if (isList(patch)) return patch.map((item) => alone(item) ?? item)
  return isMap(patch) ? mergedMap(before, patch, fields) : (patch ?? undefined)
}

function mergedMap(before: TreeMap, patch: TreeMap, fields: Fields | undefined): TreeMap | undefined {
  const directive = patch[DIRECTIVE]
  if (directive === 'delete') return undefined
  if (directive === 'replace') return withoutKey(patch, DIRECTIVE)
  const after: Record<string, Tree> = { ...before }
  for (const [key, value] of Object.entries(withoutKey(patch, DIRECTIVE))) {
    const next = mergedValue(before[key], value, fields?.(key))
    if (next === undefined) delete after[key]
    else after[key] = next
  }
  return after
}

function mergedValue(before: Tree | undefined, patch: Tree, field: MergedField | undefined): Tree | undefined {
  if (isList(patch) && field?.merges && patch.some((item) => sameTree(item, { [DIRECTIVE]: 'delete' })))
    return undefined
  if (isList(before) && isList(patch) && field?.merges) return mergedList(before, patch, field)
  return mergedMapOrValue(isMap(before) ? before : {}, patch, field?.inside)
}

/** Merges a list by key. The patch's items come first, in the patch's order. */
function mergedList(before: readonly Tree[], patch: readonly Tree[], { key, inside }: MergedField): readonly Tree[] {
  const isSame = (one: Tree, other: Tree): boolean =>
    key === undefined ? sameTree(one, other) : sameTree(treeAt(one, key), treeAt(other, key))
  if (patch.some((item) => treeAt(item, DIRECTIVE) === 'replace' && treeAt(item, key ?? '') === undefined))
    return patch.filter((item) => treeAt(item, DIRECTIVE) !== 'replace')
  const hasProtocols = [...before, ...patch].some((item) => treeAt(item, 'protocol') !== undefined)
  if ((key === 'port' || key === 'containerPort') && hasProtocols) return mergedPorts(before, patch, key)
  const named = patch.flatMap((item) => {
    const known = before.find((one) => isSame(one, item))
    // kustomize ignores `$patch: replace` on an existing item.
    if (known !== undefined && treeAt(item, DIRECTIVE) === 'replace') return [known]
    const next = mergedMapOrValue(isMap(known) ? known : {}, item, inside)
    return next === undefined ? [] : [next]
  })
  return [...named, ...before.filter((one) => !patch.some((item) => isSame(one, item)))]
}

/**
 * A port is identified by its number and its protocol. If only the patch or only the resource states the protocol, kustomize leaves the
 * port unchanged.
 */
function mergedPorts(before: readonly Tree[], patch: readonly Tree[], key: string): readonly Tree[] {
  const protocolOf = (port: Tree): Tree | undefined => treeAt(port, 'protocol')
  const hasSameNumber = (a: Tree, b: Tree): boolean => treeAt(a, key) === treeAt(b, key)
  const isSame = (a: Tree, b: Tree): boolean => hasSameNumber(a, b) && protocolOf(a) === protocolOf(b)
  const overlaps = (a: Tree, b: Tree): boolean =>
    isSame(a, b) || (hasSameNumber(a, b) && !(protocolOf(a) && protocolOf(b)))
  const added = patch
    .filter((item) => !before.some((port) => overlaps(port, item)))
    .flatMap((item) => alone(item) ?? [])
  const kept = before.flatMap((port) => {
    const item = patch.find((one) => isSame(port, one))
    return item === undefined || !isMap(port) ? [port] : (mergedMapOrValue(port, item) ?? [])
  })
  return [...added, ...kept]
}

type Patched = readonly Resource[] | Refusal

/** Updates the selected resources. A change that returns undefined removes the resource. */
function each(
  all: readonly Resource[],
  isMeant: (one: Resource) => boolean,
  change: (object: TreeMap) => Tree | undefined | Refusal,
  remembers = false,
): Patched {
  const next: Resource[] = []
  for (const resource of all) {
    const object = isMeant(resource) ? change(resource.object) : resource.object
    if (isRefusal(object)) return object
    if (object !== undefined) next.push((remembers && isMeant(resource) ? remembering : withObject)(resource, object))
  }
  return next
}

/** The `options` of a patch: whether it can change a resource's name or kind. */
export interface PatchFreedom {
  readonly allowNameChange?: boolean
  readonly allowKindChange?: boolean
}

const isFree = ({ allowNameChange = false, allowKindChange = false }: PatchFreedom = {}): boolean =>
  allowNameChange || allowKindChange

const mergeInto =
  (patch: TreeMap, { freedom: { allowNameChange, allowKindChange } = {}, schema = builtInSchema }: ReadPatch) =>
  (object: TreeMap): Tree | undefined => {
    const merged = mergedMap(object, patch, schema(object))
    return (
      merged && {
        ...merged,
        ...(!allowKindChange && { apiVersion: object.apiVersion!, kind: object.kind! }),
        metadata: keptName(merged, object, allowNameChange === true),
      }
    )
  }

/** Restores the name unless allowNameChange is set. The namespace is always restored. */
function keptName(merged: TreeMap, { metadata }: TreeMap, isNamed: boolean): TreeMap {
  const { name, namespace } = metadata as TreeMap
  const own = withoutKey(merged.metadata as TreeMap, 'namespace')
  return { ...own, ...(!isNamed && { name: name! }), ...(namespace !== undefined && { namespace }) }
}

function mergeByName(all: readonly Resource[], patch: TreeMap, how: ReadPatch): Patched {
  const gvk = { ...groupVersionIn(String(patch.apiVersion ?? '')), kind: String(patch.kind ?? '') }
  const name = String(treeAt(patch, 'metadata', 'name') ?? '')
  const namespace = String(treeAt(patch, 'metadata', 'namespace') ?? '')
  const isMeant = (one: Resource): boolean =>
    kindOf(one) === gvk.kind &&
    groupVersionOf(one).group === gvk.group &&
    groupVersionOf(one).version === gvk.version &&
    hadIdentity(one, { name, namespace })
  const sought = identityText(gvk, { name, namespace })
  return all.some(isMeant)
    ? each(all, isMeant, mergeInto(patch, how), isFree(how.freedom))
    : refuse(
        `${how.source && `no resource matches strategic merge patch "${sought}": `}no matches for Id ${sought}; failed to find unique target for patch ${sought}`,
      )
}

export interface ReadPatch {
  readonly target: TreeMap | undefined
  /** The patch's source for error messages. Empty for `patchesStrategicMerge`. */
  readonly source: string
  readonly freedom?: PatchFreedom
  readonly schema?: MergeSchema | undefined
  /** The resource's previous ID is not recorded. */
  readonly isForgotten?: true
}

const unfound = (target: TreeMap): string =>
  `unable to find patch target "${identityText(target, target)}:a=${String(target.annotationSelector ?? '')}:l=${String(target.labelSelector ?? '')}" in \`resources\`: `

/** kustomize stores its own bookkeeping in annotations, so a JSON patch in `patches` always finds that map. */
const withAnnotations = (object: TreeMap): TreeMap =>
  isMap(treeAt(object, 'metadata', 'annotations'))
    ? object
    : (withTreeAt(object, ['metadata', 'annotations'], {}) as TreeMap)

/** Applies one parsed patch. A JSON patch requires a target; a strategic merge patch does not. */
export function patched(all: readonly Resource[], patch: Tree, how: ReadPatch): Patched {
  const { target, source, freedom, isForgotten } = how
  const wrong = target && selectionProblem(target, isList(patch) ? '' : unfound(target))
  if (wrong) return wrong
  if (!isList(patch))
    return target
      ? each(all, (one) => isSelected(one, target), mergeInto(patch as TreeMap, how), isFree(freedom))
      : mergeByName(all, patch as TreeMap, how)
  if (!target) return refuse(`must specify a target for JSON patch ${source}`)
  return each(
    all,
    (one) => isSelected(one, target),
    (object) => applyPatch(isForgotten ? object : withAnnotations(object), patch, 'json'),
    !isForgotten,
  )
}

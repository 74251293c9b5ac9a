/**
 * The built-in transformers. Each is built from a configuration, which comes from a kustomization field or from a file
 * listed in `transformers`.
 *
 * Upstream: sigs.k8s.io/kustomize/api/internal/builtins, api/filters
 */
import { goPattern } from '../../lang/regexp/go-pattern.ts'
import { goQuote } from '../../std/go-text.ts'
import { grouped } from '../../std/grouped.ts'
import { isList, isMap, type Tree, type TreeMap, treeAt } from '../../std/tree.ts'
import { parseYaml } from '../../std/yaml.ts'
import { baseName } from '../paths.ts'
import { fold, isRefusal, type Refusal, refuse } from '../refusal.ts'
import { atPath, atPlaces, type FieldSpec, isAbout, placesIn, stepsIn } from './fields.ts'
import { loadFile, type Root } from './files.ts'
import { hashed } from './generators.ts'
import { jsonPatches, mergedPatches, namedPatch } from './patch-files.ts'
import { isNamespaced } from './references.ts'
import { replacementsOf } from './replacements.ts'
import {
  hadName,
  identityOf,
  kindOf,
  type Resource,
  rememberedText,
  remembering,
  resourceText,
  withObject,
} from './resource.ts'
import { isSelected, selectionProblem } from './selection.ts'

export type Change = (all: readonly Resource[]) => readonly Resource[] | Refusal

/** Configures a transformer. Any files that it refers to are loaded now, before the first transformer runs. */
type Transformer = (root: Root, config: TreeMap) => Change | Refusal

const text = (value: Tree | undefined): string => (typeof value === 'string' ? value : '')

const each =
  (change: (resource: Resource) => Resource): Change =>
  (all) =>
    all.map(change)

const added =
  (pairs: TreeMap) =>
  (value: Tree | undefined): Tree => ({ ...(value as TreeMap | undefined), ...pairs })

const marks =
  (field: 'labels' | 'annotations'): Transformer =>
  (_root, { [field]: pairs, fieldSpecs }) =>
    each((resource) =>
      isMap(pairs) && Object.keys(pairs).length > 0
        ? atPlaces(resource, placesIn(fieldSpecs), added(pairs), true)
        : resource,
    )

/** The `setRoleBindingSubjects` modes: which subjects of a binding get the new namespace. */
const SUBJECTS: Readonly<Record<string, (subject: TreeMap) => boolean>> = {
  defaultOnly: ({ name }) => name === 'default',
  none: () => false,
  allServiceAccounts: ({ kind }) => kind === 'ServiceAccount',
}

const isBinding = (resource: Resource): boolean => ['RoleBinding', 'ClusterRoleBinding'].includes(kindOf(resource))

/** The FieldSpecs that the namespace transformer handles specially or skips. */
const isOwnMatter = (resource: Resource, { path }: FieldSpec): boolean =>
  path === 'metadata/namespace' ||
  (path === 'metadata/name' && resource.object.apiVersion !== 'v1') ||
  (path === 'subjects/namespace' && isBinding(resource))

const namespaceTransformer: Transformer = (_root, config) => {
  const namespace = text(treeAt(config, 'metadata', 'namespace'))
  const moves = SUBJECTS[text(config.setRoleBindingSubjects) || 'defaultOnly']
  if (!moves)
    return refuse(
      `invalid value ${goQuote(text(config.setRoleBindingSubjects))} for setRoleBindingSubjects: must be one of "defaultOnly", "none" or "allServiceAccounts"`,
    )
  const set = (value: Tree | undefined): Tree => (config.unsetOnly && value ? value : namespace)
  const movedSubjects = (value: Tree | undefined): Tree | undefined =>
    isList(value)
      ? value.map((one) => (isMap(one) && moves(one) ? { ...one, namespace: set(one.namespace) } : one))
      : value
  const move = (resource: Resource): Resource => {
    if (!namespace || resource.isInflated) return resource
    const places = placesIn(config.fieldSpecs).filter((place) => !isOwnMatter(resource, place))
    const own: readonly FieldSpec[] = isNamespaced(resource) ? [{ path: 'metadata/namespace', create: true }] : []
    const moved = atPlaces(resource, [...own, ...places], set, true)
    const object = isBinding(resource) ? atPath(moved.object, 'subjects', false, movedSubjects) : moved.object
    return remembering(resource, object)
  }
  return (all) => {
    const moved = all.map(move)
    const same = [...grouped(moved, resourceText).values()].find(({ length }) => length > 1)
    return same
      ? refuse(`namespace transformation produces ID conflict: [${same.map(rememberedText).join(' ')}]`)
      : moved
  }
}

/** The kinds whose names get no prefix or suffix, because the cluster depends on them. */
const KEEPS_NAME = [
  { kind: 'CustomResourceDefinition' },
  { kind: 'APIService', group: 'apiregistration.k8s.io' },
  { kind: 'Namespace' },
]

const affix =
  (field: 'prefix' | 'suffix'): Transformer =>
  (_root, config) => {
    if (!isList(config.fieldSpecs)) return refuse('fieldSpecs is not expected to be nil')
    const more = text(config[field])
    const put = (value: Tree | undefined): Tree | undefined =>
      value === undefined ? value : field === 'prefix' ? `${more}${String(value)}` : `${String(value)}${more}`
    return each((resource) => {
      if (KEEPS_NAME.some((kind) => isAbout(kind, resource))) return resource
      const next = atPlaces(resource, placesIn(config.fieldSpecs), put)
      const isRenamed = identityOf(next).name !== identityOf(resource).name
      return isRenamed
        ? { ...remembering(resource, next.object), [`${field}es`]: [...resource[`${field}es`], more] }
        : next
    })
  }

/** As upstream, the image name is a regular expression. */
const imagePattern = (name: string) => goPattern(`^${name}(:[a-zA-Z0-9_.{}-]*)?(@sha256:[a-zA-Z0-9_.{}-]*)?$`)

function isImage(reference: string, name: string): boolean {
  const pattern = imagePattern(name)
  return !('problem' in pattern) && pattern.test(reference)
}

/** Splits `registry:5000/team/app:v1@sha256:…` into name, tag and digest. */
const IMAGE = /^(.*?)(?::([^:/@]*))?(?:@(.*))?$/

function tagAndDigest(tag: string, digest: string, { newTag, digest: newDigest, tagSuffix }: TreeMap) {
  if (newTag || newDigest) return [text(newTag), text(newDigest)]
  return tagSuffix ? [`${tag}${text(tagSuffix)}`, ''] : [tag, digest]
}

function renamedImage(value: Tree | undefined, image: TreeMap): Tree | undefined {
  if (typeof value !== 'string' || !isImage(value, text(image.name))) return value
  const [, name = '', oldTag = '', oldDigest = ''] = IMAGE.exec(value) ?? []
  const [tag, digest] = tagAndDigest(oldTag, oldDigest, image)
  return `${text(image.newName) || name}${tag ? `:${tag}` : ''}${digest ? `@${digest}` : ''}`
}

/** Finds containers by the name of their list, so that custom resources are covered too. */
function withImage(value: Tree, image: TreeMap): Tree {
  if (isList(value)) return value.map((item) => withImage(item, image))
  if (!isMap(value)) return value
  const rename = (container: Tree): Tree =>
    isMap(container) && 'image' in container
      ? { ...container, image: renamedImage(container.image, image)! }
      : container
  return Object.fromEntries(
    Object.entries(value).map(([key, inner]) => {
      const next = withImage(inner, image)
      return [key, (key === 'containers' || key === 'initContainers') && isList(next) ? next.map(rename) : next]
    }),
  )
}

/**
 * Updates container lists and then the FieldSpecs, which overlap. As upstream, a tagSuffix is therefore appended twice
 * there.
 */
const imageTransformer: Transformer = (_root, { imageTag, fieldSpecs }) => {
  const image = isMap(imageTag) ? imageTag : {}
  return each((resource) =>
    atPlaces(
      kindOf(resource) === 'CustomResourceDefinition'
        ? resource
        : withObject(resource, withImage(resource.object, image)),
      placesIn(fieldSpecs),
      (value) => renamedImage(value, image),
    ),
  )
}

const choiceText = ({ kind, version, group }: FieldSpec): string =>
  `${kind || '[noKind]'}.${version || '[noVer]'}.${group || '[noGrp]'}`

const replicasTransformer: Transformer =
  (_root, { replica, fieldSpecs }) =>
  (all) => {
    const { name, count = 0 } = isMap(replica) ? replica : {}
    const places = placesIn(fieldSpecs)
    const isMeant = (one: Resource): boolean => hadName(one, text(name)) && places.some((place) => isAbout(place, one))
    return all.some(isMeant)
      ? all.map((one) => (isMeant(one) ? atPlaces(one, places, () => count, true) : one))
      : refuse(
          `resource with name ${text(name)} does not match a config with the following GVK [${places.map(choiceText).join(' ')}]`,
        )
  }

/** Inserts a segment into a file path at a 1-based position. */
function insertedPart(path: string, position: number, part: string): string {
  const parts = path.split('/')
  const at = Math.min(position - 1, parts.length)
  const from = parts[0] === '' && at < parts.length ? at + 1 : at
  return [...parts.slice(0, from), part, ...parts.slice(from)].join('/')
}

const withValue = (resource: Resource, value: string, { fieldPath, filePathPosition }: TreeMap): Resource => {
  const path = text(fieldPath)
  const position = Number(filePathPosition ?? 0)
  if (path === 'metadata/namespace' && !isNamespaced(resource)) return resource
  const object = atPath(resource.object, path, true, (before) =>
    position > 0 ? insertedPart(String(before ?? ''), position, value) : value,
  )
  return withObject(resource, object)
}

function targetProblem({ selector, fieldPath, filePathPosition = 0 }: TreeMap): Refusal | undefined {
  if (!fieldPath || stepsIn(text(fieldPath)).length === 0) return refuse('fieldPath cannot be empty')
  const unread = isMap(selector) ? selectionProblem(selector) : undefined
  if (unread) return unread
  return Number(filePathPosition) < 0
    ? refuse(`value of FilePathPosition (${Number(filePathPosition)}) cannot be negative`)
    : undefined
}

const mapsIn = (value: Tree | undefined): readonly TreeMap[] => (isList(value) ? value.filter(isMap) : [])

const valueTransformer: Transformer = (root, { value, targets, targetFilePath }) => {
  const file = targetFilePath ? loadFile(root, text(targetFilePath)) : ''
  if (isRefusal(file)) return file
  const more = parseYaml(String(file))
  const all = [...mapsIn(targets), ...(more.ok ? mapsIn(treeAt(more.value, 'targets')) : [])]
  if (all.length === 0) return refuse('must specify at least one target')
  const wrong = all.map(targetProblem).find(isRefusal)
  const own = text(value).trim() || baseName(root.directory)
  return (
    wrong ??
    each((resource) =>
      all
        .filter(({ selector }) => !isMap(selector) || isSelected(resource, selector))
        .reduce((one, target) => withValue(one, own, target), resource),
    )
  )
}

const hashTransformer: Transformer = () => each(hashed)

const prefixTransformer = affix('prefix')
const suffixTransformer = affix('suffix')

const affixesTransformer: Transformer = (root, config) => {
  const both = [prefixTransformer(root, config), suffixTransformer(root, config)]
  return both.find(isRefusal) ?? ((all) => fold(both as readonly Change[], all, (before, change) => change(before)))
}

export const TRANSFORMERS: Readonly<Record<string, Transformer>> = {
  AnnotationsTransformer: marks('annotations'),
  HashTransformer: hashTransformer,
  ImageTagTransformer: imageTransformer,
  LabelTransformer: marks('labels'),
  NamespaceTransformer: namespaceTransformer,
  PatchJson6902Transformer: jsonPatches,
  PatchStrategicMergeTransformer: mergedPatches,
  PatchTransformer: namedPatch,
  PrefixSuffixTransformer: affixesTransformer,
  PrefixTransformer: prefixTransformer,
  SuffixTransformer: suffixTransformer,
  ReplacementTransformer: replacementsOf,
  ReplicaCountTransformer: replicasTransformer,
  ValueAddTransformer: valueTransformer,
}

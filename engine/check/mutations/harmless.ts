/** Mutations after which an application works as before. One is left out if the manifests give any reason to doubt that. */
import { pathText } from '../../api/pod-template.ts'
import { draw } from '../../std/draw.ts'
import { jsonKeysAt, jsonListAt } from '../../std/json-value.ts'
import { isSameList, unique } from '../../std/lists.ts'
import { decodedText } from './addresses.ts'
import {
  type Entry,
  type Field,
  fieldAt,
  fieldsMatching,
  findEntry,
  podField,
  runsPods,
  scalarFields,
} from './entries.ts'
import { namesAbsentObject, ROOT_CA } from './links.ts'
import { createMutation, type Edit, type Mutation, setField, valueMutation } from './mutation.ts'
import type { Original } from './original.ts'

/** The names of a Service and of a StatefulSet's Pods are in DNS, so an image may have them built in. */
const RENAMABLE_KINDS = [
  'ConfigMap',
  'Secret',
  'PersistentVolumeClaim',
  'ServiceAccount',
  'Role',
  'ClusterRole',
  'Deployment',
]

/** These fields often repeat the name of an object without referring to it. */
const NOT_A_REFERENCE =
  /^metadata\.name$|\.(labels|selector|openAPIV3Schema)\.|\.image$|(containers|volumes|volumeMounts|ports)\[\d+\]\.name$/

/** kubectl applies in order. These need nothing else to exist at that moment, and admission does not depend on them. */
const MOVABLE_KINDS = [
  'ConfigMap',
  'Secret',
  'Service',
  'PersistentVolumeClaim',
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'CronJob',
]

const PROVIDED_VARIABLES = [
  { name: 'EXTRA_CLUSTER_CA', valueFrom: { configMapKeyRef: { name: ROOT_CA, key: 'ca.crt' } } },
  { name: 'EXTRA_API_URL', value: 'https://kubernetes.default.svc:443' },
  { name: 'EXTRA_DNS_ADDR', value: 'kube-dns.kube-system.svc.cluster.local:53' },
]

/** The fields that are not known links, and may refer to something all the same, such as the argument `--configmap=shop/settings`. */
function possibleReferences({ entries, links }: Original): readonly Field[] {
  const isLink = ({ entry, path }: Field): boolean =>
    links.some(({ field }) => field.entry === entry && isSameList(field.path, path))
  return entries
    .flatMap((entry) => scalarFields(fieldAt(entry)))
    .filter((field) => !NOT_A_REFERENCE.test(pathText(field.path)) && !isLink(field))
}

const wordsInFields = (fields: readonly Field[]): ReadonlySet<string> =>
  new Set(fields.flatMap((field) => decodedText(field).split(/[^\w-]+/)))

function consistentRenames({ entries, links, otherName }: Original, references: readonly Field[]): readonly Mutation[] {
  const words = wordsInFields(references)
  const granted = entries
    .flatMap((entry) => fieldsMatching(fieldAt(entry), 'rules.*.resources.*'))
    .map(({ value }) => value)
  const mayBeKnownByName = ({ kind, name, object }: Entry): boolean =>
    name.split(/[.:]/).every((word) => words.has(word)) ||
    // A program that may read the kind from the API may have the name built in.
    granted.some((resource) => resource === '*' || resource === `${kind.toLowerCase()}s`) ||
    // An annotation may tie an account to an identity at a cloud provider.
    (kind === 'ServiceAccount' && jsonKeysAt(object, 'metadata', 'annotations').length > 0)
  return unique(links.map(({ target }) => target))
    .filter((target) => RENAMABLE_KINDS.includes(target.kind) && !mayBeKnownByName(target))
    .map((target) => {
      const name = fieldAt(target, 'metadata', 'name')
      const value = otherName(target.name)
      const fields = [name, ...links.filter((link) => link.target === target).map(({ field }) => field)]
      return createMutation(
        'consistent-rename',
        name,
        `is ${value}, also in each reference`,
        fields.map((field) => setField(field, value)),
      )
    })
}

/** Objects change places only within their namespace, so that each still follows its Namespace. */
function otherOrder({ entries, seed }: Original): readonly Mutation[] {
  const isMovable = ({ kind }: Entry): boolean => MOVABLE_KINDS.includes(kind)
  const pending = entries.filter(isMovable).sort((a, b) => draw(seed, 'order', a.index) - draw(seed, 'order', b.index))
  const indexes = entries.map((entry) => {
    if (!isMovable(entry)) return entry.index
    const next = pending.findIndex(({ namespace }) => namespace === entry.namespace)
    return pending.splice(next, 1)[0]!.index
  })
  if (indexes.every((index, position) => index === position)) return []
  return [createMutation('other-order', undefined, 'The objects are in another order', [{ type: 'reorder', indexes }])]
}

function otherNamespace({ entries, otherName }: Original, references: readonly Field[]): readonly Mutation[] {
  const namespaced = entries.filter(({ namespace }) => namespace !== '')
  const [old, second] = unique(namespaced.map(({ namespace }) => namespace))
  // The scope of a custom resource is not known.
  if (!old || second || entries.some(({ kind }) => kind === '')) return []
  // An object that the files lack would stay behind.
  if (namesAbsentObject(entries)) return []
  const isNamespaceField = ({ path, value }: Field): boolean => path.at(-1) === 'namespace' && value === old
  if (wordsInFields(references.filter((field) => !isNamespaceField(field))).has(old)) return []
  const name = otherName(old)
  const declared = findEntry(entries, 'Namespace', '', old)
  const creation: Edit = declared
    ? setField(fieldAt(declared, 'metadata', 'name'), name)
    : { type: 'insert', index: 0, object: { apiVersion: 'v1', kind: 'Namespace', metadata: { name } } }
  const fields = [
    ...namespaced.map((entry) => fieldAt(entry, 'metadata', 'namespace')),
    ...references.filter(isNamespaceField),
  ]
  const edits = [...fields.map((field) => setField(field, name)), creation]
  return [createMutation('other-namespace', undefined, `All objects are in the namespace ${name}`, edits)]
}

/** Adds a reference to an object that every cluster has. */
function providedObjects(workload: Entry): readonly Mutation[] {
  const env = podField(workload, 'spec', 'containers', 0, 'env')
  const variables = PROVIDED_VARIABLES.map((variable) =>
    createMutation('provided-object', env, `also has ${variable.value ?? ROOT_CA}`, [
      setField(env, [...jsonListAt(env.value), variable]),
    ]),
  )
  if (fieldsMatching(podField(workload, 'spec'), 'serviceAccountName', 'serviceAccount').length > 0) return variables
  return [...variables, valueMutation('provided-object', podField(workload, 'spec', 'serviceAccountName'), 'default')]
}

export function harmlessMutations(original: Original): readonly Mutation[] {
  const references = possibleReferences(original)
  return [
    ...consistentRenames(original, references),
    ...otherOrder(original),
    ...otherNamespace(original, references),
    ...original.entries.filter(runsPods).flatMap(providedObjects),
  ]
}

/** Breaking mutations after which a name of an object or a key resolves to nothing. */
import { unique } from '../../std/lists.ts'
import { getOwn } from '../../std/own.ts'
import { type Address, addressMutation } from './addresses.ts'
import { dataFields, type Entry, type Field, fieldAt, findEntry, siblingField } from './entries.ts'
import { keyFields, type Link } from './links.ts'
import {
  createMutation,
  type Mutation,
  moveField,
  removeField,
  setField,
  type TargetType,
  valueMutation,
} from './mutation.ts'
import { dependentEntries, type Original } from './original.ts'

const TARGET_TYPES: Readonly<Record<string, TargetType>> = {
  ConfigMap: 'configmap',
  Secret: 'secret',
  PersistentVolumeClaim: 'claim',
  ServiceAccount: 'serviceaccount',
  Role: 'role',
  ClusterRole: 'role',
  Service: 'service',
}

const targetTypeOf = ({ kind }: Entry): TargetType => getOwn(TARGET_TYPES, kind) ?? 'workload'

/** A namespace that has no object of this kind and name. */
const wrongNamespace = ({ kind, namespace, name }: Entry, { entries, otherName }: Original): string =>
  namespace === 'default' || findEntry(entries, kind, 'default', name) ? otherName(namespace) : 'default'

/** A dependent without a namespace would follow the target under `kubectl apply --namespace`, so it is made to name the one that it is in. */
function namespaceMutation(original: Original, target: Entry, dependents: readonly Entry[]): Mutation {
  const namespaceField = (entry: Entry): Field => fieldAt(entry, 'metadata', 'namespace')
  const moved = valueMutation('changed-namespace', namespaceField(target), wrongNamespace(target, original), dependents)
  const unplaced = unique(dependents).filter((one) => one !== target && one.namespace && !namespaceField(one).value)
  return { ...moved, edits: [...moved.edits, ...unplaced.map((one) => setField(namespaceField(one), one.namespace))] }
}

function targetMutations(original: Original, target: Entry): readonly Mutation[] {
  const dependents = dependentEntries(original, target)
  if (dependents.length === 0) return []
  const type = targetTypeOf(target)
  const name = fieldAt(target, 'metadata', 'name')
  return [
    valueMutation(`mistyped-${type}`, name, original.typo(target.name), dependents),
    valueMutation(`renamed-${type}`, name, original.otherName(target.name), dependents),
    createMutation(`deleted-${type}`, fieldAt(target), 'is deleted', [removeField(fieldAt(target))], dependents),
    ...(target.namespace ? [namespaceMutation(original, target, dependents)] : []),
  ]
}

function referenceMutations(original: Original, { field, target }: Link): readonly Mutation[] {
  const namespace = siblingField(field, 'namespace')
  return [
    valueMutation(`mistyped-${targetTypeOf(target)}`, field, original.typo(target.name), [target]),
    ...(namespace.value
      ? [valueMutation('changed-namespace', namespace, wrongNamespace(target, original), [target])]
      : []),
  ]
}

const keyMutations = ({ typo, otherName }: Original, link: Link): readonly Mutation[] =>
  keyFields(link).flatMap((reference) => {
    const [key, duplicate] = dataFields(link.target).filter(({ path }) => path.at(-1) === reference.value)
    if (!key || duplicate) return []
    const newKey = otherName(reference.value)
    return [
      valueMutation('mistyped-key', reference, typo(reference.value), [link.target]),
      createMutation('renamed-key', key, `is renamed to ${newKey}`, moveField(key, siblingField(key, newKey)), [
        reference.entry,
      ]),
      createMutation('deleted-key', key, 'is deleted', [removeField(key)], [reference.entry]),
    ]
  })

function hostMutations(original: Original, address: Address): readonly Mutation[] {
  const { text, service } = address
  const elsewhere = `${service.name}.${wrongNamespace(service, original)}.svc.cluster.local`
  return [
    addressMutation('mistyped-service', address, text.replace(service.name, original.typo(service.name))),
    addressMutation('changed-address', address, text.replace(service.name, original.otherName(service.name))),
    addressMutation('changed-address', address, text.replace(/^[^:]+/, elsewhere)),
  ]
}

export const nameMutations = (original: Original): readonly Mutation[] => [
  ...original.entries.flatMap((entry) => targetMutations(original, entry)),
  ...original.neededLinks.flatMap((link) => [...referenceMutations(original, link), ...keyMutations(original, link)]),
  ...original.addresses.flatMap((address) => hostMutations(original, address)),
]

/**
 * Detects typos in `can(subject, verb, resource)`, the CEL function with which a test asks about RBAC. Each
 * `NameReference` tests whether a name in the call (the subject, a custom resource or the namespace) exists in the
 * simulated cluster, the `World`. If one never exists, `can` would be false only because of the typo.
 */

import { CLUSTER_ROLES, type PolicyRule, ROLES, type RoleObject, type Subject } from '../apiserver/rbac.ts'
import { CRD_RESOURCE } from '../apiserver/resources.ts'
import { policyOf } from '../cluster/rbac-policy.ts'
import type { World } from '../cluster/world.ts'
import { listObjects } from '../etcd/store.ts'
import { closestName } from '../std/did-you-mean.ts'
import { isOneSlipFrom } from '../std/similar-name.ts'
import { type AccessQuery, bindingsIn, isBuiltInGroup, qualifiedResource } from './functions/access.ts'
import { grantedVariantsOf } from './functions/banned-access.ts'
import type { NameReference } from './name-reference.ts'
import type { UnmatchedName } from './problems/name-mismatch.ts'

const storedKeysOf = ({ server }: World, resource: string): readonly string[] =>
  listObjects(server.store, resource).map(({ metadata: { namespace, name } }) =>
    namespace ? `${namespace}/${name}` : name,
  )

/** `unmatched` is what to report if `expected` is never among the names. */
export function nameReference(
  expected: string,
  namesIn: (world: World) => readonly string[],
  unmatched: UnmatchedName,
): NameReference {
  return {
    isRequired: true,
    matches: ({ world }) => namesIn(world).includes(expected),
    mismatchIn: ({ world }) => ({ ...unmatched, suggestion: closestName(expected, namesIn(world)) }),
  }
}

/** Users and groups that exist even if no binding names them. */
const IMPLICIT_SUBJECTS = [
  'system:anonymous',
  'system:authenticated',
  'system:unauthenticated',
  'system:serviceaccounts',
  'system:nodes',
]

/** Users and groups are not objects, so only a binding shows how one is spelt. */
export function subjectReference({ kind, namespace, name }: Subject): NameReference {
  const key = `${namespace}/${name}`
  const accountsIn = (world: World) => [
    ...storedKeysOf(world, 'serviceaccounts'),
    ...storedKeysOf(world, 'namespaces').map((existing) => `${existing}/default`),
  ]
  if (kind === 'ServiceAccount') return nameReference(key, accountsIn, { type: 'unknown-service-account', key })
  const knownIn = (world: World): readonly string[] => [
    ...bindingsIn(policyOf(world)).flatMap(({ subjects = [] }) =>
      subjects.flatMap((subject) => (subject.kind === kind ? subject.name : [])),
    ),
    ...IMPLICIT_SUBJECTS,
    ...storedKeysOf(world, 'namespaces').map((existing) => `system:serviceaccounts:${existing}`),
    ...storedKeysOf(world, 'nodes').map((node) => `system:node:${node}`),
  ]
  return nameReference(name, knownIn, { type: 'unbound-subject', kind, name })
}

const rulesIn = (world: World): readonly PolicyRule[] =>
  [ROLES, CLUSTER_ROLES]
    .flatMap((resource) => listObjects(world.server.store, resource) as readonly RoleObject[])
    .flatMap(({ rules }) => rules ?? [])

/** A role may grant a resource whose CRD is installed separately. */
function customResourcesIn(world: World): readonly string[] {
  const granted = rulesIn(world).flatMap(({ apiGroups = [], resources = [] }) =>
    apiGroups.flatMap((group) => resources.map((resource) => `${resource.split('/')[0]}.${group}`)),
  )
  return [...storedKeysOf(world, CRD_RESOURCE), ...granted]
}

function customResourceReference(access: AccessQuery): NameReference {
  const expected = qualifiedResource(access)
  const isInGroup = (name: string): boolean => name.endsWith(`.${access.group}`)
  const knownIn = (world: World): readonly string[] => {
    const names = customResourcesIn(world)
    if (access.resource === '*') return names.some(isInGroup) ? [expected] : names
    // A role that grants `*` in a group without CRDs does not say which resources the group has, so any name may be right.
    const isOpenGroup = names.includes(`*.${access.group}`) && !storedKeysOf(world, CRD_RESOURCE).some(isInGroup)
    return isOpenGroup ? [expected] : names
  }
  return nameReference(expected, knownIn, { type: 'unknown-custom-resource', resource: expected })
}

export function namespaceReferences(namespace = '*'): readonly NameReference[] {
  if (namespace === '*' || namespace === '') return []
  return [
    nameReference(namespace, (world) => storedKeysOf(world, 'namespaces'), { type: 'unknown-namespace', namespace }),
  ]
}

/** The object need not be in the manifests. Its name is suspect only if the answer would be another for nearly the same name. */
function objectNameReference(access: AccessQuery, name: string): NameReference {
  const resource = qualifiedResource(access)
  const meantIn = (world: World): string | undefined => {
    const isGranted = (candidate: string): boolean =>
      grantedVariantsOf(world, { ...access, name: candidate }).length > 0
    const ofRules = rulesIn(world).flatMap(({ resourceNames = [] }) => resourceNames)
    const exists = listObjects(world.server.store, resource).some(({ metadata }) => metadata.name === name)
    if (exists || ofRules.includes(name)) return undefined
    return ofRules.find((other) => isOneSlipFrom(name, other) && isGranted(other) && !isGranted(name))
  }
  return {
    matches: ({ world }) => meantIn(world) === undefined,
    mismatchIn: ({ world }) => ({
      type: 'value-never-seen',
      field: 'the name',
      value: name,
      list: resource,
      suggestion: meantIn(world),
    }),
  }
}

export function accessReferences(access: AccessQuery): readonly NameReference[] {
  const { subject, group, namespace, name } = access
  return [
    subjectReference(subject),
    ...(isBuiltInGroup(group) ? [] : [customResourceReference(access)]),
    ...namespaceReferences(namespace),
    ...(name ? [objectNameReference(access, name)] : []),
  ]
}

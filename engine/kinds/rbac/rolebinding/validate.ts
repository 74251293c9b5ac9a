/**
 * Validation of RoleBindings and ClusterRoleBindings. `roleRef` is immutable.
 *
 * Upstream: pkg/apis/rbac/validation/validation.go
 */
import { equalJson } from '../../../api/equal.ts'
import { pathSegment } from '../../../api/path-segment.ts'
import type { Problem } from '../../../api/problem.ts'
import type { ClusterRoleBinding, RoleBinding, RoleRef, Subject } from '../../../api/types.generated.ts'
import { type Check, each, FINE, like, need, oneOf } from '../../../api/validate/check.ts'
import { dnsSubdomain } from '../../../api/validate/formats.ts'
import { internalForm } from '../../../api/validate/internal-form.ts'
import { invalid, notSupported, required } from '../../../api/validate/problems.ts'

type Binding = RoleBinding | ClusterRoleBinding

const GROUP = 'rbac.authorization.k8s.io'

const named = need<RoleRef, 'name'>('name', like(pathSegment))

const roleRef =
  (kinds: readonly string[]): Check<RoleRef> =>
  (ref, path) => [
    ...oneOf(GROUP)(ref.apiGroup ?? '', `${path}.apiGroup`),
    ...(kinds.includes(ref.kind) ? FINE : [notSupported(`${path}.kind`, ref.kind ?? '', kinds)]),
    ...named(ref, path),
  ]

function account({ name, apiGroup = '', namespace }: Subject, path: string, namespaced: boolean): readonly Problem[] {
  return [
    ...(name ? like(dnsSubdomain)(name, `${path}.name`) : FINE),
    ...oneOf('')(apiGroup, `${path}.apiGroup`),
    ...(namespaced || namespace ? FINE : [required(`${path}.namespace`)]),
  ]
}

const subject =
  (namespaced: boolean): Check<Subject> =>
  (one, path) => {
    const nameless = one.name ? FINE : [required(`${path}.name`)]
    if (one.kind === 'ServiceAccount') return [...nameless, ...account(one, path, namespaced)]
    if (one.kind === 'User' || one.kind === 'Group')
      return [...nameless, ...oneOf(GROUP)(one.apiGroup ?? '', `${path}.apiGroup`)]
    return [...nameless, notSupported(`${path}.kind`, one.kind ?? '', ['ServiceAccount', 'User', 'Group'])]
  }

const binding =
  (namespaced: boolean, kinds: readonly string[]) =>
  ({ roleRef: ref = {} as RoleRef, subjects = [] }: Binding): readonly Problem[] => [
    ...roleRef(kinds)(ref, 'roleRef'),
    ...each(subject(namespaced))(subjects, 'subjects'),
  ]

export const validateRoleBinding = binding(true, ['Role', 'ClusterRole'])
export const validateClusterRoleBinding = binding(false, ['ClusterRole'])

export const roleRefChanges = (object: Binding, old: Binding): readonly Problem[] =>
  equalJson(object.roleRef, old.roleRef)
    ? FINE
    : [invalid('roleRef', internalForm('RoleRef', object.roleRef ?? {}, 'rbac.v1'), 'cannot change roleRef')]

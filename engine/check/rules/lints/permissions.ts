/** Lints about RBAC. They evaluate rules with the API server's own authorizer. */
import { allServed } from '../../../api/schema-table.ts'
import { type BindingObject, type PolicyRule, roleOf } from '../../../apiserver/rbac.ts'
import { memoize } from '../../../std/cache.ts'
import { editDistance } from '../../../std/edit-distance.ts'
import { groupBy } from '../../../std/group-by.ts'
import { joinNames, quote } from '../../findings/wording.ts'
import type { LintContext, LintProblem, LintResult, Lints } from './input/lint.ts'
import { missingRole, missingSubjects } from './references/checks.ts'
import { type Rules, rulesAllow } from './role-rules.ts'

const VERBS = ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete']

const allowsEverything = (rules: Rules): boolean => VERBS.every((verb) => rulesAllow(rules, verb, '*', '*'))

const CLUSTER_ADMIN_RULES: Rules = [{ verbs: ['*'], apiGroups: ['*'], resources: ['*'] }]

function rulesGrantedBy(binding: BindingObject, { lintInput }: LintContext): Rules {
  const isClusterAdmin = binding.roleRef.kind === 'ClusterRole' && binding.roleRef.name === 'cluster-admin'
  return roleOf(lintInput.world.server.store, binding)?.rules ?? (isClusterAdmin ? CLUSTER_ADMIN_RULES : [])
}

const isClusterWide = ({ kind }: BindingObject): boolean => kind === 'ClusterRoleBinding'

function grantProblem(binding: BindingObject, permission: string): LintProblem | undefined {
  const { subjects = [], roleRef, metadata } = binding
  if (subjects.length === 0) return undefined
  const grantees = joinNames(subjects.map(({ kind, name }) => `${kind} "${name}"`))
  const scope = isClusterWide(binding) ? 'in all namespaces' : `in namespace "${metadata.namespace}"`
  return {
    message: `${roleRef.kind} "${roleRef.name}" allows ${grantees} to ${permission} ${scope}`,
    value: subjects[0]?.name,
  }
}

type Permission = readonly [verb: string, resource: string, group?: string]

/** Reports bindings that grant one of the permissions. Those that grant everything are left to `all-permissions`. */
const grants =
  (scope: 'cluster' | 'namespace' | 'any', permissions: readonly Permission[]) =>
  (binding: BindingObject, context: LintContext): LintResult => {
    if (scope !== 'any' && isClusterWide(binding) !== (scope === 'cluster')) return undefined
    const rules = rulesGrantedBy(binding, context)
    const granted = permissions.filter(([verb, resource, group]) => rulesAllow(rules, verb, resource, group))
    if (granted.length === 0 || allowsEverything(rules)) return undefined
    const phrases = [...groupBy(granted, ([, resource]) => resource)].map(
      ([resource, verbs]) => `${joinNames(verbs.map(([verb]) => verb))} ${resource}`,
    )
    return grantProblem(binding, joinNames(phrases))
  }

const RBAC = 'rbac.authorization.k8s.io'

const READ_SECRETS: readonly Permission[] = [
  ['get', 'secrets'],
  ['list', 'secrets'],
  ['watch', 'secrets'],
]

const EXEC: readonly Permission[] = [
  ['create', 'pods/exec'],
  ['create', 'pods/attach'],
]

const PUBLIC_SUBJECTS: Readonly<Record<string, string>> = {
  'system:anonymous': 'unauthenticated clients',
  'system:unauthenticated': 'unauthenticated clients',
  'system:authenticated': 'every authenticated user and ServiceAccount',
  'system:serviceaccounts': 'every ServiceAccount in the cluster',
}

const UNAUTHENTICATED_SUBJECTS = ['system:anonymous', 'system:unauthenticated']

/** Sharing named objects with all authenticated clients is the usual way to publish them. */
function publicSubjects(binding: BindingObject, context: LintContext): LintResult {
  const { subjects = [], roleRef } = binding
  const rules = rulesGrantedBy(binding, context)
  const sharesNamedObjects = rules.length > 0 && rules.every(({ resourceNames }) => resourceNames?.length)
  return subjects
    .filter(({ name }) => Object.hasOwn(PUBLIC_SUBJECTS, name))
    .filter(({ name }) => !sharesNamedObjects || UNAUTHENTICATED_SUBJECTS.includes(name))
    .map(({ name }) => ({
      message: `subject "${name}" grants ${roleRef.kind} "${roleRef.name}" to ${PUBLIC_SUBJECTS[name]}`,
      value: name,
    }))
}

/** Resources that only exist for authorization. */
const AUTHORIZATION_ONLY_RESOURCES = ['*', 'signers', 'users', 'groups', 'uids', 'userextras']

const indexServed = memoize((served: ReturnType<typeof allServed>) => ({
  groups: new Set(served.map(({ group }) => group)),
  byPlural: groupBy(served, ({ plural }) => plural),
}))

/**
 * Only reports a misspelling or a wrong group, unless another rule has it right. Other unknown names may belong to
 * another version of Kubernetes or to a feature gate, and roles often list them for compatibility.
 */
function unknownResources({ apiGroups = [], resources = [] }: PolicyRule, rules: Rules): readonly LintProblem[] {
  const { groups, byPlural } = indexServed(allServed())
  if (!apiGroups.every((group) => groups.has(group))) return []
  return resources.flatMap((value) => {
    const [name = ''] = value.split('/')
    const isServed = byPlural.get(name)?.some(({ group }) => apiGroups.includes(group))
    if (isServed || AUTHORIZATION_ONLY_RESOURCES.includes(name)) return []
    const lower = name.toLowerCase()
    const spellings = [lower, `${lower}s`, `${lower}es`, lower.replace(/y$/, 'ies')]
    const meant = spellings.flatMap((plural) => byPlural.get(plural) ?? [])[0] ?? nearlyNamed(lower)
    if (!meant || rules.some((rule) => rule.apiGroups?.includes(meant.group) && rule.resources?.includes(meant.plural)))
      return []
    const groupNames = joinNames(apiGroups.map(quote))
    const message = `a rule names the resource "${name}", which does not exist in API group ${groupNames}`
    return [{ message, value, fix: `Use the resource "${meant.plural}" with the API group "${meant.group}".` }]
  })
}

/** A resource whose plural is at most two edits away. A name of up to four letters is that close to too many. */
const nearlyNamed = (name: string) =>
  allServed().find(({ plural }) => editDistance(name, plural) <= 2 && name.length > 4)

function wildcards(rules: Rules): LintResult {
  const fields = (['verbs', 'resources', 'apiGroups'] as const).filter((field) =>
    rules.some((rule) => rule[field]?.includes('*')),
  )
  return fields.length > 0 && { message: `its rules use the wildcard "*" in ${joinNames(fields)}`, value: '*' }
}

export const PERMISSIONS: Lints = {
  'all-permissions': {
    subject: 'RoleBinding',
    description: 'A binding grants every verb on every resource, as cluster-admin does.',
    why: "Anyone who obtains the subject's credentials has full control within the binding's scope.",
    fix: 'Bind a role that lists only the verbs and resources that the subject needs.',
    field: 'subjects',
    isAdvice: true,
    check: (binding, context) =>
      allowsEverything(rulesGrantedBy(binding, context)) && grantProblem(binding, 'perform any action on any resource'),
  },
  'all-secrets': {
    subject: 'RoleBinding',
    description: 'A ClusterRoleBinding grants read access to all Secrets.',
    why: 'Secrets often hold more powerful credentials, so this is a path to privilege escalation.',
    fix: 'Use RoleBindings in the namespaces that need it, or restrict the rule with resourceNames.',
    field: 'subjects',
    isAdvice: true,
    check: grants('cluster', READ_SECRETS),
  },
  'cluster-wide-exec': {
    formerName: 'all-shells',
    subject: 'RoleBinding',
    description: 'A ClusterRoleBinding allows running commands in all Pods.',
    why: 'A command in a Pod can use its ServiceAccount token and its mounted Secrets.',
    fix: 'Use RoleBindings in the namespaces that need it.',
    field: 'subjects',
    isAdvice: true,
    check: grants('cluster', [...EXEC, ['create', 'nodes/proxy']]),
  },
  'rbac-escalation': {
    formerName: 'own-promotion',
    subject: 'RoleBinding',
    description: 'A binding grants the verb escalate, bind or impersonate without restriction.',
    why: 'With these verbs, the subject can obtain permissions that it was not granted.',
    fix: 'Remove the verb, or restrict the rule with resourceNames.',
    field: 'subjects',
    isAdvice: true,
    check: grants('any', [
      ['escalate', 'clusterroles', RBAC],
      ['bind', 'clusterroles', RBAC],
      ['impersonate', 'users'],
    ]),
  },
  'open-to-everybody': {
    subject: 'RoleBinding',
    description: 'A binding grants a role to all users, all ServiceAccounts or anonymous clients.',
    why: 'The permissions are not limited to the clients that need them.',
    fix: 'Bind the role to specific users, groups or ServiceAccounts.',
    field: 'subjects',
    isAdvice: true,
    check: publicSubjects,
  },
  'missing-role': {
    subject: 'RoleBinding',
    description: 'A RoleBinding or ClusterRoleBinding references a Role or ClusterRole that does not exist.',
    why: 'The API server accepts the binding, but it grants nothing until the role exists.',
    fix: 'Correct roleRef.kind and roleRef.name, or add the role to the manifests.',
    field: 'roleRef.name',
    check: (binding, context) =>
      !roleOf(context.lintInput.world.server.store, binding) && missingRole(context.manifest, context),
  },
  'missing-subject': {
    subject: 'RoleBinding',
    description: 'A RoleBinding or ClusterRoleBinding names a ServiceAccount that does not exist.',
    why: 'The API server accepts the binding, but the Pods that need the permissions do not get them.',
    fix: 'Use the name and the namespace of the ServiceAccount that the Pods run as.',
    field: 'subjects',
    check: (_, context) => missingSubjects(context.manifest, context),
  },
  'unknown-resource': {
    subject: 'Role',
    description: 'An RBAC rule misspells a built-in resource or puts it in the wrong API group.',
    why: 'The API server accepts the rule, but it grants nothing for this resource.',
    fix: 'In the rule of the Role or ClusterRole, use the plural name and API group that kubectl api-resources shows.',
    field: 'rules',
    check: ({ rules }) => rules?.flatMap((rule) => unknownResources(rule, rules)),
  },
  'secrets-of-namespace': {
    subject: 'RoleBinding',
    description: 'A RoleBinding grants read access to all Secrets in its namespace.',
    why: 'The subject can read the credentials of every workload in the namespace.',
    fix: 'Restrict the rule with resourceNames.',
    field: 'subjects',
    isOptional: true,
    check: grants('namespace', READ_SECRETS),
  },
  'namespace-exec': {
    formerName: 'shells-of-namespace',
    subject: 'RoleBinding',
    description: 'A RoleBinding allows running commands in all Pods of its namespace.',
    why: 'A command in a Pod can use its ServiceAccount token and its mounted Secrets.',
    fix: 'Grant read access to pods/log and events instead.',
    field: 'subjects',
    isOptional: true,
    check: grants('namespace', EXEC),
  },
  'creation-of-pods': {
    subject: 'RoleBinding',
    description: 'A RoleBinding or ClusterRoleBinding allows creating Pods, Deployments or Jobs.',
    why: 'A new Pod can mount any Secret and use any ServiceAccount of its namespace.',
    fix: 'Grant this permission only in namespaces whose Secrets and ServiceAccounts the subject may use.',
    field: 'subjects',
    isOptional: true,
    check: grants('any', [
      ['create', 'pods'],
      ['create', 'deployments', 'apps'],
      ['create', 'jobs', 'batch'],
    ]),
  },
  'wildcard-in-rules': {
    subject: 'Role',
    description: 'An RBAC rule uses the wildcard "*".',
    why: 'A wildcard also covers the resources and verbs that later versions and add-ons introduce.',
    fix: 'List the verbs, resources and API groups explicitly.',
    field: 'rules',
    isOptional: true,
    check: ({ rules }) => wildcards(rules ?? []),
  },
}

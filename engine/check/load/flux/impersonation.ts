/**
 * Checks that the ServiceAccount which a Kustomization impersonates may apply its objects, by the roles and bindings of the cluster.
 *
 * Upstream: github.com/fluxcd/pkg/runtime/client
 * Left out: custom resources without a CRD, the permissions to prune and to check health, and privilege escalation.
 */
import { aggregatedRoles } from '../../../apiserver/bootstrap/rbac-policy.ts'
import { type BindingObject, bindsUser, type PolicyRule, ruleAllows } from '../../../apiserver/rbac.ts'
import type { User } from '../../../apiserver/request.ts'
import { jsonListAt, jsonMapAt, jsonTextAt } from '../../../std/json-value.ts'
import type { Finding } from '../../model/findings/finding.ts'
import { builtInKindOf, groupOf, kindOf, locationIn, nameOf, namespaceOf } from '../../model/objects/identity.ts'
import type { Manifest } from '../../model/objects/manifest.ts'
import type { RenderScope } from '../gitops/tool.ts'
import { kustomizeControllerFlag } from './controller-flags.ts'
import {
  FLUX_SYSTEM,
  type FluxAppliedManifest,
  findDeployed,
  intendedObjectOf,
  optionalTextAt,
  referencedTitle,
} from './objects.ts'
import {
  type AppliedKustomization,
  blockedFinding,
  isKnownAsNamespaced,
  knowsAllOfKind,
  type RenderedCluster,
} from './rendered-cluster.ts'

/** A server-side apply of a new object needs both. */
const APPLY_VERBS = ['patch', 'create']

const BINDING_KINDS = ['ClusterRoleBinding', 'RoleBinding']

/** The installation of Flux binds these to cluster-admin. A repository may define them only to annotate them. */
const CONTROLLER_ACCOUNTS = ['kustomize-controller', 'helm-controller']

const ALL_PERMISSIONS: readonly PolicyRule[] = [{ verbs: ['*'], apiGroups: ['*'], resources: ['*'] }]

/** The role may be invalid, so each list is read by itself. */
const writtenPolicyRules = (role: unknown): readonly PolicyRule[] =>
  jsonListAt(role, 'rules').map((rule) => {
    const texts = (field: string): readonly string[] =>
      jsonListAt(rule, field).filter((item) => typeof item === 'string')
    return {
      verbs: texts('verbs'),
      apiGroups: texts('apiGroups'),
      resources: texts('resources'),
      resourceNames: texts('resourceNames'),
    }
  })

/** A role whose rules are not known is taken to allow everything. */
function rulesGrantedBy({ deployed }: RenderScope, binding: Manifest): readonly PolicyRule[] {
  const kind = jsonTextAt(binding.object, 'roleRef', 'kind')
  const name = jsonTextAt(binding.object, 'roleRef', 'name')
  const role = deployed
    .named(kind, name)
    .findLast((candidate) => kind !== 'Role' || namespaceOf(candidate) === namespaceOf(binding))
  if (role) return role.object.aggregationRule ? ALL_PERMISSIONS : writtenPolicyRules(role.object)
  const builtIn =
    kind === 'ClusterRole' && aggregatedRoles.find((candidate) => jsonTextAt(candidate, 'metadata', 'name') === name)
  if (!builtIn) return ALL_PERMISSIONS
  // A ClusterRole with a label such as `rbac.authorization.k8s.io/aggregate-to-edit` may add rules to a built-in role.
  const additions = deployed
    .ofKind('ClusterRole')
    .map(({ object }) => object)
    .filter((object) =>
      Object.keys(jsonMapAt(object, 'metadata', 'labels')).some((key) => key.includes('/aggregate-to-')),
    )
  return [builtIn, ...additions].flatMap(writtenPolicyRules)
}

function namesUser(binding: Manifest, user: User): boolean {
  const subjects = jsonListAt(binding.object, 'subjects').map((subject) => ({
    kind: jsonTextAt(subject, 'kind'),
    name: jsonTextAt(subject, 'name'),
    namespace: jsonTextAt(subject, 'namespace'),
  }))
  return bindsUser({ subjects, metadata: { namespace: namespaceOf(binding) } } as unknown as BindingObject, user)
}

/** A request for a Namespace counts as a request within it. */
function namespaceOfRequest(cluster: RenderedCluster, manifest: Manifest): string {
  if (kindOf(manifest) === 'Namespace') return nameOf(manifest) ?? ''
  return isKnownAsNamespaced(cluster, manifest) ? namespaceOf(manifest) : ''
}

export function impersonationFindings({ kustomization, manifests, cluster }: AppliedKustomization): readonly Finding[] {
  const { scope } = cluster
  const path = ['spec', 'serviceAccountName']
  const name = optionalTextAt(kustomization, ...path) ?? kustomizeControllerFlag(scope, 'default-service-account')
  if (!name || (namespaceOf(kustomization) === FLUX_SYSTEM && CONTROLLER_ACCOUNTS.includes(name))) return []
  const account = { from: kustomization, path, kind: 'ServiceAccount', namespace: namespaceOf(kustomization), name }
  // An account that is created outside the input has its bindings there too.
  // One whose name is nearly that of a deployed account is taken for a misspelling, and is checked.
  const isDeployed = findDeployed(scope, account) !== undefined
  if (!isDeployed && intendedObjectOf(scope, account)?.type !== 'similar-name') return []
  const user: User = {
    name: `system:serviceaccount:${account.namespace}:${name}`,
    groups: ['system:authenticated', 'system:serviceaccounts', `system:serviceaccounts:${account.namespace}`],
  }
  const grants = BINDING_KINDS.flatMap((kind) => scope.deployed.ofKind(kind))
    .filter((binding) => namesUser(binding, user))
    .map((binding) => ({ binding, rules: rulesGrantedBy(scope, binding) }))

  for (const manifest of manifests as readonly FluxAppliedManifest[]) {
    const resource =
      builtInKindOf(manifest)?.plural ?? jsonTextAt(cluster.crdsOf(manifest).at(-1)?.object, 'spec', 'names', 'plural')
    if (resource === '' || manifest.hasMadeUpValues) continue
    const objectName = nameOf(manifest) ?? ''
    const namespace = namespaceOfRequest(cluster, manifest)
    const rules = grants
      .filter(({ binding }) => kindOf(binding) === 'ClusterRoleBinding' || namespaceOf(binding) === namespace)
      .flatMap((grant) => grant.rules)
    const request = { user, group: groupOf(manifest), resource, subresource: '', namespace, name: objectName }
    const verb = APPLY_VERBS.find((needed) => !rules.some((rule) => ruleAllows(rule, { ...request, verb: needed })))
    if (!verb) continue
    const isCertain = BINDING_KINDS.every((kind) => knowsAllOfKind(cluster, kind))
    const obstacle = { type: 'forbidden', serviceAccount: referencedTitle(account), verb, resource, isCertain } as const
    return [blockedFinding(kustomization, locationIn(manifest), obstacle)]
  }
  return []
}

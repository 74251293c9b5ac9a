import { expect, test } from 'vitest'
import { binding, inKubePublic, named, object, role } from '../fixtures.ts'
import { lint, withUnreadInput } from './fixtures.ts'
import '../../../parts/index.ts'

const ACCOUNT = [{ kind: 'ServiceAccount', name: 'agent', namespace: 'default' }]
const RBAC = 'rbac.authorization.k8s.io'
const rule = (resources, verbs = ['get', 'list'], group = '') => ({ apiGroups: [group], resources, verbs })
const inRole = (...rules) => [role(rules), binding({ subjects: ACCOUNT })]
const BOUND_IN_NAMESPACE = binding({ roleKind: 'ClusterRole', subjects: ACCOUNT })
const inClusterRole = (...rules) => [role(rules, 'ClusterRole'), BOUND_IN_NAMESPACE]
const bindWide = (roleName, subjects = ACCOUNT) =>
  binding({ kind: 'ClusterRoleBinding', roleKind: 'ClusterRole', roleName, subjects })
const clusterWide = (granted, subjects) => [named('wide', role([granted], 'ClusterRole')), bindWide('wide', subjects)]
const definition = (scope) =>
  object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'feeds.acme.example', {
    spec: {
      group: 'acme.example',
      scope,
      names: { kind: 'Feed', plural: 'feeds' },
      versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
    },
  })
const NODES = rule(['pods', 'nodes'])
const FEEDS = rule(['feeds'], ['watch'], 'acme.example')

test.each([
  ['nodes in a Role', inRole(NODES), 'Role', 'nodes'],
  ['nodes in a ClusterRole', inClusterRole(NODES), 'ClusterRole', 'nodes'],
  ['a subresource', inRole(rule(['nodes/proxy'], ['*'])), 'Role', 'nodes/proxy'],
  ['the list of namespaces', inRole(rule(['namespaces'])), 'Role', 'namespaces'],
  ['a ClusterRoleBinding for other resources', [...inRole(NODES), ...clusterWide(rule(['pods']))], 'Role', 'nodes'],
  [
    'a kind of the application, in a ClusterRole with several bindings',
    [definition('Cluster'), ...inClusterRole(FEEDS), inKubePublic(BOUND_IN_NAMESPACE)],
    'ClusterRole',
    'feeds',
  ],
])('cluster-resource-in-role-binding reports %s', (_title, input, kind, resource) => {
  expect(lint('cluster-resource-in-role-binding', input)[0]).toBe(
    `${kind} "reader" has rules for the cluster-scoped "${resource}", which a RoleBinding cannot grant to ServiceAccount "agent"`,
  )
})

test.each([
  ['a resource that is also granted cluster-wide', [...inRole(NODES), ...clusterWide(rule(['nodes']))]],
  ['a grant by another application', { objects: inRole(NODES), neighbours: clusterWide(rule(['nodes'])) }],
  [
    'a grant to a group of the subject',
    [...inRole(NODES), ...clusterWide(rule(['nodes']), [{ kind: 'Group', name: 'system:serviceaccounts' }])],
  ],
  ['a ClusterRoleBinding to an unknown role', [...inRole(NODES), bindWide('platform')]],
  ['what every user may do', inRole(rule(['selfsubjectaccessreviews'], ['create'], 'authorization.k8s.io'))],
  ['its own Namespace', inRole(rule(['namespaces'], ['get', 'patch']))],
  ['namespaces among other resources', inRole(rule(['namespaces', 'pods']))],
  ['bind of ClusterRoles', inRole(rule(['clusterroles'], ['bind'], RBAC), rule(['clusterroles'], ['*'], RBAC))],
  ['use of a policy', [definition('Cluster'), ...inRole(rule(['feeds'], ['use'], 'acme.example'))]],
  ['a wildcard', inRole(rule(['*']))],
  ['a namespaced custom resource', [definition('Namespaced'), ...inRole(FEEDS)]],
  ['a ClusterRole that is bound in several namespaces', [...inClusterRole(NODES), inKubePublic(BOUND_IN_NAMESPACE)]],
  ['a ClusterRole for a person', [role([NODES], 'ClusterRole'), binding({ roleKind: 'ClusterRole' })]],
  ['a default role', [binding({ roleKind: 'ClusterRole', roleName: 'system:node', subjects: ACCOUNT })]],
  ['input that was not read', withUnreadInput(...inRole(NODES))],
])('cluster-resource-in-role-binding does not report %s', (_title, input) => {
  expect(lint('cluster-resource-in-role-binding', input)).toEqual([])
})

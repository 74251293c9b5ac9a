import { expect } from 'vitest'
import { forkWith, pod, referenceIn, testAnswers, webCluster } from '../../../tests/diagnosis/answers.ts'
import { manifest } from '../../../tests/diagnosis/reports.ts'

const API = 'rbac.authorization.k8s.io/v1'
const role = (rule = {}, name = 'reader') =>
  manifest(API, 'Role', name, { rules: [{ apiGroups: [''], resources: ['pods'], verbs: ['list'], ...rule }] })
const bind = (flags = '--role reader --serviceaccount default:app') => `kubectl create rolebinding b ${flags}`
const AS = '--as system:serviceaccount:default:app'
const LIST = `kubectl get pods ${AS}`
const GRANT = 'add Role/app-list-pods; add RoleBinding/app-list-pods'
const NEW_RULE = expect.stringMatching(/^rules\[1\]=/)
const account = (name) => `kubectl create serviceaccount ${name}`
const fromBox = (it) => ({
  type: 'refusal',
  from: referenceIn(it, 'pod/box'),
  message:
    'User "system:serviceaccount:default:default" cannot list resource "pods" in API group "" in the namespace "default"',
})

testAnswers(forkWith(webCluster(), account('app')), [
  [
    'no binding',
    [],
    LIST,
    { type: 'rbac-no-binding', unboundRole: undefined, at: 'ServiceAccount/app', edits: [GRANT] },
  ],
  ['a role that is not bound', [role()], LIST, { unboundRole: 'reader' }],
  [
    'a user gets a ClusterRole for nodes',
    [],
    'kubectl get nodes --as ann',
    { at: '', edits: ['add ClusterRole/ann-list-nodes; add ClusterRoleBinding/ann-list-nodes'] },
  ],
  ['a path', [], 'kubectl get --raw /metrics --as ann', { request: { resource: '/metrics' } }],
  [
    'a misspelt role',
    [role(), bind('--role raeder --serviceaccount default:app')],
    LIST,
    {
      type: 'rbac-missing-role',
      similar: { name: 'reader' },
      edits: [expect.stringContaining('"name":"reader"'), GRANT],
    },
  ],
  [
    'a Role that is a ClusterRole',
    [bind('--role view --serviceaccount default:app')],
    LIST,
    { role: { namespace: 'default' }, similar: { kind: 'ClusterRole' } },
  ],
  [
    'a missing ClusterRole',
    [bind('--clusterrole none --serviceaccount default:app')],
    LIST,
    { role: { kind: 'ClusterRole' }, similar: undefined, edits: [GRANT] },
  ],
  [
    'a binding in another namespace',
    [role(), bind()],
    `${LIST} -n shop`,
    { type: 'rbac-binding-in-other-namespace', at: 'RoleBinding/b metadata.namespace' },
  ],
  [
    'a request for all namespaces',
    [role(), bind()],
    `${LIST} -A`,
    { type: 'rbac-needs-cluster-binding', isNamespaced: true, at: 'RoleBinding/b kind' },
  ],
  [
    'a misspelt account is replaced',
    [role(), bind('--role reader --serviceaccount default:ap')],
    LIST,
    { type: 'rbac-wrong-subject', edits: [expect.stringMatching(/^subjects\[0\]=/), GRANT] },
  ],
  [
    'a namesake that exists is kept',
    [`${account('app')} -n shop`, role(), bind('--role reader --serviceaccount shop:app')],
    LIST,
    { type: 'rbac-wrong-subject', edits: [GRANT] },
  ],
  [
    'another account that exists was meant',
    [account('other'), role(), bind('--role reader --serviceaccount default:other')],
    LIST,
    'rbac-no-binding',
  ],
  [
    'a missing account of another namespace was meant',
    [role(), bind('--role reader --serviceaccount shop:other')],
    LIST,
    'rbac-no-binding',
  ],
  ['a misspelt user', [role(), bind('--role reader --user anna')], 'kubectl get pods --as ann', 'rbac-wrong-subject'],
  ['another user', [role(), bind('--role reader --user robert')], 'kubectl get pods --as ann', 'rbac-no-binding'],
  ['a similar group', [role(), bind('--role reader --group anna')], 'kubectl get pods --as ann', 'rbac-no-binding'],
  [
    'the name of an account as a user',
    [role(), bind()],
    'kubectl get pods --as app',
    { type: 'rbac-wrong-subject', edits: [] },
  ],
  [
    'a missing verb is added',
    [role({ verbs: ['watch'] }), bind()],
    LIST,
    { list: 'verbs', edits: ['rules[0].verbs[1]="list"', NEW_RULE, GRANT] },
  ],
  [
    'not to a rule for several resources',
    [role({ verbs: ['watch'], resources: ['pods', 'secrets'] }), bind()],
    LIST,
    { edits: [NEW_RULE, GRANT] },
  ],
  [
    'a misspelt resource is corrected',
    [role({ resources: ['pod'] }), bind()],
    LIST,
    { list: 'resources', edits: ['rules[0].resources[0]="pods"', NEW_RULE, GRANT] },
  ],
  [
    'a misspelt verb is corrected',
    [role({ verbs: ['lsit'] }), bind()],
    LIST,
    { edits: ['rules[0].verbs[0]="list"', expect.any(String), NEW_RULE, GRANT] },
  ],
  [
    'a new rule names the object',
    [role({ resources: ['secrets'] }), bind()],
    `kubectl get pod box ${AS}`,
    {
      type: 'rbac-no-rule',
      at: 'Role/reader rules',
      edits: [expect.stringContaining('"resourceNames":["box"]'), expect.any(String)],
    },
  ],
  [
    'a built-in role is not edited',
    [bind('--clusterrole view --serviceaccount default:app')],
    `kubectl get secrets ${AS}`,
    { type: 'rbac-no-rule', at: 'RoleBinding/b roleRef', edits: { length: 1 } },
  ],
  [
    'a Pod that runs as the default account',
    [role(), bind()],
    fromBox,
    { type: 'rbac-other-service-account', edits: ['spec.serviceAccountName="app"'] },
  ],
  [
    'it is not given an account that may do anything',
    [role({ verbs: ['*'] }), bind()],
    fromBox,
    { type: 'rbac-other-service-account', edits: [] },
  ],
  [
    'nor the account of another workload',
    [role(), bind(), pod('api', {}, { serviceAccountName: 'app' })],
    fromBox,
    'rbac-no-binding',
  ],
  [
    'the default account of another namespace was not meant',
    [role(), bind('--role reader --serviceaccount default:none')],
    fromBox,
    'rbac-no-binding',
  ],
])

import { expect, test } from 'vitest'
import { job, selecting } from '../fixtures.ts'
import { lint, withUnreadInput } from './fixtures.ts'
import '../../../parts/index.ts'
import { check } from '../../../index.ts'

const RBAC = 'rbac.authorization.k8s.io'
const object = (apiVersion, kind, name, rest) => ({ apiVersion, kind, metadata: { name }, ...rest })
const role = (...rules) => object(`${RBAC}/v1`, 'Role', 'own', { rules })
const binding = (name, kind = 'Role') =>
  object(`${RBAC}/v1`, 'RoleBinding', name, {
    roleRef: { apiGroup: RBAC, kind, name },
    subjects: [{ kind: 'ServiceAccount', name: 'default' }],
  })
const pod = (args, image = 'example/archiver:1') =>
  object('v1', 'Pod', 'operator', { spec: { containers: [{ name: 'manager', image, args }] } })
const definition = (plural, kind) =>
  object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', `${plural}.archiver.io`, {
    spec: {
      group: 'archiver.io',
      scope: 'Namespaced',
      names: { kind, plural },
      versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
    },
  })
const rule = (group, resource, rest) => ({ apiGroups: [group], resources: [resource], verbs: ['*'], ...rest })
const onlyPods = [role(rule('', 'pods')), binding('own')]
const definitions = [definition('backups', 'Backup'), definition('restores', 'Restore')]

function count(lint, objects) {
  const manifests = objects.map((one) => JSON.stringify(one)).join('\n---\n')
  return check({ files: { 'app.yaml': manifests } }, { static: true }).findings.filter((one) => one.lint === lint)
    .length
}

test.each([
  ['roles without a lock', 1, [pod(['--leader-elect=true']), ...onlyPods]],
  ['the flag turned off', 0, [pod(['--leader-elect=false']), ...onlyPods]],
  ['a kubeconfig of its own', 0, [pod(['--leader-elect', '--kubeconfig=/k']), ...onlyPods]],
  ['no binding in the input', 0, [pod(['--leader-elect'])]],
  [
    'only a binding for a group',
    0,
    [
      pod(['--leader-elect']),
      onlyPods[0],
      { ...binding('own'), subjects: [{ kind: 'Group', name: 'system:serviceaccounts' }] },
    ],
  ],
  ['a role outside the input', 0, [pod(['--leader-elect']), ...onlyPods, binding('other', 'ClusterRole')]],
  [
    'one named Lease',
    0,
    [pod(['--leader-elect']), role(rule('coordination.k8s.io', 'leases', { resourceNames: ['a'] })), binding('own')],
  ],
  ['a ConfigMap as the lock', 0, [pod(['--leader-elect']), role(rule('', 'configmaps')), binding('own')]],
])('leader election with %s has %d findings', (_, expected, objects) => {
  expect(count('leader-election-denied', objects)).toBe(expected)
})

test.each([
  ['no readable kind', 1, [pod([]), ...onlyPods]],
  ['one readable kind', 0, [pod([]), role(rule('archiver.io', 'restores')), binding('own')]],
  ['the image of another project', 0, [pod([], 'example/shop:1'), ...onlyPods]],
  ['no binding in the input', 0, [pod([])]],
])('an API group with %s has %d findings', (_, expected, objects) => {
  expect(count('unreadable-custom-resources', [...definitions, ...objects])).toBe(expected)
})

const ELECTING = pod(['--leader-elect'])
const leases = (verbs) => role(rule('coordination.k8s.io', 'leases', { verbs }))

test.each([
  ['Leases that may only be read', [ELECTING, leases(['get']), binding('own')]],
  [
    'a role of another account',
    [ELECTING, ...onlyPods, { ...binding('cluster-admin', 'ClusterRole'), subjects: [{ kind: 'User', name: 'ann' }] }],
  ],
  [
    'a ClusterRole of another application',
    { objects: [ELECTING, binding('own', 'ClusterRole')], neighbours: [{ ...leases(['get']), kind: 'ClusterRole' }] },
  ],
  ['a Role of another application', { objects: [ELECTING, binding('own')], neighbours: [leases(['get'])] }],
])('leader-election-denied reports %s', (_title, input) => {
  expect(lint('leader-election-denied', input)).toEqual([
    'container "manager" has --leader-elect, but ServiceAccount "default" may not get and update Leases',
  ])
})

test.each([
  ['a flag followed by false', [pod(['--leader-elect', 'false']), ...onlyPods]],
  ['a program with a kubeconfig', [pod(['--leader-elect', '--kubeconfig=/config']), ...onlyPods]],
  ['roles that unread input may hold', withUnreadInput(ELECTING, ...onlyPods)],
  [
    'an aggregated role',
    [
      ELECTING,
      binding('own', 'ClusterRole'),
      { ...role(), kind: 'ClusterRole', aggregationRule: { clusterRoleSelectors: [selecting('web')] } },
    ],
  ],
])('leader-election-denied does not report %s', (_title, input) => {
  expect(lint('leader-election-denied', input)).toEqual([])
})

test.each([
  ['a Job', [...definitions, ...onlyPods, job({ main: { image: 'example/archiver:1' } })]],
  ['an image that shares only the top-level domain', [...definitions, ...onlyPods, pod([], 'example/minio:1')]],
  ['an operator with unknown roles', [...definitions, pod([])]],
])('unreadable-custom-resources does not report %s', (_title, input) => {
  expect(lint('unreadable-custom-resources', input)).toEqual([])
})

const inGroup = (group) => ({
  ...definitions[0],
  metadata: { name: `backups.${group}` },
  spec: { ...definitions[0].spec, group },
})

test.each([
  [
    'an image that shares a common word with the API group',
    [inGroup('config.archiver.io'), ...onlyPods, pod([], 'example/config-sync:1')],
    [],
  ],
  [
    'each API group on its own',
    [inGroup('other.io'), ...definitions, ...onlyPods, pod([])],
    [
      'Pod "operator" runs as ServiceAccount "default", which may not read backups.archiver.io or any other resource of its API group',
    ],
  ],
])('unreadable-custom-resources judges %s', (_title, input, expected) => {
  expect(lint('unreadable-custom-resources', input)).toEqual(expected)
})

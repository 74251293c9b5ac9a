import { expect, test } from 'vitest'
import '../../parts/index.ts'
import { worldWith } from '../../check/checks/fixtures.ts'
import { accessOf, attributesOf } from './access.ts'

const WEB = { kind: 'ServiceAccount', namespace: 'shop', name: 'web' }
const query = (subject: string, resource = 'pods', options = {}) =>
  accessOf([subject, 'get', resource, new Map(Object.entries(options))])
const attributes = (...args) => attributesOf(worldWith().server.store, query(...args))

test.each([
  ['serviceaccount:shop/web', WEB],
  ['system:serviceaccount:shop:web', WEB],
  ['user:system:serviceaccount:shop:web', WEB],
  ['user:alice', { kind: 'User', name: 'alice' }],
  ['group:admins', { kind: 'Group', name: 'admins' }],
])('%s is a subject', (text, subject) => {
  expect(query(text).subject).toEqual(subject)
})

test.each([
  ['secrets', '', 'secrets', ''],
  ['deployments', 'apps', 'deployments', ''],
  ['deployments.apps/scale', 'apps', 'deployments', 'scale'],
  ['events.events.k8s.io', 'events.k8s.io', 'events', ''],
  ['secrets/finalizers', '', 'secrets', 'finalizers'],
  ['nodes/stats', '', 'nodes', 'stats'],
  ['*', '*', '*', ''],
  ['*.apps', 'apps', '*', ''],
  ['users', '', 'users', ''],
  ['widgets.example.com/any', 'example.com', 'widgets', 'any'],
  ['/healthz', '', '', ''],
])('%s has the API group %j, the resource %j and the subresource %j', (text, group, resource, subresource) => {
  expect(query('user:a', text)).toMatchObject({ group, resource, subresource })
})

test.each([
  'proxy nodes',
  'impersonate:user-info users.authentication.k8s.io',
  'impersonate:serviceaccount serviceaccounts.authentication.k8s.io',
  'impersonate-on:associated-node:get pods',
  'associated-node:patch resourceclaims/driver',
  'request-serviceaccounts-token-audience *',
  'unsafe-delete-ignore-read-errors secrets',
])('"%s" is a permission that RBAC can grant', (words) => {
  expect(accessOf(['user:a', ...words.split(' ')])).toMatchObject({ verb: words.split(' ')[0] })
})

test.each([
  ['user:a impersonate:admin users', 'unknown-verb', 'impersonate'],
  ['alice get pods', 'invalid-subject', undefined],
  ['user:a get deploy', 'unknown-resource', 'deployments.apps'],
  ['user:a get Deployment', 'unknown-resource', 'deployments.apps'],
  ['user:a get secrtes', 'unknown-resource', 'secrets'],
  ['user:a get pods.apps', 'unknown-resource', 'pods'],
  ['user:a get pods/logs', 'unknown-subresource', 'log'],
  ['user:a get pods/metrics', 'unknown-subresource', undefined],
  ['user:a post pods', 'unknown-verb', 'list'],
  ['user:a watch /healthz', 'unknown-verb', 'patch'],
])('"%s" is rejected as %s', (words, type, suggestion) => {
  const mistake = accessOf(words.split(' '))
  expect([mistake.type, mistake.suggestion]).toEqual([type, suggestion])
})

test.each([
  ['ns', 'shop'],
  ['name', 1n],
])('the option %s: %s is rejected', (option, value) => {
  expect(query('user:a', 'pods', { [option]: value })).toEqual({ type: 'invalid-option', option })
})

test.each([
  ['pods', {}, 'shop'],
  ['*', {}, 'shop'],
  ['widgets.example.com', {}, 'shop'],
  ['pods', { namespace: 'db' }, 'db'],
  ['pods', { namespace: '*' }, ''],
  ['nodes', {}, ''],
  ['storageclasses', {}, ''],
  ['users', {}, ''],
  ['/healthz', {}, ''],
  ['namespaces', { name: 'db' }, 'db'],
])('a request of shop/web for %s with %j is in the namespace %j', (resource, options, namespace) => {
  expect(attributes('serviceaccount:shop/web', resource, options).namespace).toBe(namespace)
})

const ACCOUNT_GROUPS = ['system:authenticated', 'system:serviceaccounts', 'system:serviceaccounts:shop']

test.each([
  ['user:alice', 'alice', ['system:authenticated']],
  ['group:admins', '', ['admins', 'system:authenticated']],
  ['group:system:unauthenticated', '', ['system:unauthenticated']],
  ['group:system:serviceaccounts:shop', '', ACCOUNT_GROUPS],
  ['serviceaccount:shop/web', 'system:serviceaccount:shop:web', ACCOUNT_GROUPS],
])('%s has its implied groups', (subject, name, groups) => {
  const { user } = attributes(subject)
  expect([user.name, user.groups.toSorted()]).toEqual([name, groups])
})

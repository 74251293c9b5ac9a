import { expect, test } from 'vitest'
import '../parts/index.ts'
import { object, snapshotWith } from '../check/checks/fixtures.ts'
import { accessReferences } from './access-references.ts'
import { accessOf } from './functions/access.ts'

function mismatches(subject: string, resource = 'pods', options = {}) {
  const rules = [
    { apiGroups: ['open.io', 'acme.io'], resources: ['*'] },
    { apiGroups: ['named.io'], resources: ['gears/status'] },
  ]
  const snapshot = snapshotWith(
    object('Namespace', 'shop'),
    object('ServiceAccount', 'shop/web'),
    object('Node', 'a'),
    object('Role', 'operator', { rules }),
    object('RoleBinding', 'team', { subjects: [{ kind: 'User', name: 'alice' }] }),
    object('CustomResourceDefinition', 'widgets.acme.io'),
    object('CustomResourceDefinition', 'bolts.crd.io'),
  )
  return accessReferences(accessOf([subject, 'get', resource, new Map(Object.entries(options))]))
    .filter((one) => !one.matches(snapshot))
    .map((one) => one.mismatchIn(snapshot))
}

test.each([
  'serviceaccount:shop/web',
  'serviceaccount:shop/default',
  'user:alice',
  'user:system:anonymous',
  'user:system:node:a',
  'group:system:serviceaccounts:shop',
])('the subject %s exists', (subject) => {
  expect(mismatches(subject)).toEqual([])
})

test.each([
  ['serviceaccount:shop/wbe', { type: 'unknown-service-account', suggestion: 'shop/web' }],
  ['user:alcie', { type: 'unbound-subject', suggestion: 'alice' }],
  ['group:alice', { type: 'unbound-subject', kind: 'Group' }],
])('the subject %s is a typo', (subject, mismatch) => {
  expect(mismatches(subject)).toMatchObject([mismatch])
})

test.each(['*', 'widgets.acme.io', 'gears.named.io', 'any.open.io', '*.crd.io'])(
  'the resource %s may exist',
  (resource) => {
    expect(mismatches('user:alice', resource)).toEqual([])
  },
)

test.each(['widget.acme.io', 'gear.named.io', '*.other.io'])('the resource %s is a typo', (resource) => {
  expect(mismatches('user:alice', resource)).toMatchObject([{ type: 'unknown-custom-resource', resource }])
})

test('the namespace must exist', () => {
  expect(mismatches('user:alice', 'pods', { namespace: 'shp' })).toEqual([
    { type: 'unknown-namespace', namespace: 'shp', suggestion: 'shop' },
  ])
})

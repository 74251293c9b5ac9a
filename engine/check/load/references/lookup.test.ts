import { expect, test } from 'vitest'
import { titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import { manifest, mapping, podSpec } from '../fixtures.ts'
import { namespaceOrEmptyOf, queriesOf, writtenLabelsOf } from './cluster-queries.ts'
import { lookupIn } from './lookup.ts'

const SERVICE = manifest(
  'Service shop/web',
  'metadata: {labels: {app: web, tier: front}}, spec: {selector: {app: web}}',
)
const MANIFESTS = [
  SERVICE,
  manifest('Service ops/web', 'metadata: {labels: {app: web}}'),
  manifest('Service.serving.knative.dev shop/web'),
  ...['shop', 'ops'].map((namespace) =>
    manifest(`Pod ${namespace}/web`, `metadata: {labels: {app: web}}, ${podSpec()}`),
  ),
  manifest('Certificate.cert-manager.io shop/web', 'spec: {secretName: tls}'),
  manifest('ClusterExternalSecret.external-secrets.io shared'),
]
const lookup = lookupIn([indexManifests(MANIFESTS), indexManifests([SERVICE])].map(queriesOf))

test('an object is found once, by its kind, group and namespace', () => {
  const target = { kind: 'Service', group: '', namespace: 'shop', name: 'web' }
  expect(lookup.find(target)).toEqual([SERVICE])
  expect(lookup.ofKindInNamespace(target)).toEqual([SERVICE])
  expect(lookup.find({ ...target, group: undefined })).toHaveLength(2)
})

test.each([
  ['Service', ['shop'], 'matchLabels: {app: web}', ['Service shop/web']],
  ['Service', undefined, '', ['Service shop/web', 'Service ops/web']],
  ['Service', undefined, 'matchExpressions: [{key: tier, operator: DoesNotExist}]', ['Service ops/web']],
  ['Pod', ['ops'], '', ['Pod ops/web']],
  ['Pod', undefined, '', ['Pod shop/web', 'Pod ops/web']],
])('a selector of %s objects in %j with {%s}', (kind, namespaces, selector, expected) =>
  expect(
    lookup.selected({ kind, namespaces, selector: mapping(selector) }).map((one) => titleOf(one.manifest)),
  ).toEqual(expected),
)

test.each([
  ['shop', 'tls', 1],
  ['ops', 'tls', 0],
  ['ops', 'shared', 1],
])('the Secret %s/%s is created by %i operators', (namespace, name, count) =>
  expect(lookup.createdByOperators({ kind: 'Secret', namespace, name })).toHaveLength(count),
)

test.each([
  ['Service', 'default'],
  ['Namespace', ''],
  ['Cluster', 'default'],
  ['ClusterIssuer', ''],
  ['GatewayClass', ''],
])('a %s without a namespace is in %j', (kind, expected) => expect(namespaceOrEmptyOf(manifest(kind))).toBe(expected))

test('invalid labels count as none', () =>
  expect(writtenLabelsOf(manifest('Service', 'metadata: {labels: web}'))).toEqual({}))

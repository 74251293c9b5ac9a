import { expect, test } from 'vitest'
import { titleOf } from '../../model/objects/identity.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import { manifest, podSpec } from '../fixtures.ts'
import { possibleCreator } from './operators.ts'

test.each([
  ['Database', 'pods', true],
  ['ConfigMap', 'pods', false],
  ['ServiceMonitor.monitoring.coreos.com', 'secrets', false],
  ['HTTPRoute.gateway.networking.k8s.io', 'pods', false],
  ['Certificate.cert-manager.io', 'secrets', true],
  ['Certificate.cert-manager.io', 'pods', false],
])('whether the operator of a %s may create %s: %s', (kind, resource, expected) =>
  expect(possibleCreator(indexManifests([manifest(kind)]), resource)).toBe(
    expected ? `the operator of ${titleOf(manifest(kind))}` : undefined,
  ),
)

const role = (verb, resource) =>
  manifest('Role', `rules: [{verbs: [get, "${verb}"], resources: [events, "${resource}"]}]`)

test.each([
  ['create', 'secrets', 'secrets', true],
  ['*', '*', 'secrets', true],
  ['patch', 'secrets', 'secrets', false],
  ['create', 'jobs', 'secrets', false],
  ['create', 'jobs', 'pods', true],
  ['patch', 'pods', 'pods', true],
  ['list', 'pods', 'pods', false],
])('whether a workload that may %s %s can provide %s: %s', (verb, allowed, resource, expected) => {
  expect(possibleCreator(indexManifests([role(verb, allowed), manifest('Pod', podSpec())]), resource)).toBe(
    expected ? 'a workload with Role default/web' : undefined,
  )
})

test('a Role without a workload creates nothing', () =>
  expect(possibleCreator(indexManifests([role('*', '*')]), 'pods')).toBeUndefined())

import { expect, test } from 'vitest'
import { runSteps } from '../delivery/run-steps.ts'
import { apiObject, barePod, core, emptyCluster, manifestOf } from '../fixtures.ts'
import { applyManifests } from './apply.ts'
import '../../../parts/index.ts'

const applyObjects = (...objects) => applyManifests(emptyCluster(), objects.map(manifestOf))
const widget = (fields = {}) => apiObject('example.com/v1', 'Widget', 'a', fields)

test.each([
  [{ kind: 'Pod' }, 'apiVersion', { type: 'missing-field' }],
  [widget({ metadata: { name: undefined } }), 'metadata.name', { type: 'missing-field' }],
  [core('Deployment', 'a'), 'apiVersion', { servedIn: 'apps/v1' }],
  [core('Servcie', 'a'), 'kind', { meantKind: 'Service' }],
  [core('ConfigMap', 'a', { data: { a: [] } }), 'data.a', { type: 'undecodable', isCollection: true }],
  [core('ConfigMap', 'a', { data: { a: 1 } }), 'data.a', { isCollection: false }],
  [core('ConfigMap', 'a', { data: ['a'] }), 'data', { type: 'undecodable' }],
  [core('ConfigMap', 'a', { immutable: { a: 1 } }), 'immutable', { type: 'undecodable' }],
  [core('ConfigMap', 'a', { date: {} }), 'date', { suggestion: { meant: 'data' } }],
  [barePod('a', { pod: { priorityClassName: 'absent' } }), 'metadata', { type: 'rejected' }],
])('%j is rejected at %s', (object, file, cause) => {
  expect(applyObjects(object)).toMatchObject({
    rejected: [{}],
    unvalidated: [],
    applied: [],
    findings: [{ place: { file }, cause }],
  })
})

test('generateName is enough for a name, and never a duplicate', () => {
  const generated = { metadata: { name: undefined, generateName: 'a-' } }
  expect(applyObjects(widget(generated), core('Secret', '', generated), core('Secret', '', generated))).toMatchObject({
    findings: [],
    unvalidated: [{}],
    applied: [{}, {}],
  })
})

test.each([
  ['app.yaml', {}, 'defined-twice'],
  ['other.yaml', {}, undefined],
  ['other.yaml', { type: 'Opaque' }, 'defined-twice'],
])('a repetition in %s with %j is reported as %s', (file, fields, type) => {
  const repeated = { ...manifestOf(core('Secret', 'a', fields)), place: { file, line: 1, column: 1 } }
  const { findings, applied } = applyManifests(emptyCluster(), [manifestOf(core('Secret', 'a')), repeated])
  expect(findings.map(({ cause }) => cause.type)).toEqual(type ? [type] : [])
  expect(applied).toHaveLength(1)
})

test.each([
  [{}, 0],
  [{ skipsValidation: true }, 1],
  [{ validated: manifestOf(core('Secret', 'a')).object }, 1],
  [{ skipsValidation: true, isLeftOut: true }, 0],
])('an invalid manifest whose substitute has %j stores %i objects', (fields, count) => {
  const original = manifestOf(core('Secret', 'a', { colour: 'red' }))
  const substitutes = new Map([[original, { object: manifestOf(core('Secret', 'a')).object, ...fields }]])
  const step = { type: 'apply', manifests: [original], methodOf: () => ({ type: 'client-side', manager: 'kubectl' }) }
  for (const { applied } of [
    applyManifests(emptyCluster(), [original], { substitutes }),
    runSteps(emptyCluster(), [step], { substitutes }),
  ])
    expect(applied.map(({ manifest }) => manifest.object)).toEqual(Array(count).fill(core('Secret', 'a')))
})

test('namespaces and quotas come first, and an existing object is updated', () => {
  const { applied } = applyObjects(
    core('ServiceAccount', 'default'),
    core('ResourceQuota', 'a'),
    core('Namespace', 'shop'),
  )
  expect(applied.map(({ object }) => object.kind)).toEqual(['Namespace', 'ResourceQuota', 'ServiceAccount'])
})

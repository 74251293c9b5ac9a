import { expect, test } from 'vitest'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { applyManifests } from '../apply/apply.ts'
import { apiObject, barePod, core, emptyCluster, manifestOf, setupFor } from '../fixtures.ts'
import { withKubernetesVersion } from './with-target.ts'
import '../../../parts/index.ts'

function setupIn(minor, objects, { existing = [], ...options } = {}) {
  const config = withKubernetesVersion(DEFAULT_CONFIG, minor && { minor })
  return setupFor(objects, { environment: { config, existing: existing.map(manifestOf) }, ...options })
}
const substitutesOf = ({ substitutes }) => [...substitutes.values()]
const POD_LIMITS = barePod('a', { pod: { resources: { limits: { cpu: '1' } } } })
const flowSchema = (fields = {}) => apiObject('flowcontrol.apiserver.k8s.io/v1beta3', 'FlowSchema', 'a', fields)

test('a field is rejected, then dropped by its feature gate, then accepted', () => {
  expect(substitutesOf(setupIn(31, [POD_LIMITS]))).toMatchObject([
    { rejections: [{ cause: { type: 'absent-field', acceptedFrom: 34 } }] },
  ])
  const gated = setupIn(32, [POD_LIMITS])
  expect(gated).toMatchObject({ findings: [{ cause: { type: 'dropped-by-gate' } }], assumptions: [] })
  expect(substitutesOf(gated)).toEqual([{ object: barePod('a'), validated: barePod('a') }])
  expect(substitutesOf(setupIn(34, [POD_LIMITS]))).toEqual([])
})

test('a tool that ignores unknown fields drops a field that the version lacks', () => {
  expect(setupIn(31, [POD_LIMITS], { ignoresUnknownFields: true }).findings).toMatchObject([
    { cause: { isDropped: true } },
  ])
})

test('an existing object is reduced without a finding', () => {
  const setup = setupIn(31, [], { existing: [POD_LIMITS, barePod('b')] })
  expect(setup.findings).toEqual([])
  expect(substitutesOf(setup).map(({ object }) => object)).toEqual([barePod('a')])
})

test('a manifest that a later step applies gets only warnings and assumptions', () => {
  const { findings, assumptions } = setupIn(31, [], { laterManifests: [POD_LIMITS, flowSchema()].map(manifestOf) })
  expect(findings[0]).toMatchObject({ severity: 'warning', cause: { isDropped: false } })
  expect(assumptions).toMatchObject([{ subject: expect.stringMatching(/^FlowSchema /) }])
})

test('an API that only the target version serves is left out of the simulation', () => {
  const setup = setupIn(31, [flowSchema({ metadata: { name: undefined, generateName: 'a-' } })])
  expect(substitutesOf(setup)).toMatchObject([{ isLeftOut: true }])
  expect(setup.assumptions).toHaveLength(1)
  expect(setup.findings).toMatchObject([
    { cause: { deprecatedIn: 29, removedIn: 32, successor: 'flowcontrol.apiserver.k8s.io/v1' } },
  ])
})

test.each([
  [{ metadata: { name: undefined } }, 'rejected'],
  [{ spec: [] }, 'wrong-shape'],
  [{ specs: {} }, 'unknown-in-version'],
])('such an API is still validated: %j', (fields, type) => {
  const setup = setupIn(31, [flowSchema(fields)])
  expect(substitutesOf(setup)).toMatchObject([{ rejections: [{ cause: { type } }] }])
  expect(setup.assumptions).toEqual([])
})

test.each([
  ['a removed API', flowSchema(), true],
  ['an unknown kind', core('Pood', 'a'), false],
  ['an unknown field', barePod('a', { pod: { colour: 'red' } }), false],
  ['an invalid name', barePod('A'), false],
])('without a target version, whether the fix for %s names other versions', (_title, object, isHinted) => {
  const setup = setupIn(undefined, [object])
  const { findings } = applyManifests(emptyCluster(), setup.input.manifests)
  expect(setup.target.explain(findings, setup)[0].fix !== findings[0].fix).toBe(isHinted)
})

test.each([
  [32, 0],
  [33, 1],
])('v1.%i has %i warnings about the Endpoints API', (minor, count) => {
  const setup = setupIn(minor, [core('Endpoints', 'a')])
  const { findings } = applyManifests(emptyCluster(), setup.input.manifests)
  expect(setup.target.explain([...findings, ...setup.findings], setup)).toHaveLength(count)
})

import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { application, fluxKustomization, loadError, UNBUILT, UNFETCHED } from '../fixtures.ts'
import { areComparable, knownPartOf, lacksObjects, notCheckedFindings } from './unrendered.ts'

const failing = (...findings) => application('a', ['x'], { findings })
const REVISIONS = {
  absent: undefined,
  complete: failing(),
  unbuilt: application('a', ['x'], UNBUILT),
  empty: application('a', [], UNBUILT),
  unfetched: application('a', ['x'], UNFETCHED),
  'unbuilt by Flux': application('a', ['x'], { ...UNBUILT, deployedBy: fluxKustomization('a') }),
  'unfetched by Flux': application('a', ['x'], { ...UNFETCHED, deployedBy: fluxKustomization('a') }),
  'missing a value': failing(loadError('helm-render')),
  'missing a dependency': failing(loadError('kustomize-build', { gap: {} })),
  'rejected by Helm': failing(loadError('helm-render', { cause: { type: 'helm-error' } })),
}

test.each([
  ['invalid-generator', 'error', ['x'], true],
  ['invalid-generator', 'warning', [], false],
  ['invalid-manifest', 'error', ['x'], false],
  ['invalid-manifest', 'error', [], true],
  ['check-not-run', 'error', [], false],
])('%s as %s, with the objects %j, means that some are missing: %s', (rule, severity, objects, expected) => {
  expect(lacksObjects(application('a', objects, { findings: [loadError(rule, { severity })] }))).toBe(expected)
})

test.each([
  ['complete', 'complete', true],
  ['complete', 'unbuilt', false],
  ['unbuilt', 'complete', true],
  ['unbuilt', 'unbuilt', true],
  ['unbuilt', 'unbuilt by Flux', false],
  ['unfetched', 'unfetched by Flux', true],
  ['empty', 'complete', false],
  ['unbuilt', 'empty', false],
  ['unfetched', 'complete', false],
  ['unbuilt', 'unfetched', false],
  ['missing a value', 'complete', false],
  ['missing a dependency', 'complete', false],
  ['rejected by Helm', 'complete', true],
])('a base that is %s can be compared with a revision that is %s: %s', (before, after, expected) => {
  expect(areComparable(REVISIONS[before], REVISIONS[after])).toBe(expected)
})

test.each([
  ['unbuilt', 'complete', 'a/x.yaml', { type: 'base-repaired' }],
  ['unfetched', 'complete', 'a/x.yaml', { revision: 'base', isRemoval: false, remedy: 'add --fetch' }],
  ['absent', 'unfetched', 'broken.yaml', { revision: 'new' }],
  ['unbuilt', 'unbuilt', 'broken.yaml', { revision: 'both' }],
  ['unbuilt', 'absent', 'broken.yaml', { isRemoval: true }],
])('the change from %s to %s is reported in %s', (before, after, file, cause) => {
  expect(notCheckedFindings(REVISIONS[before], REVISIONS[after])).toMatchObject([{ place: { file }, cause }])
})

test('a new build error needs no further finding', () => {
  expect(notCheckedFindings(REVISIONS.complete, REVISIONS.unbuilt)).toEqual([])
})

test.each([
  ['complete', 'complete', 2, undefined],
  ['unbuilt', 'complete', 1, true],
  ['complete', 'unbuilt', 2, true],
  ['unbuilt', 'absent', 2, true],
])('the plan from %s to %s keeps %i of its objects', (before, after, count, isIncomplete) => {
  const objects = [{ action: 'update' }, { action: 'create' }]
  const known = knownPartOf({ plan: { objects, requests: {} } }, REVISIONS[before], REVISIONS[after])
  expect([known.plan.objects, known.isIncomplete]).toEqual([objects.slice(0, count), isIncomplete])
})

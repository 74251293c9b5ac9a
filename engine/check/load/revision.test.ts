import { expect, test } from 'vitest'
import { DEFAULT_CONFIG } from '../model/applications/config.ts'
import { layoutOf } from './discovery/fixtures.ts'
import { chartAt, tree, yaml } from './fixtures.ts'
import { loadEnvironment, loadRevision } from './revision.ts'

const revisionOf = (files, options = {}) =>
  loadRevision(tree(files), { paths: ['.'], config: DEFAULT_CONFIG, ...options })

test('with --static, the manifests beside a Check form an application', () => {
  const files = { 'check.yaml': yaml('Check.kubefold') + yaml('Service') }
  expect(layoutOf(revisionOf(files))).toEqual({})
  expect(revisionOf(files, { isStatic: true }).applications).toMatchObject([
    { manifests: [{ object: { kind: 'Service' } }], findings: [{ cause: { type: 'static-run' }, place: { line: 1 } }] },
  ])
})

test.each([
  [true, {}, ['testdata']],
  [false, {}, []],
  [true, chartAt('web'), ['web']],
])('test data is checked only as a fallback (allowed: %s)', (fallsBackToTestData, others, expected) =>
  expect(
    Object.keys(layoutOf(revisionOf({ 'testdata/a.yaml': yaml('Service'), ...others }, { fallsBackToTestData }))),
  ).toEqual(expected),
)

test('--nodes is part of the environment', () =>
  expect(loadEnvironment(tree(), DEFAULT_CONFIG, 5).environment.nodeCount).toBe(5))

import { expect, test } from 'vitest'
import { DEFAULT_CONFIG } from '../model/applications/config.ts'
import { nameOf } from '../model/objects/identity.ts'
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

test('without --nodes or assumed files, the environment has neither count', () =>
  expect(loadEnvironment(tree(), DEFAULT_CONFIG, undefined).environment).toEqual({
    config: DEFAULT_CONFIG,
    existing: [],
  }))

test('the files of cluster.assume come before those of cluster.existing, and are counted', () => {
  const files = tree({ 'assumed.yaml': yaml('Secret a'), 'live.yaml': yaml('Secret b') + yaml('Secret c') })
  const config = { ...DEFAULT_CONFIG, assumedPaths: [{ path: 'assumed.yaml' }], existing: ['live.yaml'] }
  const { existing, assumedCount } = loadEnvironment(files, config, undefined).environment
  expect(existing.map(nameOf)).toEqual(['a', 'b', 'c'])
  expect(assumedCount).toBe(1)
})

test('a mistake in cluster.existing is a finding of the revision', () => {
  const files = { 'k8s/web.yaml': yaml('Service'), 'live.yaml': 'apiVersion: v1\nkind: [Secret\n' }
  const { findings } = revisionOf(files, { paths: ['k8s'], config: { ...DEFAULT_CONFIG, existing: ['live.yaml'] } })
  expect(findings).toMatchObject([{ rule: 'invalid-yaml', place: { file: 'live.yaml' } }])
})

test('with --static, a Check alone is reported as not run, and a Config beside it is no manifest', () => {
  const files = { 'check.yaml': yaml('Check.kubefold') + yaml('Config.kubefold') }
  expect(revisionOf(files, { isStatic: true }).applications).toMatchObject([
    { manifests: [], findings: [{ cause: { type: 'static-run' } }] },
  ])
})

test.each([
  ['a Check', { 'check.yaml': yaml('Check.kubefold') }],
  ['a chart that renders nothing', chartAt('web', '')],
  ['both an application and a Check', { ...chartAt('web'), 'check.yaml': yaml('Check.kubefold') }],
])('%s keeps test data from being checked', (_name, others) => {
  const revision = revisionOf({ 'testdata/a.yaml': yaml('Service'), ...others }, { fallsBackToTestData: true })
  expect(layoutOf(revision)).not.toHaveProperty('testdata')
})

test('a Check that a chart deploys is a finding of the revision', () =>
  expect(revisionOf(chartAt('web', yaml('Check.kubefold'))).findings).toMatchObject([
    { cause: { type: 'deployed-check' } },
  ]))

test.each([
  [false, { 'k8s/web.yaml': yaml('Service') }, true],
  [true, { 'k8s/web.yaml': yaml('Service') }, false],
  [true, {}, true],
])(
  'skipped files are listed unless the tree skips that and has an object (%s, %#)',
  (skipsValueChecks, others, isListed) => {
    const files = { ...tree({ 'notes.yaml': 'title: notes\n', ...others }), skipsValueChecks }
    const { skipped } = loadRevision(files, { paths: ['.'], config: DEFAULT_CONFIG }).sources
    expect(skipped.map(({ file }) => file)).toEqual(isListed ? ['notes.yaml'] : [])
  },
)

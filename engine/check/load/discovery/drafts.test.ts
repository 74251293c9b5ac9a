import { expect, test } from 'vitest'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { titleOf } from '../../model/objects/identity.ts'
import { chartAt } from '../fixtures.ts'
import { load } from './fixtures.ts'

const GENERATOR = 'configMapGenerator: [{name: a}]'
const namesOf = ({ applications }) => applications.map(({ name }) => name)

test.each([
  [
    'a kustomize base',
    'base',
    { 'web/kustomization.yaml': 'resources: [../base]', 'base/kustomization.yaml': GENERATOR },
  ],
  [
    'a chart dependency',
    'db',
    {
      ...chartAt('db'),
      ...chartAt('web', '', 'dependencies: [{name: db, version: 1.0.0, repository: "file://../db"}]'),
    },
  ],
  [
    'a chart in a kustomization',
    'web/charts/db',
    { ...chartAt('web/charts/db'), 'web/kustomization.yaml': 'helmCharts: [{name: db, releaseName: db}]' },
  ],
])('%s is an application only if it is named', (_, path, files) => {
  expect(namesOf(load(files))).toEqual(['web'])
  expect(namesOf(load(files, { paths: ['web', path] }))).toEqual([path, 'web'].sort())
})

test('kustomizations that include each other are built, so that the cycle is reported', () => {
  const sources = load({ 'a/kustomization.yaml': 'resources: [../b]', 'b/kustomization.yaml': 'resources: [../a]' })
  expect(sources.applications.map(({ name, findings }) => `${name} ${findings[0].severity}`)).toEqual([
    'a error',
    'b error',
  ])
})

test.each([
  ['a library chart', chartAt('web', '', 'type: library'), 0],
  ['the chart renders no objects with these values', chartAt('web', ''), 1],
  [
    'a kustomize Component that no kustomization here uses',
    { 'web/kustomization.yaml': `kind: Component\n${GENERATOR}` },
    0,
  ],
  ['the kustomization produces no objects', { 'web/kustomization.yaml': 'resources: []' }, 0],
])('a source is skipped: %s', (reason, files, emptyCount) => {
  const sources = load(files)
  expect(sources).toMatchObject({ applications: [], skipped: [{ reason }] })
  expect(sources.emptyCharts).toHaveLength(emptyCount)
})

const configured = (...charts) => ({
  config: {
    ...DEFAULT_CONFIG,
    sources: charts.map((chart) => ({ chart, release: 'configured', values: [], set: [] })),
  },
})

test.each([
  ['discovered', {}, ['host']],
  ['named', { paths: ['web'] }, undefined],
  ['given values', { values: ['web/values.yaml'] }, undefined],
  ['configured', configured('web'), undefined],
])('blank defaults are excused only in a discovered chart: %s', (_, options, expected) =>
  expect(load({ ...chartAt('web'), 'web/values.yaml': 'host: ""' }, options).applications[0].blankValues?.keys).toEqual(
    expected,
  ),
)

test.each([
  [{}, 'configured'],
  [{ release: 'flag' }, 'flag'],
])('with the flags %j, the release is named %s', (options, expected) =>
  expect(load(chartAt('web'), { ...configured('web'), ...options }).applications[0].delivery.release.name).toBe(
    expected,
  ),
)

test.each([
  ['one chart', { paths: ['a'] }, 'found'],
  ['two charts', {}, 'dumped'],
  ['one source', configured('a'), 'found'],
  ['two sources', configured('a', 'b'), 'dumped'],
])('only a single chart adopts an unlabelled release of the dump: %s', (_, options, expected) => {
  const installed = {
    namespace: 'dumped',
    releaseOf: (_files, { isOnlyChart }) => (isOnlyChart ? { name: 'store', namespace: 'found' } : undefined),
  }
  expect(
    load({ ...chartAt('a'), ...chartAt('b') }, { ...options, installed }).applications[0].manifests.map(titleOf),
  ).toEqual([`ConfigMap ${expected}/web`])
})

test('a chart that requires values still has a release to search', () =>
  expect(load(chartAt('web', '{{ required "host is required" .Values.host }}')).applications[0].release).toBeDefined())

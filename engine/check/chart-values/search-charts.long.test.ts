import { expect, test } from 'vitest'
import { checkFiles } from '../../../tests/helpers/check-files.ts'
import { ifBlock, inFolder, webRepository } from '../load/charts/fixtures.ts'
import { configMap, load } from '../load/discovery/fixtures.ts'
import { allAccepted, allFindings } from '../report/results/findings.ts'
import { selectChartsToSearch, withTimeReservedFor, withValuesSearches } from './search-charts.ts'

function revision(values, options = {}) {
  const sources = load(
    { ...webRepository(values, configMap('a'), { 'ci/a-values.yaml': 'a: 3' }), 'plain/a.yaml': configMap('b') },
    options,
  )
  return { sources, applications: sources.applications }
}

test.each([
  ['a: 1', {}, []],
  ['a: 2', {}, ['web']],
  ['a: 1', { release: 'shop' }, ['web']],
  ['a: 1', { namespace: 'shop' }, ['web']],
])('against a base with "a: 1", the values %j and the options %j select %j', (values, options, paths) => {
  const selected = selectChartsToSearch(revision(values, options), revision('a: 1'), undefined, () => ({}))
  expect(selected.map(({ application }) => application.path)).toEqual(paths)
})

test.each([
  [{ timeShares: 1 }, { timeShares: 3 }],
  [{}, {}],
])('before two charts are searched, the batch %j becomes %j', (batch, expected) => {
  expect(withTimeReservedFor({ results: (given) => given }, [{}, {}]).results(batch)).toEqual(expected)
})

test.each([
  [false, [{ name: 'web', environment: 'prod', place: { file: 'web.tgz' } }]],
  [true, []],
])('a search is listed unless the executor has done it: %s', (isDone, searches) => {
  const application = { name: 'web', environment: 'prod', path: 'web.tgz' }
  expect(
    withValuesSearches({ applications: [], findings: [] }, [{ application }], { executor: { isDone: () => isDone } })
      .searches,
  ).toMatchObject(searches)
})

const chartWith = (object, values = '') =>
  webRepository(`enabled: false\n${values}`, ifBlock('.Values.enabled', object), { 'templates/b.yaml': configMap('b') })
const INVALID = configMap('a', '{a: 1}')
const IGNORED = configMap('a, annotations: {ignore.kubefold/invalid-manifest: known}', '{a: 1}')

test.each([
  ['a new bug', configMap('a'), INVALID, ['reported']],
  ['a bug of the base', INVALID, INVALID, ['base']],
  ['a bug with an annotation', configMap('a'), IGNORED, ['annotation']],
])(
  'the search tells whether %s is accepted, and gives a plain check that shows it',
  async (_, before, after, expected) => {
    const files = { ...inFolder('old', chartWith(before)), ...inFolder('new', chartWith(after, '# changed')) }
    const report = await checkFiles(files, 'new', '--base', 'old', '--static', '--search-values', '--runs', '4')
    const found = [...allFindings(report), ...allAccepted(report)].filter(({ trigger }) => trigger)
    expect(found.map(({ acceptedBy = 'reported' }) => acceptedBy)).toEqual(expected)
    expect(found[0].trigger.commands.kubefold).toMatch(/--set enabled=true$/)
  },
)

import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { CHART } from '../fixtures.ts'
import { findFiles } from './step-files.ts'

const LIMIT = 3 * 1024 * 1024
const FILES = {
  ...CHART,
  'app/a.yaml': '',
  'app/.b.yaml': '',
  'app/.env': '',
  'app/notes': '',
  'app/.git/HEAD': '',
  'prod/kustomization.yaml': 'resources: [../base.yaml, ../missing.yaml]',
  'base.yaml': '',
  'broken/Chart.yaml': '[',
  'parent/Chart.yaml':
    'apiVersion: v2\nname: parent\nversion: 1.0.0\ndependencies: [{name: web, version: 1.0.0, repository: file://../chart}]',
  'web.tgz': '',
}
const tree = memoryFiles(FILES)
const find = (run: string, overrides = {}) => findFiles({ ...tree, ...overrides }, '.', { steps: [{ run }] })
const causes = (run: string, overrides = {}) => find(run, overrides).problems.map(({ cause }) => cause)
const withInfo = (info: object) => ({ stat: (path) => tree.stat(path) && { ...tree.stat(path), ...info } })

test.each([
  ['kubectl apply -f app', ['app/.b.yaml', 'app/a.yaml', 'app/notes']],
  ['ls app', ['app/.b.yaml', 'app/.env', 'app/a.yaml', 'app/notes']],
  ['kubectl apply -k prod', ['base.yaml', 'prod/kustomization.yaml']],
  ['helm install app chart', Object.keys(CHART)],
  ['helm lint broken', ['broken/Chart.yaml']],
  ['helm lint web.tgz', ['web.tgz']],
  ['helm lint app/notes', []],
  ['helm install a ./prod', ['base.yaml', 'prod/kustomization.yaml']],
  ['helm lint parent', ['parent/Chart.yaml', 'parent/charts/web/Chart.yaml', 'parent/charts/web/templates/map.yaml']],
  ['helm dependency build parent', [...Object.keys(CHART), 'parent/Chart.yaml']],
  ['ls parent', [...Object.keys(CHART), 'parent/Chart.yaml']],
])('`%s` gets the files that it reads', (script, paths) => {
  expect(Object.keys(find(script).files).sort()).toEqual(paths)
})

test.each([
  ['kubectl apply -f bsae.yaml', [{ type: 'step-file-missing', suggestion: 'base.yaml' }]],
  ['helm install a ./none/chart', [{ type: 'step-file-missing', path: 'none/chart' }]],
  ['kubectl apply -f hello.yaml', []],
  ['cat missing', []],
])('`%s` has the problems %j', (script, expected) => {
  expect(causes(script)).toMatchObject(expected)
})

test('a path that may not be read is reported with the reason', () => {
  expect(causes('kubectl apply -f out', { refusal: () => 'is outside' })).toEqual([
    { type: 'step-file-refused', source: 'out', refusal: 'is outside' },
  ])
})

test.each([
  ['ls app', LIMIT, []],
  ['ls app none', LIMIT + 1, ['app/.b.yaml', 'app/a.yaml']],
  ['cat app/notes', LIMIT + 1, ['app/notes']],
])('for `%s`, files of %i bytes are too large: %j', (script, size, paths) => {
  expect(causes(script, withInfo({ size }))).toEqual(
    paths.map((path) => ({ type: 'step-file-too-large', path, maxMebibytes: 3 })),
  )
})

test('a pipe is not read', () => {
  expect(find('cat base.yaml', withInfo({ isSpecial: true })).files).toEqual({})
})

test('a symbolic link to a parent folder is not followed', () => {
  expect(
    Object.keys(find('ls chart', { realPath: (path) => tree.realPath(path).replace('/templates', '') }).files),
  ).toEqual(['chart/Chart.yaml'])
})

test.each([
  [4999, 0, 4999],
  [5002, 1, 5000],
])('a folder with %i files gives %i problems', (length, problemCount, copied) => {
  const many = memoryFiles(Object.fromEntries(Array.from({ length }, (_, index) => [`data/${index}`, ''])))
  const { files, problems } = find('ls data data', many)
  expect([problems.length, Object.keys(files).length]).toEqual([problemCount, copied])
})

test.each([
  [
    'helm install web chart -n shop -f base.yaml,none',
    [{ chart: 'chart', values: ['base.yaml'], set: [], release: 'web', namespace: 'shop' }],
  ],
  ['helm install -g chart', [{ chart: 'chart', values: [], set: [] }]],
  ['helm template web chart', []],
  ['helm install web none.tgz', []],
])('`%s` deploys the charts %j', (script, charts) => {
  expect(find(script).charts).toStrictEqual(charts)
})

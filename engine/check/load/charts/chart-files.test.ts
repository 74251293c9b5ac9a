import { expect, test } from 'vitest'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { tree as linkedTree } from '../fixtures.ts'
import { readChart } from './chart-files.ts'
import { chartYaml, dbSubchart, inFolder, withDependencies } from './fixtures.ts'

const LOCAL = 'name: db, repository: "file://../db"'

test.each([
  [
    'ignored files',
    { '.helmignore': 'docs/\n*.bak', 'docs/a': '', 'a.bak': '', '.git/a': '', 'node_modules/a': '' },
    ['.helmignore'],
  ],
  ['a local dependency under two aliases', withDependencies(LOCAL, `${LOCAL}, alias: b`), ['charts/db/Chart.yaml']],
  [
    'two versions of a dependency',
    withDependencies(LOCAL, 'name: db, repository: "file://../old"'),
    ['charts/db-2/Chart.yaml', 'charts/db/Chart.yaml'],
  ],
  [
    'a vendored dependency',
    { ...withDependencies(LOCAL), 'charts/mine/Chart.yaml': chartYaml('db') },
    ['charts/mine/Chart.yaml'],
  ],
  ['a dependency on itself', withDependencies('name: web, repository: "file://."'), []],
  [
    "a subchart's own .helmignore",
    dbSubchart('', '', { '.helmignore': 'templates/\nvalues.yaml' }),
    ['charts/db/.helmignore', 'charts/db/Chart.yaml'],
  ],
])('the files of a chart with %s', (_, files, expected) => {
  const tree = memoryFiles({
    ...inFolder('web', { 'Chart.yaml': chartYaml('web'), ...files }),
    'db/Chart.yaml': chartYaml('db'),
    'old/Chart.yaml': chartYaml('db'),
  })
  expect([...readChart(tree, 'web').keys()].sort()).toEqual(['Chart.yaml', ...expected].sort())
})

test('a link is followed unless it leads back to a folder around it', () => {
  const files = linkedTree(
    { 'web/Chart.yaml': chartYaml('web'), 'shared/a': '' },
    { 'web/loop': 'web', 'web/files': 'shared' },
  )
  expect([...readChart(files, 'web').keys()]).toEqual(['Chart.yaml', 'files/a'])
})

test('only a folder in charts/ is a subchart, with its own .helmignore', () => {
  const example = inFolder('web/example', { 'Chart.yaml': chartYaml('db'), '.helmignore': 'a', a: '' })
  expect(readChart(memoryFiles({ 'web/Chart.yaml': chartYaml('web'), ...example }), 'web').has('example/a')).toBe(true)
})

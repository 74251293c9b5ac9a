import { expect, test } from 'vitest'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { withQueryStore } from '../../queries/store.ts'
import { withFile } from '../files/with-file.ts'
import { cachedChart } from './chart-cache.ts'
import { webRepository, withDependencies } from './fixtures.ts'

test.each([
  ['other.yaml', true],
  ['web/values.yaml', false],
  ['web/Chart.yaml', false],
])('after %s changes, the chart is reused: %s', (path, expected) => {
  const files = withQueryStore(memoryFiles(webRepository('', '')))
  expect(cachedChart(files, 'web') === cachedChart(withFile(files, path, 'a: 1'), 'web')).toBe(expected)
})

test.each([
  ['not-fetched', true],
  ['failed', false],
])('when the download of a dependency is %s, the chart is reused: %s', (state, expected) => {
  const dependencies = withDependencies('name: db, repository: "https://charts.example.com"')
  const files = withQueryStore({
    ...memoryFiles(webRepository('', '', dependencies)),
    locate: () => ({ state: 'not-fetched' }),
  })
  expect(cachedChart(files, 'web') === cachedChart({ ...files, locate: () => ({ state }) }, 'web')).toBe(expected)
})

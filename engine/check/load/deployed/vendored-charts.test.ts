import { expect, test } from 'vitest'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { isVendoredChart } from './vendored-charts.ts'

test.each([
  ['k8s/web', 'deploy', '.', true],
  ['vendor/web', 'helm', '.', true],
  ['k8s/web', 'helm', '.', false],
  ['charts/web', 'renamed', '.', false],
  ['vendor/web', 'deploy', 'vendor/web', false],
])('%s in the repository %s, checked as %s, is vendored: %s', (chart, repository, path, isVendored) => {
  const files = {
    ...memoryFiles({ [`${chart}/Chart.yaml`]: 'sources: ["https://example.com/acme/helm/tree/main/charts/web"]' }),
    gitRemotes: () => [`https://example.com/shop/${repository}.git`],
  }
  expect(isVendoredChart(files, [path], chart)).toBe(isVendored)
})

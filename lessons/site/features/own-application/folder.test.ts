import { expect, test } from 'vitest'
import { broughtFiles } from './folder.ts'

test.each([
  ['one folder becomes the top', ['shop/k8s/a.yaml', 'shop/kubefold.yaml'], ['k8s/a.yaml', 'kubefold.yaml']],
  ['a chart stays a subfolder', ['shop/Chart.yaml'], ['shop/Chart.yaml']],
  [
    'the contents of a chart go to deploy',
    ['Chart.yaml', 'templates/a.yaml'],
    ['deploy/Chart.yaml', 'deploy/templates/a.yaml'],
  ],
  ['loose files go to deploy', ['a.yaml', 'b.yaml'], ['deploy/a.yaml', 'deploy/b.yaml']],
  ['a single file goes to deploy', ['a.yaml'], ['deploy/a.yaml']],
  [
    'several folders stay as they are',
    ['base/a.yaml', 'prod/b.yaml', 'c.yaml'],
    ['base/a.yaml', 'prod/b.yaml', 'c.yaml'],
  ],
])('%s', (_name, paths, expected) => {
  expect(Object.keys(broughtFiles(paths.map((path) => ({ path, text: '' }))))).toEqual(expected)
})

test('a file without a text is left out', () => {
  expect(broughtFiles([{ path: 'shop/logo.png' }, { path: 'shop/a.yaml', text: 'a' }])).toEqual({ 'a.yaml': 'a' })
})

import { expect, test } from 'vitest'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { declaredObjectsOf } from '../entry-points/declared.ts'
import { readManifests } from '../files/read-manifests.ts'
import { application } from './fixtures.ts'
import { argoSetting } from './settings.ts'

test('each repository of the input has the settings of its own values file', () => {
  const files = memoryFiles({
    'one/argocd/values.yaml': 'configs: {cm: {url: first}}',
    'two/argocd/values.yaml': 'configs: {cm: {url: second}}',
  })
  const { manifests } = readManifests(application('argocd', 'path: argocd'), 'argocd.yaml')
  const declared = declaredObjectsOf([{ path: 'argocd.yaml', file: 'argocd.yaml', manifests }])
  const urlIn = (root) => argoSetting({ context: { files }, root, declared, deployedOfKind: () => [] }, 'url').text
  expect(['one', 'two'].map(urlIn)).toEqual(['first', 'second'])
})

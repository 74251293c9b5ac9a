import { expect, test } from 'vitest'
import { memoryFiles } from '../../model/files/file-tree.ts'
import { declaredObjectsOf } from '../entry-points/known-objects.ts'
import { readManifests } from '../files/read-manifests.ts'
import { tree, yaml } from '../fixtures.ts'
import { renderScope } from '../gitops/fixtures.ts'
import { application } from './fixtures.ts'
import { argoSetting, argoSettingItems, declaredSettingValues } from './settings.ts'

test('each repository of the input has the settings of its own values file', () => {
  const files = memoryFiles({
    'one/argocd/values.yaml': 'configs: {cm: {url: first}}',
    'two/argocd/values.yaml': 'configs: {cm: {url: second}}',
  })
  const { manifests } = readManifests(application('argocd', 'path: argocd'), 'argocd.yaml')
  const declared = declaredObjectsOf([{ path: 'argocd.yaml', file: 'argocd.yaml', manifests }])
  const urlIn = (root) =>
    argoSetting({ context: { files }, root, declared, deployed: declaredObjectsOf([]) }, 'url').text
  expect(['one', 'two'].map(urlIn)).toEqual(['first', 'second'])
})

const values = (url) => `{configs: {cm: {url: ${url}}}}`
const installer = (source) => yaml('Application argocd', `spec: {sources: [{${source}}]}`)
const release = (chart) =>
  yaml('HelmRelease argocd', `spec: {chart: {spec: {chart: ${chart}}}, values: ${values('release')}}`)
const FILES = tree({
  'argocd/values.yaml': `{argo-cd: ${values('umbrella')}}`,
  'argocd/prod.yaml': values('prod'),
  'argocd/broken.yaml': '[',
  'values.yaml': values('root'),
})

test.each([
  [installer('path: argocd'), 'umbrella'],
  [installer('path: argocd, helm: {valueFiles: [prod.yaml, broken.yaml, absent.yaml, ../values.yaml]}'), 'prod'],
  [installer('chart: argo-cd, helm: {valueFiles: [$values/argocd/prod.yaml]}'), 'prod'],
  [installer('chart: argo-cd'), ''],
  [installer(`chart: argo-cd, helm: {values: '${values('text')}'}`), 'text'],
  [installer(`chart: argo-cd, helm: {values: '${values('text')}', valuesObject: ${values('object')}}`), 'object'],
  [
    installer(`repoURL: 'oci://ghcr.io/argoproj/argo-helm/argo-cd', helm: {valuesObject: ${values('object')}}`),
    'object',
  ],
  [installer(`chart: grafana, helm: {valuesObject: ${values('object')}}`), ''],
  [release('argo-cd'), 'release'],
  [release('grafana'), ''],
])('the settings are read from the values of what installs Argo CD (row %#)', (declared, text) =>
  expect(argoSetting(renderScope({ files: FILES, declared: { 'a.yaml': declared } }), 'url')).toMatchObject({
    text,
    isKnown: text !== '',
    isDeployed: false,
  }),
)

test('a deployed argocd-cm replaces the settings that are only written', () => {
  const deployed = yaml('ConfigMap argocd-cm', "data: {broken: '['}") + yaml('ConfigMap other', 'data: {url: other}')
  const scope = renderScope({ deployed, declared: { 'a.yaml': release('argo-cd') } })
  expect(argoSetting(scope, 'url')).toMatchObject({ text: '', isDeployed: true })
  expect([argoSettingItems(scope, 'broken'), argoSettingItems(scope, 'url')]).toEqual([[], undefined])
  expect(declaredSettingValues(scope)).toEqual([{ url: 'release' }])
})

import { expect, test } from 'vitest'
import { declaredObjectsOf } from '../entry-points/known-objects.ts'
import { toolVersion } from './tool-version.ts'

function versionWith(tool, objects, { gitops, remoteReferences } = {}) {
  const declared = declaredObjectsOf([{ manifests: objects.map((object) => ({ object })) }])
  const scope = { deployed: declaredObjectsOf([]), declared, context: { config: { gitops }, remoteReferences } }
  return toolVersion(scope, tool, {})
}

const running = (image) => ({ kind: 'Deployment', spec: { template: { spec: { containers: [{ image }] } } } })
const instance = (version) => ({ kind: 'FluxInstance', spec: { distribution: { version } } })
const application = (source) => ({ kind: 'Application', spec: { source } })
const GOTK_LABELS = { 'app.kubernetes.io/part-of': 'flux', 'app.kubernetes.io/version': 'v2.3.0' }

test.each([
  ['flux', '2.3', { kind: 'Namespace', metadata: { labels: GOTK_LABELS } }],
  ['flux', '2.4', running('mirror.example.com:5000/fluxcd/kustomize-controller:v1.4.0@sha256:00')],
  ['flux', '2.5', instance('2.5.x')],
  ['flux', '2.6', instance('>=2.4 <2.7.0')],
  ['flux', '2.7', { kind: 'HelmRelease', spec: { values: { instance: instance('2.7.5').spec } } }],
  ['argocd', '2.10', running('quay.io/argoproj/argocd:v2.10.1')],
  ['argocd', '2.13', application({ chart: 'argo-cd', targetRevision: '7.7.22' })],
  ['argocd', '3.1', application({ repoURL: 'https://github.com/argoproj/argo-cd.git', targetRevision: 'v3.1.0' })],
])('the installed %s %s wins over the Config', (tool, minor, object) => {
  const gitops = { fluxVersion: '2.2', argocdVersion: '2.2' }
  expect(versionWith(tool, [object], { gitops })).toMatchObject({ minor, assumptions: [] })
})

test.each([
  ['argocd', 'https://raw.githubusercontent.com/argoproj/argo-cd/v2.8.4/manifests/install.yaml'],
  ['argocd', 'github.com/argoproj/argo-cd//manifests/cluster-install?ref=v2.8.4'],
  ['flux', 'https://github.com/fluxcd/flux2/releases/download/v2.8.0/install.yaml'],
])('a kustomization installs %s from %s', (tool, entry) => {
  expect(versionWith(tool, [], { remoteReferences: [{ entry }] }).minor).toBe('2.8')
})

test('an open range and contradicting signs leave the choice to the Config, or else to an assumption', () => {
  const configured = versionWith('flux', [instance('2.x')], { gitops: { fluxVersion: '2.10' } })
  expect([configured.isAtLeast('2.9'), configured.isAtLeast('2.11'), configured.assumptions]).toEqual([true, false, []])
  expect(versionWith('flux', [instance('2.5.0'), instance('2.6.0')]).assumptions).toMatchObject([
    { subject: 'Flux 2.9' },
  ])
})

/** What Flux adds to, patches in and leaves out of the objects of a chart, a FluxInstance and a ResourceSet. */
import { expect, test } from 'vitest'
import { nameOf, titleOf } from '../../model/objects/identity.ts'
import { chartAt, yaml } from '../fixtures.ts'
import {
  applicationOf,
  CLONE_URL,
  causesIn,
  helmRelease,
  loadClone,
  loadFluxCluster,
  resourceSet,
} from '../gitops/fixtures.ts'
import '../../../parts/index.ts'

const flux = (version) =>
  yaml(
    'Namespace flux-system',
    `metadata: {labels: {app.kubernetes.io/part-of: flux, app.kubernetes.io/version: v${version}.0}}`,
  )
const HOOK = yaml('ConfigMap hook', 'metadata: {annotations: {helm.sh/hook: pre-install}}')
const CHART = {
  ...chartAt('chart', yaml('ConfigMap plain') + HOOK),
  'chart/crds/all.yaml': yaml('CustomResourceDefinition crd') + yaml('ClusterRole role'),
}
const release = (spec, others = '', files = CHART) =>
  applicationOf(loadFluxCluster(helmRelease(spec) + others, files), 'db')
const names = (manifests) => manifests.map(nameOf).sort().join(' ')

test.each([
  ['', '2.8', 'crd hook plain'],
  ['', '2.7', 'crd hook plain role'],
  ['install: {crds: Skip}', '2.8', 'hook plain'],
  ['install: {disableHooks: true}', '2.8', 'crd plain'],
])('with {%s}, Flux %s installs %s', (spec, version, expected) =>
  expect(names(release(spec, flux(version)).manifests)).toBe(expected),
)

const LABELLING = 'commonMetadata: {labels: {a: b}}'
const PATCHING =
  "postRenderers: [{kustomize: {patches: [{target: {name: '.*'}, patch: '{kind: Any, metadata: {name: a, labels: {a: b}}}'}]}}]"

test.each([
  [LABELLING, '2.9', 'hook plain'],
  [LABELLING, '2.8', 'plain'],
  [PATCHING, '2.9', 'hook plain'],
  [`${PATCHING}, postRenderStrategy: nohooks`, '2.9', 'plain'],
  [`${PATCHING}, postRenderStrategy: combined`, '2.8', 'hook plain'],
])('with {%s}, Flux %s changes %s', (spec, version, expected) =>
  expect(names(release(spec, flux(version)).manifests.filter(({ object }) => object.metadata.labels?.a))).toBe(
    expected,
  ),
)

test.each([
  [LABELLING, HOOK, true],
  [PATCHING, HOOK, true],
  [LABELLING, yaml('ConfigMap plain'), false],
  [`${LABELLING}, postRenderStrategy: combined`, HOOK, false],
  ['', HOOK, false],
])('the version of Flux is assumed only where it decides about a hook (row %#)', (spec, template, isAssumed) => {
  const { assumptions } = release(spec, '', chartAt('chart', template))
  expect(assumptions.some(({ subject }) => subject.startsWith('Flux '))).toBe(isAssumed)
})

test.each([
  ['shop', '', '', ['Namespace shop']],
  ['shop', yaml('Namespace other') + yaml('ClusterRole shop'), yaml('ClusterRole shop'), ['Namespace shop']],
  ['shop', yaml('Namespace shop'), '', []],
  ['shop', '', yaml('Namespace shop'), ['Namespace shop']],
  ['default', '', '', []],
  ['flux-system', '', '', []],
])('createNamespace adds %s unless it exists (row %#)', (target, others, template, expected) => {
  const spec = `targetNamespace: ${target}, install: {createNamespace: true}`
  const { manifests } = release(spec, others, chartAt('chart', yaml('ConfigMap a') + template))
  expect(manifests.map(titleOf).filter((title) => title.startsWith('Namespace'))).toEqual(expected)
})

const sync = (kind, more = '') => `sync: {kind: ${kind}, url: '${CLONE_URL}', ref: main, path: web, ${more}}`

test.each([
  [
    sync('GitRepository'),
    [{ metadata: { name: 'flux-system' }, spec: { ref: { name: 'main' } } }, { spec: { path: 'web' } }],
  ],
  [
    sync('GitRepository', 'name: a, pullSecret: b, provider: github'),
    [{ spec: { secretRef: { name: 'b' }, provider: 'github' } }, { metadata: { name: 'a' } }],
  ],
  [
    `${sync('OCIRepository')}, distribution: {version: 2.5.0}`,
    [{ apiVersion: 'source.toolkit.fluxcd.io/v1beta2', spec: { ref: { tag: 'main' } } }, {}],
  ],
  [`${sync('OCIRepository')}, distribution: {version: 2.6.0}`, [{ apiVersion: 'source.toolkit.fluxcd.io/v1' }, {}]],
  [`${sync('GitRepository')}, distribution: {version: 2.5.0}`, [{ apiVersion: 'source.toolkit.fluxcd.io/v1' }, {}]],
  [
    `${sync('GitRepository')}, cluster: {multitenant: true}`,
    [{}, { spec: { serviceAccountName: 'kustomize-controller' } }],
  ],
  [sync('Bucket'), []],
  ['sync: {kind: GitRepository}', []],
])('a FluxInstance with {%s} creates its source and its Kustomization', (spec, expected) => {
  const files = {
    'setup/flux.yaml': yaml('FluxInstance.fluxcd.controlplane.io flux-system/flux', `spec: {${spec}}`),
    'web/all.yaml': yaml('ConfigMap default/a'),
  }
  expect(applicationOf(loadClone(files), 'flux')?.manifests.map(({ object }) => object) ?? []).toMatchObject(expected)
})

const copying = (kind, original, more = '') =>
  `resources: [{apiVersion: v1, kind: ${kind}, metadata: {name: a, namespace: default, annotations: {fluxcd.controlplane.io/copyFrom: ${original}}}, ${more}}]`

test.each([
  [copying('Secret', 'default/tls'), '', 'tls'],
  [copying('Secret', 'default/tls', 'type: own'), '', 'own'],
  [copying('Service', 'tls'), '', undefined],
  [copying('Secret', 'tls'), 'error invalid-copy-source', undefined],
  [copying('Secret', '/tls'), 'error invalid-copy-source', undefined],
  [copying('Secret', 'default/tls/a'), 'error invalid-copy-source', undefined],
  [copying('ConfigMap', 'default/tls'), 'note no-copy-source', undefined],
])('copyFrom in a ResourceSet (row %#)', (spec, causes, type) => {
  const set = applicationOf(loadFluxCluster(resourceSet(spec) + yaml('Secret default/tls', 'type: tls')), 'set')
  expect(causesIn([set])).toBe(causes)
  expect(set.manifests[0]?.object.type).toBe(type)
})

// biome-ignore-start lint/suspicious/noTemplateCurlyInString: the placeholders are test input
import { describe, expect, test } from 'vitest'
import { jsonAtPath } from '../../../std/json-value.ts'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { configMap, deployment, load, titlesOf } from '../discovery/fixtures.ts'
import { readManifests } from '../files/read-manifests.ts'
import { application, manifest } from '../fixtures.ts'
import { prepare } from './prepare.ts'

const prepared = (text: string, variables = {}) =>
  load({ 'a.yaml': text }, { config: { ...DEFAULT_CONFIG, variables } }).applications[0]!

const containerOf = (text: string, variables = {}) =>
  jsonAtPath(prepared(text, variables).manifests[0]!.object, 'spec', 'template', 'spec', 'containers', 0)

describe('kubectl get output', () => {
  const item = (apiVersion: string, kind: string, name: string, rest = {}, metadata = {}) => ({
    apiVersion,
    kind,
    metadata: { name, namespace: 'default', uid: 'u', resourceVersion: '1', ...metadata },
    status: {},
    ...rest,
  })
  const ownedBy = (apiVersion: string, kind: string, name: string) => ({
    ownerReferences: [{ apiVersion, kind, name, controller: true }],
  })
  const dump = (...items: readonly object[]) => prepared(JSON.stringify({ apiVersion: 'v1', kind: 'List', items }))

  test('objects that the cluster creates are dropped; those of an operator are kept', () => {
    const application = dump(
      item('apps/v1', 'Deployment', 'web'),
      item('v1', 'Pod', 'web-5d8-x', {}, ownedBy('apps/v1', 'ReplicaSet', 'web-5d8')),
      item('v1', 'ConfigMap', 'kube-root-ca.crt'),
      item('v1', 'Service', 'kubernetes'),
      item('example.com/v1', 'Database', 'db'),
      item('v1', 'Secret', 'db', {}, ownedBy('example.com/v1', 'Database', 'db')),
    )
    expect(titlesOf(application)).toEqual(['Deployment/web', 'Database/db', 'Secret/db'])
    expect(application.manifests[2]!.object).toEqual({
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'db', namespace: 'default' },
    })
  })

  test('allocated values are dropped', () => {
    const labels = { 'batch.kubernetes.io/controller-uid': 'u', app: 'a' }
    const { manifests } = dump(
      item('v1', 'Service', 'a', { spec: { clusterIP: '10.1.2.3', clusterIPs: ['10.1.2.3'] } }),
      item('v1', 'Service', 'b', { spec: { clusterIP: 'None' } }),
      item('v1', 'PersistentVolumeClaim', 'c', { spec: { volumeName: 'pvc-1' } }),
      item('batch/v1', 'Job', 'd', { spec: { selector: { matchLabels: labels }, template: { metadata: { labels } } } }),
    )
    expect(manifests.map(({ object }) => object.spec)).toEqual([
      {},
      { clusterIP: 'None' },
      {},
      { template: { metadata: { labels: { app: 'a' } } } },
    ])
  })
})

test('a SOPS-encrypted Secret keeps its keys', () => {
  const value = '"ENC[AES256_GCM,data:AA,iv:AA,tag:AA,type:str]"'
  const { manifests, assumptions } = prepared(
    `apiVersion: v1\nkind: Secret\nmetadata: {name: db}\ndata: {a: ${value}}\nstringData: {b: ${value}}\nsops: {version: 3.9.0}`,
  )
  expect(manifests[0]!.object).toEqual({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: 'db' },
    data: { a: btoa('encrypted') },
    stringData: { b: 'encrypted' },
  })
  expect(assumptions).toMatchObject([{ subject: 'Secret db' }])
})

describe('placeholders', () => {
  test('values and defaults take the type of their field', () => {
    const text = deployment(
      'web',
      'nginx:${TAG}',
      'ports: [{containerPort: ${PORT:=80}}]\n        env: [{name: A, value: "${TAG}"}]',
    )
    expect(containerOf(text, { TAG: '1' })).toMatchObject({
      image: 'nginx:1',
      ports: [{ containerPort: 80 }],
      env: [{ value: '1' }],
    })
    expect(prepared(text, { TAG: '1' }).assumptions).toEqual([])
  })

  test('unresolved ones get valid dummy values and an assumption each', () => {
    const text = deployment(
      'web',
      'ghcr.io/acme/web:${TAG}',
      'resources: {requests: {memory: 2Gi}, limits: {memory: "${MEMORY}", cpu: $CPU}}',
    )
    expect(containerOf(text)).toMatchObject({
      image: 'ghcr.io/acme/web:placeholder',
      resources: { limits: { memory: '2Gi', cpu: '100m' } },
    })
    expect(prepared(text).assumptions.map(({ subject, place }) => `${subject} ${place.line}`)).toEqual([
      '${TAG} 13',
      '${MEMORY} 14',
      '${CPU} 14',
    ])
  })

  test('shell variables in scripts and ConfigMap data stay as they are', () => {
    const script = 'echo ${HOME} ${LEVEL:-info} $PATH'
    expect(containerOf(deployment('web', 'nginx', `args: ['${script}']`))).toMatchObject({ args: [script] })
    const { manifests, assumptions } = prepared(configMap('c', `{run: '${script}'}`))
    expect(manifests[0]!.object.data).toEqual({ run: script })
    expect(assumptions).toEqual([])
  })
})

test('an Argo CD hook with generateName gets a name', () => {
  const text =
    'apiVersion: batch/v1\nkind: Job\nmetadata: {generateName: migrate-, annotations: {argocd.argoproj.io/hook: PreSync}}'
  expect(titlesOf(prepared(text))).toEqual(['Job/migrate-hook0'])
})
// biome-ignore-end lint/suspicious/noTemplateCurlyInString: the placeholders are test input

const prepareAll = (manifests, options = {}) => prepare(application('web', manifests), options)
const hook = (title, event) => manifest(title, `metadata: {annotations: {helm.sh/hook: ${event}}}`)

test.each([
  ['Service', 'shop'],
  ['Service ops/web', 'ops'],
  ['Namespace', undefined],
  ['Database', 'shop'],
  ['ClusterIssuer', undefined],
  ['Tenant', undefined],
  ['ClusterBackup', 'shop'],
])('with --namespace shop, a %s is in %s', (title, expected) => {
  const crd = (kind, scope) => manifest('CustomResourceDefinition', `spec: {names: {kind: ${kind}}, scope: ${scope}}`)
  const { manifests } = prepareAll([manifest(title), crd('Tenant', 'Cluster'), crd('ClusterBackup', 'Namespaced')], {
    namespace: 'shop',
  })
  expect(manifests[0].object.metadata.namespace).toBe(expected)
})

test('an object without metadata gets no namespace', () =>
  expect(prepareAll(readManifests('kind: Pod', 'a.yaml').manifests, { namespace: 'shop' }).manifests[0].object).toEqual(
    { kind: 'Pod' },
  ))

test('an installation has each of its hooks once, and no others', () => {
  const all = [
    hook('Secret a', 'pre-install'),
    manifest('Secret a'),
    hook('Job b', 'pre-install'),
    hook('Job b', 'post-install'),
    hook('Job c', 'pre-delete'),
  ]
  expect(prepareAll(all).manifests).toEqual([all[1], all[2]])
  expect(prepareAll(all).skipped).toEqual([
    { file: 'app.yaml', reason: 'a pre-delete hook, which does not run on installation' },
  ])
  expect(prepareAll(all, { keepsAllHooks: true }).manifests).toEqual(all)
})

test('only a hook is named from its generateName', () => {
  const job = (annotations) =>
    manifest('Job', `metadata: {name: "", generateName: run-, annotations: {${annotations}}}`)
  expect(titlesOf(prepareAll([job('helm.sh/hook: test'), job('')], { keepsAllHooks: true }))).toEqual([
    'Job/run-hook0',
    'Job/',
  ])
})

test('a manifest beside dumped objects stays as it is', () => {
  const written = manifest('Service', 'spec: {clusterIP: 10.0.0.1, externalName: $HOST}')
  const { manifests, skipped } = prepareAll([written, manifest('Node a', 'metadata: {uid: u}')])
  expect(manifests).toEqual([written])
  expect(skipped).toEqual([{ file: 'app.yaml', reason: 'Node a is created by the cluster' }])
})

import { expect, test } from 'vitest'
import { queriesOf } from '../../load/references/cluster-queries.ts'
import '../../../parts/index.ts'
import { DEFAULT_CONFIG } from '../../model/applications/config.ts'
import { indexManifests } from '../../model/objects/inventory.ts'
import { application, manifest } from '../fixtures.ts'
import { dependenciesOf, gitOpsObjectInputsOf } from './dependencies.ts'

const POD_LABELS = { app: 'web' }
const workload = (container = {}) =>
  manifest('Deployment web', {
    spec: { template: { metadata: { labels: POD_LABELS }, spec: { containers: [{ name: 'main', ...container }] } } },
  })
const withMetadata = (kind: string, metadata: object) => manifest(kind, { metadata })
const WEB = workload({ envFrom: [{ secretRef: { name: 'db' } }] })
const SECRET = manifest('Secret db')
const SERVICE = manifest('Service web', { spec: { selector: POD_LABELS } })
const BUDGET = manifest('PodDisruptionBudget web', { spec: { selector: { matchLabels: POD_LABELS } } })
const MONITOR = manifest('PodMonitor default/web', {
  apiVersion: 'monitoring.coreos.com/v1',
  spec: { selector: { matchLabels: POD_LABELS } },
})
const AUTOSCALER = manifest('HorizontalPodAutoscaler web', {
  spec: { scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' } },
})
const INGRESS = manifest('Ingress web', {
  spec: { defaultBackend: { service: { name: 'web', port: { number: 80 } } } },
})
const DEFAULT_CLASS = withMetadata('StorageClass', {
  name: 'ssd',
  annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' },
})
const claim = (spec = {}) => manifest('PersistentVolumeClaim data', { spec })
const environment = { config: DEFAULT_CONFIG, existing: [] }
const dependencies = (own, options) =>
  JSON.stringify(dependenciesOf(application('app', own), { environment, ...options }))

test.each([
  ['the data of its Secret', true, [WEB], [SECRET], [manifest('Secret db', { data: { a: '' } })]],
  ['the labels of its Secret', false, [WEB], [SECRET], [withMetadata('Secret', { name: 'db', labels: POD_LABELS })]],
  ['another Secret', false, [WEB], [], [manifest('Secret other')]],
  ['a copy of its own Secret', false, [WEB, SECRET], [], [SECRET]],
  [
    'the labels of its Namespace',
    true,
    [WEB],
    [manifest('Namespace default')],
    [withMetadata('Namespace', { name: 'default', labels: POD_LABELS })],
  ],
  ['a quota in its namespace', true, [WEB], [], [manifest('ResourceQuota a')]],
  ['a quota elsewhere', false, [WEB], [], [manifest('ResourceQuota shop/a')]],
  [
    'the order of quotas',
    false,
    [WEB],
    [manifest('ResourceQuota a', { spec: {} }), manifest('ResourceQuota b')],
    [manifest('ResourceQuota b'), manifest('ResourceQuota a', { spec: {} })],
  ],
  ['the default StorageClass', true, [claim()], [], [DEFAULT_CLASS]],
  ['another StorageClass', false, [claim()], [], [manifest('StorageClass ssd')]],
  ['the default StorageClass, if it names its own', false, [claim({ storageClassName: 'hdd' })], [], [DEFAULT_CLASS]],
  ['the target of its autoscaler', true, [AUTOSCALER], [], [WEB]],
  ['the Pod template of that target', false, [AUTOSCALER], [workload()], [WEB]],
  ['the only Pods of its Service', true, [SERVICE], [], [WEB]],
  ['further Pods of its Service', false, [SERVICE, WEB], [], [WEB]],
  ['the only Pods of its budget', true, [BUDGET], [], [WEB]],
  ['further Pods of its budget', false, [BUDGET, WEB], [], [WEB]],
  ['the ports that it monitors', true, [MONITOR], [WEB], [workload({ ports: [{ containerPort: 80 }] })]],
  ['a NetworkPolicy where it monitors', true, [MONITOR], [], [manifest('NetworkPolicy a')]],
  ['a NetworkPolicy at its backend', true, [INGRESS], [], [manifest('NetworkPolicy a')]],
  ['a NetworkPolicy where it sends nothing', false, [BUDGET, AUTOSCALER], [], [manifest('NetworkPolicy a')]],
])('an application depends on %s: %s', (_, depends, own, before, after) => {
  const among = (others) => dependencies(own, { neighbours: queriesOf(indexManifests(others)) })
  expect(among(before) !== among(after)).toBe(depends)
})

test.each([
  ['ValidatingAdmissionPolicy a', true],
  ['Secret other', false],
  ['LimitRange shop/a', false],
])('every application depends on an existing %s: %s', (title, depends) => {
  const having = (...existing) =>
    dependencies([WEB], { environment: { ...environment, existing: [SECRET, ...existing] } })
  expect(having() !== having(manifest(title))).toBe(depends)
})

const values = (data: object, title = 'ConfigMap default/values') => manifest(title, { data })
const repository = (url: string) =>
  manifest('HelmRepository default/charts', { apiVersion: 'source.toolkit.fluxcd.io/v1', spec: { url } })

function releaseInputs(objects, name = 'values') {
  const spec = {
    chart: { spec: { sourceRef: { kind: 'HelmRepository', name: 'charts' } } },
    valuesFrom: [null, { kind: 'ConfigMap', name }, { kind: 'Secret', name: 'values', valuesKey: 'secret' }],
  }
  const deployedBy = manifest('HelmRelease default/web', { apiVersion: 'helm.toolkit.fluxcd.io/v2', spec })
  return JSON.stringify(gitOpsObjectInputsOf({ deployedBy }, { peers: { inventory: indexManifests(objects) } }))
}

test.each([
  ['the key that it reads', true, [values({})], [values({ 'values.yaml': 'a: 1' })], 'values'],
  ['a key that it reads only from a Secret', false, [values({})], [values({ secret: 'a: 1' })], 'values'],
  ['the hash in a generated name', false, [values({})], [values({}, 'ConfigMap default/values-2')], 'values-2'],
  ['the name of an unknown ConfigMap', true, [], [], 'other'],
  ['its repository', true, [repository('a')], [repository('b')], 'values'],
  ['its Namespace', false, [], [manifest('Namespace default')], 'values'],
])('an unrendered HelmRelease depends on %s: %s', (_, depends, before, after, name) => {
  expect(releaseInputs(before) !== releaseInputs(after, name)).toBe(depends)
})

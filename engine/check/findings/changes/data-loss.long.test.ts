/** From two revisions to the severity and the text of `data-loss`. The tests in `rules/effects/` have more near misses. */
import { test } from 'vitest'
import { documentsText, expectFindings } from '../../../../tests/helpers/rule-tables.ts'
import {
  annotated,
  claim,
  configMap,
  database,
  deployment,
  inKubePublic,
  inNamespace,
  mounting,
  mountingClaim,
  object,
  storageClass,
  volume,
} from '../../rules/fixtures.ts'

const table = (name) => ({
  rules: ['data-loss'],
  wording: `wording/data-loss-${name}.txt`,
  common: { tool: 'Helm', flags: ['--static'] },
})

const change = (before, objects, more?) => ({ before, objects, ...more })
const user = (name = 'data', mount?) => deployment(mountingClaim(name, mount))
const OTHER = configMap()
const RETAINED = [claim('data', { storageClassName: 'fast' }), storageClass({ reclaimPolicy: 'Retain' })]

test('a switch of storage is as severe as what the workload finds, and what becomes of the old claim', () => {
  const clone = claim('new', { dataSource: { kind: 'PersistentVolumeClaim', name: 'data' } })
  const emptyDir = deployment(mounting({ emptyDir: {} }))
  const owning = database({ replicas: 2, persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } })
  const old = [user(), claim()]
  return expectFindings(table('mounts'), [
    ['an empty claim', change(old, [user('new'), claim('new'), claim()]), 'error storage-switched at claimName: new'],
    ['a clone of a deleted claim', change(old, [user('new'), clone]), 'warning storage-switched at claimName: new'],
    [
      'a clone of a claim whose volume is retained',
      change([user(), ...RETAINED], [user('new'), clone]),
      'note storage-switched at claimName: new',
    ],
    ['an emptyDir, without the claim', change(old, [emptyDir]), 'error storage-switched at emptyDir: {}'],
    ['an emptyDir, beside the claim', change(old, [emptyDir, claim()]), 'warning storage-switched at emptyDir: {}'],
    [
      'a hostPath',
      change(old, [deployment(mounting({ hostPath: { path: '/srv' } })), claim()]),
      'warning storage-switched at hostPath:',
    ],
    [
      'another namespace',
      change(old, [user(), claim()].map(inKubePublic), { flags: ['--static', '--namespace', 'default'] }),
      'error storage-switched at claimName: data',
    ],
    [
      'a new name for a StatefulSet that owns its claims',
      change([owning], [database({ name: 'store' })]),
      'error storage-switched at name: store',
    ],
    [
      'a new subPath',
      change(old, [user('data', { subPath: 'db' }), claim()]),
      'warning subpath-changed at subPath: db',
    ],
    ['another mountPath for the same claim', change(old, [user('data', { mountPath: '/srv' }), claim()])],
  ])
})

test('the deletion of a claim or a volume is an error if it loses data that is still needed', () => {
  const bound = claim('data', { volumeName: 'disk' })
  const deleting = volume({ persistentVolumeReclaimPolicy: 'Delete' })
  const forced = { tool: 'Flux', toolSpec: { force: true } }
  return expectFindings(table('claims'), [
    ['a mounted claim', change([user(), claim()], [user()]), 'error claim-deleted at name: data'],
    ['a claim and its workload', change([user(), claim()], [OTHER]), 'warning claim-deleted at name: data'],
    [
      'a claim that Flux hands to another Kustomization',
      change([claim()], [OTHER], { tool: 'Flux', elsewhere: [claim()] }),
      'note handed-over at name: data',
    ],
    ['a claim with a retained volume', change([user(), ...RETAINED], [user()]), 'warning claim-deleted at name: data'],
    [
      'a claim that Flux recreates',
      change([claim()], [claim('data', { accessModes: ['ReadWriteMany'] })], forced),
      'error claim-deleted at name: data',
    ],
    [
      'a claim of a HelmRelease',
      change([user(), claim()], [user()], { elsewhere: [] }),
      'error claim-deleted at name: data',
    ],
    ['a protected claim', change([annotated({ 'helm.sh/resource-policy': 'keep' }, claim())], [OTHER])],
    ['a retained volume with a claim', change([volume(), bound], [bound]), 'warning volume-deleted at name: disk'],
    ['a volume with the policy Delete', change([deleting], [OTHER]), 'error volume-deleted at name: disk'],
    ['the same, with the whole application', change([deleting], []), 'warning volume-deleted at name: disk'],
    [
      'a volume that Flux recreates',
      change([deleting], [{ ...deleting, spec: { ...deleting.spec, nfs: { server: 'nas', path: '/b' } } }], forced),
      'error volume-deleted at name: disk',
    ],
  ])
})

test('the deletion of a StatefulSet is an error if claims that are still needed go with it', () => {
  const owning = database({ persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } })
  const scaled = (replicas) => database({ replicas, persistentVolumeClaimRetentionPolicy: { whenScaled: 'Delete' } })
  return expectFindings(table('statefulsets'), [
    ['it owns its claims', change([owning], [OTHER]), 'warning statefulset-deleted at whenDeleted: Delete'],
    ['and has a successor', change([owning], [deployment()]), 'error statefulset-deleted at whenDeleted: Delete'],
    ['it leaves its claims', change([database()], [deployment()]), 'warning statefulset-deleted at name: db'],
    ['it is scaled down', change([scaled(3)], [scaled(1)]), 'warning scaled-down at replicas: 1'],
  ])
})

test('a cascading deletion is as severe as what it takes along', () => {
  const namespace = object('v1', 'Namespace', 'shop')
  const hook = annotated({ 'helm.sh/hook': 'pre-install,pre-upgrade' }, namespace)
  const inShop = (fields) => inNamespace('shop', fields)
  const postgres = (name) => object('postgresql.cnpg.io/v1', 'Cluster', name, { spec: { instances: 1 } })
  const mariaDatabase = object('k8s.mariadb.com/v1alpha1', 'Database', 'orders', {
    spec: { mariaDbRef: { name: 'db' } },
  })
  const crd = object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'widgets.example.com', {
    spec: {
      group: 'example.com',
      scope: 'Namespaced',
      names: { kind: 'Widget', plural: 'widgets' },
      versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
    },
  })
  const atCrd = 'owner-deleted at name: widgets.example.com'
  return expectFindings(table('owners'), [
    ['an empty namespace', change([namespace], [OTHER]), 'note owner-deleted at name: shop'],
    ['a namespace with a claim', change([namespace, inShop(claim())], [OTHER]), 'warning owner-deleted at name: shop'],
    [
      'a namespace with a database',
      change([namespace, inShop(postgres('db'))], [OTHER]),
      'warning owner-deleted at name: shop',
      'warning owner-deleted at name: db',
    ],
    [
      'a namespace that is a hook, with an object that stays',
      change([hook, inShop(OTHER)], [hook, inShop(configMap({ level: 'a' }))]),
      'error owner-deleted at name: shop',
    ],
    ['a namespace that becomes a hook', change([namespace], [hook]), 'note owner-deleted at name: shop'],
    ['a CRD', change([crd], [OTHER]), `warning ${atCrd}`],
    [
      'a CRD that moves to crds/',
      change([crd], [OTHER], { files: { 'new/app/crds/widgets.yaml': documentsText([crd]) } }),
      `error ${atCrd}`,
    ],
    ['a renamed database server', change([postgres('a')], [postgres('b')]), 'error owner-deleted at name: a'],
    ['a database in a server', change([mariaDatabase], [OTHER]), 'warning owner-deleted at name: orders'],
  ])
})

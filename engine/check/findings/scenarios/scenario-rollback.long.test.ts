/** From two revisions to the causes and the text of `scenario-rollback`. */
import { test } from 'vitest'
import { expectFindings } from '../../../../tests/helpers/rule-tables.ts'
import { scenarioTable } from '../../../../tests/helpers/scenario-tables.ts'
import {
  claim,
  configMap,
  deployment,
  inNamespace,
  mountingClaim,
  object,
  quota,
  storageClass,
  volume,
} from '../../rules/fixtures.ts'

const rolledBack = (before, objects, tool = 'Helm') => ({ before, objects, tool, flags: ['--scenarios', 'rollback'] })
const OTHER = configMap()

test('a rollback does not bring back deleted data, unless a claim is bound to its volume again', () => {
  const dynamic = claim('data', { storageClassName: 'fast' })
  const deleting = storageClass()
  const retaining = storageClass({ reclaimPolicy: 'Retain' })
  const bound = claim('data', { storageClassName: '', volumeName: 'disk' })
  const namespace = object('v1', 'Namespace', 'shop')
  const crd = object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'widgets.example.com', {
    spec: {
      group: 'example.com',
      scope: 'Namespaced',
      names: { kind: 'Widget', plural: 'widgets' },
      versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
    },
  })
  const LOST = 'warning claim-lost at name: data'
  return expectFindings(scenarioTable('rollback-data'), [
    ['a deleted volume', rolledBack([dynamic, deleting], [deleting]), LOST],
    ['a retained volume', rolledBack([dynamic, retaining], [retaining]), LOST],
    [
      'a volume that stays, and is still reserved for the deleted claim',
      rolledBack([bound, volume()], [volume()]),
      LOST,
    ],
    ['a claim that is bound to its volume again', rolledBack([bound, volume()], [OTHER])],
    [
      'a claim that binds a new volume of the same class',
      rolledBack([dynamic, deleting, deployment(mountingClaim())], [deleting]),
      LOST,
    ],
    ['a claim that never had a volume', rolledBack([claim()], [OTHER])],
    ['a claim that kubectl leaves', rolledBack([dynamic, deleting], [OTHER], 'kubectl')],
    ['a namespace, with a claim in it', rolledBack([namespace, inNamespace('shop', dynamic), deleting], [OTHER]), LOST],
    ['a CRD', rolledBack([crd], [OTHER]), 'warning custom-resources-lost at name: widgets.example.com'],
  ])
})

test('a rollback can fail like any other change', () => {
  const sized = (storage) => [
    claim('data', { storageClassName: 'fast', resources: { requests: { storage } } }),
    storageClass({ allowVolumeExpansion: true }),
  ]
  const full = quota({ pods: '1' })
  const version2 = (shape?) => deployment({ ...shape, main: { image: 'example.com/web:2' } })
  const withoutSurge = version2({ strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } } })
  const grown = (tool) => rolledBack([...sized('1Gi'), deployment()], [...sized('2Gi'), version2()], tool)
  return expectFindings(scenarioTable('rollback-failures'), [
    ['a larger claim', grown('Helm'), 'error rollback-rejected at storage: 1Gi'],
    ['a larger claim, where Flux stops', grown('Flux'), 'error rollback-rejected at storage: 1Gi'],
    [
      'no room for the surge of the base',
      rolledBack([full, deployment()], [full, withoutSurge]),
      'error rollback-stuck at pods: "1"',
    ],
    ['a removed application', rolledBack([deployment()], [])],
  ])
})

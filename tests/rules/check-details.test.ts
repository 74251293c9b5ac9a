/** The places, values and fixes that findings give. */
import { expect, test } from 'vitest'
import { describeDisruptionCause } from '../../engine/check/findings/scenarios/disruption-cause.ts'
import { readManifests } from '../../engine/check/load/files/read-manifests.ts'
import { generatedObjects } from '../../engine/check/load/references/generated-objects.ts'
import { checkFiles, findingsText } from '../helpers/check-files.ts'
import { service } from '../helpers/check-fixtures.ts'

test('a changed cluster IP is reported with both addresses', async () => {
  const files = {
    'old/a.yaml': service('web', 'clusterIP: 10.96.1.1'),
    'new/a.yaml': service('web', 'clusterIP: 10.96.1.2'),
  }
  expect(findingsText(await checkFiles(files, 'new', '--base=old', '--static'))).toMatch(/10\.96\.1\.1.*10\.96\.1\.2/)
})

test('a field of a kustomization is not confused with a nested key of the same name', async () => {
  const files = {
    'kustomization.yaml': 'resources: [a.yaml]\ncommonAnnotations:\n  namePrefix: a\nnamePrefix: A_\n',
    'a.yaml': service(),
  }
  expect(findingsText(await checkFiles(files, '.', '--static'), 'invalid-manifest')).toMatch(/^kustomization.yaml:4:/)
})

test('a Bundle with both targets creates a ConfigMap and a Secret', () => {
  const bundle = `apiVersion: trust.cert-manager.io/v1alpha1
kind: Bundle
metadata: {name: roots}
spec: {target: {configMap: {key: ca}, secret: {key: ca}}}`
  expect(generatedObjects(readManifests(bundle, 'a.yaml').manifests).map(({ kind }) => kind)).toEqual([
    'ConfigMap',
    'Secret',
  ])
})

test('a budget that an unready Pod has used up needs no other maxUnavailable', () => {
  const { fix } = describeDisruptionCause({
    type: 'strict-budget',
    budget: 'web',
    field: 'maxUnavailable',
    value: 1,
    currentHealthy: 1,
    expectedPods: 2,
  })
  expect(fix).toBe('Fix the Pods that are not ready, because they use up the budget.')
})

import { expect, test } from 'vitest'
import '../../../parts/index.ts'
import { nameOf } from '../../model/objects/identity.ts'
import { CHART, checkYaml, configMapYaml, HOLDS } from '../fixtures.ts'
import { manifestsInSteps } from './inputs.ts'

test('steps may apply files and here-documents, but not templates, archives, kustomizations or values', () => {
  const files = {
    ...CHART,
    'a.yaml': configMapYaml('file'),
    'a.tgz': configMapYaml('archive'),
    'kustomization.yaml': 'kind: Kustomization',
    'values.yaml': 'replicas: 1',
    'other.yaml': checkYaml(HOLDS),
  }
  const steps = [{ run: `kubectl apply -f - <<EOF\n${configMapYaml('inline')}EOF` }]
  expect(
    manifestsInSteps({ steps }, { files }, 'tests/check.yaml').map((one) => `${one.place.file} ${nameOf(one)}`),
  ).toEqual(['tests/a.yaml file', 'tests/check.yaml inline'])
})

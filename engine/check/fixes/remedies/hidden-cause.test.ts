import { expect, test } from 'vitest'
import { hidesCause } from './hidden-cause.ts'

const set = (key, value) => ({ type: 'set', path: ['spec', key], value })
const REPLICAS = set('replicas', 2)
const OTHER = set('minReadySeconds', 5)

test.each([
  ['Deployment', 'livenessProbe.httpGet.path', [REPLICAS], true],
  ['Deployment', 'livenessProbe', [set('minReplicas', 2), set('maxReplicas', 3)], true],
  ['Deployment', 'livenessProbe', [REPLICAS, OTHER], false],
  ['Deployment', 'livenessProbe', [set('replicas', undefined)], false],
  ['Deployment', 'spec.replicas', [REPLICAS], false],
  ['Deployment', undefined, [REPLICAS], false],
  ['ConfigMap', undefined, [REPLICAS, OTHER], true],
  ['Secret', undefined, [REPLICAS], true],
  ['ConfigMap', 'data', [OTHER], false],
  ['PodDisruptionBudget', 'minAvailable', [REPLICAS], false],
  ['Deployment', 'strategy.rollingUpdate.maxUnavailable', [REPLICAS], false],
  ['Deployment', 'status.readyReplicas', [REPLICAS], false],
  ['Pod', 'Pending', [REPLICAS], false],
])('if a %s is blamed for %s, then %j hides the cause: %s', (kind, detail, changes, hides) => {
  expect(hidesCause(changes, { object: { kind }, field: detail?.split('.') })).toBe(hides)
})

test('an unknown cause cannot be hidden', () => {
  expect(hidesCause([REPLICAS], { type: 'unknown' })).toBe(false)
})

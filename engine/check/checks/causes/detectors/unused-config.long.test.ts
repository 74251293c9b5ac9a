import { expect, test } from 'vitest'
import '../../../../parts/index.ts'
import { deploySource } from '../../playback/deployed-source.ts'
import { recordPlan } from '../../playback/record/record-plan.ts'
import { PLAN, sourceOf, web } from '../../playback/story/fixtures.ts'

function causeAfterCreating(key, name = 'site-2') {
  const configMap = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'site' }, data: { mode: 'old' } }
  const spec = {
    images: [{ match: 'registry.example/web', paths: { '/': { status: 503 } } }],
    traffic: [{ name: 'users', url: 'http://web/', rate: '10/s' }],
    steps: [{ run: `kubectl create configmap ${name} --from-literal=${key}=new` }],
    expect: [{ stable: "errorRate('users', '10s') == 0.0", within: '30s' }],
  }
  const objects = [...web({ container: { envFrom: [{ configMapRef: { name: 'site' } }] } }), configMap]
  return recordPlan(deploySource(sourceOf(spec, objects), PLAN, {}), PLAN).cause
}

test('a workload that still names the old version of a ConfigMap gets the blame', () => {
  const { type, field } = causeAfterCreating('mode')
  expect([type, field.slice(-2)]).toEqual(['new-config-unused', ['configMapRef', 'name']])
})

test('a ConfigMap with other keys is no new version', () => {
  expect(causeAfterCreating('colour').type).not.toBe('new-config-unused')
})

test('a ConfigMap with the same keys and an unrelated name is no new version', () => {
  expect(causeAfterCreating('mode', 'mail').type).not.toBe('new-config-unused')
})

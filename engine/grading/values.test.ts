import { expect, test } from 'vitest'
import { cluster } from '../index.ts'
import { isSameCommand } from './containers.ts'
import { containsDocument, containsWholeNumbers } from './output.ts'
import { valueAt } from './selection.ts'
import { isSameValue, matchesValue } from './values.ts'
import { checkCommandOutput } from './what-if.ts'

const WEB = { matchExpressions: [{ key: 'app', operator: 'In', values: ['web'] }] }

test.each([
  ['requests.storage', '2048Mi', '2Gi', true],
  ['requests.storage', '2147483648', '2Gi', true],
  ['requests.storage', '2G', '2Gi', false],
  ['data.storage', '2048Mi', '2Gi', false],
  ['limits.cpu', 0.5, '500m', true],
  ['limits.memory', '0', 0, true],
  ['limits.cpu', '1', '>=300m', true],
  ['limits.memory', '268M', '<=256Mi', true],
  ['limits.memory', '269M', '<=256Mi', false],
  ['limits.memory', undefined, '<=256Mi', false],
  ['volumes.emptyDir', null, 'present', true],
  ['volumes.emptyDir', null, 'absent', false],
  ['status.replicas', 10, '>=4', true],
  ['timeouts.request', '1m30s', '90s', true],
  ['spec.schedule', '0-59/10 * ? * sun-sat', '*/10 * * * *', true],
  ['spec.schedule', '@daily', '0 0 * * *', true],
  ['spec.schedule', '0 18 * * 1-5', '0 18 * * *', false],
  ['spec.schedule', '0 18 1-31 * 1', '0 18 * * 1', false],
  ['spec.schedule', '@every 10m', '*/10 * * * *', false],
  ['containers.image', 'docker.io/library/nginx:1.27', 'nginx:1.27', true],
  ['containers.image', 'bitnami/nginx:1.27', 'nginx:1.27', false],
  ['containers.image', 'nginx:1.27', '*nginx*', true],
  ['volumeMounts.mountPath', '/data/', '/data', true],
  ['capabilities.drop', ['all'], '*ALL*', true],
  ['capabilities.drop', ['all'], '*all*', true],
  ['annotations.versions', '>=1.25', '>=1.25', true],
  ['spec.podSelector', { matchExpressions: [null] }, 'app=web', false],
  ['spec.podSelector', { matchExpressions: 5 }, 'app=web', false],
  ['spec.podSelector', WEB, 'app=web', true],
  ['spec.podSelector', { matchLabels: { app: 'web', tier: 'a' } }, 'app=web', false],
])('%s: %j matches %j: %s', (path, value, expected, matches) =>
  expect(matchesValue(path.split('.'), value, expected)).toBe(matches),
)

test('a kept field may be respelled, but not changed or extended', () => {
  const limits = (values) => [{ resources: { limits: values } }]
  const isKept = (values) => isSameValue(['containers'], limits({ memory: '1Gi' }), limits(values))
  expect([{ memory: '1073741824' }, { memory: '1G' }, { memory: '1Gi', cpu: '1' }].map(isKept)).toEqual([
    true,
    false,
    false,
  ])
})

test('the time of sleep is compared by value', () =>
  expect(['864000', '240h', '10'].map((time) => isSameCommand(['sleep', time], 'sleep 10d'))).toEqual([
    true,
    true,
    false,
  ]))

test('a number in an output is not found in a longer one', () => {
  expect(
    ['replicas: 20', 'replicas: 20\nreplicas: 2'].map((text) => containsWholeNumbers(text, 'replicas: 2')),
  ).toEqual([false, true])
  expect(containsWholeNumbers('112', '12')).toBe(false)
})

test('one document of an output has to match all of where', () => {
  const output = 'kind: Service\n---\n{ kind: List, items: [{ kind: Job, list: [{ a: { b: c } }] }] }'
  expect(containsDocument(output, { kind: 'Job', 'list[a.b=c]': 'present' })).toBe(true)
  expect(containsDocument(output, { kind: 'Service', list: 'present' })).toBe(false)
})

test('contains finds the beginning of a number, unless the check asks for whole numbers', () => {
  const world = cluster({ nodes: 1 }).world()
  const check = { command: 'echo HTTP/1.1 204', contains: 'HTTP/1.1 2' }
  expect(checkCommandOutput(world, check)).toBeUndefined()
  expect(checkCommandOutput(world, { ...check, wholeNumbers: true })).toMatchObject({ says: 'prints-else' })
})

test('the item of a list is chosen by a value, and not by a pattern', () => {
  const object = { rules: [{ verbs: ['get'] }], mounts: [{ mountPath: '/a' }, { mountPath: '/b/' }] }
  expect(valueAt(object, 'rules[verbs=*]')).toBeUndefined()
  expect(valueAt(object, 'rules[verbs=present]')).toBeUndefined()
  expect(valueAt(object, 'mounts[mountPath=/b]')).toBe(object.mounts[1])
})

test('a field that is only named like a LabelSelector is compared as it is', () =>
  expect(isSameValue(['spec', 'namespaceSelector'], { matchNames: ['a'] }, { matchNames: ['b'] })).toBe(false))
